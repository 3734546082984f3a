package engine

import (
	"time"

	"phonghop/shared/domain/meeting"
)

const (
	// countdownInterval is how often a running countdown is checked.
	countdownInterval = time.Second
	// stallThreshold is how late a timer must fire for the server to count as stalled.
	stallThreshold = 2 * time.Second
	// reconnectGrace is how long devices have after a stall to reconnect and send their queued commands.
	reconnectGrace = 10 * time.Second
	// writtenOpinionGrace extends a written opinion poll whose deadline passed during a stall. The clock may have been
	// set wrongly, and a closed poll cannot be reopened.
	writtenOpinionGrace = 10 * time.Minute
)

// hasCountdown reports whether a vote with a time limit in seconds is open. Written opinion polls end on a date and do
// not count.
func hasCountdown(s meeting.State) bool {
	for _, c := range s.Contents {
		if v, ok := c.ActiveVote(); ok && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0 && !v.Plan.InAdvance {
			return true
		}
	}
	return false
}

// setCountdown keeps the clock monotonic while a countdown runs in this meeting.
func (a *MeetingActor) setCountdown(enabled bool) {
	if a.voteScheduler.inCountdown != enabled {
		a.voteScheduler.inCountdown = enabled
		a.options.clock.freezeOffset(enabled)
	}
}

// extendVotesAfterStall extends open votes after a stall (system sleep, hung disk, restart), so that devices can
// deliver the ballots cast meanwhile. It runs before any decision, and reports whether it extended a vote.
func (a *MeetingActor) extendVotesAfterStall() (extended bool) {
	scheduler, now := &a.voteScheduler, a.options.Now()
	// System sleep may stop either the monotonic or the wall clock.
	if !scheduler.nextCheck.IsZero() && max(now.Sub(scheduler.nextCheck), now.Round(0).Sub(scheduler.nextCheck.Round(0))) >= stallThreshold {
		scheduler.nextCheck, scheduler.chairAbsentSince, scheduler.resumedAt = time.Time{}, time.Time{}, a.eventTime()
		clear(scheduler.waitingSince)
	}
	graceEnd, at := scheduler.resumedAt.Add(reconnectGrace), a.eventTime()
	if scheduler.resumedAt.IsZero() || !at.Before(graceEnd) {
		return false
	}
	s := a.state
	if a.batch.started {
		s = a.batch.state
	}
	for item, c := range s.Contents {
		v, ok := c.ActiveVote()
		if !ok || v.Deadline.IsZero() || len(v.OfflineVoters) > 0 || !v.Deadline.Before(graceEnd) || !v.Opened.Before(scheduler.resumedAt) {
			continue
		}
		until := graceEnd
		if v.Plan.InAdvance {
			until = scheduler.resumedAt.Add(writtenOpinionGrace)
		}
		a.issueVoteCommand("wait", item, v, meeting.ExtendVote{Item: item, Vote: v.ID, Until: until})
		extended = true
	}
	return extended
}
