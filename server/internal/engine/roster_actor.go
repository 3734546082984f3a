package engine

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	rosterOwner   = protocol.RoomStream
	rosterReducer = 3
	// listNotifyInterval is the minimum interval between notifications that the meeting list changed.
	listNotifyInterval = 300 * time.Millisecond
)

// RosterActor serializes changes to the room's stream: its name and its people. It is safe for concurrent use.
type RosterActor struct {
	opt        Options
	encoder    frameEncoder
	inbox      chan func()
	quit       chan struct{}
	done       chan struct{}
	committed  atomic.Pointer[roster.State] // the durable state
	projectors atomic.Pointer[[]roster.PersonID]
	dirty      chan struct{}

	// The fields below are owned by the actor's goroutine.
	state roster.State
	feed  *feed
}

func openRosterActor(ctx context.Context, epoch *Epoch, opt Options) (*RosterActor, error) {
	b := &RosterActor{
		opt: opt, encoder: frameEncoder{opt.Prepare}, inbox: make(chan func(), inboxSize),
		quit: make(chan struct{}), done: make(chan struct{}), dirty: make(chan struct{}, 1),
		feed: newFeed(protocol.RoomStream, epoch, 0),
	}
	saved, err := opt.Log.Load(ctx, rosterOwner, rosterReducer)
	if err != nil {
		return nil, fmt.Errorf("load the roster: %w", err)
	}
	for _, s := range saved.Snapshots {
		if b.state, err = roster.Restore(s.State); err != nil {
			return nil, fmt.Errorf("roster snapshot: %w", err)
		}
		b.feed.setSeq(s.Seq)
	}
	for _, e := range saved.Entries {
		event, err := roster.DecodeEvent(e.Body)
		if err != nil {
			return nil, fmt.Errorf("roster entry %d: %w", e.Seq, err)
		}
		b.state = roster.Apply(b.state, event)
		b.feed.addRecent(protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, Body: e.Body})
	}
	b.publishState()
	go b.run()
	return b, nil
}

func (b *RosterActor) publishState() {
	s := b.state
	b.committed.Store(&s)
	if screens := s.Projectors(); b.projectors.Load() == nil || !slices.Equal(screens, b.Projectors()) {
		b.projectors.Store(&screens)
		b.opt.onProjectorsChanged()
		b.meetingsChanged()
	}
}

// Projectors returns the room's projector accounts. The caller must not modify the slice.
func (b *RosterActor) Projectors() []roster.PersonID { return *b.projectors.Load() }

// State returns the committed roster. The caller must not modify its maps.
func (b *RosterActor) State() roster.State { return *b.committed.Load() }

// StatePointer is like State, but returns the same pointer until the roster changes.
func (b *RosterActor) StatePointer() *roster.State { return b.committed.Load() }

func (b *RosterActor) run() {
	defer close(b.done)
	timer := time.NewTimer(time.Hour)
	timer.Stop()
	defer timer.Stop()
	dirty := b.dirty
	for {
		select {
		case f := <-b.inbox:
			f()
		case <-dirty:
			dirty = nil
			timer.Reset(listNotifyInterval)
		case <-timer.C:
			dirty = b.dirty
			select {
			case <-dirty: // this notification also covers changes made while the timer ran
			default:
			}
			b.broadcastMeetingsChanged()
		case <-b.quit:
			for {
				select {
				case f := <-b.inbox:
					f()
					continue
				default:
				}
				return
			}
		}
	}
}

func (b *RosterActor) close() {
	close(b.quit)
	<-b.done
}

// call runs f on the actor's goroutine and waits for it.
func (b *RosterActor) call(ctx context.Context, f func()) error {
	answered := make(chan struct{})
	select {
	case <-b.done:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	case b.inbox <- func() { f(); close(answered) }:
	}
	select {
	case <-answered:
		return nil
	case <-b.done:
		select {
		case <-answered:
			return nil
		default:
			return ErrClosed
		}
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Do executes a roster command. On success the change is durable and visible. A refusal is a *roster.Refusal. After a
// context error or ErrClosed the outcome is unknown, and the command may be retried.
func (b *RosterActor) Do(ctx context.Context, a roster.Actor, c roster.Command) error {
	var failed error
	if err := b.call(ctx, func() { failed = b.do(a, c) }); err != nil {
		return err // the command may still run, so failed must not be read
	}
	if c, ok := c.(roster.RemovePerson); ok && failed == nil {
		b.opt.onPersonRemoved(c.Person)
	}
	return failed
}

func (b *RosterActor) do(a roster.Actor, c roster.Command) error {
	events, err := roster.Decide(b.state, a, c)
	if err != nil || len(events) == 0 {
		return err
	}
	at := b.opt.clock.now().UTC().Truncate(time.Millisecond)
	batch := Batch{Owner: rosterOwner}
	next := b.state
	for i, e := range events {
		body, err := roster.EncodeEvent(e)
		if err != nil {
			return err
		}
		batch.Entries = append(batch.Entries, Entry{
			Stream: protocol.RoomStream, Seq: b.feed.seq + 1 + uint64(i), At: at, By: string(a.Person), Body: body,
		})
		next = roster.Apply(next, e)
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	if err := b.opt.Log.Append(ctx, batch); err != nil {
		return fmt.Errorf("save roster: %w", err)
	}
	b.state = next
	b.publishState()
	b.opt.Stats.Events.Add(int64(len(events)))
	for _, e := range batch.Entries {
		b.broadcast(e)
	}
	return nil
}

func (b *RosterActor) broadcast(e Entry) {
	b.feed.addRecent(protocol.Event{Seq: e.Seq, At: e.At, By: e.By, Body: e.Body})
	fr, err := b.encoder.frame(protocol.Message{
		Type: protocol.TypeEvent, Stream: e.Stream, Seq: e.Seq, At: e.At, By: e.By, Body: e.Body,
	})
	if err != nil {
		slog.Error("cannot encode event message", "stream", e.Stream, "err", err)
		return
	}
	b.feed.deliver(fr)
}

func (b *RosterActor) subscribe(ctx context.Context, r Subscriber, at protocol.Position) error {
	return b.call(ctx, func() {
		r.Deliver(b.feed.subscribeResponse(r, at, b.encoder, b.state.Snapshot))
		b.feed.subscribers.add(r)
	})
}

func (b *RosterActor) unsubscribe(ctx context.Context, r Subscriber) error {
	return b.call(ctx, func() { b.feed.subscribers.remove(r) })
}

// meetingsChanged schedules a notification that the meeting list changed. It does not reveal which meetings changed.
func (b *RosterActor) meetingsChanged() {
	select {
	case b.dirty <- struct{}{}:
	default:
	}
}

func (b *RosterActor) broadcastMeetingsChanged() {
	fr, err := b.encoder.frame(protocol.Message{
		Type: protocol.TypePresence, Stream: protocol.RoomStream,
		Body: []byte(`{"kind":"` + protocol.PresenceMeetings + `"}`),
	})
	if err != nil {
		slog.Error("cannot encode presence message", "err", err)
		return
	}
	b.feed.deliver(fr)
}
