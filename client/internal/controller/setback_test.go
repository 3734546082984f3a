//go:build !js

package controller

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/session"
	"phonghop/client/internal/writing"
	"phonghop/server/servertest"
	"phonghop/shared/ink"
	"phonghop/shared/meeting"
)

// signInAgain waits for the sign-out that follows a restore, and signs in.
func (d *tester) signInAgain(who meeting.PersonID, shared bool) {
	d.t.Helper()
	d.until("signed out", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
	d.SignInAs(who, servertest.PIN, shared)
	d.until("inside", func() bool { return d.Stage() == device.StageInside })
}

// A restore ends all sign-ins. A note that only the lost server had, and one that was
// never sent, both stay on the device and reach the server after the next sign-in.
func TestNotesSurviveTheSignOutAfterARestore(t *testing.T) {
	for name, shared := range map[string]bool{"own device": false, "shared device": true} {
		t.Run(name, func(t *testing.T) {
			room := servertest.Durable(t)
			desk, d := start(t, t.TempDir()), start(t, t.TempDir())
			desk.enter(room, servertest.Secretary, false)
			m := prepare(desk, 3)
			d.enter(room, servertest.Delegate, shared)
			d.OpenMeeting(m.id)
			d.until("the meeting", func() bool { return len(d.Meeting(m.id).Items) == 1 && d.Seen().NotesKnown[m.id] })
			to := writing.InkTarget{Sheet: meeting.LayerID{Item: m.item, Document: m.doc}, Page: 1, Version: 1}
			file := room.Backup()
			d.ok(d.Write(m.id, to, pen(t, 50, 50)))
			d.until("sent", func() bool { return d.Meetings().Status.Pending == 0 })
			room.Stop()
			d.ok(d.Write(m.id, to, pen(t, 90, 90)))
			room.SetBack(file)
			d.signInAgain(servertest.Delegate, shared)
			d.OpenMeeting(m.id)
			d.until("both notes on the server", func() bool {
				held, err := room.Stack().Notes.Notes(t.Context(), servertest.Delegate, m.id)
				return err == nil && held.Layer(to.Sheet).Len() == 2
			})
		})
	}
}

// A server that was restored from a backup does not know what was written since:
// own notes and marks come back by themselves, also from a device that was off,
// and what was erased before the backup stays away.
func TestOwnNotesSurviveARestoredServer(t *testing.T) {
	b := layIn(t, servertest.Durable(t))
	id, sheet := b.m.id, meeting.LayerID{Item: b.m.item, Document: b.m.doc}
	to := writing.InkTarget{Sheet: sheet, Page: 1, Version: 1}
	written := func(d *tester) (out int) {
		v := d.Seen()
		return v.Notes[id].Layer(sheet).Len()
	}
	sent := func(d *tester) { d.until("sent", func() bool { return d.Meetings().Status.Pending == 0 }) }
	early, late := pen(t, 50, 50), []ink.Stroke{pen(t, 90, 90), pen(t, 90, 190)}
	b.reader.ok(b.reader.Write(id, to, early))
	sent(b.reader)
	file := b.room.Backup()
	for _, s := range late {
		b.reader.ok(b.reader.Write(id, to, s))
	}
	sent(b.reader)
	b.reader.Close() // it kept what it knew
	b.room.SetBack(file)
	b.reader = start(t, b.dir)
	b.reader.signInAgain(servertest.Delegate, false)
	b.reader.OpenMeeting(id)
	b.reader.until("live", func() bool {
		v := b.reader.Seen()
		return v.Link == session.Live && v.Pending == 0 && v.NotesKnown[id] && v.Restored.Notes == len(late)
	})
	if n := written(b.reader); n != 3 {
		t.Errorf("%d strokes on the device, want 3", n)
	}
	held, err := b.room.Stack().Notes.Notes(t.Context(), servertest.Delegate, id)
	if err != nil || held.Layer(sheet).Len() != 3 {
		t.Errorf("%d strokes on the server, want 3: %v", held.Layer(sheet).Len(), err)
	}
}

// A room that only moved to another machine has lost nothing: what was erased
// while a second device was off does not come back from there.
func TestWhatWasErasedStaysErasedInANewEpoch(t *testing.T) {
	b := layIn(t, servertest.Durable(t))
	id, dir := b.m.id, t.TempDir()
	to := writing.InkTarget{Sheet: meeting.LayerID{Item: b.m.item, Document: b.m.doc}, Page: 1, Version: 1}
	gone, stays := pen(t, 50, 50), pen(t, 90, 90)
	b.reader.ok(b.reader.Write(id, to, gone))
	b.reader.ok(b.reader.Write(id, to, stays))
	count := func(d *tester) int { return d.Seen().Notes[id].Layer(to.Sheet).Len() }
	second := start(t, dir)
	second.enter(b.room, servertest.Delegate, false)
	second.OpenMeeting(id)
	second.until("both strokes", func() bool { return count(second) == 2 && second.Seen().NotesKnown[id] })
	second.Close()

	b.reader.ok(b.reader.Rub(id, to, []writing.Rubbed{{Stroke: gone}}))
	b.reader.until("erased", func() bool { return b.reader.Meetings().Status.Pending == 0 })
	b.room.SetBack(b.room.Backup())
	second = start(t, dir)
	second.signInAgain(servertest.Delegate, false)
	second.OpenMeeting(id)
	second.until("live", func() bool {
		return second.Seen().Link == session.Live && count(second) == 1 && second.Seen().Pending == 0
	})
	if n := second.Seen().Restored.Notes; n != 0 {
		t.Errorf("%d notes were brought back", n)
	}
}

// What a secretary did after the backup is named until he has read it, also
// after the program was started anew: a new item, and a whole meeting.
func TestTheSecretaryIsToldWhatARestoredServerLacks(t *testing.T) {
	room, dir := servertest.Durable(t), t.TempDir()
	desk := start(t, dir)
	desk.enter(room, servertest.Secretary, false)
	m := prepare(desk, 3)
	desk.OpenMeeting(m.id)
	file := room.Backup()
	_, code := desk.AddItem(m.id, preparing.ItemForm{Title: "Đề án chuyển đổi số", Kind: meeting.ItemReport}, "")
	desk.ok(code)
	_, code = desk.CreateMeeting(preparing.MeetingForm{Title: "Phiên họp đột xuất", Starts: time.Now()})
	desk.ok(code)
	desk.until("all of it", func() bool {
		v := desk.Meetings()
		return v.Status.Pending == 0 && len(v.Running)+len(v.Coming)+len(v.Past) == 2 && len(desk.Meeting(m.id).Items) == 2
	})
	room.SetBack(file)
	desk.signInAgain(servertest.Secretary, false)
	const lacks = "Phiên họp đột xuất; Đề án chuyển đổi số"
	told := func() bool {
		all := strings.Split(desk.Meetings().Status.Lacks, "; ")
		slices.Sort(all)
		return strings.Join(all, "; ") == lacks
	}
	desk.until("what is missing", told)
	desk.Close()
	desk = start(t, dir)
	desk.until("the same again", told)
	desk.Understood()
	desk.Close()
	desk = start(t, dir)
	desk.until("live", func() bool { return desk.Meetings().Status.Link == session.Live })
	if s := desk.Meetings().Status; s.Lacks != "" || s.Restored != 0 {
		t.Errorf("told again: %+v", s)
	}
}

// Who has written in a meeting that is gone with the server is told so, whether
// he was in it or not.
func TestAMeetingWithNotesIsNotLostInSilence(t *testing.T) {
	for name, away := range map[string]bool{"on the screen": false, "off": true} {
		t.Run(name, func(t *testing.T) {
			room := servertest.Durable(t)
			b := layIn(t, room)
			file := room.Backup()
			m := prepare(b.desk, 3)
			b.reader.OpenMeeting(m.id)
			b.reader.until("the meeting", func() bool { return b.reader.Meeting(m.id).Exists && len(b.reader.Meeting(m.id).Items) == 1 })
			to := writing.InkTarget{Sheet: meeting.LayerID{Item: m.item, Document: m.doc}, Page: 1, Version: 1}
			b.reader.ok(b.reader.Write(m.id, to, pen(t, 50, 50)))
			b.reader.until("sent", func() bool { return b.reader.Meetings().Status.Pending == 0 })
			if away {
				b.reader.Close()
			}
			room.SetBack(file)
			if away {
				b.reader = start(t, b.dir)
			}
			b.reader.signInAgain(servertest.Delegate, false)
			b.reader.until("told", func() bool { return b.reader.Meetings().Status.Lacks == "Phiên họp tháng 11" })
		})
	}
}
