package session

import (
	"context"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Start creates a session from the cached state and starts connecting. The caller must call Close.
func Start(o Options) *Session {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.OutboxName == "" {
		o.OutboxName = OutboxRecordName
	}
	if o.Dial == nil {
		o.Dial = o.Server.Dial
	}

	s := &Session{
		opt:        o,
		background: newBackground(),
		replica:    newLocalReplica(replica.Options{Person: o.Me.ID, Client: o.DeviceID, Program: o.ClientVersion}),
	}
	w := &wiring{
		saveDue:     newSignal(),
		prefetchDue: newSignal(),
		pollDue:     newSignal(),
		states:      &fileStateTable{},
		failures: newSaveFailures(func() {
			s.rebuildView()
			s.background.Go(func(context.Context) { s.notifyChanged() }) // asynchronous, because the caller may hold other locks
		}),
	}
	s.createMeetingParts(w)
	s.createStorageParts(w)
	s.createDocumentParts(w)
	s.createPrefetchParts(w)

	s.Shelves.load()
	w.parts.loadRendererVersions()
	s.store.load()
	s.Files.load()

	s.mu.Lock()
	s.Files.derive()
	s.mu.Unlock()
	s.store.pruneAfterLoad()

	s.mu.Lock()
	s.rebuildView()
	s.mu.Unlock()

	s.startGoroutines(w)
	return s
}

// wiring holds, during Start, what the parts share but the Session does not use itself.
type wiring struct {
	saveDue     signal // wakes the stateStore
	prefetchDue signal // wakes the prefetcher
	pollDue     signal // wakes the recognitionPoller

	states      *fileStateTable
	failures    *saveFailures
	retention   *documentRetention
	parts       *partCache
	provisional *provisionalParts
	attempts    *prefetchAttempts
	downloader  *partDownloader
	prefetcher  *prefetcher
}

func (s *Session) createMeetingParts(w *wiring) {
	s.Connection = newConnection(&s.mu, s.opt.Dial, s.replica)
	s.Presence = newPresence(&s.mu, s.Connection, s.opt.Now)
	s.MeetingList = newMeetingList(s.opt.Server, s.Connection, s.receiveMeetingList)
	s.ActivityLog = newActivityLog(s.opt.UserCache, s.opt.Server, s.opt.Now, s.isReady)
	s.retrier = &commandRetrier{background: s.background, replica: s.replica, update: s.update}

	s.LiveInk = &LiveInk{
		ctx:             s.background.Context(),
		conn:            s.Connection,
		replica:         s.replica,
		now:             s.opt.Now,
		update:          s.update,
		mu:              &s.mu,
		strokesByStream: map[string][]LiveStroke{},
	}

	s.Restore = &RestoreTracker{
		replica:   s.replica,
		update:    s.update,
		onChanged: func() { s.store.requestMeetingListSave() },
	}

	s.Shelves = &ShelfSelection{
		area:        s.opt.UserCache,
		replica:     s.replica,
		update:      s.update,
		prefetchDue: w.prefetchDue,
		saveDue:     w.saveDue,
	}
}

func (s *Session) createStorageParts(w *wiring) {
	w.retention = &documentRetention{
		area:    s.opt.UserCache,
		me:      s.opt.Me.ID,
		replica: s.replica,
		states:  w.states,
		shelves: s.Shelves,
		mu:      &s.mu,
	}

	s.orphans = &orphanAdopter{
		background:    s.background,
		area:          s.opt.UserCache,
		ownOutboxName: s.opt.OutboxName,
		claimOutbox:   s.opt.ClaimOutbox,
		conn:          s.Connection,
		replica:       s.replica,
		wake:          newSignal(),
		mu:            &s.mu,
		stateByOutbox: map[string]outboxAdoptionState{},
	}

	s.outbox = &outboxStore{
		area:       s.opt.UserCache,
		recordName: s.opt.OutboxName,
		replica:    s.replica,
		conn:       s.Connection,
		orphans:    s.orphans,
		failures:   w.failures,
		saveDue:    w.saveDue,
		mu:         &s.mu,
	}

	s.store = &stateStore{
		area:          s.opt.UserCache,
		replica:       s.replica,
		conn:          s.Connection,
		meetingList:   s.MeetingList,
		restore:       s.Restore,
		outbox:        s.outbox,
		retention:     w.retention,
		failures:      w.failures,
		wake:          w.saveDue,
		mu:            &s.mu,
		dirtyMeetings: map[string]bool{},
	}
}

func (s *Session) createDocumentParts(w *wiring) {
	w.provisional = newProvisionalParts(w.pollDue)
	w.attempts = newPrefetchAttempts()

	w.parts = &partCache{
		area:              s.opt.UserCache,
		states:            w.states,
		retention:         w.retention,
		failures:          w.failures,
		mu:                &s.mu,
		cachedPagesByHash: map[string]map[int]bool{},
	}

	s.downloads = &downloadCoordinator{
		mu:          &s.mu,
		parts:       w.parts,
		provisional: w.provisional,
		attempts:    w.attempts,
		failures:    w.failures,
		prefetchDue: w.prefetchDue,
	}

	w.downloader = &partDownloader{
		background:        s.background,
		server:            s.opt.Server,
		conn:              s.Connection,
		states:            w.states,
		parts:             w.parts,
		provisional:       w.provisional,
		prefetchDue:       w.prefetchDue,
		onRefused:         func(r DocumentRef, err error) { s.Files.handleRefusal(r, err) },
		onPartReplaced:    s.notifyChanged,
		mu:                &s.mu,
		runningFetchByKey: map[string]*inflightFetch{},
	}

	s.Documents = &Documents{
		partCache:   w.parts,
		mu:          &s.mu,
		downloader:  w.downloader,
		provisional: w.provisional,
		watch:       func(r DocumentRef) { s.Files.Watch(r) },
	}

	s.DevicePDFs = &DevicePDFs{
		ctx:          s.background.Context(),
		engine:       s.opt.PDFEngine,
		conn:         s.Connection,
		replica:      s.replica,
		states:       w.states,
		parts:        w.parts,
		downloader:   w.downloader,
		downloads:    s.downloads,
		mu:           &s.mu,
		failedHashes: map[string]bool{},
	}

	s.Files = &FileGate{
		server:      s.opt.Server,
		area:        s.opt.UserCache,
		me:          s.opt.Me.ID,
		conn:        s.Connection,
		replica:     s.replica,
		meetingList: s.MeetingList,
		states:      w.states,
		parts:       w.parts,
		pdfs:        s.DevicePDFs,
		downloads:   s.downloads,
		failures:    w.failures,
		update:      s.update,
		onChanged:   s.applyFileStates,
		onDeleting:  s.opt.DeletePicture,
		wake:        newSignal(),
		mu:          &s.mu,
		ofServer:    map[DocumentRef]meeting.FileState{},
		watched:     map[DocumentRef]bool{},
		answered:    map[DocumentRef]bool{},
		reported:    map[protocol.FileCopy]bool{},
	}
}

func (s *Session) createPrefetchParts(w *wiring) {
	planner := &prefetchPlanner{
		me:         s.opt.Me.ID,
		windowSize: s.opt.WindowSize,
		replica:    s.replica,
		shelves:    s.Shelves,
		pdfs:       s.DevicePDFs,
		attempts:   w.attempts,
	}

	s.progress = &progressTracker{
		states:        w.states,
		parts:         w.parts,
		pdfs:          s.DevicePDFs,
		planner:       planner,
		downloads:     s.downloads,
		rebuildView:   s.rebuildView,
		notifyChanged: s.notifyChanged,
		mu:            &s.mu,
	}

	w.prefetcher = &prefetcher{
		mu:          &s.mu,
		background:  s.background,
		replica:     s.replica,
		states:      w.states,
		parts:       w.parts,
		provisional: w.provisional,
		downloader:  w.downloader,
		pdfs:        s.DevicePDFs,
		planner:     planner,
		attempts:    w.attempts,
		progress:    s.progress,
		wake:        w.prefetchDue,
	}
}

func (s *Session) startGoroutines(w *wiring) {
	connector := &connector{
		mu:            &s.mu,
		background:    s.background,
		server:        s.opt.Server,
		now:           s.opt.Now,
		conn:          s.Connection,
		replica:       s.replica,
		outbox:        s.outbox,
		orphans:       s.orphans,
		presence:      s.Presence,
		onMessage:     s.receiveMessage,
		rebuildView:   s.rebuildView,
		notifyChanged: s.notifyChanged,
	}

	poller := &recognitionPoller{
		mu:          &s.mu,
		server:      s.opt.Server,
		replica:     s.replica,
		parts:       w.parts,
		provisional: w.provisional,
		downloader:  w.downloader,
		wake:        w.pollDue,
	}

	reporter := &deviceReporter{
		mu:       &s.mu,
		server:   s.opt.Server,
		replica:  s.replica,
		progress: s.progress,
		failures: w.failures,
	}

	s.background.Go(connector.run)
	s.background.Go(s.store.run)
	s.background.Go(w.prefetcher.run)
	s.background.Go(poller.run)
	s.background.Go(s.MeetingList.run)
	s.background.Go(s.Files.run)
	s.background.Go(func(ctx context.Context) { watchNetwork(ctx, s.CheckConnection, s.Connection.Redial) })
	s.background.Go(reporter.run)
	s.background.Go(s.ActivityLog.run)

	if s.opt.ClaimOutbox != nil {
		s.background.Go(s.orphans.run)
	}
}
