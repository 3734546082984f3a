package notes_test

import (
	"reflect"
	"testing"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

// The time when a person last viewed the meeting reaches all of their devices and does not affect annotations or
// reading positions.
func TestMarkMeetingSeen(t *testing.T) {
	s := mustApply(t, notes.State{}, addStrokeCommand("i", "d", "stroke"))
	if !s.LastSeenAt().IsZero() {
		t.Fatal("seen before it was looked at")
	}

	look := func(s notes.State, through, at time.Time) (notes.State, bool) {
		t.Helper()
		e, err := notes.Decide(s, meeting.MarkMeetingSeen{Through: through}, ink.PageBounds{}, at)
		if err != nil {
			t.Fatal(err)
		}
		if e == nil {
			return s, false
		}

		data, err := notes.Encode(*e)
		if err != nil {
			t.Fatal(err)
		}

		back, err := notes.Decode(data, e.At)
		if err != nil || !reflect.DeepEqual(back, *e) {
			t.Fatalf("%+v became %+v, %v", *e, back, err)
		}

		return notes.Apply(s, back), true
	}

	s, told := look(s, time.Time{}, testTime)
	if !told || !s.LastSeenAt().Equal(testTime) {
		t.Fatalf("seen at %v", s.LastSeenAt())
	}

	later := testTime.Add(time.Millisecond)
	for _, at := range []time.Time{testTime.Add(-time.Hour), later, later.Add(time.Hour)} {
		_, told = look(s, testTime, at)
		if told {
			t.Errorf("at %v: a view without a change is an event", at)
		}
		if after, _ := look(s, later, at); !after.LastSeenAt().Equal(later) {
			t.Errorf("at %v: seen through %v, want %v", at, after.LastSeenAt(), later)
		}
	}

	s, _ = look(s, later, later)
	kept, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}

	back, err := notes.Restore(kept)
	if !back.FirstSeenAt().Equal(testTime) {
		t.Errorf("first seen at %v, want %v", back.FirstSeenAt(), testTime)
	}
	if err != nil || !back.LastSeenAt().Equal(later) || back.Layer(meeting.LayerID{Item: "i", Document: "d"}).Len() != 1 {
		t.Errorf("kept as %s: %v, %v", kept, back.LastSeenAt(), err)
	}
}
