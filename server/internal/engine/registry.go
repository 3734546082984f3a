package engine

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// FileStore provides metadata of uploaded documents.
type FileStore interface {
	// File looks up an upload by the lower-case hex SHA-256 of its content. ok is false if there is no readable file.
	File(ctx context.Context, hash string) (f FileInfo, ok bool, err error)
	// WasUploadedBy reports whether person uploaded the file.
	WasUploadedBy(ctx context.Context, hash, person string) (bool, error)
}

// FileInfo describes an uploaded file.
type FileInfo struct {
	PageCount int
	SizeBytes int64
	// PageSizes holds the displayed width and height of each page, in points. If it is empty, page bounds are unknown.
	PageSizes [][2]float64
}

// Options configures a Registry. Log, Files and Clock are required.
type Options struct {
	Log   Log
	Files FileStore
	Clock *roomclock.Clock
	// BallotBox stores secret ballots. If it is nil, secret votes are refused.
	BallotBox BallotBox
	// PrepareFrame optionally converts an encoded message into a form that is cheap to send many times.
	PrepareFrame func([]byte) any
	// IsIndependentLAN reports whether the server may hold state secrets now. It must not block. Nil means never.
	IsIndependentLAN func() bool
	// LastSerial is restorestate.State.LastSerial. It may be nil.
	LastSerial func(issuer org.UnitID, kind official.Kind, year int) (serial int, isKnown bool)
	// SecretSeries is the meeting.SecretPosition.Series of new state secrets.
	SecretSeries string
	// Stats receives counters. It may be nil.
	Stats *Stats
	// Observer is told about committed changes. It may be nil.
	Observer ChangeObserver

	onSummary     func(StoredMeetingSummary)
	storedSummary func(id string) []byte // returns the stored summary body
	// room returns the committed roster, and accounts its accountLists. onAccountsChanged must not block.
	room              func() roster.State
	accounts          func() accountLists
	onAccountsChanged func()
	// onOfficeChanged is called after a command that may have changed what meetings copy from the roster.
	onOfficeChanged func(context.Context, roster.PersonID)
	// onPersonRemoved is called when a person is removed from the roster.
	onPersonRemoved     func(roster.PersonID)
	onEvicted           func(*MeetingActor) // called after an actor was evicted
	stateVersionCounter *atomic.Uint64      // version counter shared by all meetings
	highestSecretOrder  *atomic.Int64       // see meeting.SecretPosition.Order
	revisionByMeeting   *sync.Map           // see Registry.Revision
}

// Stats holds counters since the server started.
type Stats struct {
	CommittedEvents atomic.Int64 // events committed
}

// Registry holds the meeting actors, roster and tasks of one room. It loads meetings from the log on demand and evicts
// idle ones. It is safe for concurrent use.
type Registry struct {
	options     Options
	epoch       *LogEpochTracker
	rosterActor *RosterActor
	tasks       *Tasks

	summaryChanged       chan struct{} // see SummaryChanged
	scheduleChanged      chan struct{} // see ScheduleChanged
	closedMeetingChanged chan struct{} // see ClosedMeetingChanged

	searchCache searchCache
	loading     loadingBrowsers
	numberMu    sync.Mutex // held while a document number is chosen and committed; taken before mu

	mu                sync.Mutex
	actorByMeeting    map[string]*loadingActor
	summaryByMeeting  map[string]cachedMeetingSummary
	confidential      confidentialIndex
	urgentChangeCount uint64 // see UrgentChangeCount
	closed            bool
}

// loadingActor is a meeting actor that may still be loading. actor and err are valid once ready is closed.
type loadingActor struct {
	ready chan struct{}
	actor *MeetingActor
	err   error
}

type cachedMeetingSummary struct {
	StoredMeetingSummary
	body meetingSummaryBody
}

// Open loads a room from the log and starts it.
func Open(ctx context.Context, options Options) (*Registry, error) {
	if options.Stats == nil {
		options.Stats = &Stats{}
	}

	reg := &Registry{
		actorByMeeting:   map[string]*loadingActor{},
		summaryByMeeting: map[string]cachedMeetingSummary{},
		searchCache:      newSearchCache(),
	}

	reg.summaryChanged = make(chan struct{}, 1)
	reg.scheduleChanged = make(chan struct{}, 1)
	reg.closedMeetingChanged = make(chan struct{}, 1)
	reg.confidential = newConfidentialIndex()
	options.onSummary = reg.onSummary
	options.room = func() roster.State { return reg.rosterActor.State() }

	if options.LastSerial == nil {
		options.LastSerial = func(org.UnitID, official.Kind, int) (int, bool) { return 0, true }
	}

	options.accounts = func() accountLists { return *reg.rosterActor.accounts.Load() }
	options.onAccountsChanged = reg.refreshAccounts
	options.onOfficeChanged = reg.followOffice
	options.onPersonRemoved = func(who roster.PersonID) { reg.tasks.onPersonRemoved(who) }
	options.storedSummary = reg.storedSummary
	options.onEvicted = reg.removeEvicted
	options.stateVersionCounter = &atomic.Uint64{}
	options.revisionByMeeting = &sync.Map{}
	options.highestSecretOrder = &atomic.Int64{}
	reg.options = options

	var err error
	if reg.epoch, err = openEpoch(ctx, options.Log); err != nil {
		return nil, err
	}

	summaries, err := options.Log.Summaries(ctx)
	if err != nil {
		return nil, fmt.Errorf("summaries: %w", err)
	}

	for _, s := range summaries {
		if err := reg.cacheSummary(s); err != nil {
			return nil, err
		}
	}

	reg.tasks = newTaskService(reg)
	if reg.rosterActor, err = openRosterActor(ctx, reg.epoch, options); err != nil {
		return nil, err
	}

	reg.tasks.reconcileRemovedPeople()
	reg.FollowClock(ctx)
	reg.reassignOrphanedMeetingsAtStart(ctx)
	return reg, nil
}

// Close executes and answers all queued commands, and then stops the room. It is idempotent.
func (reg *Registry) Close() {
	reg.mu.Lock()
	if reg.closed {
		reg.mu.Unlock()
		return
	}

	reg.closed = true
	slots := make([]*loadingActor, 0, len(reg.actorByMeeting))
	for _, slot := range reg.actorByMeeting {
		slots = append(slots, slot)
	}
	reg.mu.Unlock()

	for _, slot := range slots {
		<-slot.ready
		if slot.actor != nil {
			slot.actor.close()
		}
	}

	reg.tasks.close()
	reg.rosterActor.close()
}

// Epoch returns the identifier of the current history of the room's event log.
func (reg *Registry) Epoch() *LogEpochTracker { return reg.epoch }

// Tasks returns the room's task service.
func (reg *Registry) Tasks() *Tasks { return reg.tasks }

// Roster returns the room's roster actor.
func (reg *Registry) Roster() *RosterActor { return reg.rosterActor }

// getOrStartActor returns a meeting's actor, starting it if needed. For an unknown meeting it returns errNotFound
// unless create is set.
func (reg *Registry) getOrStartActor(ctx context.Context, id string, create bool) (*MeetingActor, error) {
	if !text.ValidID(id) {
		return nil, errNotFound
	}

	reg.mu.Lock()
	if reg.closed {
		reg.mu.Unlock()
		return nil, ErrClosed
	}

	if _, exists := reg.summaryByMeeting[id]; !exists && !create && reg.actorByMeeting[id] == nil {
		reg.mu.Unlock()
		return nil, errNotFound
	}

	slot, ok := reg.actorByMeeting[id]
	if !ok {
		reg.triggerEviction()
		slot = &loadingActor{ready: make(chan struct{})}
		reg.actorByMeeting[id] = slot
	}
	reg.mu.Unlock()

	if ok {
		select {
		case <-slot.ready:
			return slot.actor, slot.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}

	slot.actor, slot.err = startActor(context.WithoutCancel(ctx), id, reg.epoch, reg.options)
	if slot.err != nil {
		reg.mu.Lock()
		delete(reg.actorByMeeting, id) // so that the next caller retries
		reg.mu.Unlock()
	}

	close(slot.ready)
	return slot.actor, slot.err
}

var errNotFound = &meeting.Refusal{Code: meeting.NotFound, What: "meeting"}

// queryActor runs f on a meeting's goroutine. For an unknown meeting, it skips f and returns nil, so users cannot
// distinguish a missing meeting from a forbidden one. If queryActor returns an error, f may still run later, so the
// caller must not read what f writes.
func (reg *Registry) queryActor(ctx context.Context, id string, f func(*MeetingActor)) error {
	err := reg.withActor(ctx, id, false, func(actor *MeetingActor) error { return actor.runOnActorGoroutine(ctx, func() { f(actor) }) })
	if errors.Is(err, errNotFound) {
		return nil
	}
	return err
}

// Submit queues a command for its meeting. The result arrives through c.OnResult. An error means that the command was
// not accepted and may be sent again.
func (reg *Registry) Submit(ctx context.Context, id string, c Command) error {
	c.requestContext = ctx
	who := reg.rosterActor.State().People[c.Actor.Person]
	if who.ID == "" {
		c.OnResult(CommandResult{Code: protocol.CodeNotAllowed, RefusalSubject: "person"})
		return nil
	}

	c.Actor.IsRoomSecretary = who.IsSecretary()
	c.Actor.IsServer = false
	c.Actor.IsOutsideIndependentLAN = reg.options.IsIndependentLAN == nil || !reg.options.IsIndependentLAN()
	creation, create := c.Payload.(meeting.Create)

	mayStart := create && reg.mayCreate(who, creation.Purpose, id)
	if create && !mayStart && (creation.Purpose.IsShelf() || meeting.IsShelfID(id)) { // the actor may be running already
		c.OnResult(CommandResult{Code: protocol.CodeNotAllowed, RefusalSubject: c.Payload.Kind()})
		return nil
	}

	err := reg.withActor(ctx, id, mayStart, func(actor *MeetingActor) error { return reg.submit(ctx, actor, c, who) })
	if err == error(errNotFound) { //nolint:errorlint // sentinel, never wrapped
		res := CommandResult{Code: protocol.CodeNotFound, RefusalSubject: errNotFound.What}
		if create && text.ValidID(id) {
			res = CommandResult{Code: protocol.CodeNotAllowed, RefusalSubject: c.Payload.Kind()}
		}
		c.OnResult(res)
		return nil
	}

	return err
}

// submit fills in the command's fields that only the server may set, and queues the command.
func (reg *Registry) submit(ctx context.Context, actor *MeetingActor, c Command, person roster.Person) error {
	cmd, err := reg.fillTrustedFields(ctx, c.Payload, person, actor.lastCommittedState.get().Description)
	if open, ok := cmd.(meeting.OpenVote); ok {
		cmd, err = reg.fillSecretVoteKey(ctx, actor, open, person.ID)
	}

	if errors.As(err, &c.refusal) {
		// Queue the command despite the error. The command may be a retry of one that already succeeded. In that case
		// the actor replies with the stored result instead of the error.
		return actor.enqueueRequest(ctx, &c)
	}

	if err == nil {
		c.fileAccessProof, err = reg.findReasonsPersonMayUseFile(ctx, person.ID, actor.id, cmd)
	}
	if err != nil {
		return err
	}

	room := reg.rosterActor.State()
	c.Payload = cmd
	c.Actor.RemovedFromRoster = room.RemovedPersonIDs
	c.Actor.Roster = room

	return actor.enqueueRequest(ctx, &c)
}

// fillTrustedFields overwrites the command fields for which the server does not trust the client's values. It takes
// people's names from the roster, and page counts and file sizes from the uploaded file.
func (reg *Registry) fillTrustedFields(
	ctx context.Context,
	c meeting.Command,
	actor roster.Person,
	desc meeting.Description,
) (meeting.Command, error) {
	switch c := c.(type) {
	case meeting.Create:
		c.Creator = c.Creator.WithDetailsOf(reg.rosterActor.State().PersonOn(actor.ID, c.Day(reg.Now())))
		return c, nil
	case meeting.TakeOver:
		c.By = c.By.WithDetailsOf(actor)
		return c, nil
	case meeting.OpenSitting:
		c.Rule = poll.SittingQuorumRule(reg.rosterActor.State().SortedRulesFor(desc.Body))
		return c, nil
	case meeting.SetParticipant:
		p := reg.rosterActor.State().PersonOn(c.Participant.Person, desc.Day(reg.Now()))
		if p.ID == "" {
			return nil, &meeting.Refusal{Code: meeting.NotFound, What: "person"}
		}
		c.Participant = c.Participant.WithDetailsOf(p)
		return c, nil
	case meeting.AttachDocument:
		f, err := reg.lookUpFileInfo(ctx, c.Hash)
		c.Pages = f.PageCount
		c.Bytes = f.SizeBytes
		c.Handling = reg.inheritHandling(c.Handling, c.Hash)
		return c, err
	case meeting.ReplaceDocument:
		f, err := reg.lookUpFileInfo(ctx, c.Hash)
		c.Pages = f.PageCount
		c.Bytes = f.SizeBytes
		return c, err
	case meeting.AnswerConsultation:
		if c.File.Hash != "" {
			f, err := reg.lookUpFileInfo(ctx, c.File.Hash)
			c.File.Pages = f.PageCount
			c.File.Bytes = f.SizeBytes
			return c, err
		}
	case meeting.Submit:
		f, err := reg.lookUpFileInfo(ctx, c.Hash)
		c.Pages = f.PageCount
		c.Bytes = f.SizeBytes
		return c, err
	}

	return c, nil
}

func (reg *Registry) lookUpFileInfo(ctx context.Context, hash string) (FileInfo, error) {
	f, ok, err := reg.options.Files.File(ctx, hash)
	if err == nil && !ok {
		err = &meeting.Refusal{Code: meeting.NotFound, What: "hash"}
	}
	return f, err
}

// Subscribe subscribes sub to an event stream. The subscriber first receives one message with a snapshot or the events
// that it missed. It then receives every later event.
func (reg *Registry) Subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	name, ok := protocol.ParseStream(position.Stream)
	ok = ok && name.Kind != protocol.StreamPrivateNotes
	if ok && name.Kind == protocol.StreamTasks && string(name.Person) == sub.Person() {
		return reg.tasks.store.subscribe(ctx, sub, position)
	}
	if name.Kind == protocol.StreamRoom {
		return reg.rosterActor.subscribe(ctx, sub, position)
	}

	if ok && name.Meeting != "" {
		err := reg.withActor(ctx, name.Meeting, false, func(actor *MeetingActor) error {
			return actor.enqueueRequest(ctx, &subscribeRequest{sub, name, position})
		})
		if err != error(errNotFound) { //nolint:errorlint // sentinel, never wrapped
			return err
		}
		if position.Seq > 0 {
			reg.epoch.HandleClientAheadOfLog(sub.Person(), position, 0) // meetings are never deleted, so the log was rolled back
		}
	}

	return refuseSubscription(sub, position.Stream, protocol.CodeNotFound)
}

// Unsubscribe removes sub from a stream.
func (reg *Registry) Unsubscribe(ctx context.Context, sub Subscriber, stream string) error {
	name, ok := protocol.ParseStream(stream)
	if !ok {
		return nil
	}
	if name.Kind == protocol.StreamTasks {
		return reg.tasks.store.unsubscribe(ctx, sub, protocol.TasksStream(sub.Person()))
	}
	if name.Meeting == "" {
		return reg.rosterActor.unsubscribe(ctx, sub)
	}

	return reg.withRunningActor(name.Meeting, func(actor *MeetingActor) error {
		return actor.enqueueRequest(ctx, &unsubscribeRequest{sub, stream})
	})
}

// UnsubscribeAll removes a closed connection from all streams. No frame is delivered to sub after it returns.
func (reg *Registry) UnsubscribeAll(sub Subscriber) {
	ctx := context.Background()
	reg.mu.Lock()
	ids := slices.Collect(maps.Keys(reg.actorByMeeting))
	reg.mu.Unlock()

	for _, id := range ids {
		if actor := reg.runningActor(id); actor != nil {
			req := disconnectRequest{sub, make(chan struct{})}
			if actor.enqueueRequest(ctx, req) != nil {
				req.done = actor.done // the actor is stopping; wait until it has
			}
			<-req.done
		}
	}

	_ = reg.tasks.store.unsubscribe(ctx, sub, protocol.TasksStream(sub.Person()))
	_ = reg.rosterActor.unsubscribe(ctx, sub)
}

// SendPresence forwards a presence update from sub to the stream's meeting.
func (reg *Registry) SendPresence(ctx context.Context, sub Subscriber, stream string, p protocol.Presence) error {
	name, ok := protocol.ParseStream(stream)
	if !ok || name.Kind != meeting.StreamItem && name.Kind != meeting.StreamInk {
		return nil
	}
	return reg.withRunningActor(name.Meeting, func(actor *MeetingActor) error {
		return actor.enqueueRequest(ctx, &presenceRequest{sub, name, p})
	})
}

// runningActor returns a meeting's actor, or nil if it is not running.
func (reg *Registry) runningActor(id string) *MeetingActor {
	reg.mu.Lock()
	slot := reg.actorByMeeting[id]
	reg.mu.Unlock()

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

// View returns the snapshots of all streams of a meeting that person may read. It returns none if they may not see the
// meeting.
func (reg *Registry) View(ctx context.Context, person, id string) ([]protocol.StreamView, error) {
	var views []protocol.StreamView
	var snapshots []func() ([]byte, error)
	if err := reg.queryActor(ctx, id, func(actor *MeetingActor) { views, snapshots = actor.readableStreamViews(person) }); err != nil {
		return nil, err
	}

	for i, snapshot := range snapshots {
		var err error
		if views[i].Snapshot, err = snapshot(); err != nil {
			return nil, err
		}
	}

	return views, nil
}

// readableStreamViews lists the streams that person may read, with a snapshot encoder for each.
func (a *MeetingActor) readableStreamViews(person string) (out []protocol.StreamView, snapshots []func() ([]byte, error)) {
	for _, n := range readableStreams(a.state, a.id, meeting.PersonID(person)) {
		f := a.feedFor(n.String())
		out = append(out, protocol.StreamView{Stream: f.name, Epoch: a.epoch.Name(), Seq: f.seq})
		snapshots = append(snapshots, f.cachedSnapshot(a.snapshotEncoder(f.name)))
	}
	return out, snapshots
}
