// Package session maintains a device's connection to a room. A Session dials and reconnects with backoff, saves
// pending commands, subscribes to meetings and prefetches their documents, and exposes its state as an immutable View.
// Server is the client for the HTTP API.
package session

import (
	"context"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/roster"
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
	// DeletePicture deletes the picture of a page that the device may keep outside the cache, whichever client instance has stored
	// it. It is called before a deletion of files is confirmed, from any goroutine and with no lock held. It may be nil.
	DeletePicture func()
}

// Session is one user's connection to a room. It applies every change to the replica, queues the user's commands and
// builds the View. Its parts do the rest. The session and its exported parts are safe for concurrent use.
//
// The parts share one mutex, the session lock, because a View must show all of them and the replica at the same moment.
// The few other mutexes are either locked before it, as their comments say, or never together with it.
type Session struct {
	Connection  *Connection
	MeetingList *MeetingList
	Restore     *RestoreTracker
	Presence    *Presence
	LiveInk     *LiveInk
	Documents   *Documents
	DevicePDFs  *DevicePDFs
	Files       *FileGate
	Shelves     *ShelfSelection
	ActivityLog *ActivityLog

	opt        Options
	background *background
	store      *stateStore
	outbox     *outboxStore
	orphans    *orphanAdopter
	retrier    *commandRetrier
	downloads  *downloadCoordinator
	progress   *progressTracker

	mu      sync.Mutex // the session lock
	replica *localReplica
	view    View
	memo    memo.Table
}

// Close ends the session and waits until the pending commands are saved.
func (s *Session) Close() {
	s.background.stop(s.Connection.closeSocket)
	s.DevicePDFs.closeAll()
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
	s.Connection.check()
	s.orphans.check()
}

// isReady reports whether the server has accepted the current connection.
func (s *Session) isReady() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.replica.IsReady()
}

// SubscribeMeetings subscribes to meetings in addition to the current ones.
func (s *Session) SubscribeMeetings(ids ...string) {
	s.update(func(e *followUpActions) {
		for _, id := range ids {
			s.replica.subscribeMeeting(e, id)
		}
	})
	s.downloads.wakePrefetcher() // count the cached pages, which works offline too
}

// UnsubscribeMeeting unsubscribes from a meeting. Its state stays cached.
func (s *Session) UnsubscribeMeeting(meetingID string) {
	s.update(func(e *followUpActions) {
		s.replica.unsubscribeMeeting(e, meetingID)
		s.memo.Clear()
	})
}

// SubscribeLayer subscribes to the shared annotation layer of the displayed document, replacing the previous
// subscription. A zero layerID only unsubscribes.
func (s *Session) SubscribeLayer(meetingID string, layerID meeting.LayerID) {
	s.update(func(e *followUpActions) {
		if closed := s.replica.subscribeLayer(e, meetingID, layerID); closed != "" {
			s.LiveInk.discardLayer(closed)
		}
	})
}

// SubscribeTasks subscribes to the user's tasks for the rest of the session.
func (s *Session) SubscribeTasks() {
	s.mu.Lock()
	follows := s.replica.isSubscribedToTasks()
	s.mu.Unlock()

	if follows {
		return
	}

	s.update(s.replica.subscribeTasks)
}

// PreferItem loads the secretaries' data and the chair's script of an item that is on screen, also in a meeting that is
// too large to load them for all items. It is cheap to repeat.
func (s *Session) PreferItem(meetingID string, item meeting.ItemID) {
	s.mu.Lock()
	needed := s.replica.NeedsPreferItem(meetingID, item)
	s.mu.Unlock()
	if needed {
		s.update(func(e *followUpActions) { e.add(s.replica.PreferItem(meetingID, item)) })
	}
}

// CachedMeetingPhases returns the last known phase of each cached meeting, by ID.
func (s *Session) CachedMeetingPhases() map[string]meeting.Phase {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := map[string]meeting.Phase{}
	for id := range s.replica.knownMeetingIDs() {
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
