package engine

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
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
	LastSerial func(series official.Series, year int) (serial int, isKnown bool)
	// SecretSeries is the meeting.SecretPosition.Series of new state secrets.
	SecretSeries string
	// IsLogIntact reports whether the log's hash chain is unbroken. Open calls it before it rebuilds list rows. Nil means yes.
	IsLogIntact func(context.Context) (bool, error)
	// Stats receives counters. It may be nil.
	Stats *Stats
	// Observer is told about committed changes. It may be nil.
	Observer ChangeObserver

	// Open sets the fields below. room returns the committed roster, and accounts its accountLists.
	room      func() roster.State
	accounts  func() accountLists
	records   *FileRecords
	onSummary func(StoredMeetingSummary)
	// onAccountsChanged must not block.
	onAccountsChanged func()
	// onOfficeChanged is called after a command that may have changed what meetings copy from the roster.
	onOfficeChanged func(context.Context, roster.PersonID)
	// onAudienceChanged is called with a meeting's ID after a commit that may have changed who sees its items. It must not block.
	onAudienceChanged func(id string)
	// onPersonRemoved is called when a person is removed from the roster.
	onPersonRemoved func(roster.PersonID)

	// The actorPool sets the fields below for its actors.
	committedStateOf    func(ctx context.Context, id string) (meeting.State, error)
	storedSummary       func(id string) []byte // returns the stored summary body
	itemsInOpenPolls    func(id string) []meeting.ItemID
	onEvicted           func(*MeetingActor) // called after an actor was evicted
	stateVersionCounter *atomic.Uint64      // version counter shared by all meetings
	revisionByMeeting   *sync.Map           // see MeetingReader.Revision
}

// Stats holds counters since the server started.
type Stats struct {
	CommittedEvents atomic.Int64 // events committed
}

// Registry routes the commands and subscriptions of one room to its meetings, roster and tasks. Its parts, such as
// Catalog and Meetings, answer queries. It is safe for concurrent use.
type Registry struct {
	options     Options
	epoch       *LogEpochTracker
	actors      *actorPool
	rosterActor *RosterActor
	tasks       *Tasks

	changedAudiences *changedAudiences

	catalog    *Catalog
	records    *FileRecords
	signals    *ChangeSignals
	meetings   *MeetingReader
	fileAccess *FileAccess
	fileUsage  *FileUsage
	search     *SearchIndex
	register   *Register
	loading    *LoadingBrowsers
}

// Open loads a room from the log and starts it.
func Open(ctx context.Context, options Options) (*Registry, error) {
	if options.Stats == nil {
		options.Stats = &Stats{}
	}
	if options.LastSerial == nil {
		options.LastSerial = func(official.Series, int) (int, bool) { return 0, true }
	}

	epoch, err := openEpoch(ctx, options.Log)
	if err != nil {
		return nil, err
	}

	if options.Log, err = updateListRows(ctx, options); err != nil {
		return nil, fmt.Errorf("rebuild the lists of meetings and tasks: %w", err)
	}

	reg := newRegistry(options, epoch)
	if err := reg.loadSummaries(ctx); err != nil {
		return nil, err
	}
	if reg.rosterActor, err = openRosterActor(ctx, epoch, reg.options); err != nil {
		return nil, err
	}

	reg.tasks.reconcileRemovedPeople()
	reg.FollowClock(ctx)
	reg.reassignOrphanedMeetingsAtStart(ctx)
	reg.followSubjectsAtStart(ctx)
	return reg, nil
}

// newRegistry connects all parts except the roster's actor. It reads nothing from the log.
func newRegistry(options Options, epoch *LogEpochTracker) *Registry {
	reg := &Registry{
		epoch:            epoch,
		signals:          newChangeSignals(),
		changedAudiences: newChangedAudiences(),
		loading:          &LoadingBrowsers{clock: options.Clock},
	}

	options.room = func() roster.State { return reg.rosterActor.State() }
	options.accounts = func() accountLists { return reg.rosterActor.accountLists() }
	reg.records = newFileRecords(func(hash string) bool { return options.room().ErasedFiles[hash] }, func() {
		if reg.rosterActor != nil { // not yet while the list is loaded
			reg.rosterActor.NotifyMeetingListChanged()
		}
	})
	options.records = reg.records
	options.onSummary = reg.onSummary
	options.onAccountsChanged = func() { reg.actors.refreshAccounts() }
	options.onAudienceChanged = reg.changedAudiences.add
	options.onOfficeChanged = reg.followOffice
	options.onPersonRemoved = func(who roster.PersonID) { reg.tasks.onPersonRemoved(who) }
	reg.options = options

	cache := newSearchCache()
	reg.catalog = newCatalog(options.Clock, options.room, options.accounts)
	reg.actors = newActorPool(options, epoch, reg.catalog, cache.removeIfStale)
	reg.search = &SearchIndex{records: reg.records, actors: reg.actors, catalog: reg.catalog, cache: cache}
	reg.tasks = newTasks(options, epoch, reg.actors, reg.catalog, reg.search)
	reg.tasks.changed = reg.signals.obligationsChanged
	reg.meetings = &MeetingReader{log: options.Log, actors: reg.actors, catalog: reg.catalog, loading: reg.loading}
	reg.register = &Register{room: options.room, lastSerial: options.LastSerial, actors: reg.actors, catalog: reg.catalog}
	reg.fileAccess = &FileAccess{
		log:     options.Log,
		files:   options.Files,
		actors:  reg.actors,
		catalog: reg.catalog,
		records: reg.records,
	}
	reg.fileUsage = &FileUsage{
		log:     options.Log,
		actors:  reg.actors,
		catalog: reg.catalog,
		records: reg.records,
		tasks:   reg.tasks,
	}

	return reg
}

func (reg *Registry) loadSummaries(ctx context.Context) error {
	summaries, err := reg.options.Log.Summaries(ctx)
	if err != nil {
		return fmt.Errorf("summaries: %w", err)
	}

	for _, s := range summaries {
		entry, err := decodeSummary(s)
		if err != nil {
			return err
		}
		reg.records.replace(s.MeetingID, entry.body.files())
		reg.catalog.put(entry)
		reg.signals.entryLoaded(entry.body)
	}

	return nil
}

// onSummary is called by an actor after a commit that changed its summary.
func (reg *Registry) onSummary(s StoredMeetingSummary) {
	entry, err := decodeSummary(s)
	if err != nil {
		return // the actor has just encoded it
	}

	previous := reg.catalog.entry(s.MeetingID).body
	reg.catalog.put(entry)

	reg.signals.entryChanged(previous, entry.body)
	if previous.differsForDevices(entry.body) {
		reg.rosterActor.NotifyMeetingListChanged()
	}
}

// Close executes and answers all queued commands, and then stops the room. It is idempotent.
func (reg *Registry) Close() {
	if reg.actors.close() {
		reg.tasks.close()
		reg.rosterActor.close()
	}
}

// Epoch returns the identifier of the current history of the room's event log.
func (reg *Registry) Epoch() *LogEpochTracker { return reg.epoch }

// Tasks returns the room's task service.
func (reg *Registry) Tasks() *Tasks { return reg.tasks }

// Roster returns the room's roster actor.
func (reg *Registry) Roster() *RosterActor { return reg.rosterActor }

// Catalog returns the list of all meetings.
func (reg *Registry) Catalog() *Catalog { return reg.catalog }

// Meetings returns the reader of single meetings.
func (reg *Registry) Meetings() *MeetingReader { return reg.meetings }

// FileRecords returns the states of all files.
func (reg *Registry) FileRecords() *FileRecords { return reg.records }

// FileAccess returns the access checks for files.
func (reg *Registry) FileAccess() *FileAccess { return reg.fileAccess }

// FileUsage returns the queries for the uses of files.
func (reg *Registry) FileUsage() *FileUsage { return reg.fileUsage }

// SearchIndex returns the search over the room's meetings.
func (reg *Registry) SearchIndex() *SearchIndex { return reg.search }

// Register returns the register of document numbers.
func (reg *Registry) Register() *Register { return reg.register }

// Signals returns the signals of changed list entries.
func (reg *Registry) Signals() *ChangeSignals { return reg.signals }

// LoadingBrowsers returns the record of the browsers that are downloading the client.
func (reg *Registry) LoadingBrowsers() *LoadingBrowsers { return reg.loading }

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

	mayStart := create && reg.mayCreate(who, creation, id)
	createsShelf := create && (creation.Purpose.IsShelf() || meeting.IsShelfID(id))
	if createsShelf && !mayStart { // the actor may be running already
		c.OnResult(CommandResult{Code: protocol.CodeNotAllowed, RefusalSubject: c.Payload.Kind()})
		return nil
	}

	err := reg.actors.withActor(ctx, id, mayStart, func(actor *MeetingActor) error { return reg.submit(ctx, actor, c, who) })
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
	cmd, err := reg.fillTrustedFields(ctx, c.Payload, person, actor.committedState().Description)
	if open, ok := cmd.(meeting.OpenVote); ok {
		cmd, err = reg.fillSecretVoteKey(ctx, actor, open, person.ID)
	}

	if errors.As(err, &c.refusal) {
		// Queue the command despite the error. The command may be a retry of one that already succeeded. In that case
		// the actor replies with the stored result instead of the error.
		return actor.enqueueRequest(ctx, &c)
	}

	if err != nil {
		return err
	}

	c.fileAccessProof, err = reg.fileAccess.findReasonsPersonMayUseFile(ctx, person.ID, actor.id, cmd)
	if err != nil {
		return err
	}

	room := reg.rosterActor.State()
	c.Payload = cmd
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
		creator := reg.rosterActor.State().PersonOn(actor.ID, c.Day(reg.Now()))
		c.Creator = c.Creator.WithDetailsOf(creator)
		return c, nil
	case meeting.TakeOver:
		c.By = c.By.WithDetailsOf(actor)
		return c, nil
	case meeting.OpenSitting:
		c.Rule = poll.SittingQuorumRule(reg.rosterActor.State().SortedRulesFor(desc.Body))
		return c, nil
	case meeting.SetParticipant:
		p := reg.rosterActor.State().PersonOn(c.Participant.Person, desc.Day(reg.Now()))
		if p.ID == "" && c.Participant.HasNoAccount {
			return c, nil
		}
		if p.ID == "" {
			return nil, &meeting.Refusal{Code: meeting.NotFound, What: "person"}
		}
		c.Participant = c.Participant.WithDetailsOf(p)
		return c, nil
	case meeting.AttachDocument:
		c.Handling = reg.records.inheritHandling(c.Handling, c.Hash)
		return reg.fillFileSize(ctx, c)
	}

	return reg.fillFileSize(ctx, c)
}

// fillFileSize sets the size of the file that a command adds. It returns other commands unchanged.
func (reg *Registry) fillFileSize(ctx context.Context, c meeting.Command) (meeting.Command, error) {
	withFile, ok := c.(meeting.FileCommand)
	if !ok {
		return c, nil
	}

	hash, ok := withFile.AddedFile()
	if !ok {
		return c, nil
	}

	f, err := lookUpFileInfo(ctx, reg.options.Files, hash)
	return withFile.WithFileSize(f.PageCount, f.SizeBytes), err
}

// lookUpFileInfo returns a refusal if there is no such file.
func lookUpFileInfo(ctx context.Context, files FileStore, hash string) (FileInfo, error) {
	f, ok, err := files.File(ctx, hash)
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
		return reg.tasks.subscribe(ctx, sub, position)
	}
	if name.Kind == protocol.StreamRoom {
		return reg.rosterActor.subscribe(ctx, sub, position)
	}

	if ok && name.Meeting != "" {
		err := reg.actors.withActor(ctx, name.Meeting, false, func(actor *MeetingActor) error {
			return actor.enqueueRequest(ctx, &subscribeRequest{subscriber: sub, name: name, position: position})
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
		return reg.tasks.unsubscribe(ctx, sub)
	}
	if name.Meeting == "" {
		return reg.rosterActor.unsubscribe(ctx, sub)
	}

	return reg.actors.withRunningActor(name.Meeting, func(actor *MeetingActor) error {
		return actor.enqueueRequest(ctx, &unsubscribeRequest{sub, stream})
	})
}

// UnsubscribeAll removes a closed connection from all streams. No frame is delivered to sub after it returns.
func (reg *Registry) UnsubscribeAll(sub Subscriber) {
	ctx := context.Background()
	reg.actors.disconnect(sub)
	_ = reg.tasks.unsubscribe(ctx, sub)
	_ = reg.rosterActor.unsubscribe(ctx, sub)
}

// SendPresence forwards a presence update from sub to the stream's meeting.
func (reg *Registry) SendPresence(ctx context.Context, sub Subscriber, stream string, p protocol.Presence) error {
	name, ok := protocol.ParseStream(stream)
	if !ok || (name.Kind != meeting.StreamItem && name.Kind != meeting.StreamInk) {
		return nil
	}
	return reg.actors.withRunningActor(name.Meeting, func(actor *MeetingActor) error {
		return actor.enqueueRequest(ctx, &presenceRequest{subscriber: sub, name: name, body: p})
	})
}
