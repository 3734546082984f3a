package protocol

import (
	"encoding/json"
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
)

// Bodies of the HTTP API; see SPEC.md, section H. Everything under /v1 is JSON, except documents and images.
type (
	// Health is the response of GET /healthz.
	Health struct {
		Status   string `json:"status"` // "ok", or a description of the problem
		Room     string `json:"room"`   // room ID
		Name     string `json:"name"`
		Program  string `json:"program"`
		Protocol int    `json:"protocol"`
	}

	// RoomInfo is the response of GET /v1/room. It needs no sign-in.
	RoomInfo struct {
		Room        string         `json:"room"`
		Name        string         `json:"name"`
		Protocol    int            `json:"protocol"`
		Program     string         `json:"program"`
		Fingerprint string         `json:"fingerprint"`
		Now         time.Time      `json:"now"`
		Identity    IdentityMethod `json:"identity,omitzero"`
		// Profile is the room's security profile. NamesHidden is true if it keeps People empty for this device.
		Profile     security.Profile `json:"profile,omitempty"`
		NamesHidden bool             `json:"names_hidden,omitempty"`
		People      []roster.Person  `json:"people"` // by precedence, without roles
	}

	// SignInRequest is the body of POST /v1/sessions.
	SignInRequest struct {
		Person string `json:"person"`
		PIN    string `json:"pin"`
		Device Device `json:"device"`
		// DeviceKey is a random secret of the device, at most MaxPINBytes bytes. Unlike Device.ID it is never shown or
		// logged, so nobody else can pose as the device.
		DeviceKey string `json:"device_key,omitempty"`
		// External means that PIN holds the directory password or the code of an OpenID Connect sign-in.
		External bool `json:"external,omitempty"`
		// Name is the person's full name, typed by the user. It replaces Person if the room hides its names.
		Name string `json:"name,omitempty"`
		// NewPIN replaces the PIN or password, if the server has asked for that.
		NewPIN string `json:"new_pin,omitempty"`
		// Code is an administrator's TOTP code or recovery code.
		Code string `json:"code,omitempty"`
		// SecondFactor asks for an administrator's sign-in with a password and TOTP, even if the profile does not.
		SecondFactor bool `json:"second_factor,omitempty"`
	}

	// Device describes a client device at sign-in.
	Device struct {
		ID     string `json:"id"` // random; persists across restarts
		Name   string `json:"name,omitempty"`
		Shared bool   `json:"shared,omitempty"` // used by several people
	}

	// Session is the response to a sign-in.
	Session struct {
		Token   string        `json:"token"`
		Person  roster.Person `json:"person"`
		Expires time.Time     `json:"expires"`
		// PINResets lists the times a secretary reset the person's PIN, oldest first. The client shows them to the
		// person.
		PINResets []PINReset `json:"pin_resets,omitempty"`
		// RecoveryCodes are set once, by the sign-in that sets up TOTP. Each replaces a TOTP code one time.
		RecoveryCodes []string `json:"recovery_codes,omitempty"`
	}

	// CreatePersonRequest is the body of POST /v1/people. The client chooses the ID, which makes the request
	// idempotent.
	CreatePersonRequest struct {
		Person roster.Person `json:"person"`
		PIN    string        `json:"pin"`
		// Contact holds the person's e-mail address and phone number, if known.
		Contact roster.Contact `json:"contact,omitzero"`
		// Positions place the person in units. A unit's administrator must give at least one.
		Positions []org.Position `json:"positions,omitempty"`
	}

	// SuggestionList is the body of PUT /v1/lists/{list}. It sets the entries of an autocomplete list. If Defaults is
	// true, it restores the built-in entries instead.
	SuggestionList struct {
		Entries  []string `json:"entries,omitempty"`
		Defaults bool     `json:"defaults,omitempty"`
	}

	// PINHandoutRequest is the body of POST /v1/slips, which creates printable slips that tell people their new PINs.
	// Address is the server host:port to print; it defaults to the address that received the request.
	PINHandoutRequest struct {
		Address  string       `json:"address,omitempty"`
		Handouts []PINHandout `json:"slips"`
	}

	// PINHandout is one person's new PIN.
	PINHandout struct {
		Person string `json:"person"`
		PIN    string `json:"pin"`
	}

	// ChangePINRequest is the body of PUT /v1/people/{person}/pin. Old is required to change one's own PIN.
	ChangePINRequest struct {
		Old string `json:"old,omitempty"`
		New string `json:"new"`
	}

	// Devices is the response of GET /v1/people/{person}/devices, most recent sign-in first.
	Devices struct {
		Devices []SignedInDevice `json:"devices"`
	}

	// SignedInDevice is a device on which a person is signed in. If someone else revoked the session, Wipe says which
	// data the device still has to delete.
	SignedInDevice struct {
		ID      string    `json:"id"` // session ID
		Device  Device    `json:"device"`
		Since   time.Time `json:"since"`
		Current bool      `json:"here,omitempty"` // the device that made the request
		Wipe    string    `json:"wipe,omitempty"`
	}

	// AllDevices is the response of GET /v1/devices. Connected devices come first, then the most recently seen.
	AllDevices struct {
		Program string        `json:"program"` // the server's program version
		Devices []DeviceState `json:"devices"` // at most MaxDevices
		More    int           `json:"more,omitempty"`
	}

	// DeviceState is a signed-in device with its last known status.
	DeviceState struct {
		SignedInDevice
		Person  string    `json:"person"`
		Online  bool      `json:"online,omitempty"`
		Seen    time.Time `json:"seen,omitzero"` // last contact; omitted if unknown
		Program string    `json:"program,omitempty"`
		System  string    `json:"system,omitempty"` // one of the System constants
		Browser bool      `json:"browser,omitempty"`
		DeviceReport
	}

	// DeviceReport is the body of PUT /v1/devices/current.
	DeviceReport struct {
		// Documents is how many documents the device should have. Ready is how many it has fully downloaded.
		Documents int `json:"documents,omitempty"`
		Ready     int `json:"ready,omitempty"`
		// SecondsLeft estimates how long the rest will take, at most MaxReported. It is 0 if that is unknown.
		SecondsLeft int `json:"seconds_left,omitempty"`
		// Full is true if the device's storage is full or broken.
		Full bool `json:"full,omitempty"`
	}

	// ServerLog is the response of GET /v1/server-log, newest first.
	ServerLog struct {
		Since time.Time  `json:"since"` // server start time; there are no older entries
		Lines []LogEntry `json:"lines"` // at most MaxLogEntries
	}

	// LogEntry is a warning or an error from the server's log, untranslated.
	LogEntry struct {
		At      time.Time `json:"at"`
		Error   bool      `json:"error,omitempty"` // false for a warning
		Message string    `json:"says"`
		Details string    `json:"more,omitempty"`
		Count   int       `json:"times"` // number of repeats; At is the latest
	}

	// SignInLog is the response of GET /v1/sign-ins, newest first.
	SignInLog struct {
		SignIns []SignInRecord `json:"sign_ins"`
		Next    int64          `json:"next,omitempty"` // the "before" value for the next page, or 0 if there is none
		Head    string         `json:"head,omitempty"` // identifies the log's content up to its newest record
	}

	// HealthReport is the response of GET /v1/health-report.
	HealthReport struct {
		Checked time.Time     `json:"checked"` // at most a few seconds ago
		Version string        `json:"version"` // the server's program version
		Checks  []HealthCheck `json:"checks"`  // in display order
	}

	// HealthCheck is the result of one check.
	HealthCheck struct {
		ID      string `json:"id"`
		State   string `json:"state"`        // one of the Check constants
		Summary string `json:"says"`         // one sentence on the current state
		Advice  string `json:"do,omitempty"` // suggested fix, if any
	}

	// Meetings is the response of GET /v1/meetings.
	Meetings struct {
		Meetings           []MeetingSummary    `json:"meetings"`
		SubmissionRequests []SubmissionRequest `json:"to_hand_in,omitempty"`
		TakeoverCandidates []TakeoverCandidate `json:"others,omitempty"`
		// OthersConsultations is like TakeoverCandidates, for consultations.
		OthersConsultations []TakeoverCandidate `json:"others_consultations,omitempty"`
		// NonMeetings lists the entries that have a Purpose.
		NonMeetings []MeetingSummary `json:"non_meetings,omitempty"`
		// UnitInvitations counts the upcoming invitations for which the caller's units have named nobody.
		UnitInvitations int `json:"unit_invitations,omitempty"`
		// Bookings is sent only to people who prepare meetings.
		Bookings []Booking `json:"bookings,omitempty"`
		// OtherRooms lists the caller's unfinished meetings in the installation's other rooms, earliest first. It has
		// at most MaxOtherRoomMeetings entries.
		OtherRooms  []OtherRoomMeeting `json:"elsewhere,omitempty"`
		Epoch       string             `json:"epoch,omitempty"`
		Maintenance *MaintenanceAlerts `json:"upkeep,omitempty"`
		// Recalled lists the hashes of the files that this device must delete, and then confirm.
		Recalled []string `json:"recalled,omitempty"`
	}

	// OtherRoomMeeting describes a meeting that takes place in another room of the installation. The data comes from
	// that room's meeting list.
	OtherRoomMeeting struct {
		Room    OtherRoom      `json:"room"`
		Meeting MeetingSummary `json:"meeting"`
	}

	// OtherRoom is the address of another room of this installation. Unless Host is set, the client reaches that room
	// at Port on the host to which it is already connected.
	OtherRoom struct {
		ID          string `json:"id"`
		Name        string `json:"name"`
		Port        uint16 `json:"port"`        // 0 if the room has no dedicated port
		Fingerprint string `json:"fingerprint"` // fingerprint of the key that clients pin
		// Host and HostPort are the other room's host and port. They are set only if the client cannot reach that room
		// at Port on the host to which it is already connected.
		Host     string `json:"host,omitempty"`
		HostPort uint16 `json:"host_port,omitempty"`
	}

	// TakeoverCandidate is a meeting that an administrator of the room may take over, that is, become a secretary of.
	TakeoverCandidate struct {
		ID          string    `json:"id"`
		Title       string    `json:"title"`
		Phase       string    `json:"phase"`
		Starts      time.Time `json:"starts,omitzero"`
		Secretaries []string  `json:"secretaries"` // person IDs
		// Purpose is a meeting.Purpose.
		Purpose string `json:"purpose,omitempty"`
	}

	// MaintenanceAlerts lists the problems that the room's administrators must attend to. It is omitted if there are
	// none.
	MaintenanceAlerts struct {
		Backup     string    `json:"backup,omitempty"`     // why there is no backup from the last day, such as BackupLate
		LastBackup time.Time `json:"last_backup,omitzero"` // last successful backup, if any
		Damaged    []string  `json:"damaged,omitempty"`    // hashes of corrupt documents that must be uploaded again
		Ballots    bool      `json:"ballots,omitempty"`    // an interrupted secret vote must be repeated
		// Certificate is the expiry time of the institution's TLS certificate. It is set only if the certificate
		// expires soon. After that time, browsers cannot open the room.
		Certificate time.Time `json:"certificate,omitzero"`
		// Guessing is true if someone tried to guess PINs in the last hour. Guessed lists the sorted IDs of the
		// attacked accounts; it is empty if the guesses were spread over many accounts.
		Guessing bool     `json:"guessing,omitempty"`
		Guessed  []string `json:"guessed,omitempty"`
		// AuditAlert is true for an auditor who has not read the audit log since its latest alert.
		AuditAlert bool `json:"audit_alert,omitempty"`
		// RecoverySheet is true until somebody confirms on the web page /recovery that a copy of the backup encryption
		// key is kept away from the server.
		RecoverySheet bool `json:"recovery_sheet,omitempty"`
	}

	// Directory is the response of GET /v1/directory: at most MaxDirectory matching people from all rooms of the
	// installation.
	Directory struct {
		People []DirectoryPerson `json:"people"`
	}

	// DirectoryPerson is a person of the installation, with the name of their home room.
	DirectoryPerson struct {
		Person roster.Person `json:"person"`
		Room   string        `json:"room"`
	}

	// MeetingSummary is one entry in the list of meetings that the caller takes part in.
	MeetingSummary struct {
		ID    string `json:"id"`
		Title string `json:"title"`
		Kind  string `json:"kind,omitempty"`
		Place string `json:"place,omitempty"`
		Phase string `json:"phase"`
		// Purpose is a meeting.Purpose. It is empty for a meeting.
		Purpose string `json:"purpose,omitempty"`
		// Body is the standing body that meets, and HostUnit the unit that hosts the meeting. Both may be empty.
		Body     org.BodyID `json:"body,omitempty"`
		HostUnit org.UnitID `json:"host_unit,omitempty"`
		// Discarded is the reason why the draft was deleted, or empty.
		Discarded string `json:"discarded,omitempty"`
		// Cancelled is the reason why the meeting was called off, or empty. Phase is then "closed".
		Cancelled string    `json:"cancelled,omitempty"`
		Starts    time.Time `json:"starts,omitzero"`
		Ends      time.Time `json:"ends,omitzero"`
		Items     int       `json:"items"`
		Changed   time.Time `json:"changed"`
		// Since is the start time of the meeting's current sitting (session). If no sitting is in progress, it is the
		// end time of the last sitting. It is zero before the first sitting.
		Since time.Time `json:"since,omitzero"`
		Roles []string  `json:"functions,omitempty"` // the caller's roles
		// RSVP is the caller's reply to the invitation, as a meeting.RSVPReply value. It is RSVPPending if the caller
		// has not replied yet, and empty if no reply is expected.
		RSVP string `json:"answer,omitempty"`
		// TakenOver records when an administrator last made themselves a secretary of the meeting. It is sent only to
		// the meeting's secretaries.
		TakenOver TakenOver `json:"taken_over,omitzero"`
		// OfficialAt is when an official document that the caller may read was last submitted, approved or issued.
		OfficialAt time.Time `json:"official_at,omitzero"`
		// Consultation is set if the purpose is "opinion".
		Consultation ConsultationStatus `json:"consultation,omitzero"`
		// Official lists the meeting's official documents that wait for the caller or were issued recently.
		Official []OfficialNotice `json:"official,omitempty"`
	}

	// TakenOver records which administrator made themselves a secretary of a meeting, and when.
	TakenOver struct {
		By string    `json:"by"`
		At time.Time `json:"at"`
	}

	// CommandRequest is the body of POST /v1/meetings/{meeting}/commands.
	CommandRequest struct {
		Client  string          `json:"client"`
		Command string          `json:"command"`
		Body    json.RawMessage `json:"body"`
	}

	// CommandResponse is the response to a CommandRequest. It holds the positions that the event streams reached after
	// the command was executed.
	CommandResponse struct {
		Positions []Position `json:"positions"`
	}

	// MeetingView is the response of GET /v1/meetings/{meeting}: a snapshot of each stream that the caller may read.
	MeetingView struct {
		Streams []StreamView `json:"streams"`
	}

	// StreamView is one stream's snapshot.
	StreamView struct {
		Stream   string          `json:"stream"`
		Epoch    string          `json:"epoch"`
		Seq      uint64          `json:"seq"`
		Snapshot json.RawMessage `json:"snapshot"`
	}

	// UploadResponse is the response of POST /v1/documents.
	UploadResponse struct {
		Hash  string `json:"hash"`
		Name  string `json:"name"`
		Pages int    `json:"pages"`
		Bytes int64  `json:"bytes"`
		// MissingGlyphs is true if some characters render incorrectly because their font is not embedded.
		MissingGlyphs bool `json:"lacks_letters,omitempty"`
		// SubstitutedFonts lists the fonts that the server lacks and replaced with others.
		SubstitutedFonts []string `json:"replaced,omitempty"`
		// LegacyTextConverted is true if text in a pre-Unicode encoding (TCVN3, VNI) was converted to Unicode.
		LegacyTextConverted bool `json:"legacy_text_converted,omitempty"`
		// MissingText lists the first 5 places of the uploaded file whose words or numbers are not all in the converted
		// document. MissingTextCount is the number of all such places.
		MissingText      []MissingText `json:"missing_text,omitempty"`
		MissingTextCount int           `json:"missing_text_count,omitempty"`
		// SecrecyStamp is the meeting.Grade of a stamp such as "MẬT" in the text of the first pages, or empty.
		SecrecyStamp string `json:"secrecy_stamp,omitempty"`
		// StampPending means that these pages are scans. Recognition.SecrecyStamp has the result once they are recognised.
		StampPending bool `json:"stamp_pending,omitempty"`
	}

	// MissingText is a place of an uploaded file that lost text in conversion. Each string has at most 60 characters.
	MissingText struct {
		Place string `json:"place"`         // "paragraph", "footnote", "table", "cell" or "slide"
		Ref   string `json:"ref,omitempty"` // the number of the table or slide, or a cell such as "Dự toán!B4"
		Start string `json:"start"`         // the beginning of the paragraph or cell
		Words string `json:"words"`         // the missing words and numbers
	}

	// RotatePagesRequest is the body of POST …/documents/{hash}/turned. Degrees is the clockwise rotation: 90, 180, 270
	// or -90. Pages lists the 1-based page numbers to rotate; an empty list means all pages.
	RotatePagesRequest struct {
		Degrees int   `json:"degrees"`
		Pages   []int `json:"pages,omitempty"`
	}

	// UploadProgress is the size and SHA-256 of the part of an upload received so far.
	UploadProgress struct {
		Bytes int64  `json:"bytes"`
		Hash  string `json:"hash"`
	}

	// DocumentInfo is the response of …/documents/{hash}/info.
	DocumentInfo struct {
		Hash    string         `json:"hash"`
		Pages   int            `json:"pages"`
		Sizes   [][2]float64   `json:"sizes"` // width and height in points, as displayed
		Outline []OutlineEntry `json:"outline,omitempty"`
		// NoCopy is true if the document's permissions forbid copying text.
		NoCopy bool `json:"no_copy,omitempty"`
		// Signatures lists up to 32 digital signatures, earliest first.
		Signatures []Signature `json:"signatures,omitempty"`
	}

	// Signature is a digital signature as verified offline. The names come from the certificate and may be missing.
	Signature struct {
		State  string `json:"state"`
		Name   string `json:"name,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Issuer string `json:"issuer,omitempty"`
		// At is the signing time according to the signer's clock.
		At time.Time `json:"at,omitzero"`
		// Trusted is true if the certificate was issued by a CA that the room trusts, and no revocation affects the
		// signature.
		Trusted bool `json:"known,omitempty"`
		// Expired is true if the certificate was outside its validity period at signing time.
		Expired bool `json:"expired,omitempty"`
		// RevokedAt is when the certificate or one of its issuers was revoked, or zero.
		RevokedAt time.Time `json:"revoked,omitzero"`
		// RevocationListDate is when the list that the certificate was checked against was issued, or zero if the room has none.
		RevocationListDate time.Time `json:"list_date,omitzero"`
	}

	// OutlineEntry is an entry in the document's own table of contents.
	OutlineEntry struct {
		Title string `json:"title"`
		Page  int    `json:"page"`  // 1-based
		Level int    `json:"level"` // 0-based
	}

	// PageText is the response of …/pages/{page}/text.
	PageText struct {
		Page  int        `json:"page"`
		Lines []TextLine `json:"lines"`
		Links []PageLink `json:"links,omitempty"` // at most 500
		// Pending is true for a scan whose text has not been recognised yet. The response will change when it is.
		Pending bool `json:"pending,omitempty"`
		// Recognized is true if the words were read from a scan by a machine (OCR), and may be wrong.
		Recognized bool `json:"recognized,omitempty"`
	}

	// Recognition is the response of …/documents/{hash}/recognition: the progress of reading a document's scanned pages.
	Recognition struct {
		Pending    []int `json:"pending,omitempty"` // the pages whose PageText is pending, ascending
		Recognized int   `json:"recognized"`        // the number of pages whose PageText is recognised
		// Running is true while the server works on the document. Otherwise nothing changes until the server restarts.
		Running bool `json:"running,omitempty"`
		// SecrecyStamp is as in UploadResponse. It is set only if a page has been recognised.
		SecrecyStamp string `json:"secrecy_stamp,omitempty"`
	}

	// PageLink is an area of a page that links to another page or to a URI.
	PageLink struct {
		Box  [4]float64 `json:"box"`
		Page int        `json:"page,omitempty"` // 1-based
		URI  string     `json:"uri,omitempty"`  // http, https or mailto; set if Page is not
	}

	// TextLine is one line of words.
	TextLine struct {
		Words []TextWord `json:"words"`
		Bold  bool       `json:"bold,omitempty"` // the whole line is bold
		// CustomEncoding is true if the font uses its own encoding, so the extracted text does not match what is
		// displayed.
		CustomEncoding bool `json:"coded,omitempty"`
	}

	// TextWord is a word with its bounding box: left, top, right and bottom, in points from the page's top left
	// corner.
	TextWord struct {
		Text string     `json:"text"`
		Box  [4]float64 `json:"box"`
	}

	// Problem is the body of every HTTP error.
	Problem struct {
		Code string `json:"code"`
		// Message explains the error and what to do, in the request's Accept-Language (vi or en).
		Message string `json:"message"`
		What    string `json:"what,omitempty"`
		// RetryAfter is in seconds. It is set on slow_down and busy responses.
		RetryAfter int `json:"retry_after,omitempty"`
		// Wipe tells the device which local data it must delete: WipeModeKeepUnsentCommands or
		// WipeModeDeleteEverything. It is set only in an error with the code "sign_in".
		Wipe string `json:"wipe,omitempty"`
	}
)
