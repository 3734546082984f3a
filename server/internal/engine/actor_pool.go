package engine

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// actorPool keeps one actor running for each meeting that is in use. It loads a meeting from the log on demand, and evicts
// it when it is idle. It is safe for concurrent use.
type actorPool struct {
	options Options
	epoch   *LogEpochTracker
	catalog *Catalog

	mu             sync.Mutex // taken before the catalog's lock
	actorByMeeting map[string]*loadingActor
	closed         bool
}

// loadingActor is a meeting actor that may still be loading. actor and err are valid once ready is closed.
type loadingActor struct {
	ready chan struct{}
	actor *MeetingActor
	err   error
}

// newActorPool returns an empty pool. It calls onEvicted with the last state version of each evicted meeting, before that
// meeting can be loaded again.
func newActorPool(options Options, epoch *LogEpochTracker, catalog *Catalog, onEvicted func(id string, stateVersion uint64)) *actorPool {
	p := &actorPool{options: options, epoch: epoch, catalog: catalog, actorByMeeting: map[string]*loadingActor{}}
	p.options.stateVersionCounter = &atomic.Uint64{}
	p.options.revisionByMeeting = &sync.Map{}
	p.options.committedStateOf = p.committedStateOf
	p.options.storedSummary = func(id string) []byte { return catalog.entry(id).Body }
	p.options.itemsInOpenPolls = catalog.itemsInOpenPolls
	p.options.onEvicted = func(actor *MeetingActor) {
		onEvicted(actor.id, actor.stateVersion)
		p.remove(actor.id)
	}

	return p
}

// close executes the queued commands of all meetings, and stops their actors. It returns false if the pool was already closed.
func (p *actorPool) close() bool {
	p.mu.Lock()
	wasClosed := p.closed
	p.closed = true
	p.mu.Unlock()
	if wasClosed {
		return false
	}

	for _, slot := range p.slots() {
		<-slot.ready
		if slot.actor != nil {
			slot.actor.close()
		}
	}

	return true
}

// slots returns a copy of the actors by meeting ID, including those that are still loading.
func (p *actorPool) slots() map[string]*loadingActor {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.actorByMeeting)
}

// loadedIDs returns the sorted IDs of the meetings that are in memory or are being loaded.
func (p *actorPool) loadedIDs() []string { return slices.Sorted(maps.Keys(p.slots())) }

func (p *actorPool) remove(id string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.actorByMeeting, id)
}

var errNotFound = &meeting.Refusal{Code: meeting.NotFound, What: "meeting"}

// getOrStartActor returns a meeting's actor, starting it if needed. For an unknown meeting it returns errNotFound
// unless create is set.
func (p *actorPool) getOrStartActor(ctx context.Context, id string, create bool) (*MeetingActor, error) {
	if !text.ValidID(id) {
		return nil, errNotFound
	}

	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil, ErrClosed
	}

	if !create && p.actorByMeeting[id] == nil && !p.catalog.has(id) {
		p.mu.Unlock()
		return nil, errNotFound
	}

	slot, ok := p.actorByMeeting[id]
	if !ok {
		p.triggerEviction()
		slot = &loadingActor{ready: make(chan struct{})}
		p.actorByMeeting[id] = slot
	}
	p.mu.Unlock()

	if ok {
		select {
		case <-slot.ready:
			return slot.actor, slot.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}

	slot.actor, slot.err = startActor(context.WithoutCancel(ctx), id, p.epoch, p.options)
	if slot.err != nil {
		p.remove(id) // so that the next caller retries
	}

	close(slot.ready)
	return slot.actor, slot.err
}

// triggerEviction triggers an idle check in a few arbitrary actors when too many are loaded. An actor is evicted after
// two checks with no use between them. The caller must hold p.mu.
func (p *actorPool) triggerEviction() {
	if len(p.actorByMeeting) <= maxMeetingsInMemory {
		return
	}

	remaining := evictionSampleSize
	for _, slot := range p.actorByMeeting {
		select {
		case <-slot.ready:
			if slot.actor != nil {
				slot.actor.checkIdleNow()
			}
		default: // still loading
		}

		remaining--
		if remaining == 0 {
			return
		}
	}
}

// runningActor returns a meeting's actor, or nil if it is not running.
func (p *actorPool) runningActor(id string) *MeetingActor {
	p.mu.Lock()
	slot := p.actorByMeeting[id]
	p.mu.Unlock()

	if slot == nil {
		return nil
	}

	select {
	case <-slot.ready:
		return slot.actor
	default:
		return nil
	}
}

// withActor calls f with a meeting's actor. If the actor was evicted from memory before it accepted the request,
// withActor calls f again with a new actor.
func (p *actorPool) withActor(ctx context.Context, id string, create bool, f func(*MeetingActor) error) error {
	for {
		actor, err := p.getOrStartActor(ctx, id, create)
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
func (p *actorPool) withRunningActor(id string, f func(*MeetingActor) error) error {
	actor := p.runningActor(id)
	if actor == nil {
		return nil
	}
	if err := f(actor); !errors.Is(err, errEvicted) {
		return err
	}
	return nil
}

// queryActor runs f on a meeting's goroutine. For an unknown meeting, it skips f and returns nil, so users cannot
// distinguish a missing meeting from a forbidden one. If queryActor returns an error, f may still run later, so the
// caller must not read what f writes.
func (p *actorPool) queryActor(ctx context.Context, id string, f func(*MeetingActor)) error {
	err := p.withActor(ctx, id, false, func(actor *MeetingActor) error {
		return actor.runOnActorGoroutine(ctx, func() { f(actor) })
	})
	if errors.Is(err, errNotFound) {
		return nil
	}
	return err
}

// runOnMeeting runs f on a meeting's goroutine and returns its error.
func (p *actorPool) runOnMeeting(ctx context.Context, id string, f func(*MeetingActor) error) error {
	return p.withActor(ctx, id, false, func(actor *MeetingActor) error {
		var result error
		if err := actor.runOnActorGoroutine(ctx, func() {
			actor.correctTimes()
			result = f(actor)
		}); err != nil {
			return err
		}
		return result
	})
}

// committedStateOf returns a meeting's committed state without waiting for pending commits. For an unknown meeting it
// returns an empty state, so users cannot distinguish a missing meeting from a forbidden one.
func (p *actorPool) committedStateOf(ctx context.Context, id string) (meeting.State, error) {
	actor, err := p.getOrStartActor(ctx, id, false)
	if errors.Is(err, errNotFound) {
		return meeting.State{}, nil
	}
	if err != nil {
		return meeting.State{}, err
	}

	actor.markUsed()
	return p.options.accounts().applyTo(actor.committedState()), nil
}

// loadState reads a meeting's state from the log, without starting an actor.
func (p *actorPool) loadState(ctx context.Context, id string) (meeting.State, error) {
	actor, err := loadActor(ctx, id, p.epoch, p.options)
	if err != nil {
		return meeting.State{}, err
	}
	return actor.discard(), nil
}

// revision implements MeetingReader.Revision.
func (p *actorPool) revision(id string) uint64 {
	stored, _ := p.options.revisionByMeeting.Load(id)
	revision, _ := stored.(uint64) // 0 before the first commit
	return revision
}

// refreshAccounts asynchronously refreshes the accountLists of all running meetings.
func (p *actorPool) refreshAccounts() {
	slots := p.slots()
	if len(slots) == 0 {
		return
	}

	go func() {
		for _, slot := range slots {
			<-slot.ready
			if slot.actor != nil {
				// a stopping actor needs no refresh
				_ = slot.actor.enqueueRequest(context.Background(), runFunctionRequest(slot.actor.refreshAccounts))
			}
		}
	}()
}

// disconnect removes a closed connection from all meetings. They deliver no frame to sub after it returns.
func (p *actorPool) disconnect(sub Subscriber) {
	for _, id := range p.loadedIDs() {
		if actor := p.runningActor(id); actor != nil {
			req := disconnectRequest{sub, make(chan struct{})}
			if actor.enqueueRequest(context.Background(), req) != nil {
				req.done = actor.done // the actor is stopping; wait until it has
			}
			<-req.done
		}
	}
}
