package protocol

// MaxPINHandouts is the maximum number of people in one request to print PINs. MaxPINBytes is the maximum length of a
// PIN in bytes.
const (
	MaxPINHandouts = 500
	MaxPINBytes    = 128
)

// The states of a HealthCheck.
const (
	HealthCheckGood    = "good"
	HealthCheckWarning = "warning" // meetings still work, but it needs attention
	HealthCheckBad     = "bad"     // devices cannot join, or data may be lost
	HealthCheckUnknown = "unknown" // cannot be determined from here
)

// Limits on AllDevices, on the counts in a DeviceReport, and on ServerLog.
const (
	MaxDevices    = 2_000
	MaxReported   = 100_000
	MaxLogEntries = 300
)

// Limits on results from other rooms of the installation.
const (
	MaxOtherRoomMeetings = 50 // meetings
	MaxDirectory         = 50 // people
)

// Query parameters of a join link that checks a participant in to a meeting [J5].
const (
	CheckInParam = "check_in" // the meeting's ID
	PersonParam  = "person"   // whom to preselect if nobody is signed in
)

// RSVPNone in a MeetingSummary means that the caller has not responded to the invitation.
const RSVPNone = "none"

// Widths, in pixels, at which the server renders page images. Wider images are fetched as tiles of TileSize pixels.
const (
	WidthThumb  = 200
	WidthSmall  = 800
	WidthLarge  = 1600
	WidthXL     = 2400
	TileSize    = 512
	TileWidth   = 3200
	TileWidthXL = 6400
	// TileWidthFine and TileWidthFinest are used only for large pages; see MaxTileWidth.
	TileWidthFine   = 12800
	TileWidthFinest = 25600
)

// The states of a Signature.
const (
	// SignatureIntact means that the document is unchanged since signing, except for later signatures.
	SignatureIntact = "intact"
	// SignatureChanged means that the document was modified after signing.
	SignatureChanged = "changed"
	// SignatureInvalid means that the signature was not made by the signer stated in it, or that it does not cover the
	// whole document.
	SignatureInvalid = "invalid"
	// SignatureRewritten means that a program saved the whole file again after signing, so the signed bytes are lost.
	SignatureRewritten = "rewritten"
	// SignatureUnchecked means that the signature could not be verified here.
	SignatureUnchecked = "unchecked"
)

// Values of JobStatus.State.
const (
	JobIdle             = "idle"
	JobRunning          = "running"
	JobAwaitsClock      = "awaits_clock" // it is due, but the room's time is not trusted
	JobAwaitsSittingEnd = "awaits_sitting_end"
)
