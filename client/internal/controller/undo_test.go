//go:build !js

package controller

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/speakers"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func TestUndoNextItemRestoresSpeakerQueue(t *testing.T) {
	r := servertest.New(t)
	secretary, other := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 1)
	_, code := secretary.AddItem(m.id, admin.ItemForm{Title: "Nội dung sau", Kind: meeting.ItemDiscussion, Minutes: 10}, "")
	secretary.mustSucceed(code)
	other.signIn(r, servertest.Delegate, false)
	other.OpenMeeting(m.id)
	other.waitFor("the item", func() bool { return other.Meeting(m.id).Current == m.item })
	other.mustSucceed(other.RequestFloor(m.id, "", floor.NewPoint))
	secretary.waitFor("one waits", func() bool { return secretary.Floor(m.id).Waiting == 1 })
	reporter := meeting.PersonID(servertest.Guest) // a guest who is present and presenting
	secretary.mustSucceed(secretary.SetParticipant(m.id, meeting.Participant{Person: reporter, Roles: []meeting.Role{meeting.Guest}}))
	secretary.mustSucceed(secretary.SetAudience(m.id, m.item, false, []meeting.PersonID{reporter}, false))
	secretary.mustSucceed(secretary.SetGuestPresence(m.id, m.item, attendance.Present))
	secretary.mustSucceed(secretary.GivePresenter(m.id, reporter))
	if secretary.Chair(m.id).Undo.ID != "" {
		t.Error("a way back before anything was left")
	}
	secretary.mustSucceed(secretary.PerformStep(m.id, secretary.Chair(m.id).Next))
	secretary.waitFor("it has begun", func() bool { v := secretary.Chair(m.id); return v.Status.Pending == 0 && v.Current != m.item })
	if back := secretary.Chair(m.id).Undo; back.ID != m.item {
		t.Fatalf("back to %q", back.ID)
	}
	secretary.mustSucceed(secretary.ReturnToItem(m.id))
	waits := func(d *testDevice) func() bool {
		return func() bool {
			return d.Meeting(m.id).Current == m.item && slices.ContainsFunc(d.Floor(m.id).Queue, func(w speakers.QueueEntry) bool { return w.ID == servertest.Delegate })
		}
	}
	secretary.waitFor("back, with who waited", waits(secretary))
	other.waitFor("the guest who presented", func() bool {
		s := other.SessionView().Meetings[m.id]
		return s.Contents[m.item].Presenter == reporter && s.Items[m.item].Guests.Latest(reporter).As == attendance.Present
	})
	other.waitFor("back on the other device", func() bool { return other.Meeting(m.id).Current == m.item })
	if next := secretary.Chair(m.id).Next; next.Kind != chair.StepNext {
		t.Errorf("what was begun by mistake is not offered again: %+v", next)
	}
	if secretary.Chair(m.id).Undo.ID != "" || secretary.ReturnToItem(m.id) == "" {
		t.Error("taken back twice")
	}
}
