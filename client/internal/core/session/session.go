// Package session maintains a device's connection to a room. A Session dials and reconnects with backoff, saves
// pending commands, subscribes to meetings and prefetches their documents, and exposes its state as an immutable View.
// Server is the client for the HTTP API.
package session

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Options configures a Session.
type Options struct {
	Server *Server
	// Me is the signed-in user, as last known.
	Me roster.Person
	// UserCache is the user's area of the device cache.
	UserCache *cache.Area
	// OutboxName is the name of the cache record in which this client instance (browser tab) saves its pending
	// commands. The default is OutboxRecordName.
	OutboxName string
	// ClaimOutbox tries to lock the outbox (saved pending commands) of another client instance, and keeps the lock
	// until this instance exits. It succeeds only if the other instance has exited. If wait is set, it blocks until
	// that instance exits, or returns false when ctx is done. ClaimOutbox is nil if there are no other instances.
	ClaimOutbox func(ctx context.Context, outbox string, wait bool) bool
	// DeviceID is the device's random ID. ClientVersion is the client's name and version.
	DeviceID      string
	ClientVersion string
	// WindowSize returns the size of the window in pixels, which selects the width of prefetched page images. It must
	// not block, and may be nil.
	WindowSize func() (width, height int)
	// PDFEngine renders documents on the device. If it is nil, the session uses only the server's page images.
	PDFEngine pdfrender.Engine
	// Now is the device's clock; nil means time.Now.
	Now func() time.Time
	// Dial opens the socket; nil means Server.Dial.
	Dial Dialer
	// OnChange is called after the View changes, from any goroutine and with no lock held.
	OnChange func()
	// OnCommandRefused is called for each command that the server rejects.
	OnCommandRefused func(replica.RefusedCommand)
	// OnCommandDeferred is called with the server's error code when the server becomes temporarily unable to execute
	// commands. The session resends the commands later.
	OnCommandDeferred func(code string)
}

// Session is one user's connection to a room. It is safe for concurrent use.
type Session struct {
	opt    Options
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	// These channels wake the background loops. Each has a buffer of one.
	wakeConnectLoop, wakePersistLoop, wakePrefetchLoop, wakeMeetingListLoop, wakeOrphanedOutboxLoop, wakeRecognitionLoop chan struct{}

	retryMeetingList chan struct{} // wakes meetingListLoop after meetingListRetryDelay
	wakeActivityLoop chan struct{}

	pruneMu, claimMu sync.Mutex // lock these before mu

	mu      sync.Mutex
	replica *replica.Replica
	conn    *serverConnection
	// cancelDial cancels the connection attempt in progress; nil if there is none.
	cancelDial             context.CancelFunc
	connState              ConnState
	isLocked               bool   // see IsLocked
	address                string // advertised address from the last welcome message
	standbyAddress         string // standby address from the last welcome message
	sessionEndReason       *Error
	view                   View
	memo                   memo.Table
	meetingList            []protocol.MeetingSummary
	nonMeetings, received  []protocol.MeetingSummary
	submissionsDue         []protocol.SubmissionRequest
	unitInvitations        int
	exportRequests         int
	roomRequests           []protocol.RoomRequest
	takeoverCandidates     []protocol.TakeoverCandidate
	bookings               []protocol.Booking
	otherRoomMeetings      []protocol.OtherRoomMeeting
	meetingListLoaded      bool
	maintenanceAlerts      *protocol.MaintenanceAlerts
	isClockInDoubt         bool
	restoreReport          RestoreReport
	meetingListEpoch       string          // changes when the server is restored from a backup
	knownMeetingIDs        map[string]bool // meetings that the replica may have state for
	subscribedMeetingIDs   map[string]bool
	followerCountsByStream map[string]FollowerCounts
	viewportByStream       map[string]Viewport
	isFollowingByStream    map[string]bool // last reported follow status, by item stream
	cacheSaveState         unsavedChanges
	retry                  commandRetryState
	documentDownloads      documentDownloadState
	rendererVersions       rendererVersions
	withheldDocuments      map[DocumentRef]bool // replaced, not modified
	meetingListFetchCount  atomic.Int64
	rulesByHash            atomic.Pointer[map[string]fileRules] // only confidential files; the map is never modified
	ink                    liveAnnotationState
	offlineFolders         map[string]bool             // immutable; see View.OfflineFolders
	unsavedActivities      []protocol.DocumentActivity // those that the cache could not store
	tasksSubscribed        bool
}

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

	ctx, cancel := context.WithCancel(context.Background())
	signal := func() chan struct{} { return make(chan struct{}, 1) }
	s := &Session{
		opt:                    o,
		ctx:                    ctx,
		cancel:                 cancel,
		connState:              ConnConnecting,
		wakeActivityLoop:       signal(),
		wakeConnectLoop:        signal(),
		wakePersistLoop:        signal(),
		wakePrefetchLoop:       signal(),
		wakeMeetingListLoop:    signal(),
		wakeOrphanedOutboxLoop: signal(),
		wakeRecognitionLoop:    signal(),
		retryMeetingList:       signal(),
		replica:                replica.New(replica.Options{Person: o.Me.ID, Client: o.DeviceID, Program: o.ClientVersion}),
		knownMeetingIDs:        map[string]bool{},
		subscribedMeetingIDs:   map[string]bool{},
		followerCountsByStream: map[string]FollowerCounts{},
		viewportByStream:       map[string]Viewport{},
		isFollowingByStream:    map[string]bool{},
		cacheSaveState:         newUnsavedChanges(),
		documentDownloads:      newDocumentDownloadState(),
		ink:                    newLiveAnnotationState(),
	}

	s.loadFromCache()
	s.mu.Lock()
	s.updateFileRules()
	s.rebuildView()
	s.mu.Unlock()
	s.wg.Go(s.connectLoop)
	s.wg.Go(s.persistLoop)
	s.wg.Go(s.prefetchLoop)
	s.wg.Go(s.recognitionLoop)
	s.wg.Go(s.meetingListLoop)
	s.wg.Go(s.watchNetwork)
	s.wg.Go(s.deviceReportLoop)
	s.wg.Go(s.activityLoop)

	if o.ClaimOutbox != nil {
		s.wg.Go(s.orphanedOutboxLoop)
	}

	return s
}

// Close ends the session and waits until the pending commands are saved.
func (s *Session) Close() {
	s.cancel()
	s.mu.Lock()
	if s.conn != nil {
		s.conn.socket.Close()
	}
	s.mu.Unlock()
	s.wg.Wait()
	s.closePDFs()
}

// View returns a snapshot of the session's state.
func (s *Session) View() View {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.view
}

// Server returns the session's HTTP client.
func (s *Session) Server() *Server { return s.opt.Server }

// CheckConnection reconnects immediately if the session is disconnected. Otherwise it checks that the connection is
// alive.
func (s *Session) CheckConnection() {
	s.mu.Lock()
	if s.conn != nil {
		s.conn.socket.Probe()
	}
	s.mu.Unlock()
	trySignal(s.wakeConnectLoop)
	trySignal(s.wakeOrphanedOutboxLoop)
}

// Redial abandons the current connection or attempt and reconnects. Call it after the device has slept.
func (s *Session) Redial() {
	s.mu.Lock()
	if s.conn != nil {
		s.conn.socket.Close()
	}
	if s.cancelDial != nil {
		s.cancelDial()
	}
	s.mu.Unlock()
	trySignal(s.wakeConnectLoop)
}

// SubscribeMeetings subscribes to meetings in addition to the current ones.
func (s *Session) SubscribeMeetings(ids ...string) {
	s.update(func(e *followUpActions) {
		for _, id := range ids {
			s.subscribeMeeting(e, id)
		}
	})
	trySignal(s.wakePrefetchLoop) // count the cached pages, which works offline too
}

// subscribeMeeting subscribes to a meeting and to the user's notes on it. The caller holds s.mu.
func (s *Session) subscribeMeeting(e *followUpActions, id string) {
	s.knownMeetingIDs[id] = true
	s.subscribedMeetingIDs[id] = true
	e.add(s.replica.OpenMeeting(id))
	e.add(s.replica.OpenNotes(id))
}

// UnsubscribeMeeting unsubscribes from a meeting. Its state stays cached.
func (s *Session) UnsubscribeMeeting(meetingID string) {
	s.update(func(e *followUpActions) {
		delete(s.subscribedMeetingIDs, meetingID)
		delete(s.ink.subscribedLayerByMeeting, meetingID)
		e.add(s.replica.CloseNotes(meetingID))
		e.add(s.replica.Close(meetingID))
		s.memo.Clear()
	})
}

// CachedMeetingPhases returns the last known phase of each cached meeting, by ID.
func (s *Session) CachedMeetingPhases() map[string]meeting.Phase {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := map[string]meeting.Phase{}
	for id := range s.knownMeetingIDs {
		if m, ok := s.replica.ConfirmedMeeting(id); ok {
			out[id] = m.Phase
		}
	}

	return out
}

// CachedMeeting returns a meeting's last confirmed state, whether or not it is subscribed.
func (s *Session) CachedMeeting(meetingID string) (meeting.State, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.replica.ConfirmedMeeting(meetingID)
}

// CachedNotes returns the user's private notes in a meeting as far as they are cached, whether or not the meeting is
// subscribed.
func (s *Session) CachedNotes(meetingID string) notes.State {
	s.mu.Lock()
	defer s.mu.Unlock()
	cached, _ := s.replica.Notes(meetingID)
	return cached
}

// Submit validates a command locally and queues it for sending. A meeting.Create also subscribes to the meeting. The
// error is a *meeting.Refusal or an *Error.
func (s *Session) Submit(meetingID string, c meeting.Command) error {
	var failure error
	s.update(func(e *followUpActions) {
		now := s.opt.Now()
		failure = s.replica.CheckCommand(now, meetingID, c)
		if failure != nil {
			return
		}

		failure = s.enqueueCommand(e, meetingID, protocol.MeetingStream(meetingID), c)
		// The replica drops the prediction of a confirmed command unless it is waiting for the stream. Without a
		// subscription from this moment on, a quick confirmation would make the new meeting vanish from the device.
		if _, creates := c.(meeting.Create); creates && failure == nil {
			s.subscribeMeeting(e, meetingID)
		}
	})

	return failure
}

// SetFollowing tells the item's subscribers whether the user follows the presenter. The status is resent after each
// reconnection.
func (s *Session) SetFollowing(meetingID string, item meeting.ItemID, following bool) {
	stream := protocol.ItemStream(meetingID, string(item))
	s.mu.Lock()
	defer s.mu.Unlock()

	if was, reported := s.isFollowingByStream[stream]; reported && was == following {
		return
	}

	clear(s.isFollowingByStream) // a user reads only one item at a time
	s.isFollowingByStream[stream] = following
	s.sendFollowStatus()
}

func (s *Session) sendFollowStatus() {
	for stream, following := range s.isFollowingByStream {
		s.sendPresence(stream, protocol.Presence{Kind: protocol.PresenceKindFollowingStatus, Following: following})
	}
}

// SendViewport broadcasts the part of the page that the presenter sees to the devices subscribed to the agenda item. If
// several viewports are waiting to be sent, only the latest is sent.
func (s *Session) SendViewport(meetingID string, item meeting.ItemID, viewport Viewport) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.sendPresence(protocol.ItemStream(meetingID, string(item)), protocol.Presence{
		Kind:           protocol.PresenceKindPresenterViewport,
		Document:       string(viewport.Page.Document),
		Version:        viewport.Page.Version,
		Page:           viewport.Page.Page,
		ViewportTop:    viewport.Top,
		ViewportHeight: viewport.Height,
	})
}

// followUpActions collects the follow-up actions of a state change.
type followUpActions struct {
	replica.Effects
}

func (e *followUpActions) add(o replica.Effects) {
	e.MessagesToSend = append(e.MessagesToSend, o.MessagesToSend...)
	e.ChangedStreams = append(e.ChangedStreams, o.ChangedStreams...)
	e.RefusedCommands = append(e.RefusedCommands, o.RefusedCommands...)
	e.SaveOutbox = e.SaveOutbox || o.SaveOutbox

	if o.TransientRefusalCode != "" {
		e.TransientRefusalCode = o.TransientRefusalCode
	}

	e.DoneCommandIDs = append(e.DoneCommandIDs, o.DoneCommandIDs...)
	e.LostStreams = append(e.LostStreams, o.LostStreams...)
	e.LostByServerRestore = append(e.LostByServerRestore, o.LostByServerRestore...)
	e.Presence = append(e.Presence, o.Presence...)
}

// update runs the change callback while holding s.mu and applies the effects that the callback collected. It then
// releases the lock and calls the notification callbacks from Options.
func (s *Session) update(change func(e *followUpActions)) {
	var e followUpActions
	s.mu.Lock()
	change(&e)
	s.resendLostNotes(&e)
	s.recordLostTitles(e.LostByServerRestore...)
	s.applyEffects(e.Effects)
	putOff := s.scheduleRetry(e.TransientRefusalCode)
	s.rebuildView()
	s.mu.Unlock()

	if putOff && s.opt.OnCommandDeferred != nil {
		s.opt.OnCommandDeferred(e.TransientRefusalCode)
	}

	if s.opt.OnCommandRefused != nil {
		for _, r := range e.RefusedCommands {
			s.opt.OnCommandRefused(r)
		}
	}

	s.notifyChanged()
}

func (s *Session) notifyChanged() {
	if s.opt.OnChange != nil {
		s.opt.OnChange()
	}
}

// applyEffects performs the follow-up actions that the replica (the device's copy of the server's state) returned after
// a change.
func (s *Session) applyEffects(e replica.Effects) {
	s.send(e.MessagesToSend...)
	for _, stream := range e.ChangedStreams {
		s.cacheSaveState.markDirty(stream)
		if _, held := s.replica.Position(stream); !held {
			s.cacheSaveState.saveImmediately = true                                      // the user may have lost access
			if name, _ := protocol.ParseStream(stream); name.Kind != meeting.StreamInk { // no memoised input has ink
				s.memo.Clear()
			}
		}
	}

	for _, l := range e.LostStreams {
		s.cacheSaveState.markDirty(l.Stream)
		s.cacheSaveState.saveImmediately = true
	}

	for _, p := range e.Presence {
		s.receivePresence(p)
	}

	if len(e.DoneCommandIDs) > 0 {
		s.retry.attempts = 0
	}
	if len(e.DoneCommandIDs)+len(e.RefusedCommands) > 0 || s.replica.CompletedCommandCount() > 0 {
		s.cacheSaveState.hasFinishedCommands = true
	}
	if e.SaveOutbox {
		s.cacheSaveState.markOutboxDirty()
	}

	if len(e.ChangedStreams)+len(e.LostStreams)+len(e.DoneCommandIDs)+len(e.RefusedCommands) > 0 {
		s.updateFileRules()
		trySignal(s.wakePersistLoop)
		trySignal(s.wakePrefetchLoop)
	}
}

func (s *Session) receivePresence(p replica.Presence) {
	switch p.Kind {
	case protocol.PresenceKindFollowerCount:
		s.followerCountsByStream = copyMapWithEntry(s.followerCountsByStream, p.Stream, FollowerCounts{
			max(p.FollowerCount, 0),
			max(p.IndependentReaderCount, 0),
		})
	case protocol.PresenceKindPresenterViewport:
		top := min(max(p.ViewportTop, 0), 1)
		s.viewportByStream = copyMapWithEntry(s.viewportByStream, p.Stream, Viewport{
			Page:   meeting.PageRef{Document: meeting.DocumentID(p.Document), Version: p.Version, Page: p.Page},
			Top:    top,
			Height: min(max(p.ViewportHeight, 0), 1-top),
		})
	case protocol.PresenceKindLiveStrokes:
		s.receiveStrokeSegments(p.Stream, p.Strokes)
	case protocol.PresenceKindLaserPointer:
		s.ink.laserPointerByStream = copyMapWithEntry(s.ink.laserPointerByStream, p.Stream, LaserPointer{
			Page:      meeting.PageRef{Document: meeting.DocumentID(p.Document), Version: p.Version, Page: p.Page},
			X:         p.X,
			Y:         p.Y,
			Hidden:    p.PointerLeftPage,
			UpdatedAt: s.opt.Now(),
		})
	case protocol.PresenceKindMeetingListChanged:
		trySignal(s.wakeMeetingListLoop)
	}
}

func trySignal(signal chan struct{}) {
	select {
	case signal <- struct{}{}:
	default:
	}
}
