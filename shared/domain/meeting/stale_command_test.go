package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

// A command that was queued offline arrives after the agenda has advanced. It must not return the meeting to the
// earlier state.
func TestStaleItemStateCommandIsRefused(t *testing.T) { // [C13]
	begin := func(item, instead meeting.ItemID) meeting.SetItemState {
		return meeting.SetItemState{Item: item, To: meeting.Running, ExpectedState: meeting.Waiting, ExpectedCurrent: instead}
	}
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.AddItem{ID: "delta", Type: meeting.ItemDiscussion, Details: meeting.ItemDetails{Title: "Delta"}})
	w.mustDo(t, secondSecretary, begin("beta", "alpha"))
	w.mustDo(t, secondSecretary, begin("gamma", "beta"))
	for name, late := range map[string]meeting.SetItemState{
		"what is over begins again": begin("beta", "alpha"),
		"what has begun ends":       {Item: "beta", To: meeting.Suspended, ExpectedState: meeting.Running},
		"another runs by now":       begin("delta", "alpha"),
	} {
		if _, err := w.do(chair, late); refusalCode(err) != meeting.BadState {
			t.Errorf("%s: %v", name, err)
		}
	}
	if events := w.mustDo(t, chair, begin("gamma", "beta")); len(events) != 0 {
		t.Error("both tapped the same step, and it was taken twice")
	}
	w.mustDo(t, secondSecretary, meeting.SetItemState{Item: "gamma", To: meeting.Done})
	w.mustDo(t, chair, begin("delta", "gamma")) // no item is running, so none can be ended by mistake
}

// Two deputies try to become the presiding chair at the same time. The first succeeds and the second is refused.
func TestSecondConcurrentChairHandoverIsRefused(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: delegate, Name: "Đại biểu", Roles: []meeting.Role{meeting.Chair}}})
	w.mustDo(t, viceChair, meeting.PassChair{To: viceChair, ExpectedChair: chair})
	if _, err := w.do(delegate, meeting.PassChair{To: delegate, ExpectedChair: chair}); refusalCode(err) != meeting.BadState {
		t.Errorf("taken from who had just taken it: %v", err)
	}
	if events := w.mustDo(t, secretary, meeting.PassChair{To: viceChair, ExpectedChair: chair}); len(events) != 0 {
		t.Error("handed over twice")
	}
	w.mustDo(t, delegate, meeting.PassChair{To: delegate, ExpectedChair: viceChair})
}

// An offline tablet queues a command to end the morning sitting. When it arrives in the afternoon, it must not end the
// afternoon sitting.
func TestStaleEndSittingDoesNotEndNextSitting(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secondSecretary, meeting.EndSitting{})
	w.mustDo(t, viceChair, meeting.OpenSitting{})
	for _, late := range []meeting.Command{meeting.EndSitting{Sitting: 1}, meeting.PauseSitting{Sitting: 1}} {
		if events := w.mustDo(t, viceChair, late); len(events) != 0 || w.state.Phase != meeting.Open {
			t.Errorf("%s came late: %v", late.Kind(), events)
		}
	}
	if _, err := w.do(viceChair, meeting.Close{Sitting: 1}); refusalCode(err) != meeting.BadState {
		t.Errorf("closed for good by what was said in the morning: %v", err)
	}
	w.mustDo(t, viceChair, meeting.PauseSitting{Sitting: 2})
	w.mustDo(t, viceChair, meeting.EndSitting{Sitting: 2})
	w.mustDo(t, viceChair, meeting.Close{Sitting: 2})
	if w.state.Phase != meeting.Closed {
		t.Errorf("the meeting is %s", w.state.Phase)
	}
}

// A delayed GiveFloor is refused if the person has already spoken or withdrawn their request.
func TestStaleGiveFloorIsRefused(t *testing.T) { // [C19]
	w := newMeetingWithSpeaker(t)
	w.mustDo(t, secondSecretary, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true})
	if again := w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true}); len(again) != 0 {
		t.Errorf("given twice: %v", again)
	}
	w.mustDo(t, secondSecretary, meeting.GiveFloor{Item: "alpha", To: invitedPerson, IfWaiting: true})
	if _, err := w.do(chair, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true}); refusalCode(err) != meeting.BadState {
		t.Errorf("the speaker is cut off: %v", err)
	}
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member}) // deliberately
}
