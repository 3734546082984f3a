package engine

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	rosterLogOwner       = protocol.RoomStream
	rosterReducerVersion = 8
	// meetingListNotifyInterval is the minimum interval between notifications that the meeting list changed.
	meetingListNotifyInterval = 300 * time.Millisecond
	// dayCheckInterval is how soon after midnight the positions of the new day are shown.
	dayCheckInterval = 10 * time.Minute
)

// RosterActor applies changes to the room's name and list of people, one change at a time. It is safe for concurrent
// use.
type RosterActor struct {
	options            Options
	encoder            frameEncoder
	inbox              chan func()
	quit               chan struct{}
	done               chan struct{}
	lastCommittedState atomic.Pointer[roster.State] // the durable state
	projectors         atomic.Pointer[[]roster.PersonID]
	meetingListChanged chan struct{}

	// The fields below are owned by the actor's goroutine.
	state roster.State
	feed  *streamFeed
	// positionsShownFor is the last day on which updateShownPositions succeeded.
	positionsShownFor org.Date
}

func openRosterActor(ctx context.Context, epoch *LogEpochTracker, options Options) (*RosterActor, error) {
	ra := &RosterActor{
		options: options, encoder: frameEncoder{options.PrepareFrame}, inbox: make(chan func(), inboxSize),
		quit: make(chan struct{}), done: make(chan struct{}), meetingListChanged: make(chan struct{}, 1),
		feed: newFeed(protocol.RoomStream, epoch, 0),
	}
	saved, err := options.Log.Load(ctx, rosterLogOwner, rosterReducerVersion)
	if err != nil {
		return nil, fmt.Errorf("load the roster: %w", err)
	}
	for _, s := range saved.Snapshots {
		if ra.state, err = roster.Restore(s.State); err != nil {
			return nil, fmt.Errorf("roster snapshot: %w", err)
		}
		ra.feed.setSeq(s.Seq)
	}
	for _, e := range saved.Entries {
		event, err := roster.DecodeEvent(e.Body)
		if err != nil {
			return nil, fmt.Errorf("roster entry %d: %w", e.Seq, err)
		}
		ra.state = roster.Apply(ra.state, event)
		ra.feed.addRecentEvent(protocol.Event{Seq: e.Seq, Command: e.CommandID, At: e.At, By: e.By, Body: e.Body})
	}
	ra.publishState()
	ra.updateShownPositions()
	go ra.run()
	return ra, nil
}

func (ra *RosterActor) publishState() {
	s := ra.state
	ra.lastCommittedState.Store(&s)
	if projectors := s.Projectors(); ra.projectors.Load() == nil || !slices.Equal(projectors, ra.Projectors()) {
		ra.projectors.Store(&projectors)
		ra.options.onProjectorsChanged()
		ra.notifyMeetingListChanged()
	}
}

// Projectors returns the room's projector accounts. The caller must not modify the slice.
func (ra *RosterActor) Projectors() []roster.PersonID { return *ra.projectors.Load() }

// State returns the committed roster. The caller must not modify its maps.
func (ra *RosterActor) State() roster.State { return *ra.lastCommittedState.Load() }

// StatePointer is like State, but returns the same pointer until the roster changes.
func (ra *RosterActor) StatePointer() *roster.State { return ra.lastCommittedState.Load() }

func (ra *RosterActor) run() {
	defer close(ra.done)
	timer := time.NewTimer(time.Hour)
	timer.Stop()
	defer timer.Stop()
	dayCheck := time.NewTicker(dayCheckInterval)
	defer dayCheck.Stop()
	dirty := ra.meetingListChanged
	for {
		select {
		case <-dayCheck.C:
			ra.updateShownPositions()
		case f := <-ra.inbox:
			f()
		case <-dirty:
			dirty = nil
			timer.Reset(meetingListNotifyInterval)
		case <-timer.C:
			dirty = ra.meetingListChanged
			select {
			case <-dirty: // this notification also covers changes made while the timer ran
			default:
			}
			ra.broadcastMeetingsChanged()
		case <-ra.quit:
			for {
				select {
				case f := <-ra.inbox:
					f()
					continue
				default:
				}
				return
			}
		}
	}
}

// updateShownPositions applies the transfers that were entered in advance, once per day.
func (ra *RosterActor) updateShownPositions() {
	today := org.DateOf(ra.options.clock.now())
	if today == ra.positionsShownFor {
		return
	}
	if err := ra.do(context.Background(), roster.Actor{IsOwner: true}, roster.UpdateShownPositions{}); err != nil {
		slog.Error("cannot update the people's titles; will retry", "err", err)
		return
	}
	ra.positionsShownFor = today
}

func (ra *RosterActor) close() {
	close(ra.quit)
	<-ra.done
}

// runOnActorGoroutine runs f on the actor's goroutine and waits for it.
func (ra *RosterActor) runOnActorGoroutine(ctx context.Context, f func()) error {
	answered := make(chan struct{})
	select {
	case <-ra.done:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	case ra.inbox <- func() { f(); close(answered) }:
	}
	select {
	case <-answered:
		return nil
	case <-ra.done:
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
func (ra *RosterActor) Do(ctx context.Context, by roster.Actor, c roster.Command) error {
	var result error
	if err := ra.runOnActorGoroutine(ctx, func() { result = ra.do(ctx, by, c) }); err != nil {
		return err // the command may still run, so failed must not be read
	}
	if c, ok := c.(roster.RemovePerson); ok && result == nil {
		ra.options.onPersonRemoved(c.Person)
	}
	return result
}

func (ra *RosterActor) do(requestCtx context.Context, by roster.Actor, c roster.Command) error {
	by.Today = org.DateOf(ra.options.clock.now())
	events, err := roster.Decide(ra.state, by, c)
	if err != nil || len(events) == 0 {
		return err
	}
	at := ra.options.clock.now().UTC().Truncate(time.Millisecond)
	batch := LogWriteBatch{Owner: rosterLogOwner}
	next := ra.state
	for i, e := range events {
		body, err := roster.EncodeEvent(e)
		if err != nil {
			return err
		}
		batch.Entries = append(batch.Entries, LogEntry{
			Stream: protocol.RoomStream, Seq: ra.feed.seq + 1 + uint64(i), At: at, By: string(by.Person), Body: body,
		})
		next = roster.Apply(next, e)
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	if err := ra.options.Log.Append(ctx, batch); err != nil {
		return fmt.Errorf("save roster: %w", err)
	}
	before := ra.state
	ra.state = next
	ra.publishState()
	ra.options.Stats.CommittedEvents.Add(int64(len(events)))
	for _, e := range batch.Entries {
		ra.broadcast(e)
	}
	if ra.options.Observer != nil {
		ra.options.Observer.RosterChanged(requestCtx, by.Person, before, events)
	}
	return nil
}

func (ra *RosterActor) broadcast(e LogEntry) {
	ra.feed.addRecentEvent(protocol.Event{Seq: e.Seq, At: e.At, By: e.By, Body: e.Body})
	frame, err := ra.encoder.encodeFrame(protocol.Message{
		Type: protocol.TypeEvent, Stream: e.Stream, Seq: e.Seq, At: e.At, By: e.By, Body: e.Body,
	})
	if err != nil {
		slog.Error("cannot encode event message", "stream", e.Stream, "err", err)
		return
	}
	ra.feed.deliver(frame)
}

func (ra *RosterActor) subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	return ra.runOnActorGoroutine(ctx, func() {
		sub.Deliver(ra.feed.subscribeResponse(sub, position, ra.encoder, ra.state.Snapshot))
		ra.feed.subscribers.add(sub)
	})
}

func (ra *RosterActor) unsubscribe(ctx context.Context, sub Subscriber) error {
	return ra.runOnActorGoroutine(ctx, func() { ra.feed.subscribers.remove(sub) })
}

// notifyMeetingListChanged schedules a notification that the meeting list changed. It does not reveal which meetings
// changed.
func (ra *RosterActor) notifyMeetingListChanged() {
	select {
	case ra.meetingListChanged <- struct{}{}:
	default:
	}
}

func (ra *RosterActor) broadcastMeetingsChanged() {
	frame, err := ra.encoder.encodeFrame(protocol.Message{
		Type: protocol.TypePresence, Stream: protocol.RoomStream,
		Body: []byte(`{"kind":"` + protocol.PresenceKindMeetingListChanged + `"}`),
	})
	if err != nil {
		slog.Error("cannot encode presence message", "err", err)
		return
	}
	ra.feed.deliver(frame)
}
