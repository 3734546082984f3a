package engine

import (
	"context"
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
// actor from the registry.
var errEvicted = errors.New("the meeting was evicted")

// idleTracker tracks whether a meeting is in use.
type idleTracker struct {
	timer          *time.Timer
	usedSinceCheck atomic.Bool // since the last check; set from any goroutine
}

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
			actor.idleTracker.usedSinceCheck.Store(true)
		}
	}
	(&unsubscribeRequest{f.subscriber, ""}).handle(actor)
	close(f.done)
}

// handleRequestAndMarkUsed handles a request and marks the meeting as used.
func (a *MeetingActor) handleRequestAndMarkUsed(r request) {
	if _, isDisconnect := r.(disconnectRequest); !isDisconnect {
		a.idleTracker.usedSinceCheck.Store(true)
	}
	r.handle(a)
}

// triggerEviction triggers an idle check in a few arbitrary actors when too many are loaded. An actor is evicted after
// two checks with no use between them. The caller must hold reg.mu.
func (reg *Registry) triggerEviction() {
	if len(reg.actorByMeeting) <= maxMeetingsInMemory {
		return
	}

	remaining := evictionSampleSize
	for _, slot := range reg.actorByMeeting {
		select {
		case <-slot.ready:
			if slot.actor != nil {
				slot.actor.idleTracker.timer.Reset(0)
			}
		default: // still loading
		}

		remaining--
		if remaining == 0 {
			return
		}
	}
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

	a.closed, a.evicted = true, true
	return true
}

// shutDownAfterEviction shuts down an evicted actor.
func (a *MeetingActor) shutDownAfterEviction() {
	a.finishBeforeStop()
	a.voteScheduler.stop()
	a.options.onEvicted(a)
}

// removeEvicted removes an evicted actor from the registry.
func (reg *Registry) removeEvicted(actor *MeetingActor) {
	if entry := reg.searchCache.get(actor.id); entry != nil && entry.stateVersion != actor.stateVersion {
		reg.searchCache.remove(actor.id) // stale
	}
	reg.mu.Lock()
	defer reg.mu.Unlock()
	delete(reg.actorByMeeting, actor.id)
}

// withActor calls f with a meeting's actor. If the actor was evicted from memory before it accepted the request,
// withActor calls f again with a new actor.
func (reg *Registry) withActor(ctx context.Context, id string, create bool, f func(*MeetingActor) error) error {
	for {
		actor, err := reg.getOrStartActor(ctx, id, create)
		if err != nil {
			return err
		}
		if err = f(actor); !errors.Is(err, errEvicted) {
			return err
		}
		<-actor.done
	}
}

// withRunningActor calls f with a meeting's actor, if the actor is running. A meeting without a running actor has no
// subscribers, so withRunningActor does nothing in that case.
func (reg *Registry) withRunningActor(id string, f func(*MeetingActor) error) error {
	actor := reg.runningActor(id)
	if actor == nil {
		return nil
	}
	if err := f(actor); !errors.Is(err, errEvicted) {
		return err
	}
	return nil
}
