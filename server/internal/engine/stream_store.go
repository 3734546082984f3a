package engine

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"phonghop/shared/protocol"
)

const (
	maxCachedStreams       = 500 // above this, a streamStore evicts streams without subscribers
	eventsBetweenSnapshots = 300
)

// snapshotter is an immutable state that can be encoded.
type snapshotter interface{ Snapshot() ([]byte, error) }

// streamModel describes the streams whose events of type E build a state of type S.
type streamModel[S snapshotter, E any] struct {
	reducerVersion int
	// restore decodes a snapshot of the named stream. A nil snapshot gives the state before the first event.
	restore func(stream string, snapshot []byte) (S, error)
	decode  func(LogEntry) (E, error)
	apply   func(S, ...E) S
	// redactState and redactBody return what subscribers get of a state and of an event. If they are nil, subscribers get all.
	redactState func(S) S
	redactBody  func([]byte) []byte
}

func (m streamModel[S, E]) wireEvent(e LogEntry) protocol.Event {
	if m.redactBody != nil {
		e.Body = m.redactBody(e.Body)
	}
	return e.wireEvent()
}

func (m streamModel[S, E]) wireState(state S) S {
	if m.redactState != nil {
		return m.redactState(state)
	}
	return state
}

// streamStore loads, commits and broadcasts streams that are each the only stream of their owner in the Log: the roster
// and the task streams. Call its methods, except close, only inside exclusively.
type streamStore[S snapshotter, E any] struct {
	model   streamModel[S, E]
	options Options
	epoch   *LogEpochTracker
	lock    chan struct{} // a mutex that a context can give up on; it guards the fields below

	closed      bool
	streams     map[string]*storedStream[S]
	receipts    *receiptCache
	lastEventAt time.Time // of the newest event that was loaded or committed
}

// storedStream is a stream with its committed state.
type storedStream[S any] struct {
	feed                *streamFeed
	state               S
	eventsSinceSnapshot int
}

// streamChange holds the entries that a command appends to one stream.
type streamChange[S any] struct {
	*storedStream[S]
	entries []LogEntry
	after   S // the state after the entries
}

// append gives e the stream's name and next sequence number, and adds it to the change.
func (c *streamChange[S]) append(e LogEntry) {
	e.Stream = c.feed.name
	e.Seq = c.feed.seq + 1 + uint64(len(c.entries))
	c.entries = append(c.entries, e)
}

func newStreamStore[S snapshotter, E any](model streamModel[S, E], options Options, epoch *LogEpochTracker) *streamStore[S, E] {
	return &streamStore[S, E]{
		model:    model,
		options:  options,
		epoch:    epoch,
		lock:     make(chan struct{}, 1),
		streams:  map[string]*storedStream[S]{},
		receipts: newReceiptCache(),
	}
}

// exclusively runs f while no other caller does. Without running f, it returns ErrClosed or the error of ctx.
func (s *streamStore[S, E]) exclusively(ctx context.Context, f func() error) error {
	select {
	case s.lock <- struct{}{}:
		defer func() { <-s.lock }()
	case <-ctx.Done():
		return ctx.Err()
	}

	if s.closed {
		return ErrClosed
	}

	return f()
}

// close waits for the callers that came earlier, and refuses later ones.
func (s *streamStore[S, E]) close() {
	s.lock <- struct{}{}
	s.closed = true
	<-s.lock
}

// emptyStream returns a stream that has no events. It is cached by its first commit.
func (s *streamStore[S, E]) emptyStream(name string) (*storedStream[S], error) {
	state, err := s.model.restore(name, nil)
	return &storedStream[S]{feed: newFeed(name, s.epoch, 0), state: state}, err
}

// load returns a stream from the cache or the log.
func (s *streamStore[S, E]) load(ctx context.Context, name string) (*storedStream[S], error) {
	if stream, ok := s.streams[name]; ok {
		return stream, nil
	}

	saved, err := s.options.Log.Load(ctx, name, s.model.reducerVersion)
	if err != nil {
		return nil, err
	}

	stream, err := s.emptyStream(name)
	for _, snapshot := range saved.Snapshots {
		stream.state, err = s.model.restore(name, snapshot.State)
		stream.feed.setSeq(snapshot.Seq)
	}

	if err != nil {
		return nil, fmt.Errorf("snapshot of %s: %w", name, err)
	}

	events := make([]E, len(saved.Entries))
	for i, e := range saved.Entries {
		if events[i], err = s.model.decode(e); err != nil {
			return nil, fmt.Errorf("%s, entry %d: %w", name, e.Seq, err)
		}
		stream.feed.addRecentEvent(s.model.wireEvent(e))
	}

	stream.state = s.model.apply(stream.state, events...)
	stream.eventsSinceSnapshot = len(events)
	s.lastEventAt = laterTime(s.lastEventAt, saved.LastEntryAt)
	s.cache(stream)

	return stream, nil
}

// cache adds a stream, evicting streams without subscribers if the cache is full.
func (s *streamStore[S, E]) cache(stream *storedStream[S]) {
	for name, old := range s.streams {
		if len(s.streams) < maxCachedStreams {
			break
		}
		if old.feed.subscribers.len() == 0 {
			delete(s.streams, name)
		}
	}

	s.streams[stream.feed.name] = stream
}

// receipt returns the result of an earlier command, if commit has stored it under owner.
func (s *streamStore[S, E]) receipt(ctx context.Context, owner string, k CommandKey) (Receipt, bool, error) {
	if r, ok := s.receipts.byKey[k]; ok {
		return r, true, nil
	}
	return s.options.Log.Receipt(ctx, owner, k)
}

// commit writes batch and the changes in one transaction. Only then does it update the streams, call beforeBroadcast (if
// not nil) and send the events to the subscribers. After an error nothing has changed.
func (s *streamStore[S, E]) commit(batch LogWriteBatch, changes []*streamChange[S], beforeBroadcast func()) error {
	if len(changes)+len(batch.Receipts) == 0 {
		return nil
	}

	for _, c := range changes {
		if c.feed.name == batch.Owner {
			batch.Entries = c.entries
		} else {
			batch.OtherOwners = append(batch.OtherOwners, LogWriteBatch{Owner: c.feed.name, Entries: c.entries})
		}
	}

	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	if err := s.options.Log.Append(ctx, batch); err != nil {
		return err
	}

	for _, r := range batch.Receipts {
		s.receipts.put(r)
	}

	if beforeBroadcast != nil {
		beforeBroadcast()
	}

	for _, c := range changes {
		c.state = c.after
		if _, cached := s.streams[c.feed.name]; !cached {
			s.cache(c.storedStream)
		}

		s.options.Stats.CommittedEvents.Add(int64(len(c.entries)))
		for _, e := range c.entries {
			s.lastEventAt = e.At
			event := s.model.wireEvent(e)
			c.feed.addRecentEvent(event)
			s.broadcast(c.feed, eventMessage(e.Stream, event))
		}

		c.eventsSinceSnapshot += len(c.entries)
		if c.eventsSinceSnapshot >= eventsBetweenSnapshots {
			s.saveSnapshot(ctx, c.storedStream)
		}
	}

	return nil
}

func (s *streamStore[S, E]) broadcast(feed *streamFeed, msg protocol.Message) {
	if feed.subscribers.len() == 0 {
		return
	}

	frame, err := frameEncoder{s.options.PrepareFrame}.encodeFrame(msg)
	if err != nil {
		slog.Error("cannot encode message", "stream", feed.name, "err", err)
		return
	}

	feed.deliver(frame)
}

// saveSnapshot speeds up the next load. A failure is harmless, because snapshots are a cache.
func (s *streamStore[S, E]) saveSnapshot(ctx context.Context, stream *storedStream[S]) {
	name := stream.feed.name
	state, err := stream.state.Snapshot()
	if err != nil {
		slog.Warn("cannot save snapshot", "owner", name, "err", err)
		return
	}

	snapshot := Snapshot{Stream: name, Seq: stream.feed.seq, State: state}
	if err := s.options.Log.SaveSnapshots(ctx, name, s.model.reducerVersion, []Snapshot{snapshot}); err != nil {
		slog.Warn("cannot save snapshot", "owner", name, "err", err)
		return
	}

	stream.eventsSinceSnapshot = 0
}

// subscribe sends sub what it lacks of a stream, and from then on every event. The caller has checked the permission.
func (s *streamStore[S, E]) subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	return s.exclusively(ctx, func() error {
		stream, err := s.load(ctx, position.Stream)
		if err != nil {
			slog.Error("cannot load stream", "stream", position.Stream, "err", err)
			return refuseSubscription(sub, position.Stream, protocol.CodeUnavailable)
		}
		snapshot := s.model.wireState(stream.state).Snapshot
		sub.Deliver(stream.feed.subscribeResponse(sub, position, frameEncoder{s.options.PrepareFrame}, snapshot))
		stream.feed.subscribers.add(sub)
		return nil
	})
}

// unsubscribe removes sub from a stream. If it returns nil or ErrClosed, nothing more is delivered to sub from there.
func (s *streamStore[S, E]) unsubscribe(ctx context.Context, sub Subscriber, name string) error {
	return s.exclusively(ctx, func() error {
		if stream, ok := s.streams[name]; ok {
			stream.feed.subscribers.remove(sub)
		}
		return nil
	})
}

// streamReplayer is the EventReplayer of one stream of a streamModel.
type streamReplayer[S snapshotter, E any] struct {
	model  streamModel[S, E]
	name   string
	state  S
	events []E // not yet applied: applying many at once copies the state only once
}

func (m streamModel[S, E]) replayer(name string) *streamReplayer[S, E] {
	state, _ := m.restore(name, nil) // there is nothing to decode
	return &streamReplayer[S, E]{model: m, name: name, state: state}
}

// ReducerVersion implements EventReplayer.
func (r *streamReplayer[S, E]) ReducerVersion() int { return r.model.reducerVersion }

// Apply implements EventReplayer.
func (r *streamReplayer[S, E]) Apply(e LogEntry) error {
	event, err := r.model.decode(e)
	if err != nil {
		return fmt.Errorf("%s, entry %d: %w", e.Stream, e.Seq, err)
	}
	r.events = append(r.events, event)
	return nil
}

// Check implements EventReplayer.
func (r *streamReplayer[S, E]) Check(s Snapshot) error {
	return CheckSnapshot(s.State, r.current(), func(data []byte) (S, error) { return r.model.restore(r.name, data) })
}

func (r *streamReplayer[S, E]) current() S {
	r.state = r.model.apply(r.state, r.events...)
	r.events = nil
	return r.state
}
