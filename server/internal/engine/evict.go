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

// With more than maxResidentMeetings in memory, each new actor triggers an idle check in evictionSampleSize others, so
// that browsing the archive does not fill memory.
const (
	maxResidentMeetings = 32
	evictionSampleSize  = 4
)

// errEvicted is returned by an evicted actor. The caller should get a new one from the registry.
var errEvicted = errors.New("the meeting was let go")

// idleTracker tracks whether a meeting is in use.
type idleTracker struct {
	timer *time.Timer
	used  atomic.Bool // since the last check; set from any goroutine
}

// disconnectRequest removes a closed connection from a meeting. Every actor receives it, but it counts as use only
// where the connection was subscribed.
type disconnectRequest struct {
	subscriber Subscriber
	done       chan struct{}
}

func (f disconnectRequest) handle(l *MeetingActor) {
	l.commit()
	for _, feed := range l.feeds {
		if feed.subscribers.has(f.subscriber) {
			l.idle.used.Store(true)
		}
	}
	(&unsubscribeRequest{f.subscriber, ""}).handle(l)
	close(f.done)
}

// dispatch handles a request and marks the meeting as used.
func (l *MeetingActor) dispatch(r request) {
	if _, leaves := r.(disconnectRequest); !leaves {
		l.idle.used.Store(true)
	}
	r.handle(l)
}

// triggerEviction triggers an idle check in a few arbitrary actors when too many are loaded. An actor is evicted after
// two checks with no use between them. The caller must hold h.mu.
func (h *Registry) triggerEviction() {
	if len(h.meetings) <= maxResidentMeetings {
		return
	}
	left := evictionSampleSize
	for _, e := range h.meetings {
		select {
		case <-e.ready:
			if e.actor != nil {
				e.actor.idle.timer.Reset(0)
			}
		default: // still loading
		}
		if left--; left == 0 {
			return
		}
	}
}

// canEvict reports whether the meeting has no subscribers and no work in progress that a reload would lose.
func (l *MeetingActor) canEvict() bool {
	if l.idle.used.Swap(false) || hasPendingVote(l.state) || len(l.votes.busy)+len(l.votes.waitingSince) > 0 || l.saver.inFlight != nil {
		return false
	}
	for _, f := range l.feeds {
		if f.subscribers.len() > 0 {
			return false
		}
	}
	for item, c := range l.state.Contents {
		for _, v := range c.Votes {
			if v.State == meeting.Cancelled && v.Key != "" && !l.votes.discarded[VoteName(l.id, item, v.ID)] {
				return false // its ballots are not destroyed yet
			}
		}
	}
	return l.flushReceipts()
}

// tryEvict closes the inbox if the meeting can be evicted and the inbox is empty. It never blocks on a sender.
func (l *MeetingActor) tryEvict() bool {
	may := l.canEvict()
	l.idle.timer.Reset(idleCheckInterval)
	if !may || !l.inboxMu.TryLock() {
		return false
	}
	defer l.inboxMu.Unlock()
	if l.closed || len(l.inbox) > 0 {
		return false
	}
	l.closed, l.evicted = true, true
	return true
}

// stopEvicted shuts down an evicted actor.
func (l *MeetingActor) stopEvicted() {
	l.finish()
	l.votes.stop()
	l.opt.onEvicted(l)
}

// removeEvicted removes an evicted actor from the registry.
func (h *Registry) removeEvicted(l *MeetingActor) {
	if on := h.searchCache.get(l.id); on != nil && on.stateVersion != l.stateVersion {
		h.searchCache.remove(l.id) // stale
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.meetings, l.id)
}

// withActor calls f with a meeting's actor, and retries with a new actor if that one was evicted before accepting the
// request.
func (h *Registry) withActor(ctx context.Context, id string, create bool, f func(*MeetingActor) error) error {
	for {
		l, err := h.getOrStart(ctx, id, create)
		if err != nil {
			return err
		}
		if err = f(l); !errors.Is(err, errEvicted) {
			return err
		}
		<-l.done
	}
}

// withRunningActor calls f with a meeting's actor if it is running. Otherwise the meeting has no subscribers and
// nothing happens.
func (h *Registry) withRunningActor(id string, f func(*MeetingActor) error) error {
	l := h.runningActor(id)
	if l == nil {
		return nil
	}
	if err := f(l); !errors.Is(err, errEvicted) {
		return err
	}
	return nil
}
