package engine

import (
	"errors"
	"sync/atomic"
	"time"

	"phonghop/shared/domain/meeting"
)

// A meeting with no subscribers and no pending work is evicted: its actor stops as on shutdown and is reloaded from
// the log on the next request.

// idleCheckInterval is how often an actor checks whether it is idle. It is evicted after a full interval without use.
const idleCheckInterval = 5 * time.Minute

// If more than maxMeetingsInMemory meetings are loaded, loading another one makes evictionSampleSize loaded meetings
// check whether they are idle. Idle meetings are evicted, so browsing many old meetings does not fill the memory.
const (
	maxMeetingsInMemory = 32
	evictionSampleSize  = 4
)

// errEvicted is returned by a meeting's actor after the meeting was removed from memory. The caller should get a new
// actor from the pool.
var errEvicted = errors.New("the meeting was evicted")

// idleTracker tracks whether a meeting is in use.
type idleTracker struct {
	timer          *time.Timer
	usedSinceCheck atomic.Bool // since the last check; set from any goroutine
}

// markUsed postpones the meeting's eviction. It may be called from any goroutine.
func (a *MeetingActor) markUsed() { a.idleTracker.usedSinceCheck.Store(true) }

// checkIdleNow brings the next idle check forward. It may be called from any goroutine.
func (a *MeetingActor) checkIdleNow() { a.idleTracker.timer.Reset(0) }

// disconnectRequest removes a closed connection from a meeting. Every actor receives the request, but only the meetings
// to which the connection was subscribed are marked as recently used.
type disconnectRequest struct {
	subscriber Subscriber
	done       chan struct{}
}

func (f disconnectRequest) handle(actor *MeetingActor) {
	actor.commit()
	for _, feed := range actor.feedByStream {
		if feed.subscribers.has(f.subscriber) {
			actor.markUsed()
		}
	}
	(&unsubscribeRequest{f.subscriber, ""}).handle(actor)
	close(f.done)
}

// handleRequestAndMarkUsed handles a request and marks the meeting as used.
func (a *MeetingActor) handleRequestAndMarkUsed(r request) {
	if _, isDisconnect := r.(disconnectRequest); !isDisconnect {
		a.markUsed()
	}
	r.handle(a)
}

// canEvict reports whether the meeting has no subscribers and no work in progress that a reload would lose.
func (a *MeetingActor) canEvict() bool {
	if a.idleTracker.usedSinceCheck.Swap(false) ||
		hasPendingVote(a.state) ||
		len(a.voteScheduler.hasBallotBoxCallByVote)+len(a.voteScheduler.ballotWaitStartByVote) > 0 ||
		a.snapshotSaver.streamsBeingSaved != nil {
		return false
	}

	for _, f := range a.feedByStream {
		if f.subscribers.len() > 0 {
			return false
		}
	}

	for item, c := range a.state.Contents {
		for _, v := range c.Votes {
			if v.State == meeting.Cancelled &&
				v.Key != "" &&
				!a.voteScheduler.votesWithDestroyedBallots[VoteNameInBallotBox(a.id, item, v.ID)] {
				return false // its ballots are not destroyed yet
			}
		}
	}

	return a.flushReceipts()
}

// tryEvict closes the inbox if the meeting can be evicted and the inbox is empty. It never blocks on a sender.
func (a *MeetingActor) tryEvict() bool {
	evictable := a.canEvict()
	a.idleTracker.timer.Reset(idleCheckInterval)
	if !evictable || !a.inboxMu.TryLock() {
		return false
	}
	defer a.inboxMu.Unlock()

	if a.closed || len(a.inbox) > 0 {
		return false
	}

	a.closed = true
	a.evicted = true
	return true
}

// shutDownAfterEviction shuts down an evicted actor.
func (a *MeetingActor) shutDownAfterEviction() {
	a.finishBeforeStop()
	a.voteScheduler.stop()
	a.options.onEvicted(a)
}
