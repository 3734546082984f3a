package protocol

// These refusal codes supplement the codes defined in package meeting. Refusal codes appear in WebSocket messages of
// the types "refused", "stream_access_lost" and "stream", and in the "code" field of every HTTP error.
const (
	CodeNotAllowed        = "not_allowed"
	CodeNotFound          = "not_found"
	CodeInvalid           = "invalid"
	CodeTooMany           = "too_many"
	CodeTooLarge          = "too_large"
	CodeUnavailable       = "unavailable"      // the server could not save it; retry later
	CodeStorageFull       = "storage_full"     // the server's disk is full
	CodeSignInRequired    = "sign_in_required" // no session, or it has ended
	CodeSessionLocked     = "session_locked"   // the app was idle, and needs the PIN
	CodeWrongPIN          = "wrong_pin"
	CodeWeakPIN           = "weak_pin"
	CodeTooManyAttempts   = "too_many_attempts" // too many attempts; see Retry-After
	CodeVersionMismatch   = "version_mismatch"
	CodeOtherRoom         = "other_room"          // the person belongs to another room of the installation
	CodeWrongUploadOffset = "wrong_upload_offset" // the offset is beyond what has been uploaded
	CodeUploadLimit       = "upload_limit"        // the person has used up the day's uploads
	CodeUnreviewedEdits   = "unreviewed_edits"    // a fact has changed under an edited passage
	CodeCountdownRunning  = "countdown_running"   // the time cannot be set while a vote counts down
)

// IsTransient reports whether a refusal is temporary, so that the same command may succeed when retried.
func IsTransient(code string) bool {
	return code == CodeUnavailable || code == CodeStorageFull || code == CodeTooManyAttempts
}

// These are the WebSocket close codes. The numeric range of a code determines whether and when the client reconnects.
const (
	// After codes 4000-4099, clients reconnect immediately and resume.
	CloseClientTooSlow = 4000 // the client read too slowly
	CloseServerRestart = 4001 // the server is restarting

	// After codes 4100-4199, clients reconnect later, with backoff.
	CloseServerBusy              = 4100 // too many connections
	CloseReplacedByNewConnection = 4101 // the same client opened a new connection
	CloseSessionLocked           = 4102 // the app was idle, and needs the PIN

	// After codes 4200-4299, clients do not reconnect automatically.
	CloseSignInRequired  = 4200 // no session, or it has ended
	CloseVersionMismatch = 4201 // protocol version mismatch; an update is needed
	CloseInvalidMessage  = 4202 // the client violated the protocol
)

// Event types in the sign-in audit log.
const (
	SignedIn      = "signed_in"
	SignInRefused = "refused"
	PINRenewed    = "pin_renewed" // a secretary reset the PIN, which signed out the person's devices
	DeviceLost    = "lost"        // a secretary revoked the device; it wipes its data at the next contact
	DeviceWiped   = "wiped"       // the device confirmed the wipe
	SignedOut     = "signed_out"
)

// Operating systems that devices report.
const (
	SystemWindows = "windows"
	SystemMacOS   = "macos"
	SystemLinux   = "linux"
	SystemAndroid = "android"
	SystemIOS     = "ios"
)

// Wipe modes: what a device must delete after its session was revoked remotely.
const (
	WipeModeKeepUnsentCommands = "sent" // data that the server has; unsent commands are kept for the next sign-in
	WipeModeAll                = "all"  // everything: the device is lost
)

// RemovedFromRoom is the value of the "what" field in a CodeSignInRequired refusal when the user was removed from this
// room's roster. The user's session may still be valid in other rooms.
const RemovedFromRoom = "room"

// Network locations from which a device signed in.
const (
	SignInFromServer       = "server"  // the server's own host
	SignInFromLocalNetwork = "network" // a private address, such as the room's network
	SignInFromOutside      = "outside" // a public address
)

// ReconnectPolicy is the reconnect policy after a WebSocket close.
type ReconnectPolicy int

// Reconnect policies.
const (
	RetryLater ReconnectPolicy = iota // back off, then reconnect
	RetryNow                          // reconnect immediately once, then back off
	RetryNever                        // stop and notify the user
)

// ReconnectPolicyAfterClose returns the reconnect policy for a close code. Unknown codes, such as 1006 after a network
// failure, yield RetryLater.
func ReconnectPolicyAfterClose(code int) ReconnectPolicy {
	switch {
	case code >= 4000 && code < 4100:
		return RetryNow
	case code >= 4200 && code < 4300:
		return RetryNever
	}
	return RetryLater
}

// Kinds of presence message. A presence message carries short-lived status. It has no sequence number and may be lost;
// only the latest value matters.
const (
	// PresenceKindFollowingStatus is the kind of message in which a client tells the server whether its user follows
	// the presenter's page. It is sent on the event stream of an agenda item.
	PresenceKindFollowingStatus = "following_status"
	// PresenceKindFollowerCount is the kind of message that reports how many people follow the presenter and how many
	// read independently. The server sends it to everyone who may see the agenda item.
	PresenceKindFollowerCount = "follower_count"
	// PresenceKindPresenterViewport is the kind of message that reports which part of the page the presenter sees. The
	// server relays it from the presenter to everyone who may see the agenda item.
	PresenceKindPresenterViewport = "presenter_viewport"
	// PresenceKindLiveStrokes carries strokes that are still being drawn. A client sends its current stroke at most 30
	// times a second. The server forwards the strokes of all authors to the layer's subscribers. A finished stroke is
	// sent as an event instead.
	PresenceKindLiveStrokes = "live_strokes"
	// PresenceKindLaserPointer is the presenter's pointer on the presented page, sent on the item's stream. It is
	// never stored and fades unless refreshed.
	PresenceKindLaserPointer = "laser_pointer"
	// PresenceKindMeetingListChanged notifies a client, on the room stream, that it must fetch the meeting list again.
	PresenceKindMeetingListChanged = "meeting_list_changed"
)

// Presence is the body of a presence message.
type Presence struct {
	Kind string `json:"kind"`
	// Following is true, in a PresenceKindFollowingStatus message, if the user follows the presenter.
	Following bool `json:"following,omitempty"`
	// FollowerCount and Independent count the people (not devices) who follow the presenter and who read on their own.
	// They are set in PresenceKindFollowerCount messages.
	FollowerCount          int `json:"follower_count,omitempty"`
	IndependentReaderCount int `json:"independent_reader_count,omitempty"`
	// These fields are set in PresenceKindPresenterViewport messages. They identify the page and its visible part. Top
	// and Height are fractions (0 to 1) of the page height.
	Document       string  `json:"document,omitempty"`
	Version        int     `json:"version,omitempty"`
	Page           int     `json:"page,omitempty"`
	ViewportTop    float64 `json:"viewport_top,omitempty"`
	ViewportHeight float64 `json:"viewport_height,omitempty"`
	// X and Y are the pointer's position in a PresenceKindLaserPointer message, in points (1/72 inch). Off is true
	// when the pointer has left the page.
	X               float64 `json:"x,omitempty"`
	Y               float64 `json:"y,omitempty"`
	PointerLeftPage bool    `json:"pointer_left_page,omitempty"`
	// Strokes is set in PresenceKindLiveStrokes messages.
	Strokes []LiveStroke `json:"strokes,omitempty"`
}

// LiveStroke is a segment of a stroke in progress.
type LiveStroke struct {
	ID       string `json:"id"`
	AuthorID string `json:"author_id,omitempty"` // set by the server
	Page     int    `json:"page"`
	Version  int    `json:"version"`
	Tool     string `json:"tool"`
	Colour   int    `json:"colour"`
	Width    int    `json:"width"`
	// FirstPointIndex is the number of points of the stroke that precede this segment. The receiver needs this offset
	// because earlier segments may have been lost.
	FirstPointIndex int `json:"first_point_index,omitempty"`
	// PackedPoints holds at most MaxLivePoints points, packed by package ink.
	PackedPoints string `json:"packed_points"`
}

// MaxLivePoints is the maximum number of points in a LiveStroke.
const MaxLivePoints = 256
