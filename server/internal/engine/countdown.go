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
func (l *MeetingActor) setCountdown(on bool) {
	if l.votes.inCountdown != on {
		l.votes.inCountdown = on
		l.opt.clock.freezeOffset(on)
	}
}

// extendVotesAfterStall runs before any decision. After a stall (system sleep, hung disk, restart) it extends open
// votes so that devices can deliver the ballots cast meanwhile. It reports whether it extended a vote.
func (l *MeetingActor) extendVotesAfterStall() (waits bool) {
	t, now := &l.votes, l.opt.Now()
	// System sleep may stop either the monotonic or the wall clock.
	if !t.nextCheck.IsZero() && max(now.Sub(t.nextCheck), now.Round(0).Sub(t.nextCheck.Round(0))) >= stallThreshold {
		t.nextCheck, t.chairAbsentSince, t.resumedAt = time.Time{}, time.Time{}, l.eventTime()
		clear(t.waitingSince)
	}
	soon, at := t.resumedAt.Add(reconnectGrace), l.eventTime()
	if t.resumedAt.IsZero() || !at.Before(soon) {
		return false
	}
	s := l.state
	if l.batch.started {
		s = l.batch.state
	}
	for item, c := range s.Contents {
		v, ok := c.ActiveVote()
		if !ok || v.Deadline.IsZero() || len(v.OfflineVoters) > 0 || !v.Deadline.Before(soon) || !v.Opened.Before(t.resumedAt) {
			continue
		}
		until := soon
		if v.Plan.InAdvance {
			until = t.resumedAt.Add(writtenOpinionGrace)
		}
		l.issueVoteCommand("wait", item, v, meeting.ExtendVote{Item: item, Vote: v.ID, Until: until})
		waits = true
	}
	return waits
}
