package statistics

import (
	"testing"

	"phonghop/server/internal/officialdocs/record"
)

func TestIssuedMinutesMakeAnUnmarkedMemberAbsent(t *testing.T) { // [H41]
	for _, c := range []struct {
		isIssued                  bool
		attending, wantUnrecorded int
	}{{true, 3, 0}, {false, 3, 1}, {true, 2, 2}} {
		sitting := record.Sitting{MemberCount: 4, MembersAttending: c.attending, Attendees: make([]record.Attendee, 4)}
		for i := range sitting.Attendees {
			a := &sitting.Attendees[i]
			a.Member = true
			a.Attended = i < c.attending
			a.Unrecorded = i >= c.attending
		}

		got := figuresOf(record.Meeting{HasIssuedMinutes: c.isIssued, Sittings: []record.Sitting{sitting}}).Totals
		if got.Unrecorded != c.wantUnrecorded || got.Expected != 4-c.wantUnrecorded {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
