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
	// passed while the server was unresponsive or its time was in doubt. Devices may hold answers that they could not
	// deliver, and a closed poll cannot be reopened.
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
// clock is not adjusted.
func (a *MeetingActor) setCountdownRunning(enabled bool) {
	if a.voteScheduler.isCountdownRunning != enabled {
		a.voteScheduler.isCountdownRunning = enabled
		a.options.Clock.Hold(enabled)
	}
}

// extendVotesAfterStall extends open votes after the server was unresponsive (system sleep, hung disk, restart), so
// that devices can deliver the ballots cast in that time. It runs before any command is executed, and reports whether
// it extended a vote.
func (a *MeetingActor) extendVotesAfterStall() (extended bool) {
	scheduler := &a.voteScheduler
	at := a.eventTime()

	isInDoubt := a.isInDoubt()
	if scheduler.detectStall(a.options.Clock.Steady(), a.reading.Time, isInDoubt) {
		scheduler.nextCheckAt = time.Time{}
		scheduler.chairAbsentSince = time.Time{}
		scheduler.lastStallEndedAt = at
		clear(scheduler.ballotWaitStartByVote)
	}

	graceEnd := scheduler.lastStallEndedAt.Add(reconnectGracePeriod)
	if scheduler.lastStallEndedAt.IsZero() || !at.Before(graceEnd) {
		return false
	}

	for item, c := range a.currentState().Contents {
		v, ok := c.ActiveVote()
		if !ok ||
			v.Deadline.IsZero() ||
			len(v.OfflineVoters) > 0 ||
			!v.Deadline.Before(graceEnd) ||
			!v.Opened.Before(scheduler.lastStallEndedAt) {
			continue
		}

		until := graceEnd
		if v.Plan.InAdvance && isInDoubt {
			continue // it does not close, and the new deadline would be a wrong date
		} else if v.Plan.InAdvance {
			until = scheduler.lastStallEndedAt.Add(opinionPollGracePeriod)
		}

		a.issueVoteCommand("wait", item, v, meeting.ExtendVote{Item: item, Vote: v.ID, Until: until})
		extended = true
	}

	return extended
}

// detectStall reports whether the server was unresponsive since the last call. A step of the room's time counts too,
// because it may be a sleep that the monotonic clock missed, and so does the end of a doubt.
func (t *voteScheduler) detectStall(steady, now time.Time, isInDoubt bool) bool {
	lead := now.Sub(steady)
	isCheckLate := !t.nextCheckAt.IsZero() && steady.Sub(t.nextCheckAt) >= serverStallThreshold
	hasClockStepped := (lead - t.clockLead).Abs() >= serverStallThreshold
	hasDoubtEnded := t.wasInDoubt && !isInDoubt

	t.clockLead = lead
	t.wasInDoubt = isInDoubt
	return isCheckLate || hasClockStepped || hasDoubtEnded
}
