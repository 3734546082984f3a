// Package engine runs the meetings, roster and tasks of one room (tenant). A Registry loads one MeetingActor goroutine
// per meeting, which decides commands, appends the events to a Log, and only then delivers them to Subscribers. The
// package has no storage of its own.
package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// FileStore provides metadata of uploaded documents.
type FileStore interface {
	// File looks up an upload by the lower-case hex SHA-256 of its content. ok is false if there is no readable file.
	File(ctx context.Context, hash string) (f FileInfo, ok bool, err error)
	// HasSent reports whether person uploaded the file.
	HasSent(ctx context.Context, hash, person string) (bool, error)
}

// FileInfo describes an uploaded file.
type FileInfo struct {
	Pages int
	Bytes int64
	// Sizes holds the displayed width and height of each page, in points. If it is empty, page bounds are unknown.
	Sizes [][2]float64
}

// Options configures a Registry. Log, Files and Now are required.
type Options struct {
	Log   Log
	Files FileStore
	Now   func() time.Time
	// BallotBox stores secret ballots. If it is nil, secret votes are refused.
	BallotBox BallotBox
	// Prepare optionally converts an encoded message into a form that is cheap to send many times.
	Prepare func([]byte) any
	// Stats receives counters. It may be nil.
	Stats *Stats

	onSummary     func(Summary)
	storedSummary func(id string) []byte // returns the stored summary body
	clock         *clock
	// roomName and projectors return the current values. onProjectorsChanged must not block.
	roomName            func() string
	projectors          func() []roster.PersonID
	onProjectorsChanged func()
	// onPersonRemoved is called when a person is removed from the roster.
	onPersonRemoved func(roster.PersonID)
	onEvicted       func(*MeetingActor) // called after an actor was evicted
	stateVersions   *atomic.Uint64      // version counter shared by all meetings
}

// Stats holds counters since the server started.
type Stats struct {
	Events atomic.Int64 // events committed
}

// Registry holds the meeting actors, roster and tasks of one room. It loads meetings from the log on demand and evicts
// idle ones. It is safe for concurrent use.
type Registry struct {
	opt         Options
	epoch       *Epoch
	rosterActor *RosterActor
	tasks       *Tasks

	searchCache searchCache

	mu        sync.Mutex
	meetings  map[string]*actorSlot
	summaries map[string]summaryEntry
	breaks    uint64 // see Sittings
	closed    bool
}

// actorSlot is a meeting actor that may still be loading. actor and err are valid once ready is closed.
type actorSlot struct {
	ready chan struct{}
	actor *MeetingActor
	err   error
}

type summaryEntry struct {
	Summary
	body summaryBody
}

// Open loads a room from the log and starts it.
func Open(ctx context.Context, opt Options) (*Registry, error) {
	if opt.Stats == nil {
		opt.Stats = &Stats{}
	}
	h := &Registry{meetings: map[string]*actorSlot{}, summaries: map[string]summaryEntry{}, searchCache: newSearchCache()}
	opt.onSummary, opt.clock = h.onSummary, newClock(opt.Now)
	opt.roomName = func() string { return h.rosterActor.State().Name }
	opt.projectors = func() []roster.PersonID { return h.rosterActor.Projectors() }
	opt.onProjectorsChanged = h.refreshProjectors
	opt.onPersonRemoved = func(who roster.PersonID) { h.tasks.onPersonRemoved(who) }
	opt.storedSummary = h.storedSummary
	opt.onEvicted, opt.stateVersions = h.removeEvicted, &atomic.Uint64{}
	h.opt = opt
	var err error
	if h.epoch, err = openEpoch(ctx, opt.Log); err != nil {
		return nil, err
	}
	all, err := opt.Log.Summaries(ctx)
	if err != nil {
		return nil, fmt.Errorf("summaries: %w", err)
	}
	for _, s := range all {
		if err := h.cacheSummary(s); err != nil {
			return nil, err
		}
	}
	h.tasks = newTasks(h)
	if h.rosterActor, err = openRosterActor(ctx, h.epoch, opt); err != nil {
		return nil, err
	}
	h.tasks.reconcileRemovedPeople()
	h.startMeetingsWithVotes(ctx)
	h.reassignOrphansAtStart(ctx)
	return h, nil
}

// startMeetingsWithVotes starts the meetings that have a vote to close or count.
func (h *Registry) startMeetingsWithVotes(ctx context.Context) {
	var all []string
	h.mu.Lock()
	for id, s := range h.summaries {
		if s.body.Due {
			all = append(all, id)
		}
	}
	h.mu.Unlock()
	for _, id := range all {
		if _, err := h.getOrStart(ctx, id, false); err != nil {
			slog.Error("cannot start a meeting that has a vote in progress", "meeting", id, "err", err)
		}
	}
}

// Close stops the room after deciding and answering all queued commands. It is idempotent.
func (h *Registry) Close() {
	h.mu.Lock()
	if h.closed {
		h.mu.Unlock()
		return
	}
	h.closed = true
	all := make([]*actorSlot, 0, len(h.meetings))
	for _, e := range h.meetings {
		all = append(all, e)
	}
	h.mu.Unlock()
	for _, e := range all {
		<-e.ready
		if e.actor != nil {
			e.actor.close()
		}
	}
	h.tasks.close()
	h.rosterActor.close()
}

// Epoch returns the room's epoch.
func (h *Registry) Epoch() *Epoch { return h.epoch }

// Now returns the room's time, which vote deadlines are measured against.
func (h *Registry) Now() time.Time { return h.opt.clock.now() }

// Tasks returns the room's task service.
func (h *Registry) Tasks() *Tasks { return h.tasks }

// Roster returns the room's roster actor.
func (h *Registry) Roster() *RosterActor { return h.rosterActor }

// getOrStart returns a meeting's actor, starting it if needed. For an unknown meeting it returns errNotFound unless
// create is set.
func (h *Registry) getOrStart(ctx context.Context, id string, create bool) (*MeetingActor, error) {
	if !text.ValidID(id) {
		return nil, errNotFound
	}
	h.mu.Lock()
	if h.closed {
		h.mu.Unlock()
		return nil, ErrClosed
	}
	if _, exists := h.summaries[id]; !exists && !create && h.meetings[id] == nil {
		h.mu.Unlock()
		return nil, errNotFound
	}
	e, ok := h.meetings[id]
	if !ok {
		h.triggerEviction()
		e = &actorSlot{ready: make(chan struct{})}
		h.meetings[id] = e
	}
	h.mu.Unlock()
	if ok {
		select {
		case <-e.ready:
			return e.actor, e.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	e.actor, e.err = startActor(context.WithoutCancel(ctx), id, h.epoch, h.opt)
	if e.err != nil {
		h.mu.Lock()
		delete(h.meetings, id) // so that the next caller retries
		h.mu.Unlock()
	}
	close(e.ready)
	return e.actor, e.err
}

var errNotFound = &meeting.Refusal{Code: meeting.NotFound, What: "meeting"}

// query runs f on a meeting's goroutine. For an unknown meeting it skips f and returns nil, so that it looks like one
// the person may not see. After an error f may still run, so its results must not be read.
func (h *Registry) query(ctx context.Context, id string, f func(*MeetingActor)) error {
	err := h.withActor(ctx, id, false, func(l *MeetingActor) error { return l.call(ctx, func() { f(l) }) })
	if errors.Is(err, errNotFound) {
		return nil
	}
	return err
}

// Submit queues a command for its meeting. The result arrives through c.OnResult. An error means that the command was
// not accepted and may be sent again.
func (h *Registry) Submit(ctx context.Context, id string, c Command) error {
	who := h.rosterActor.State().People[c.Actor.Person]
	if who.ID == "" {
		c.OnResult(Result{Code: protocol.CodeNotAllowed, What: "person"})
		return nil
	}
	c.Actor.Admin, c.Actor.Server = who.Admin, false
	_, create := c.Payload.(meeting.Create)
	err := h.withActor(ctx, id, create && who.Admin, func(l *MeetingActor) error { return h.submit(ctx, l, c, who) })
	if err == error(errNotFound) { //nolint:errorlint // sentinel, never wrapped
		res := Result{Code: protocol.CodeNotFound, What: errNotFound.What}
		if create && text.ValidID(id) {
			res = Result{Code: protocol.CodeNotAllowed, What: c.Payload.Kind()}
		}
		c.OnResult(res)
		return nil
	}
	return err
}

// submit adds server-side facts to a command and queues it.
func (h *Registry) submit(ctx context.Context, l *MeetingActor, c Command, who roster.Person) error {
	cmd, err := h.withFacts(ctx, c.Payload, who)
	if open, ok := cmd.(meeting.OpenVote); ok {
		cmd, err = h.withVoteKey(ctx, l, open, who.ID)
	}
	if errors.As(err, &c.refusal) {
		// Queue it anyway: it may have succeeded earlier under different facts, and the actor checks the receipt
		// first.
		return l.send(ctx, &c)
	}
	if err == nil {
		c.file, err = h.fileClaimFor(ctx, who.ID, l.id, cmd)
	}
	if err != nil {
		return err
	}
	c.Payload = cmd
	return l.send(ctx, &c)
}

// withFacts overwrites the fields that clients are not trusted with: names come from the roster, page and byte counts
// from the uploaded file.
func (h *Registry) withFacts(ctx context.Context, c meeting.Command, by roster.Person) (meeting.Command, error) {
	switch c := c.(type) {
	case meeting.Create:
		c.Creator = withRosterDetails(c.Creator, by)
		return c, nil
	case meeting.TakeOver:
		c.By = withRosterDetails(c.By, by)
		return c, nil
	case meeting.OpenSitting:
		c.Rule = poll.SittingQuorumRule(h.rosterActor.State().SortedRules())
		return c, nil
	case meeting.SetParticipant:
		p, ok := h.rosterActor.State().People[c.Participant.Person]
		if !ok {
			return nil, &meeting.Refusal{Code: meeting.NotFound, What: "person"}
		}
		c.Participant = withRosterDetails(c.Participant, p)
		return c, nil
	case meeting.AttachDocument:
		f, err := h.file(ctx, c.Hash)
		c.Pages, c.Bytes = f.Pages, f.Bytes
		return c, err
	case meeting.ReplaceDocument:
		f, err := h.file(ctx, c.Hash)
		c.Pages, c.Bytes = f.Pages, f.Bytes
		return c, err
	case meeting.Submit:
		f, err := h.file(ctx, c.Hash)
		c.Pages, c.Bytes = f.Pages, f.Bytes
		return c, err
	}
	return c, nil
}

func (h *Registry) file(ctx context.Context, hash string) (FileInfo, error) {
	f, ok, err := h.opt.Files.File(ctx, hash)
	if err == nil && !ok {
		err = &meeting.Refusal{Code: meeting.NotFound, What: "hash"}
	}
	return f, err
}

func withRosterDetails(p meeting.Participant, r roster.Person) meeting.Participant {
	p.Person, p.Name, p.Position, p.Unit, p.Order = r.ID, r.Name, r.Position, r.Unit, r.Order
	return p
}

// Subscribe subscribes r to a stream. It receives one stream message, then every later event.
func (h *Registry) Subscribe(ctx context.Context, r Subscriber, at protocol.Position) error {
	name, ok := protocol.ParseStream(at.Stream)
	ok = ok && !name.Private
	if ok && name.IsTasks() {
		return h.tasks.subscribe(ctx, r, at)
	}
	if ok && name.Meeting == "" {
		return h.rosterActor.subscribe(ctx, r, at)
	}
	if ok {
		err := h.withActor(ctx, name.Meeting, false, func(l *MeetingActor) error { return l.send(ctx, &subscribeRequest{r, name, at}) })
		if err != error(errNotFound) { //nolint:errorlint // sentinel, never wrapped
			return err
		}
		if at.Seq > 0 {
			h.epoch.HandleClientAhead(r.Person(), at, 0) // meetings are never deleted, so the log was rolled back
		}
	}
	fr, err := frameEncoder{}.frame(refusedStream(at.Stream, protocol.CodeNotFound))
	if err == nil {
		r.Deliver(fr)
	}
	return err
}

// Unsubscribe removes r from a stream.
func (h *Registry) Unsubscribe(ctx context.Context, r Subscriber, stream string) error {
	name, ok := protocol.ParseStream(stream)
	if !ok {
		return nil
	}
	if name.IsTasks() {
		h.tasks.unsubscribe(r)
		return nil
	}
	if name.Meeting == "" {
		return h.rosterActor.unsubscribe(ctx, r)
	}
	return h.withRunningActor(name.Meeting, func(l *MeetingActor) error { return l.send(ctx, &unsubscribeRequest{r, stream}) })
}

// UnsubscribeAll removes a closed connection from all streams. No frame is delivered to r after it returns.
func (h *Registry) UnsubscribeAll(r Subscriber) {
	ctx := context.Background()
	h.mu.Lock()
	ids := slices.Collect(maps.Keys(h.meetings))
	h.mu.Unlock()
	for _, id := range ids {
		if l := h.runningActor(id); l != nil {
			gone := disconnectRequest{r, make(chan struct{})}
			if l.send(ctx, gone) != nil {
				gone.done = l.done // the actor is stopping; wait until it has
			}
			<-gone.done
		}
	}
	h.tasks.unsubscribe(r)
	_ = h.rosterActor.unsubscribe(ctx, r)
}

// SendPresence forwards a presence update from r to the stream's meeting.
func (h *Registry) SendPresence(ctx context.Context, r Subscriber, stream string, p protocol.Presence) error {
	name, ok := protocol.ParseStream(stream)
	if !ok || name.Item == "" || name.Desk {
		return nil
	}
	return h.withRunningActor(name.Meeting, func(l *MeetingActor) error { return l.send(ctx, &presenceRequest{r, name, p}) })
}

// runningActor returns a meeting's actor, or nil if it is not running.
func (h *Registry) runningActor(id string) *MeetingActor {
	h.mu.Lock()
	e := h.meetings[id]
	h.mu.Unlock()
	if e == nil {
		return nil
	}
	select {
	case <-e.ready:
		return e.actor
	default:
		return nil
	}
}

// View returns the snapshots of all streams of a meeting that person may read. It returns none if they may not see the
// meeting.
func (h *Registry) View(ctx context.Context, person, id string) ([]protocol.StreamView, error) {
	var all []protocol.StreamView
	var snapshots []func() ([]byte, error)
	if err := h.query(ctx, id, func(l *MeetingActor) { all, snapshots = l.view(person) }); err != nil {
		return nil, err
	}
	for i, snapshot := range snapshots {
		var err error
		if all[i].Snapshot, err = snapshot(); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// view lists the streams that person may read, with a snapshot encoder for each.
func (l *MeetingActor) view(person string) (out []protocol.StreamView, snapshots []func() ([]byte, error)) {
	for _, n := range readableStreams(l.state, l.id, meeting.PersonID(person)) {
		f := l.feed(n.String())
		out = append(out, protocol.StreamView{Stream: f.name, Epoch: l.epoch.Name(), Seq: f.seq})
		snapshots = append(snapshots, f.cachedSnapshot(l.snapshotEncoder(f.name)))
	}
	return out, snapshots
}
