package session

import (
	"maps"
	"time"

	"phonghop/client/internal/core/memo"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// ConnState is the state of a session's connection to the server.
type ConnState string

// Connection states.
const (
	ConnConnecting ConnState = "connecting" // no response yet, or the streams are still loading
	ConnLive       ConnState = "live"       // every subscribed stream is up to date
	ConnOffline    ConnState = "offline"    // unreachable; reconnecting automatically
	ConnEnded      ConnState = "ended"      // not reconnecting; see View.EndErr
)

// IsDisconnected reports whether the server is known to be unreachable, or the session has ended.
func (s ConnState) IsDisconnected() bool { return s == ConnOffline || s == ConnEnded }

// FollowerCounts counts the people who do and do not follow the presenter of an item. It is shown to the presenter and
// the chair.
type FollowerCounts struct{ Following, NotFollowing int }

// Viewport is the part of the page that the presenter sees. Top and Height are fractions (0 to 1) of the page height.
type Viewport struct {
	Page        meeting.PageRef
	Top, Height float64
}

// DownloadProgress is the download status of one document. CachedPages is the number of pages that can be read offline,
// and TotalPages is the document's page count.
type DownloadProgress struct{ CachedPages, TotalPages int }

// IsComplete reports whether every page can be read offline.
func (l DownloadProgress) IsComplete() bool { return l.TotalPages > 0 && l.CachedPages >= l.TotalPages }

// View is an immutable snapshot of a session's state. Nothing that it refers to is ever modified.
type View struct {
	ConnState ConnState
	// EndErr is the reason when ConnState is Ended.
	EndErr *Error
	// UpdateURL is the page that offers a newer app, if EndErr calls for one.
	UpdateURL string
	// RoomID is the room's ID. Me is the signed-in user.
	RoomID string
	Me     roster.Person
	// Address is the host:port at which other devices reach the room. It is set only if it differs from the address
	// that this device uses.
	Address string
	// StandbyAddress is the host:port of the server that takes over if the primary fails.
	StandbyAddress string
	// ClockOffset is the server's clock minus the device's.
	ClockOffset time.Duration

	files *fileStates // see FileState

	Roster roster.State
	// List is the server's latest list of the user's meetings, with all that comes with it. Until the server has sent one, it has
	// only the cached parts; see MeetingList.loadRecords. ListLoaded is false until it has come from the server or the cache.
	List       protocol.Meetings
	ListLoaded bool
	// Meetings holds the subscribed meetings by ID, with this device's pending commands applied optimistically.
	Meetings map[string]meeting.State
	// ErrorCodeByDeniedMeeting holds, by meeting ID, the error code with which the server denied a subscription.
	ErrorCodeByDeniedMeeting map[string]string

	// Notes holds the user's private notes by meeting ID. NotesLoaded is true for each meeting whose notes the server
	// has confirmed.
	Notes       map[string]notes.State
	NotesLoaded map[string]bool
	// LiveStrokes holds the pen strokes that other users are still drawing. The key is the stream name of the
	// annotation layer.
	LiveStrokes map[string][]LiveStroke
	Lasers      map[string]LaserPointer // by item stream

	// Tasks holds the user's tasks. TasksLoaded is false until they are loaded from the server or the cache.
	Tasks       task.List
	TasksLoaded bool

	Followers map[string]FollowerCounts // by item stream
	Viewports map[string]Viewport       // by item stream

	// RestoreReport describes what was lost when the server was restored from a backup.
	RestoreReport RestoreReport
	// PendingCommandCount counts the user's commands that the server has not answered. Outbox lists them, along with
	// background commands such as reading positions.
	PendingCommandCount int
	Outbox              []replica.OutboxCommand
	// ConfirmedVoters has the people who have voted according to the server, for each vote with a ballot in
	// Outbox. Meetings counts that ballot already.
	ConfirmedVoters map[VoteKey]meeting.PersonSet
	// CacheFailing means that the device cannot save data because its disk is full or broken. Reading still works
	// while online.
	CacheFailing bool

	// OfflineFolders is the set of the streams of the library folders that this device keeps offline.
	OfflineFolders map[string]bool
	// DownloadProgressByHash maps the hash of each document in the subscribed meetings to that document's download
	// progress. Of a library shelf, it has only the documents that are prefetched.
	DownloadProgressByHash map[string]DownloadProgress

	// Memo keeps the results of the features' memoised functions. It is the one part of a View that changes. It may be nil.
	Memo *memo.Table
}

// Now converts the device's time to server time.
func (v View) Now(deviceTime time.Time) time.Time { return deviceTime.Add(v.ClockOffset) }

// copyMapWithEntry returns a copy of m with k set to v.
func copyMapWithEntry[K comparable, V any](m map[K]V, k K, v V) map[K]V {
	out := make(map[K]V, len(m)+1)
	maps.Copy(out, m)
	out[k] = v
	return out
}

// VoteKey identifies a vote.
type VoteKey struct {
	Meeting string
	Item    meeting.ItemID
	Vote    meeting.VoteID
}
