package engine

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// Schedule is a meeting's time and venue, and whether it is cancelled. Its only use is comparison with ==.
type Schedule struct {
	starts, ends int64 // Unix seconds
	place        string
	cancelled    bool
}

func (b meetingSummaryBody) schedule() Schedule {
	return Schedule{starts: b.Starts.Unix(), ends: b.Ends.Unix(), place: b.Place, cancelled: b.Cancelled != ""}
}

// recentChangePeriod limits Schedules, so that its caller need not load years of meetings after each restart.
const recentChangePeriod = 30 * 24 * time.Hour

// Schedules returns, by meeting ID, the schedules of the meetings that are cancelled or await a sitting. It omits
// meetings that have not changed for 30 days.
func (c *Catalog) Schedules() map[string]Schedule {
	now := c.clock.Now()

	out := map[string]Schedule{}
	for id, s := range c.all() {
		awaitsSitting := s.body.Phase == string(meeting.Published) || s.body.Phase == string(meeting.Adjourned)
		isRecentMeeting := s.body.isMeeting() && now.Sub(s.ChangedAt) < recentChangePeriod
		if isRecentMeeting && (awaitsSitting || s.body.Cancelled != "") {
			out[id] = s.body.schedule()
		}
	}

	return out
}
