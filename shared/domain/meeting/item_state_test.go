package meeting_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestItemTimerStopsDuringBreaks(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	began := w.now
	wait := func(d time.Duration) { w.now = w.now.Add(d - time.Second) }
	wait(10 * time.Minute)
	w.mustDo(t, chair, meeting.PauseSitting{})
	wait(time.Hour)
	w.mustDo(t, chair, meeting.ResumeSitting{})
	wait(5 * time.Minute)
	if got := w.state.Items["alpha"].ElapsedTime(w.now.Add(time.Second)); got != 15*time.Minute {
		t.Errorf("%v used, since %v", got, began)
	}

	w.mustDo(t, chair, meeting.EndSitting{})
	if got := w.state.Items["alpha"]; got.ElapsedTime(w.now.Add(24*time.Hour)) != 15*time.Minute || got.State != meeting.Suspended {
		t.Errorf("%v used, %s", got.TimeSpent, got.State)
	}
}

func TestItemTimerIgnoresClockSetBack(t *testing.T) {
	i := meeting.AgendaItem{TimeSpent: time.Minute, RunningSince: meetingStartTime}
	if got := i.ElapsedTime(meetingStartTime.Add(-time.Hour)); got != time.Minute {
		t.Errorf("%v used", got)
	}
}

// A command that was queued offline arrives after the agenda has advanced. It must not return the meeting to the
// earlier state.
func TestStaleItemStateCommandIsRefused(t *testing.T) { // [C13]
	begin := func(item, instead meeting.ItemID) meeting.SetItemState {
		return meeting.SetItemState{Item: item, To: meeting.Running, ExpectedState: meeting.Waiting, ExpectedCurrent: instead}
	}
	w := newMeetingBeforeRollCall(t)
	w.mustDo(t, secretary, meeting.AddItem{ID: "delta", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Delta"}})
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
