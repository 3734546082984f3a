// Package room is the live room: the meetings that run in it, each owned by
// one goroutine, and the roster of its people. It keeps nothing itself: a Log
// makes events durable before anybody sees them.
package room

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

	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// Files tells what is known of uploaded documents.
type Files interface {
	// File finds an uploaded file by the SHA-256 of its content in
	// lower-case hexadecimal; ok is false where there is none that can be read.
	File(ctx context.Context, hash string) (f File, ok bool, err error)
	// HasSent reports whether a person has uploaded it.
	HasSent(ctx context.Context, hash, person string) (bool, error)
}

// File is an uploaded file.
type File struct {
	Pages int
	Bytes int64
	// Sizes are the pages' widths and heights in points, as shown; without
	// them nothing is known of where a page ends.
	Sizes [][2]float64
}

// Options are what a room needs. Log, Files and Now must be set.
type Options struct {
	Log   Log
	Files Files
	Now   func() time.Time
	// Box keeps secret ballots; without one there are no secret votes.
	Box Box
	// Prepare may turn an encoded message into a form that is cheap to send
	// many times.
	Prepare func([]byte) any
	// Stats counts what happens; it may be nil.
	Stats *Stats

	summarised func(Summary)
	listedAs   func(id string) []byte // the summary as it is kept
	clock      *clock
	// roomName is the room's name now, screens its big screens;
	// screensChanged is told when they are others, and must not block.
	roomName       func() string
	screens        func() []roster.PersonID
	screensChanged func()
	// personLeft is told who was taken off the room's people.
	personLeft func(roster.PersonID)
	left       func(*Live)    // a meeting was let go
	editions   *atomic.Uint64 // of the states of all meetings
}

// Stats counts what happened since the start.
type Stats struct {
	Events atomic.Int64 // events made durable
}

// Hall is all of a room.
type Hall struct {
	opt   Options
	epoch *Epoch
	lobby *Lobby
	tasks *Tasks

	shelves shelves

	mu        sync.Mutex
	meetings  map[string]*entry
	summaries map[string]summaryEntry
	breaks    uint64 // see Sittings
	closed    bool
}

// entry is a meeting's goroutine, or its loading: live and err may be read
// once ready is closed.
type entry struct {
	ready chan struct{}
	live  *Live
	err   error
}

type summaryEntry struct {
	Summary
	body summaryBody
}

// Open reads what the log has and opens the room.
func Open(ctx context.Context, opt Options) (*Hall, error) {
	if opt.Stats == nil {
		opt.Stats = &Stats{}
	}
	h := &Hall{meetings: map[string]*entry{}, summaries: map[string]summaryEntry{}, shelves: newShelves()}
	opt.summarised, opt.clock = h.summarised, newClock(opt.Now)
	opt.roomName = func() string { return h.lobby.State().Name }
	opt.screens = func() []roster.PersonID { return h.lobby.Screens() }
	opt.screensChanged = h.lookAtScreens
	opt.personLeft = func(who roster.PersonID) { h.tasks.left(who) }
	opt.listedAs = h.listedAs
	opt.left, opt.editions = h.left, &atomic.Uint64{}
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
		if err := h.keepSummary(s); err != nil {
			return nil, err
		}
	}
	h.tasks = newTasks(h)
	if h.lobby, err = openLobby(ctx, h.epoch, opt); err != nil {
		return nil, err
	}
	h.tasks.lookForLeft()
	h.startDue(ctx)
	h.adopt(ctx)
	return h, nil
}

// startDue starts the meetings that have to run for their votes.
func (h *Hall) startDue(ctx context.Context) {
	var all []string
	h.mu.Lock()
	for id, s := range h.summaries {
		if s.body.Due {
			all = append(all, id)
		}
	}
	h.mu.Unlock()
	for _, id := range all {
		if _, err := h.live(ctx, id, false); err != nil {
			slog.Error("a meeting with a vote under way was not started", "meeting", id, "err", err)
		}
	}
}

// Close ends the room: what waits is still decided and answered. Closing
// again does nothing.
func (h *Hall) Close() {
	h.mu.Lock()
	if h.closed {
		h.mu.Unlock()
		return
	}
	h.closed = true
	all := make([]*entry, 0, len(h.meetings))
	for _, e := range h.meetings {
		all = append(all, e)
	}
	h.mu.Unlock()
	for _, e := range all {
		<-e.ready
		if e.live != nil {
			e.live.close()
		}
	}
	h.tasks.close()
	h.lobby.close()
}

// Epoch names the history that is served.
func (h *Hall) Epoch() *Epoch { return h.epoch }

// Now is the room's time, by which its votes end.
func (h *Hall) Now() time.Time { return h.opt.clock.now() }

// Tasks are what people gave each other to do.
func (h *Hall) Tasks() *Tasks { return h.tasks }

// Lobby is the room's roster.
func (h *Hall) Lobby() *Lobby { return h.lobby }

// live finds a meeting's goroutine, starting it when needed. A meeting that
// does not exist is started only to be created.
func (h *Hall) live(ctx context.Context, id string, create bool) (*Live, error) {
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
		h.makeRoom()
		e = &entry{ready: make(chan struct{})}
		h.meetings[id] = e
	}
	h.mu.Unlock()
	if ok {
		select {
		case <-e.ready:
			return e.live, e.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	e.live, e.err = loadLive(context.WithoutCancel(ctx), id, h.epoch, h.opt)
	if e.err != nil {
		h.mu.Lock()
		delete(h.meetings, id) // the next one tries again
		h.mu.Unlock()
	}
	close(e.ready)
	return e.live, e.err
}

var errNotFound = &meeting.Refusal{Code: meeting.NotFound, What: "meeting"}

// read asks a meeting something, in its goroutine. One that is not there is
// asked nothing, and that is no error: it reads as one that is not for the
// person. After an error f may still run, and what it writes is not to be
// looked at.
func (h *Hall) read(ctx context.Context, id string, f func(*Live)) error {
	err := h.with(ctx, id, false, func(l *Live) error { return l.ask(ctx, func() { f(l) }) })
	if errors.Is(err, errNotFound) {
		return nil
	}
	return err
}

// Submit hands a command to its meeting. The answer comes through c.Answer; an
// error means that the command was not taken and may be sent again.
func (h *Hall) Submit(ctx context.Context, id string, c Command) error {
	who := h.lobby.State().People[c.Actor.Person]
	if who.ID == "" {
		c.Answer(Result{Code: protocol.CodeNotAllowed, What: "person"})
		return nil
	}
	c.Actor.Admin, c.Actor.Server = who.Admin, false
	_, create := c.Wish.(meeting.Create)
	err := h.with(ctx, id, create && who.Admin, func(l *Live) error { return h.submit(ctx, l, c, who) })
	if err == error(errNotFound) { //nolint:errorlint // made here, never wrapped
		res := Result{Code: protocol.CodeNotFound, What: errNotFound.What}
		if create && text.ValidID(id) {
			res = Result{Code: protocol.CodeNotAllowed, What: c.Wish.Kind()}
		}
		c.Answer(res)
		return nil
	}
	return err
}

// submit hands a command to a meeting's goroutine.
func (h *Hall) submit(ctx context.Context, l *Live, c Command, who roster.Person) error {
	wish, err := h.withFacts(ctx, c.Wish, who)
	if open, ok := wish.(meeting.OpenVote); ok {
		wish, err = h.withKey(ctx, l, open, who.ID)
	}
	if errors.As(err, &c.refusal) {
		// It may have been carried out before, when the facts were others:
		// the meeting looks for the receipt first.
		return l.send(ctx, &c)
	}
	if err == nil {
		c.file, err = h.fileOf(ctx, who.ID, l.id, wish)
	}
	if err != nil {
		return err
	}
	c.Wish = wish
	return l.send(ctx, &c)
}

// withFacts fills in what a client is not believed: people's names come from
// the roster, pages and bytes from the uploaded file.
func (h *Hall) withFacts(ctx context.Context, c meeting.Command, by roster.Person) (meeting.Command, error) {
	switch c := c.(type) {
	case meeting.Create:
		c.Creator = named(c.Creator, by)
		return c, nil
	case meeting.TakeOver:
		c.By = named(c.By, by)
		return c, nil
	case meeting.OpenSitting:
		c.Rule = poll.SittingQuorumRule(h.lobby.State().SortedRules())
		return c, nil
	case meeting.SetParticipant:
		p, ok := h.lobby.State().People[c.Participant.Person]
		if !ok {
			return nil, &meeting.Refusal{Code: meeting.NotFound, What: "person"}
		}
		c.Participant = named(c.Participant, p)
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

func (h *Hall) file(ctx context.Context, hash string) (File, error) {
	f, ok, err := h.opt.Files.File(ctx, hash)
	if err == nil && !ok {
		err = &meeting.Refusal{Code: meeting.NotFound, What: "hash"}
	}
	return f, err
}

func named(p meeting.Participant, r roster.Person) meeting.Participant {
	p.Person, p.Name, p.Position, p.Unit, p.Order = r.ID, r.Name, r.Position, r.Unit, r.Order
	return p
}

// Subscribe adds a reader to a stream. The reader gets one stream message,
// then every event after it.
func (h *Hall) Subscribe(ctx context.Context, r Reader, at protocol.Position) error {
	name, ok := protocol.ParseStream(at.Stream)
	ok = ok && !name.Private
	if ok && name.IsTasks() {
		return h.tasks.subscribe(ctx, r, at)
	}
	if ok && name.Meeting == "" {
		return h.lobby.subscribe(ctx, r, at)
	}
	if ok {
		err := h.with(ctx, name.Meeting, false, func(l *Live) error { return l.send(ctx, &subscribe{r, name, at}) })
		if err != error(errNotFound) { //nolint:errorlint // made here, never wrapped
			return err
		}
		if at.Seq > 0 {
			h.epoch.Ahead(r.Person(), at, 0) // no meeting is ever removed
		}
	}
	fr, err := maker{}.frame(refusedStream(at.Stream, protocol.CodeNotFound))
	if err == nil {
		r.Deliver(fr)
	}
	return err
}

// Unsubscribe takes a reader off a stream.
func (h *Hall) Unsubscribe(ctx context.Context, r Reader, stream string) error {
	name, ok := protocol.ParseStream(stream)
	if !ok {
		return nil
	}
	if name.IsTasks() {
		h.tasks.unsubscribe(r)
		return nil
	}
	if name.Meeting == "" {
		return h.lobby.unsubscribe(ctx, r)
	}
	return h.follower(name.Meeting, func(l *Live) error { return l.send(ctx, &unsubscribe{r, stream}) })
}

// Leave takes a reader off everything, when its connection has ended. It
// returns when no further frame will be delivered to it.
func (h *Hall) Leave(r Reader) {
	ctx := context.Background()
	h.mu.Lock()
	ids := slices.Collect(maps.Keys(h.meetings))
	h.mu.Unlock()
	for _, id := range ids {
		if l := h.running(id); l != nil {
			gone := farewell{r, make(chan struct{})}
			if l.send(ctx, gone) != nil {
				gone.done = l.done // it is ending: after its last words there are none
			}
			<-gone.done
		}
	}
	h.tasks.unsubscribe(r)
	_ = h.lobby.unsubscribe(ctx, r)
}

// Tell passes presence on.
func (h *Hall) Tell(ctx context.Context, r Reader, stream string, p protocol.Presence) error {
	name, ok := protocol.ParseStream(stream)
	if !ok || name.Item == "" || name.Desk {
		return nil
	}
	return h.follower(name.Meeting, func(l *Live) error { return l.send(ctx, &tell{r, name, p}) })
}

// running finds a meeting's goroutine if it was started.
func (h *Hall) running(id string) *Live {
	h.mu.Lock()
	e := h.meetings[id]
	h.mu.Unlock()
	if e == nil {
		return nil
	}
	select {
	case <-e.ready:
		return e.live
	default:
		return nil
	}
}

// View gives the snapshots of all streams of a meeting that a person may
// read; none when he may not read the meeting.
func (h *Hall) View(ctx context.Context, person, id string) ([]protocol.StreamView, error) {
	var all []protocol.StreamView
	var snapshots []func() ([]byte, error)
	if err := h.read(ctx, id, func(l *Live) { all, snapshots = l.view(person) }); err != nil {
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

// view lists the streams, and what encodes the snapshot of each.
func (l *Live) view(person string) (out []protocol.StreamView, snapshots []func() ([]byte, error)) {
	for _, n := range streamsFor(l.state, l.id, meeting.PersonID(person)) {
		f := l.feed(n.String())
		out = append(out, protocol.StreamView{Stream: f.name, Epoch: l.epoch.Name(), Seq: f.seq})
		snapshots = append(snapshots, f.kept(l.snapshotOf(f.name)))
	}
	return out, snapshots
}
