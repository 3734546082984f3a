//go:build !js

package controller

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func TestUndoNextItemRestoresSpeakerQueue(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	other := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 1)
	_, err := secretary.MeetingAdmin.AddItem(m.id, desk.ItemForm{Title: "Nội dung sau", Kind: meeting.ItemDiscuss, PlannedMinutes: 10}, "")
	secretary.mustSucceed(err)
	other.signIn(r, servertest.Delegate, false)
	other.Device.OpenMeeting(m.id)
	other.waitFor("the item", func() bool { return other.Agenda.Meeting(m.id).CurrentItem == m.item })
	other.mustSucceed(other.Device.Submit(m.id, meeting.RequestFloor{Item: other.currentItem(m.id), Type: floor.NewPoint}))
	secretary.waitFor("one waits", func() bool { return secretary.Speakers.Floor(m.id).QueueLength == 1 })
	reporter := meeting.PersonID(servertest.Guest) // a guest who is present and presenting
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetParticipant{
		Participant: meeting.Participant{Person: reporter, Roles: []meeting.Role{meeting.Guest}},
	}))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetAudience{ID: m.item, Audience: []meeting.PersonID{reporter}}))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetGuestPresence{Item: m.item, As: attendance.Present}))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.GivePresenter{Item: secretary.currentItem(m.id), To: reporter}))
	if secretary.Chair.ConsoleView(m.id).ItemToReturnTo.ID != "" {
		t.Error("undo is offered before any item was left")
	}

	secretary.mustSucceed(secretary.Chair.PerformStep(m.id, secretary.Chair.ConsoleView(m.id).Alternative))
	secretary.waitFor("it has begun", func() bool {
		v := secretary.Chair.ConsoleView(m.id)
		return v.Status.PendingCommands == 0 && v.CurrentItem != m.item
	})
	if back := secretary.Chair.ConsoleView(m.id).ItemToReturnTo; back.ID != m.item {
		t.Fatalf("back to %q", back.ID)
	}

	secretary.mustSucceed(secretary.Chair.ReturnToItem(m.id))
	waits := func(d *testDevice) func() bool {
		return func() bool {
			return d.Agenda.Meeting(m.id).CurrentItem == m.item &&
				slices.ContainsFunc(d.Speakers.Floor(m.id).Queue, func(w speakers.WaitingSpeaker) bool {
					return w.ID == servertest.Delegate
				})
		}
	}

	secretary.waitFor("back, with who waited", waits(secretary))
	other.waitFor("the guest who presented", func() bool {
		s := other.Device.SessionView().Meetings[m.id]
		return s.Contents[m.item].Presenter == reporter && s.Items[m.item].Guests.LatestEntry(reporter).As == attendance.Present
	})
	other.waitFor("back on the other device", func() bool { return other.Agenda.Meeting(m.id).CurrentItem == m.item })
	if next := secretary.Chair.ConsoleView(m.id).Alternative; next.Kind != chair.StepNextItem {
		t.Errorf("the item started by mistake is not offered again: %+v", next)
	}
	if secretary.Chair.ConsoleView(m.id).ItemToReturnTo.ID != "" || secretary.Chair.ReturnToItem(m.id) == nil {
		t.Error("undone twice")
	}
}
