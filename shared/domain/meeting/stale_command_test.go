package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

// A command queued offline arrives after the meeting has moved on. It must not move the meeting back.
func TestStaleItemStateCommandIsRefused(t *testing.T) { // [C13]
	begin := func(item, instead meeting.ItemID) meeting.SetItemState {
		return meeting.SetItemState{Item: item, To: meeting.Running, ExpectedState: meeting.Waiting, ExpectedCurrent: instead}
	}
	w := newOpenMeeting(t)
	w.must(t, secretary, meeting.AddItem{ID: "delta", Type: meeting.ItemDiscussion, Details: meeting.ItemDetails{Title: "Delta"}})
	w.must(t, typist, begin("beta", "alpha"))
	w.must(t, typist, begin("gamma", "beta"))
	for name, late := range map[string]meeting.SetItemState{
		"what is over begins again": begin("beta", "alpha"),
		"what has begun ends":       {Item: "beta", To: meeting.Suspended, ExpectedState: meeting.Running},
		"another runs by now":       begin("delta", "alpha"),
	} {
		if _, err := w.do(chair, late); refusalCode(err) != meeting.BadState {
			t.Errorf("%s: %v", name, err)
		}
	}
	if events := w.must(t, chair, begin("gamma", "beta")); len(events) != 0 {
		t.Error("both tapped the same step, and it was taken twice")
	}
	w.must(t, typist, meeting.SetItemState{Item: "gamma", To: meeting.Done})
	w.must(t, chair, begin("delta", "gamma")) // no item is running, so none can be ended by mistake
}

// Two deputies take the chair concurrently. The first wins and is not displaced.
func TestConcurrentPassChair(t *testing.T) {
	w := newOpenMeeting(t)
	w.must(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: delegate, Name: "Đại biểu", Roles: []meeting.Role{meeting.Chair}}})
	w.must(t, vice, meeting.PassChair{To: vice, ExpectedChair: chair})
	if _, err := w.do(delegate, meeting.PassChair{To: delegate, ExpectedChair: chair}); refusalCode(err) != meeting.BadState {
		t.Errorf("taken from who had just taken it: %v", err)
	}
	if events := w.must(t, secretary, meeting.PassChair{To: vice, ExpectedChair: chair}); len(events) != 0 {
		t.Error("handed over twice")
	}
	w.must(t, delegate, meeting.PassChair{To: delegate, ExpectedChair: vice})
}

// An offline tablet ends the morning sitting and reconnects in the afternoon.
func TestStaleEndSittingDoesNotEndNextSitting(t *testing.T) {
	w := newOpenMeeting(t)
	w.must(t, typist, meeting.EndSitting{})
	w.must(t, vice, meeting.OpenSitting{})
	for _, late := range []meeting.Command{meeting.EndSitting{Sitting: 1}, meeting.PauseSitting{Sitting: 1}} {
		if events := w.must(t, vice, late); len(events) != 0 || w.s.Phase != meeting.Open {
			t.Errorf("%s came late: %v", late.Kind(), events)
		}
	}
	if _, err := w.do(vice, meeting.Close{Sitting: 1}); refusalCode(err) != meeting.BadState {
		t.Errorf("closed for good by what was said in the morning: %v", err)
	}
	w.must(t, vice, meeting.PauseSitting{Sitting: 2})
	w.must(t, vice, meeting.EndSitting{Sitting: 2})
	w.must(t, vice, meeting.Close{Sitting: 2})
	if w.s.Phase != meeting.Closed {
		t.Errorf("the meeting is %s", w.s.Phase)
	}
}

// Someone who has spoken or withdrawn in the meantime is not called again.
func TestStaleGiveFloorIsRefused(t *testing.T) { // [C19]
	w := newMeetingWithSpeaker(t)
	w.must(t, typist, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true})
	if again := w.must(t, chair, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true}); len(again) != 0 {
		t.Errorf("given twice: %v", again)
	}
	w.must(t, typist, meeting.GiveFloor{Item: "alpha", To: invited, IfWaiting: true})
	if _, err := w.do(chair, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true}); refusalCode(err) != meeting.BadState {
		t.Errorf("the speaker is cut off: %v", err)
	}
	w.must(t, chair, meeting.GiveFloor{Item: "alpha", To: member}) // deliberately
}
