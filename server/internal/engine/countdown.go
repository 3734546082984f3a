package engine

import (
	"time"

	"phonghop/shared/domain/meeting"
)

const (
	// countdownInterval is how often a running countdown is checked.
	countdownInterval = time.Second
	// serverStallThreshold is how late a timer must fire for the server to count as stalled.
	serverStallThreshold = 2 * time.Second
	// reconnectGracePeriod is how long devices have to reconnect and send their queued commands after the server was
	// unresponsive.
	reconnectGracePeriod = 10 * time.Second
	// opinionPollGracePeriod is the extra time for a written opinion poll (a vote over several days) whose deadline
	// passed while the server was unresponsive. The poll is not closed at once, because the system clock may be wrong
	// and a closed poll cannot be reopened.
	opinionPollGracePeriod = 10 * time.Minute
)

// hasCountdown reports whether a vote with a time limit in seconds is open. It ignores written opinion polls, which end
// on a date instead.
func hasCountdown(s meeting.State) bool {
	for _, c := range s.Contents {
		if v, ok := c.ActiveVote(); ok && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0 && !v.Plan.InAdvance {
			return true
		}
	}
	return false
}

// setCountdownRunning records whether a vote countdown is running in this meeting. While a countdown runs, the room's
// clock ignores jumps of the system clock.
func (a *MeetingActor) setCountdownRunning(enabled bool) {
	if a.voteScheduler.isCountdownRunning != enabled {
		a.voteScheduler.isCountdownRunning = enabled
		a.options.clock.setIgnoreSystemClock(enabled)
	}
}

// extendVotesAfterStall extends open votes after the server was unresponsive (system sleep, hung disk, restart), so
// that devices can deliver the ballots cast in that time. It runs before any command is executed, and reports whether
// it extended a vote.
func (a *MeetingActor) extendVotesAfterStall() (extended bool) {
	scheduler, now := &a.voteScheduler, a.options.Now()
	// Check both clocks, because system sleep may stop either the monotonic clock or the wall clock.
	if !scheduler.nextCheckAt.IsZero() && max(now.Sub(scheduler.nextCheckAt), now.Round(0).Sub(scheduler.nextCheckAt.Round(0))) >= serverStallThreshold {
		scheduler.nextCheckAt, scheduler.chairAbsentSince, scheduler.lastStallEndedAt = time.Time{}, time.Time{}, a.eventTime()
		clear(scheduler.ballotWaitStartByVote)
	}
	graceEnd, at := scheduler.lastStallEndedAt.Add(reconnectGracePeriod), a.eventTime()
	if scheduler.lastStallEndedAt.IsZero() || !at.Before(graceEnd) {
		return false
	}
	s := a.state
	if a.batch.started {
		s = a.batch.state
	}
	for item, c := range s.Contents {
		v, ok := c.ActiveVote()
		if !ok || v.Deadline.IsZero() || len(v.OfflineVoters) > 0 || !v.Deadline.Before(graceEnd) || !v.Opened.Before(scheduler.lastStallEndedAt) {
			continue
		}
		until := graceEnd
		if v.Plan.InAdvance {
			until = scheduler.lastStallEndedAt.Add(opinionPollGracePeriod)
		}
		a.issueVoteCommand("wait", item, v, meeting.ExtendVote{Item: item, Vote: v.ID, Until: until})
		extended = true
	}
	return extended
}
