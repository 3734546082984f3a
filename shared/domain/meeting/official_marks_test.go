package meeting_test

import (
	"errors"
	"strconv"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func TestMarksOfAReturn(t *testing.T) { // [O3]
	w := newClosedMeeting(t)
	submitSampleDocuments(t, w)
	packed, _ := ink.Box{MinX: 10, MinY: 10, MaxX: 90, MaxY: 20}.Pack()

	send := func(who meeting.PersonID, count, page int, want meeting.Code) {
		t.Helper()
		c := meeting.ReturnOfficial{OfficialRef: minutesRef, Version: 1, Hash: fakeHash("1")}
		for i := range count {
			c.Marks = append(c.Marks, ink.Stroke{ID: strconv.Itoa(i), Page: page, Version: 1, Tool: ink.Pen, Ink: packed})
		}
		refusal := &meeting.Refusal{}
		if _, err := w.do(who, c); (err != nil && !errors.As(err, &refusal)) || refusal.Code != want {
			t.Fatalf("%d marks of %s: %v, want %q", count, who, err, want)
		}
	}

	expect := func(who meeting.PersonID, want int) {
		t.Helper()
		got := 0
		for _, r := range w.state.OfficialRemarks(who, minutesRef) {
			got += len(r.Marks)
		}
		if got != want {
			t.Errorf("%s sees %d marks, want %d", who, got, want)
		}
	}

	send(chair, 0, 1, meeting.NeedsReason)
	send(chair, 1, 99, meeting.Invalid)
	send(chair, 2, 1, "")
	send(chair, 3, 1, "") // two of them are known
	send(secretary, 4, 1, meeting.NotAllowed)
	send(chair, official.MaxMarksSize/50, 1, meeting.TooMany)

	for who, p := range w.state.People {
		if p.HasRole(meeting.Secretary) || p.HasRole(meeting.Chair) {
			expect(who, 3)
		} else {
			expect(who, 0)
		}
	}

	w.mustDoTrusted(t, secretary, submitCommand(minutesRef, 1))
	expect(secretary, 0)
	send(chair, 1, 1, "")
	expect(secretary, 1)
}
