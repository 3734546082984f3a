//go:build !js

package controller

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// signInAgain waits until the device is signed out, which happens after the server is restored from a backup. It then
// signs the person in again.
func (d *testDevice) signInAgain(person meeting.PersonID, sharedDevice bool) {
	d.t.Helper()
	d.waitFor("signed out", func() bool { return d.Device.Stage() == device.StageSignIn && len(d.Device.SignIn().People) > 0 })
	d.Device.SignInAs(person, servertest.PIN, sharedDevice)
	d.waitFor("inside", func() bool { return d.Device.Stage() == device.StageSignedIn })
}

// Restoring a backup ends all sign-ins. One note is missing from the backup and another was never sent. Both stay on
// the device and reach the server after the next sign-in.
func TestNotesSurviveTheSignOutAfterARestore(t *testing.T) {
	for name, shared := range map[string]bool{"own device": false, "shared device": true} {
		t.Run(name, func(t *testing.T) {
			room := servertest.New(t)
			secretary := startDevice(t, t.TempDir())
			d := startDevice(t, t.TempDir())
			secretary.signIn(room, servertest.Secretary, false)
			m := openTestMeeting(secretary, 3)
			d.signIn(room, servertest.Delegate, shared)
			d.Device.OpenMeeting(m.id)
			d.waitFor("the meeting", func() bool {
				return len(d.Agenda.Meeting(m.id).Items) == 1 && d.Device.SessionView().NotesLoaded[m.id]
			})
			to := annotations.StrokeDestination{Layer: meeting.LayerID{Item: m.item, Document: m.doc}, Page: 1, Version: 1}
			file := room.Backup()
			d.mustSucceed(d.Annotations.AddStroke(m.id, to, penStroke(t, 50, 50)))
			d.waitFor("sent", func() bool { return d.Agenda.Meetings().Status.PendingCommands == 0 })
			room.Stop()
			d.mustSucceed(d.Annotations.AddStroke(m.id, to, penStroke(t, 90, 90)))
			room.RestoreBackup(file)
			d.signInAgain(servertest.Delegate, shared)
			d.Device.OpenMeeting(m.id)
			d.waitFor("both notes on the server", func() bool {
				held, err := room.Services().Notes.Notes(t.Context(), servertest.Delegate, m.id)
				return err == nil && held.Layer(to.Layer).Len() == 2
			})
		})
	}
}

// After the server is restored from a backup, devices resend the notes and bookmarks that are newer than the backup.
// This includes devices that were off during the restore. Anything erased before the backup stays erased.
func TestNotesAreResentAfterServerRestore(t *testing.T) {
	b := newInkFixtureIn(t, servertest.New(t))
	id := b.meeting.id
	sheet := meeting.LayerID{Item: b.meeting.item, Document: b.meeting.doc}
	to := annotations.StrokeDestination{Layer: sheet, Page: 1, Version: 1}
	written := func(d *testDevice) (out int) {
		v := d.Device.SessionView()
		return v.Notes[id].Layer(sheet).Len()
	}
	sent := func(d *testDevice) {
		d.waitFor("sent", func() bool { return d.Agenda.Meetings().Status.PendingCommands == 0 })
	}
	early := penStroke(t, 50, 50)
	late := []ink.Stroke{penStroke(t, 90, 90), penStroke(t, 90, 190)}
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(id, to, early))
	sent(b.reader)
	file := b.room.Backup()

	for _, s := range late {
		b.reader.mustSucceed(b.reader.Annotations.AddStroke(id, to, s))
	}

	sent(b.reader)
	b.reader.Device.Close() // this device's cache is newer than the backup
	b.room.RestoreBackup(file)
	b.reader = startDevice(t, b.readerCacheDir)
	b.reader.signInAgain(servertest.Delegate, false)
	b.reader.Device.OpenMeeting(id)

	b.reader.waitFor("live", func() bool {
		v := b.reader.Device.SessionView()
		return v.ConnState == session.ConnLive &&
			v.PendingCommandCount == 0 &&
			v.NotesLoaded[id] &&
			v.RestoreReport.ResentNoteCount == len(late)
	})

	if n := written(b.reader); n != 3 {
		t.Errorf("%d strokes on the device, want 3", n)
	}

	held, err := b.room.Services().Notes.Notes(t.Context(), servertest.Delegate, id)
	if err != nil || held.Layer(sheet).Len() != 3 {
		t.Errorf("%d strokes on the server, want 3: %v", held.Layer(sheet).Len(), err)
	}
}

// Moving the server to another machine loses no data, so a device that was off must not resend strokes that were
// erased.
func TestErasedStrokesStayErasedAfterRestore(t *testing.T) {
	b := newInkFixtureIn(t, servertest.New(t))
	id, dir := b.meeting.id, t.TempDir()
	to := annotations.StrokeDestination{Layer: meeting.LayerID{Item: b.meeting.item, Document: b.meeting.doc}, Page: 1, Version: 1}
	gone := penStroke(t, 50, 50)
	stays := penStroke(t, 90, 90)
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(id, to, gone))
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(id, to, stays))
	count := func(d *testDevice) int { return d.Device.SessionView().Notes[id].Layer(to.Layer).Len() }
	second := startDevice(t, dir)
	second.signIn(b.room, servertest.Delegate, false)
	second.Device.OpenMeeting(id)
	second.waitFor("both strokes", func() bool { return count(second) == 2 && second.Device.SessionView().NotesLoaded[id] })
	second.Device.Close()

	b.reader.mustSucceed(b.reader.Annotations.EraseStrokes(id, to, []annotations.EraseResult{{Stroke: gone}}))
	b.reader.waitFor("erased", func() bool { return b.reader.Agenda.Meetings().Status.PendingCommands == 0 })
	b.room.RestoreBackup(b.room.Backup())
	second = startDevice(t, dir)
	second.signInAgain(servertest.Delegate, false)
	second.Device.OpenMeeting(id)
	second.waitFor("live", func() bool {
		return second.Device.SessionView().ConnState == session.ConnLive &&
			count(second) == 1 &&
			second.Device.SessionView().PendingCommandCount == 0
	})

	if n := second.Device.SessionView().RestoreReport.ResentNoteCount; n != 0 {
		t.Errorf("%d notes were resent", n)
	}
}

// After a restore from backup, the device reports an agenda item and a meeting that the backup did not contain. The
// report survives restarts until the user dismisses it.
func TestRestoreReportListsLostItems(t *testing.T) {
	room := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, dir)
	secretary.signIn(room, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	secretary.Device.OpenMeeting(m.id)
	file := room.Backup()
	_, err := secretary.MeetingAdmin.AddItem(m.id, desk.ItemForm{Title: "Đề án chuyển đổi số", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)
	_, err = secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp đột xuất", Starts: time.Now()})
	secretary.mustSucceed(err)

	secretary.waitFor("all of it", func() bool {
		v := secretary.Agenda.Meetings()
		return v.Status.PendingCommands == 0 &&
			len(v.Running)+len(v.Upcoming)+len(v.Past) == 2 &&
			len(secretary.Agenda.Meeting(m.id).Items) == 2
	})

	room.RestoreBackup(file)
	secretary.signInAgain(servertest.Secretary, false)
	const lacks = "Phiên họp đột xuất; Đề án chuyển đổi số"
	told := func() bool {
		all := strings.Split(secretary.Agenda.Meetings().Status.LostTitles, "; ")
		slices.Sort(all)
		return strings.Join(all, "; ") == lacks && !secretary.Agenda.Meetings().Status.RestoredTo.IsZero()
	}

	secretary.waitFor("what is missing", told)
	secretary.Device.Close()
	secretary = startDevice(t, dir)
	secretary.waitFor("the same again", told)
	secretary.Agenda.DismissRestoreReport()
	secretary.Device.Close()
	secretary = startDevice(t, dir)
	secretary.waitFor("live", func() bool { return secretary.Agenda.Meetings().Status.ConnState == session.ConnLive })
	if s := secretary.Agenda.Meetings().Status; s.LostTitles != "" || s.ResentNotes != 0 || !s.RestoredTo.IsZero() {
		t.Errorf("told again: %+v", s)
	}

	newcomer := startDevice(t, t.TempDir())
	newcomer.signIn(room, servertest.Secretary, false)
	newcomer.waitFor("the time of the backup", func() bool { return !newcomer.Agenda.Meetings().Status.RestoredTo.IsZero() })
}

// If a meeting is lost because the restored backup does not contain it, the device tells the user, whether or not the
// meeting was open on the device.
func TestRestoreReportListsLostMeetingWithNotes(t *testing.T) {
	for name, away := range map[string]bool{"on the screen": false, "off": true} {
		t.Run(name, func(t *testing.T) {
			room := servertest.New(t)
			b := newInkFixtureIn(t, room)
			file := room.Backup()
			m := openTestMeeting(b.secretary, 3)
			b.reader.Device.OpenMeeting(m.id)
			b.reader.waitFor("the meeting", func() bool {
				return b.reader.Agenda.Meeting(m.id).Exists && len(b.reader.Agenda.Meeting(m.id).Items) == 1
			})
			to := annotations.StrokeDestination{Layer: meeting.LayerID{Item: m.item, Document: m.doc}, Page: 1, Version: 1}
			b.reader.mustSucceed(b.reader.Annotations.AddStroke(m.id, to, penStroke(t, 50, 50)))
			b.reader.waitFor("sent", func() bool { return b.reader.Agenda.Meetings().Status.PendingCommands == 0 })
			if away {
				b.reader.Device.Close()
			}

			room.RestoreBackup(file)
			if away {
				b.reader = startDevice(t, b.readerCacheDir)
			}

			b.reader.signInAgain(servertest.Delegate, false)
			b.reader.waitFor("told", func() bool { return b.reader.Agenda.Meetings().Status.LostTitles == "Phiên họp tháng 11" })
		})
	}
}
