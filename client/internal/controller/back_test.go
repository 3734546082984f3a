//go:build !js

package controller

import (
	"slices"
	"testing"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/running"
	"phonghop/client/internal/speaking"
	"phonghop/server/servertest"
	"phonghop/shared/attendance"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// The big button was touched by mistake: one tap takes the room back, with those who waited to speak.
func TestAWrongStepIsTakenBack(t *testing.T) {
	r := servertest.New(t)
	desk, other := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 1)
	_, code := desk.AddItem(m.id, preparing.ItemForm{Title: "Nội dung sau", Kind: meeting.ItemDiscussion, Minutes: 10}, "")
	desk.ok(code)
	other.enter(r, servertest.Delegate, false)
	other.OpenMeeting(m.id)
	other.until("the item", func() bool { return other.Meeting(m.id).Current == m.item })
	other.ok(other.AskFloor(m.id, "", floor.NewPoint))
	desk.until("one waits", func() bool { return desk.Floor(m.id).Waiting == 1 })
	reporter := meeting.PersonID(servertest.Guest) // a guest, in the room, who turns the pages
	desk.ok(desk.SetParticipant(m.id, meeting.Participant{Person: reporter, Roles: []meeting.Role{meeting.Guest}}))
	desk.ok(desk.SetAudience(m.id, m.item, false, []meeting.PersonID{reporter}, false))
	desk.ok(desk.NoteGuests(m.id, m.item, attendance.Present))
	desk.ok(desk.GivePresenter(m.id, reporter))
	if desk.Chair(m.id).Back.ID != "" {
		t.Error("a way back before anything was left")
	}
	desk.ok(desk.Do(m.id, desk.Chair(m.id).Next))
	desk.until("it has begun", func() bool { v := desk.Chair(m.id); return v.Status.Pending == 0 && v.Current != m.item })
	if back := desk.Chair(m.id).Back; back.ID != m.item {
		t.Fatalf("back to %q", back.ID)
	}
	desk.ok(desk.ReturnToItem(m.id))
	waits := func(d *tester) func() bool {
		return func() bool {
			return d.Meeting(m.id).Current == m.item && slices.ContainsFunc(d.Floor(m.id).Queue, func(w speaking.Waits) bool { return w.ID == servertest.Delegate })
		}
	}
	desk.until("back, with who waited", waits(desk))
	other.until("the guest who presented", func() bool {
		s := other.Seen().Meetings[m.id]
		return s.Contents[m.item].Presenter == reporter && s.Items[m.item].Guests.Latest(reporter).As == attendance.Present
	})
	other.until("back on the other device", func() bool { return other.Meeting(m.id).Current == m.item })
	if next := desk.Chair(m.id).Next; next.Kind != running.StepNext {
		t.Errorf("what was begun by mistake is not offered again: %+v", next)
	}
	if desk.Chair(m.id).Back.ID != "" || desk.ReturnToItem(m.id) == "" {
		t.Error("taken back twice")
	}
}
