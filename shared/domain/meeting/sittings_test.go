package meeting_test

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// When the opening of a sitting is undone, the recorded attendance is kept. People who arrive after the undone opening
// are not marked as late.
func TestUndoOpeningOfSitting(t *testing.T) { // [C24]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, secretary, meeting.AllowActing{Person: secondSecretary, On: true})
	w.mark(t, attendance.Present, chair, member)
	before := w.state
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.EndSitting{Undo: true})
	if diff := cmp.Diff(before, w.state, cmp.Exporter(func(reflect.Type) bool { return true })); diff != "" {
		t.Errorf("something is left of it: %s", diff)
	}

	w.mustDo(t, chair, meeting.EndSitting{Undo: true})
	if again := w.mustDo(t, secondSecretary, meeting.EndSitting{Undo: true}); len(again) != 0 {
		t.Errorf("taken back twice: %v", again)
	}

	w.mustDo(t, viceChair, meeting.OpenSitting{})
	if n := len(w.state.Sittings); n != 1 || w.state.Attendance.LatestEntry(member).As != attendance.Present {
		t.Errorf("sitting %d, and the member is %q", n, w.state.Attendance.LatestEntry(member).As)
	}

	w.mustDo(t, viceChair, meeting.EndSitting{})
	w.mustDo(t, chair, meeting.OpenSitting{}) // the second day
	w.mustDo(t, chair, meeting.EndSitting{Undo: true})
	if w.state.Phase != meeting.Adjourned || w.state.Presiding != viceChair || len(w.state.Sittings) != 1 {
		t.Errorf("%s, %s presided, %d sittings", w.state.Phase, w.state.Presiding, len(w.state.Sittings))
	}
}

func TestUndoOpeningRefusedOnceStarted(t *testing.T) {
	for name, begin := range map[string]func(w *meetingFixture){
		"an item runs":    func(*meetingFixture) {},
		"an item is over": func(w *meetingFixture) { w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done}) },
		"it is long ago": func(w *meetingFixture) {
			w.mustDo(t, chair, meeting.EndSitting{})
			w.mustDo(t, chair, meeting.OpenSitting{})
			w.now = w.now.Add(meeting.UndoOpeningWindow)
		},
	} {
		w := newOpenMeeting(t)
		begin(w)
		if _, err := w.do(chair, meeting.EndSitting{Undo: true}); refusalCode(err) != meeting.BadState {
			t.Errorf("%s: %v", name, err)
		}
	}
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
