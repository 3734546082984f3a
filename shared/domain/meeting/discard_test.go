package meeting_test

import (
	"reflect"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
)

// A discarded draft accepts only the command that undoes the discard. That command restores the draft unchanged.
func TestDiscardAndRestoreDraft(t *testing.T) { // [C36]
	w := newDraftMeeting(t)
	requestSubmissions(t, w)
	before := w.state

	for _, bad := range []string{"", " \n ", strings.Repeat("a", meeting.MaxReason+1), "\xff"} {
		_, err := meeting.Decide(w.state, actor(secretary), meeting.Discard{Reason: bad}, meetingStartTime)
		if refusalCode(err) != meeting.Invalid {
			t.Errorf("%.10q is a reason: %v", bad, err)
		}
	}

	w.mustDo(t, secondSecretary, meeting.Discard{Reason: "Lập trùng với phiên họp tháng 11"})
	d := w.state.Discarded
	if !w.state.IsDiscarded() || d.By != secondSecretary || d.At.IsZero() || d.Reason != "Lập trùng với phiên họp tháng 11" {
		t.Errorf("deleted: %+v", d)
	}
	if w.state.AcceptsSubmissions("alpha") || !w.state.MaySeeMeeting(secretary) || w.state.MaySeeMeeting(chair) {
		t.Error("documents are still handed in, or others see it")
	}

	for _, c := range append(sampleCommands(), sampleInkCommands()...) {
		switch c.(type) {
		case meeting.Create, meeting.TakeOver, meeting.Discard:
			continue
		}
		if _, err := meeting.Decide(w.state, actor(secretary), c, meetingStartTime); refusalCode(err) != meeting.BadState {
			t.Errorf("%s in a deleted draft: %v", c.Kind(), err)
		}
	}

	events, err := meeting.Decide(w.state, actor(secretary), meeting.Discard{Reason: "Lần nữa"}, meetingStartTime)
	if err != nil || len(events) > 0 {
		t.Errorf("deleted twice: %v, %v", events, err)
	}

	w.mustDo(t, secretary, meeting.Discard{Undo: true})
	if !reflect.DeepEqual(w.state, before) {
		t.Errorf("it is not as it was:\n%+v\n%+v", w.state, before)
	}
}
