package engine

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	rosterLogOwner = protocol.RoomStream
	// meetingListNotifyInterval is the minimum interval between notifications that the meeting list changed.
	meetingListNotifyInterval = 300 * time.Millisecond
	// dayCheckInterval is how soon after midnight the positions of the new day are shown.
	dayCheckInterval = 10 * time.Minute
)

var rosterModel = streamModel[roster.State, roster.Event]{
	reducerVersion: roster.ReducerVersion,
	restore: func(_ string, snapshot []byte) (roster.State, error) {
		if snapshot == nil {
			return roster.State{}, nil
		}
		return roster.Restore(snapshot)
	},
	decode: func(e LogEntry) (roster.Event, error) {
		event, err := roster.DecodeEvent(e.Body)
		if removal, ok := event.(roster.PersonRemoved); ok && removal.Day == "" { // release 0.1.0 did not store the day
			removal.Day = org.DateOf(e.At)
			event = removal
		}
		return event, err
	},
	apply: func(s roster.State, events ...roster.Event) roster.State {
		for _, e := range events {
			s = roster.Apply(s, e)
		}
		return s
	},
	redactState: roster.State.ForDevices,
	redactBody: func(body []byte) []byte {
		e, _ := roster.DecodeEvent(body) // it has been decoded or encoded before
		if e, isRedacted := roster.EventForDevices(e); isRedacted {
			body, _ = roster.EncodeEvent(e)
		}
		return body
	},
}

// RosterActor applies changes to the room's name and list of people, one change at a time. It is safe for concurrent
// use.
type RosterActor struct {
	options            Options
	store              *streamStore[roster.State, roster.Event]
	stream             *storedStream[roster.State] // guarded by the store
	size               snapshotSize                // likewise
	seqByOutsider      map[Subscriber]uint64       // likewise
	quit, done         chan struct{}
	lastCommittedState atomic.Pointer[roster.State] // the durable state
	accounts           atomic.Pointer[accountLists]
	meetingListChanged chan struct{}
	// positionsShownFor is the last day on which updateShownPositions succeeded. The goroutine of run owns it.
	positionsShownFor org.Date
}

func openRosterActor(ctx context.Context, epoch *LogEpochTracker, options Options) (*RosterActor, error) {
	ra := &RosterActor{
		options:            options,
		store:              newStreamStore(rosterModel, options, epoch),
		seqByOutsider:      map[Subscriber]uint64{},
		quit:               make(chan struct{}),
		done:               make(chan struct{}),
		meetingListChanged: make(chan struct{}, 1),
	}

	var err error
	if ra.stream, err = ra.store.load(ctx, protocol.RoomStream); err != nil {
		return nil, fmt.Errorf("load the roster: %w", err)
	}

	ra.publishState(ra.stream.state)
	ra.updateShownPositions()
	go ra.run()
	return ra, nil
}

func (ra *RosterActor) publishState(s roster.State) {
	ra.lastCommittedState.Store(&s)
	lists := accountLists{s.Projectors(), s.ExcludedFromLibrary()}
	if old := ra.accounts.Swap(&lists); old == nil || !lists.equal(*old) {
		ra.options.onAccountsChanged()
	}
}

func (ra *RosterActor) accountLists() accountLists { return *ra.accounts.Load() }

// State returns the committed roster. The caller must not modify its maps.
func (ra *RosterActor) State() roster.State { return *ra.lastCommittedState.Load() }

// StatePointer is like State, but returns the same pointer until the roster changes.
func (ra *RosterActor) StatePointer() *roster.State { return ra.lastCommittedState.Load() }

// run does the periodic work until close.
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
			return
		}
	}
}

// updateShownPositions applies the transfers that were entered in advance, once per day.
func (ra *RosterActor) updateShownPositions() {
	today := org.DateOf(ra.options.Clock.Now())
	if today == ra.positionsShownFor {
		return
	}

	if err := ra.Do(context.Background(), roster.Actor{IsOwner: true}, roster.BeginDay{}); err != nil {
		slog.Error("cannot update the people's titles; will retry", "err", err)
		return
	}

	ra.positionsShownFor = today
	ra.NotifyMeetingListChanged() // a term may have ended
}

func (ra *RosterActor) close() {
	close(ra.quit)
	<-ra.done
	ra.store.close()
}

// Do executes a roster command. On success the change is durable and visible. A refusal is a *roster.Refusal. After a
// context error the command may still take effect, and may be retried.
func (ra *RosterActor) Do(ctx context.Context, by roster.Actor, c roster.Command) error {
	result := make(chan error, 1)
	go func() { // so that the caller need not wait for a stalled commit
		affectsMeetings := ra.affectsMeetings(c)
		err := ra.store.exclusively(ctx, func() error { return ra.execute(ctx, by, c) })
		if affectsMeetings && err == nil {
			ra.options.onOfficeChanged(context.WithoutCancel(ctx), by.Person)
		}
		if c, ok := c.(roster.RemovePerson); ok && err == nil {
			ra.options.onPersonRemoved(c.Person)
		}
		result <- err
	}()

	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (ra *RosterActor) affectsMeetings(c roster.Command) bool {
	switch c := c.(type) {
	case roster.ChangeOrg, roster.SetHall, roster.ConfirmPrecedence, roster.HandOver, roster.RemovePerson:
		return true
	case roster.LockPerson:
		return ra.State().People[c.Person].Until != ""
	case roster.SetPerson:
		old, exists := ra.State().People[c.Person.ID]
		if !exists {
			return c.Person.Sector != roster.NoSector // others may move down
		}

		p := c.Person
		return old.Name != p.Name ||
			old.Order != p.Order ||
			old.Sector != p.Sector ||
			old.Honorific != p.Honorific ||
			old.Position != p.Position ||
			old.Unit != p.Unit
	}

	return false
}

func (ra *RosterActor) execute(ctx context.Context, by roster.Actor, c roster.Command) error {
	now := ra.options.Clock.Now()
	before := ra.stream.state
	by.Today = org.DateOf(now)

	events, err := roster.Decide(before, by, c)
	if err != nil || len(events) == 0 {
		return err
	}

	change := &streamChange[roster.State]{storedStream: ra.stream, after: rosterModel.apply(before, events...)}
	for _, e := range events {
		body, err := roster.EncodeEvent(e)
		if err != nil {
			return err
		}
		change.append(LogEntry{At: now.UTC().Truncate(time.Millisecond), By: string(by.Person), Body: body})
	}

	size, ok := ra.size.grow(change.entries, maxRosterBytes(before.ScopeOf(by), c), before.Snapshot, change.after.Snapshot)
	if !ok {
		return &roster.Refusal{Code: protocol.CodeTooMany, What: "bytes"}
	}

	batch := LogWriteBatch{Owner: rosterLogOwner}
	for id, p := range change.after.People {
		if p != before.People[id] {
			batch.People = append(batch.People, p)
		}
	}

	publish := func() {
		ra.size = size
		ra.publishState(change.after)
		ra.NotifyMeetingListChanged() // the list depends on a person's roles and units
		if len(change.after.ErasedFiles) != len(before.ErasedFiles) {
			ra.options.records.erasuresChanged()
		}
	}
	if err := ra.store.commit(batch, []*streamChange[roster.State]{change}, publish); err != nil {
		return fmt.Errorf("save roster: %w", err)
	}

	ra.deliverToOutsiders(events, change.entries[0].At)
	if ra.options.Observer != nil {
		ra.options.Observer.RosterChanged(ctx, by.Person, before, events)
	}

	return nil
}

// NotifyMeetingListChanged schedules a notification that the meeting list changed. It does not reveal which meetings
// changed.
func (ra *RosterActor) NotifyMeetingListChanged() {
	select {
	case ra.meetingListChanged <- struct{}{}:
	default:
	}
}

func (ra *RosterActor) broadcastMeetingsChanged() {
	_ = ra.store.exclusively(context.Background(), func() error { // fails only after close
		msg := protocol.Message{
			Type:   protocol.TypePresence,
			Stream: protocol.RoomStream,
			Body:   []byte(`{"kind":"` + protocol.PresenceKindMeetingListChanged + `"}`),
		}
		ra.store.broadcast(ra.stream.feed, msg)
		for sub := range ra.seqByOutsider {
			deliverMessage(sub, msg)
		}
		return nil
	})
}

// RemovalTimes returns when each person who is no longer on the roster was removed. It reads the whole log.
func (ra *RosterActor) RemovalTimes(ctx context.Context) (map[roster.PersonID]time.Time, error) {
	entries, err := ra.options.Log.EntriesContaining(ctx, `"`+roster.PersonRemoved{}.Kind()+`"`)
	times := map[roster.PersonID]time.Time{}
	removed := ra.State().RemovedPersonIDs
	for _, e := range entries {
		event, _ := roster.DecodeEvent(e.Body) // other streams may contain the same text
		if r, ok := event.(roster.PersonRemoved); ok && e.Stream == protocol.RoomStream && removed[r.Person] {
			times[r.Person] = e.At
		}
	}

	return times, err
}
