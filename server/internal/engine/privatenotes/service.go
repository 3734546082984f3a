package privatenotes

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

const (
	writeTimeout       = 10 * time.Second // a slower disk is considered failed
	eventsPerSnapshot  = 500              // entries between snapshots
	maxCachedNotebooks = 300              // above this, notebooks without subscribers are evicted
	evictionSampleSize = 32               // notebooks examined per eviction
	maxUnsavedResults  = 200              // no-op results per notebook that may wait for the next write
)

// Meetings provides the meeting data that is needed to validate a person's private notes.
type Meetings interface {
	// PageBounds reports whether the person takes part in the meeting. It returns the page bounds of the document only
	// if the person may see the document.
	PageBounds(ctx context.Context, person, meeting, item, document string) (bounds ink.PageBounds, isParticipant bool, err error)
}

// EventHistoryVersion identifies the current version of the tenant's event history. A restore from a backup starts a
// new epoch.
type EventHistoryVersion interface {
	Name() string
	// HandleClientAheadOfLog is called when a client reports a sequence number that is higher than the last one in the
	// server's log.
	HandleClientAheadOfLog(person string, position protocol.Position, logSeq uint64)
	// LastPositionSharedWithPreviousEpoch handles a client position from an earlier epoch (the event history before a
	// restore). It returns the last position up to which the old and the current history are identical, or nil if that
	// is unknown.
	LastPositionSharedWithPreviousEpoch(person string, position protocol.Position) *protocol.Position
}

// Subscriber is a client connection. Send must not block.
type Subscriber interface {
	Person() string
	Send(protocol.Message)
}

// Config configures a Service. All fields except Log are required.
type Config struct {
	Store    Store
	Meetings Meetings
	Epoch    EventHistoryVersion
	Now      func() time.Time
	Log      *slog.Logger
}

// Service manages the notebooks. It is safe for concurrent use.
type Service struct {
	config Config

	mu        sync.Mutex
	notebooks map[NotebookID]*notebook
	// evictedTypedNotes keeps the text of evicted notebooks for TypedNotes. Loading a notebook removes its entry.
	evictedTypedNotes map[NotebookID][]notes.TypedNote
}

// notebook is the in-memory state of one person's notes in one meeting.
type notebook struct {
	id       NotebookID
	refCount int // calls in progress; guarded by Service.mu

	mu                  sync.Mutex
	loaded              bool
	state               notes.State
	seq                 uint64
	lastEventAt         time.Time
	recentEvents        []protocol.Event
	eventsSinceSnapshot int
	subscribers         map[Subscriber]struct{}
	// lastReadingPositionSeq maps each document to the sequence number of its newest reading position entry since the
	// notebook was loaded. obsoleteSeqs lists the reading position entries that newer ones replaced.
	lastReadingPositionSeq map[meeting.LayerID]uint64
	obsoleteSeqs           []uint64
	// unsavedCommandResults holds the results of commands that changed nothing. These results are written to the store
	// together with the next log entry. Until then, a repeated command gets its result from this field.
	unsavedCommandResults []CommandResult
}

// New creates a Service.
func New(config Config) *Service {
	if config.Log == nil {
		config.Log = slog.New(slog.DiscardHandler)
	}
	return &Service{config: config, notebooks: map[NotebookID]*notebook{}, evictedTypedNotes: map[NotebookID][]notes.TypedNote{}}
}

// withNotebook loads a notebook if needed and runs f with exclusive access to it.
func (s *Service) withNotebook(ctx context.Context, id NotebookID, f func(*notebook) error) error {
	s.mu.Lock()
	b, ok := s.notebooks[id]
	if !ok {
		s.evictUnusedNotebooks()
		b = &notebook{id: id, subscribers: map[Subscriber]struct{}{}, lastReadingPositionSeq: map[meeting.LayerID]uint64{}}
		s.notebooks[id] = b
		delete(s.evictedTypedNotes, id)
	}

	b.refCount++
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		b.refCount--
		s.mu.Unlock()
	}()

	b.mu.Lock()
	defer b.mu.Unlock()

	if !b.loaded {
		if err := s.load(ctx, b); err != nil {
			return err
		}
	}

	return f(b)
}

// evictUnusedNotebooks removes unused notebooks when the cache is full. It examines only a random sample. In a large
// meeting all notebooks are in use, so scanning the whole cache for each new notebook would take quadratic time.
func (s *Service) evictUnusedNotebooks() {
	if len(s.notebooks) < maxCachedNotebooks {
		return
	}

	remaining := evictionSampleSize
	for id, b := range s.notebooks {
		remaining--
		if remaining < 0 {
			return
		}
		if b.refCount > 0 || !b.mu.TryLock() {
			continue
		}

		if len(b.subscribers) == 0 {
			s.saveSnapshot(b)
			s.keepTypedNotes(b)
			delete(s.notebooks, id)
		}
		b.mu.Unlock()

		if len(s.notebooks) < maxCachedNotebooks {
			return
		}
	}
}

func (s *Service) load(ctx context.Context, book *notebook) error {
	saved, err := s.config.Store.Load(ctx, book.id, notes.ReducerVersion)
	if err != nil {
		return fmt.Errorf("load notes: %w", err)
	}

	state := notes.State{}
	seq := uint64(0)
	if saved.Snapshot != nil {
		if state, err = notes.Restore(saved.Snapshot.State); err != nil {
			return err
		}
		seq = saved.Snapshot.Seq
	}

	book.recentEvents = nil
	book.lastReadingPositionSeq = map[meeting.LayerID]uint64{}
	book.obsoleteSeqs = nil

	for _, e := range saved.Entries {
		event, err := notes.Decode(e.Body, e.At)
		if err != nil {
			return fmt.Errorf("note %d: %w", e.Seq, err)
		}
		if e.Seq <= seq {
			return fmt.Errorf("notes: sequence number %d after %d", e.Seq, seq)
		}
		if e.Seq != seq+1 {
			book.recentEvents = nil // compacted gap: clients cannot resume across it
		}

		seq = e.Seq
		state = notes.Apply(state, event)
		book.addRecentEvent(e)
		book.trackReadingPosition(event, e.Seq)
	}

	book.state = state
	book.seq = seq
	book.eventsSinceSnapshot = len(saved.Entries)
	book.loaded = true

	return nil
}

// trackReadingPosition checks whether e saves a reading position. If so, it marks the previous reading position entry
// of that document as obsolete.
func (b *notebook) trackReadingPosition(e notes.Event, seq uint64) {
	if _, ok := e.Body.(notes.PositionSaved); !ok {
		return
	}
	if before, ok := b.lastReadingPositionSeq[e.Layer]; ok {
		b.obsoleteSeqs = append(b.obsoleteSeqs, before)
	}
	b.lastReadingPositionSeq[e.Layer] = seq
}

// addRecentEvent keeps an entry in memory, so that it can be sent to a reconnecting client that missed it.
func (b *notebook) addRecentEvent(e StoredEvent) protocol.Event {
	if len(b.recentEvents) >= 2*protocol.MaxResume {
		b.recentEvents = append(b.recentEvents[:0:0], b.recentEvents[len(b.recentEvents)-protocol.MaxResume:]...)
	}
	event := protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: b.id.Person, Body: e.Body}
	b.recentEvents = append(b.recentEvents, event)
	b.lastEventAt = e.At
	return event
}

// Subscribe subscribes a client connection to the notebook of the signed-in person. The client first receives the
// events that it missed or a snapshot, and then every new event.
func (s *Service) Subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	name, ok := protocol.ParseStream(position.Stream)
	refuse := func(code string) {
		sub.Send(protocol.Message{Type: protocol.TypeStream, Stream: position.Stream, Code: code})
	}
	if !ok || name.Kind != protocol.StreamPrivateNotes {
		refuse(protocol.CodeNotFound)
		return nil
	}

	_, isParticipant, err := s.config.Meetings.PageBounds(ctx, sub.Person(), name.Meeting, "", "")
	if err != nil {
		return err
	}

	err = s.withNotebook(ctx, NotebookID{sub.Person(), name.Meeting}, func(b *notebook) error {
		if position.Seq > b.seq {
			s.config.Epoch.HandleClientAheadOfLog(b.id.Person, position, b.seq)
		}

		if !isParticipant && b.seq == 0 {
			refuse(protocol.CodeNotFound) // people removed from a meeting keep their notes
			return nil
		}

		m, err := s.catchUpMessage(b, position)
		if err != nil {
			return err
		}

		b.subscribers[sub] = struct{}{}
		sub.Send(m)
		return nil
	})
	if err != nil && ctx.Err() == nil {
		s.config.Log.Error("cannot send private notes", "err", err)
		refuse(protocol.CodeUnavailable)
		return nil
	}

	return err
}

func (s *Service) catchUpMessage(book *notebook, position protocol.Position) (protocol.Message, error) {
	m := protocol.Message{
		Type:   protocol.TypeStream,
		Stream: position.Stream,
		Epoch:  s.config.Epoch.Name(),
		Seq:    book.seq,
	}

	n := book.seq - position.Seq
	if position.Epoch == m.Epoch &&
		position.Seq > 0 &&
		position.Seq <= book.seq &&
		n <= min(uint64(len(book.recentEvents)), protocol.MaxResume) {
		if missed := book.recentEvents[uint64(len(book.recentEvents))-n:]; protocol.TotalBodySize(missed) <= protocol.MaxResumeSize {
			m.Events = slices.Clone(missed)
			return m, nil
		}
	}

	var err error
	m.Snapshot, err = book.state.Snapshot()
	m.PreviousEpochEnd = s.config.Epoch.LastPositionSharedWithPreviousEpoch(book.id.Person, position)
	return m, err
}

// Unsubscribe stops sending the events of one meeting's notebook to the client connection sub.
func (s *Service) Unsubscribe(sub Subscriber, meeting string) {
	s.mu.Lock()
	b, ok := s.notebooks[NotebookID{sub.Person(), meeting}]
	s.mu.Unlock()
	if ok {
		b.mu.Lock()
		delete(b.subscribers, sub)
		b.mu.Unlock()
	}
}

// UnsubscribeAll ends all subscriptions of sub. Call it when the connection closes.
func (s *Service) UnsubscribeAll(sub Subscriber) {
	s.mu.Lock()
	var own []*notebook
	for id, b := range s.notebooks {
		if id.Person == sub.Person() {
			own = append(own, b)
		}
	}
	s.mu.Unlock()

	for _, b := range own {
		b.mu.Lock()
		delete(b.subscribers, sub)
		b.mu.Unlock()
	}
}

// Command is a request from a notebook's owner.
type Command struct {
	NotebookID
	Client, Command string
	Payload         meeting.Command
	// AfterCommandID is the ID of a command that the client sent earlier and that must run first. It may be empty.
	// Until the earlier command has a result, Submit rejects the present command with ErrOutOfOrder.
	AfterCommandID string
}

// ErrOutOfOrder means that the preceding command must be submitted again first.
var ErrOutOfOrder = errors.New("privatenotes: preceding command has no result")

// Submit executes a command. If it returns stream positions, the change is durable and has been sent to the person's
// devices. After an error nothing has changed; the error may be a *meeting.Refusal or wrap engine.ErrStorageFull. The
// same command may be submitted again.
func (s *Service) Submit(ctx context.Context, c Command) ([]protocol.Position, error) {
	layer := meeting.TargetLayer(c.Payload)
	bounds, isParticipant, err := s.config.Meetings.PageBounds(ctx, c.Person, c.Meeting, string(layer.Item), string(layer.Document))
	if err != nil {
		return nil, err
	}

	var out []protocol.Position
	err = s.withNotebook(ctx, c.NotebookID, func(b *notebook) error {
		if !isParticipant && b.seq == 0 {
			return &meeting.Refusal{Code: meeting.NotFound, What: "meeting"}
		}

		result, err := s.executeOnce(ctx, b, c, bounds)
		if err != nil {
			return err
		}
		if result.Code != "" {
			return &meeting.Refusal{Code: meeting.Code(result.Code), What: result.What}
		}
		if result.Seq > 0 {
			out = []protocol.Position{{Stream: protocol.PrivateStream(b.id.Meeting), Epoch: s.config.Epoch.Name(), Seq: result.Seq}}
		}

		return nil
	})

	return out, err
}

// findResult returns the earlier result of a command, if any.
func (s *Service) findResult(ctx context.Context, book *notebook, client, command string) (result CommandResult, done bool, err error) {
	for _, result := range book.unsavedCommandResults {
		if result.Client == client && result.Command == command {
			return result, true, nil
		}
	}

	if result, done, err = s.config.Store.Find(ctx, book.id, client, command); err != nil {
		return result, false, fmt.Errorf("look up command result: %w", err)
	}

	return result, done, nil
}

// executeOnce executes a command. If the command was already executed, it returns the saved result instead.
func (s *Service) executeOnce(ctx context.Context, book *notebook, c Command, bounds ink.PageBounds) (CommandResult, error) {
	result, done, err := s.findResult(ctx, book, c.Client, c.Command)
	if err != nil || done {
		return result, err
	}

	if c.AfterCommandID != "" {
		if _, done, err := s.findResult(ctx, book, c.Client, c.AfterCommandID); err != nil || !done {
			return result, errors.Join(ErrOutOfOrder, err)
		}
	}

	result = CommandResult{Client: c.Client, Command: c.Command}
	result.Seq, err = s.execute(ctx, book, c, bounds)

	var refusal *meeting.Refusal
	if errors.As(err, &refusal) {
		result.Code = string(refusal.Code)
		result.What = refusal.What
		err = nil
	}

	if err == nil && result.Seq == 0 {
		book.unsavedCommandResults = append(book.unsavedCommandResults, result)
		if len(book.unsavedCommandResults) > maxUnsavedResults {
			s.saveUnsavedCommandResults(book)
		}
	}

	return result, err
}

// saveUnsavedCommandResults stores the unsaved command results without appending a log entry.
func (s *Service) saveUnsavedCommandResults(book *notebook) {
	if len(book.unsavedCommandResults) == 0 {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()

	if err := s.config.Store.SaveResults(ctx, book.id, book.unsavedCommandResults...); err != nil {
		s.config.Log.Warn("cannot save command results", "err", err) // those commands changed nothing
	}

	book.unsavedCommandResults = nil
}

// execute validates a command, stores the resulting event and notifies the subscribers.
func (s *Service) execute(ctx context.Context, book *notebook, c Command, bounds ink.PageBounds) (uint64, error) {
	at := roomclock.NotBefore(s.config.Now().UTC().Truncate(time.Millisecond), book.lastEventAt)
	event, err := notes.Decide(book.state, c.Payload, bounds, at)
	if err != nil || event == nil {
		return 0, err
	}

	body, err := notes.Encode(*event)
	if err != nil {
		return 0, err
	}

	e := StoredEvent{Seq: book.seq + 1, Client: c.Client, Command: c.Command, At: at, Body: body}
	writeCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
	defer cancel()

	if err := s.config.Store.Append(writeCtx, book.id, e, book.unsavedCommandResults...); err != nil {
		// ErrConflict means that another server wrote to this notebook. The cached state is then outdated and must be
		// reloaded on next use.
		book.loaded = !errors.Is(err, ErrConflict)
		return 0, fmt.Errorf("save note: %w", err)
	}

	book.unsavedCommandResults = nil
	book.state = notes.Apply(book.state, *event)
	book.seq = e.Seq
	recent := book.addRecentEvent(e)
	book.trackReadingPosition(*event, e.Seq)

	for sub := range book.subscribers {
		sub.Send(protocol.Message{
			Type:    protocol.TypeEvent,
			Stream:  protocol.PrivateStream(book.id.Meeting),
			Seq:     recent.Seq,
			Command: recent.Command,
			At:      recent.At,
			By:      recent.By,
			Body:    recent.Body,
		})
	}

	book.eventsSinceSnapshot++
	if book.eventsSinceSnapshot >= eventsPerSnapshot {
		s.saveSnapshot(book)
	}

	return e.Seq, nil
}

func (s *Service) saveSnapshot(book *notebook) {
	s.saveUnsavedCommandResults(book)
	if book.eventsSinceSnapshot == 0 || !book.loaded {
		return
	}

	state, err := book.state.Snapshot()
	if err == nil {
		ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
		defer cancel()
		err = s.config.Store.SaveSnapshot(ctx, book.id, notes.ReducerVersion, Snapshot{Seq: book.seq, State: state})
		if err == nil && len(book.obsoleteSeqs) > 0 {
			err = s.config.Store.Compact(ctx, book.id, book.obsoleteSeqs)
			book.obsoleteSeqs = nil // on failure they stay in the log, which is harmless
		}
	}

	if err != nil {
		s.config.Log.Warn("cannot save notes snapshot", "err", err) // the log is still complete
	}

	book.eventsSinceSnapshot = 0
}

// Notes returns a person's private notes in a meeting, for export.
func (s *Service) Notes(ctx context.Context, person, meeting string) (notes.State, error) {
	var out notes.State
	err := s.withNotebook(ctx, NotebookID{person, meeting}, func(b *notebook) error {
		out = b.state
		return nil
	})
	return out, err
}

// Close saves pending snapshots. No method may be called afterwards.
func (s *Service) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, b := range s.notebooks {
		b.mu.Lock()
		s.saveSnapshot(b)
		b.mu.Unlock()
	}
}
