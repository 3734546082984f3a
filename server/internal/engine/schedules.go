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
		isRecentMeeting := s.body.isMeeting() && now.Sub(s.ChangedAt) < recentChangePeriod
		if isRecentMeeting && (s.body.awaitsSitting() || s.body.Cancelled != "") {
			out[id] = s.body.schedule()
		}
	}

	return out
}

// AwaitingSitting returns the IDs of the meetings that are published or adjourned, in no particular order.
func (c *Catalog) AwaitingSitting() (ids []string) {
	for id, s := range c.all() {
		if s.body.awaitsSitting() {
			ids = append(ids, id)
		}
	}
	return ids
}

func (b meetingSummaryBody) awaitsSitting() bool {
	return b.isMeeting() && (b.Phase == string(meeting.Published) || b.Phase == string(meeting.Adjourned))
}
