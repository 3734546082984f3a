//go:build !js

package votes

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

func TestDeadlineUncertainUntilDaysOffAreEntered(t *testing.T) {
	at := func(year int, month time.Month, d int) time.Time {
		return time.Date(year, month, d, 17, 0, 0, 0, workday.VietnamTimeZone)
	}
	entered := workday.Calendar{2028: {OfficialNotice: "Thông báo số 12/TB-BNV"}}
	for _, c := range []struct {
		end   time.Time
		state meeting.VoteState
		off   workday.Calendar
		want  bool
	}{
		{at(2027, 12, 30), meeting.AcceptingBallots, nil, false},
		{at(2027, 12, 31), meeting.Prepared, nil, false},
		{at(2027, 12, 31), meeting.AcceptingBallots, nil, true}, // an extension would cross into the next year
		{at(2028, 1, 4), meeting.AcceptingBallots, nil, true},
		{at(2028, 1, 4), meeting.AcceptingBallots, entered, false},
		{at(2028, 1, 4), meeting.Announced, nil, false},
	} {
		var mc meetingContext
		mc.View.Roster.DaysOff = c.off
		got := mc.isDeadlineUncertain(meeting.Voting{Plan: meeting.VotePlan{InAdvance: true}, State: c.state, Deadline: c.end})
		if got != c.want {
			t.Errorf("%s %s: told %t", c.end, c.state, got)
		}
	}
}
