package meeting_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestExtendVoteChecksTheNewDeadline(t *testing.T) {
	w := newMeetingWithOpenVote(t, liveResultsVoteID)
	deadline := w.now.Add(time.Hour)
	w.mustDo(t, chair, meeting.ExtendVote{Item: "alpha", Vote: liveResultsVoteID, Until: deadline})

	for name, c := range map[string]struct {
		at, until time.Time
		code      meeting.Code
		events    int
	}{
		"in the past":              {w.now, w.now.Add(-time.Nanosecond), meeting.Invalid, 0},
		"now":                      {w.now, w.now, meeting.Invalid, 0},
		"just ahead":               {w.now, w.now.Add(time.Nanosecond), "", 1},
		"at the limit":             {w.now, w.now.Add(meeting.MaxVoteDuration), "", 1},
		"beyond the limit":         {w.now, w.now.Add(meeting.MaxVoteDuration + time.Nanosecond), meeting.Invalid, 0},
		"no deadline":              {w.now, time.Time{}, "", 1},
		"retry after the deadline": {deadline.Add(time.Minute), deadline, "", 0},
	} {
		events, err := meeting.Decide(
			w.state,
			actor(chair),
			meeting.ExtendVote{Item: "alpha", Vote: liveResultsVoteID, Until: c.until},
			c.at,
		)
		if (err == nil) != (c.code == "") || (err != nil && refusalCode(err) != c.code) || len(events) != c.events {
			t.Errorf("%s: got %d events, error %v; want %d events, code %q", name, len(events), err, c.events, c.code)
			continue
		}

		for _, e := range events {
			if v, _ := meeting.Apply(w.state, e).Contents["alpha"].FindVote(liveResultsVoteID); !v.Deadline.Equal(c.until) {
				t.Errorf("%s: deadline is %v, want %v", name, v.Deadline, c.until)
			}
		}
	}
}
