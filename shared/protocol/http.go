package protocol

import (
	"encoding/json"
	"time"

	"phonghop/shared/roster"
)

// The bodies of the HTTP API, see SPEC.md, section H. All of it is JSON below
// /v1, but for documents and pictures.
type (
	// Health is the answer of GET /healthz.
	Health struct {
		Status   string `json:"status"` // "ok", or what is wrong
		Room     string `json:"room"`   // the room's id
		Name     string `json:"name"`
		Program  string `json:"program"`
		Protocol int    `json:"protocol"`
	}

	// RoomInfo is the answer of GET /v1/room, readable before sign-in.
	RoomInfo struct {
		Room        string          `json:"room"`
		Name        string          `json:"name"`
		Protocol    int             `json:"protocol"`
		Program     string          `json:"program"`
		Fingerprint string          `json:"fingerprint"`
		Now         time.Time       `json:"now"`
		People      []roster.Person `json:"people"` // by precedence
	}

	// SignIn is the body of POST /v1/sessions.
	SignIn struct {
		Person string `json:"person"`
		PIN    string `json:"pin"`
		Device Device `json:"device"`
		// DeviceKey is a random secret of the device, at most MaxPIN bytes. Unlike
		// Device.ID it is never shown or logged, so nobody else can pose as the device.
		DeviceKey string `json:"device_key,omitempty"`
	}

	// Device is what a client tells of itself when it signs in.
	Device struct {
		ID     string `json:"id"` // random, kept across starts
		Name   string `json:"name,omitempty"`
		Shared bool   `json:"shared,omitempty"` // not one person's own
	}

	// Session is the answer to a SignIn.
	Session struct {
		Token   string        `json:"token"`
		Person  roster.Person `json:"person"`
		Expires time.Time     `json:"expires"`
		// PINResets are to be shown to the person, the oldest first.
		PINResets []PINReset `json:"pin_resets,omitempty"`
	}

	// NewPerson is the body of POST /v1/people. The id is the client's
	// choice, so that a repeat adds nobody twice.
	NewPerson struct {
		Person roster.Person `json:"person"`
		PIN    string        `json:"pin"`
		// Contact is how he is reached outside the room, where that is known.
		Contact roster.Contact `json:"contact,omitzero"`
	}

	// WordList is the body of PUT /v1/lists/{list}: the words of a list, or
	// with Defaults the way back to those every room begins with.
	WordList struct {
		Entries  []string `json:"entries,omitempty"`
		Defaults bool     `json:"defaults,omitempty"`
	}

	// Slips is the body of POST /v1/slips: PINs that were just set, to be
	// handed out on paper. Address is what people type to come to the room,
	// host:port; without it the one that was asked.
	Slips struct {
		Address string `json:"address,omitempty"`
		Slips   []Slip `json:"slips"`
	}

	// Slip is one person's new PIN.
	Slip struct {
		Person string `json:"person"`
		PIN    string `json:"pin"`
	}

	// NewPIN is the body of PUT /v1/people/{person}/pin. Old is needed for
	// one's own PIN.
	NewPIN struct {
		Old string `json:"old,omitempty"`
		New string `json:"new"`
	}

	// Devices is the answer of GET /v1/people/{person}/devices, the one signed
	// in last first.
	Devices struct {
		Devices []SignedInDevice `json:"devices"`
	}

	// SignedInDevice is a device on which a person is signed in, or was until
	// somebody else ended it: then Wipe says what it has not dropped yet.
	SignedInDevice struct {
		ID     string    `json:"id"` // of the sign-in
		Device Device    `json:"device"`
		Since  time.Time `json:"since"`
		Here   bool      `json:"here,omitempty"` // the one that asks
		Wipe   string    `json:"wipe,omitempty"`
	}

	// AllDevices is the answer of GET /v1/devices: those that are connected
	// first, then the one heard of last.
	AllDevices struct {
		Program string        `json:"program"` // the server's
		Devices []DeviceState `json:"devices"` // at most MaxDevices
		More    int           `json:"more,omitempty"`
	}

	// DeviceState is a device on which somebody is signed in, and what is known of it.
	DeviceState struct {
		SignedInDevice
		Person  string    `json:"person"`
		Online  bool      `json:"online,omitempty"`
		Seen    time.Time `json:"seen,omitzero"` // heard of last; missing where that is not known
		Program string    `json:"program,omitempty"`
		System  string    `json:"system,omitempty"` // SystemWindows and so on
		Browser bool      `json:"browser,omitempty"`
		DeviceReport
	}

	// DeviceReport is the body of PUT /v1/devices/current.
	DeviceReport struct {
		// Documents counts those that the device is to have, Ready those of them
		// that it has whole.
		Documents int `json:"documents,omitempty"`
		Ready     int `json:"ready,omitempty"`
		// Full: it cannot keep what comes, for its own storage is full or broken.
		Full bool `json:"full,omitempty"`
	}

	// ServerLog is the answer of GET /v1/server-log, the newest first.
	ServerLog struct {
		Since time.Time `json:"since"` // when the server was started: nothing is from before
		Lines []Trouble `json:"lines"` // at most MaxTrouble
	}

	// Trouble is a warning or an error of the server's log, in the log's words.
	Trouble struct {
		At    time.Time `json:"at"`
		Error bool      `json:"error,omitempty"` // else a warning
		Says  string    `json:"says"`
		More  string    `json:"more,omitempty"`
		Times int       `json:"times"` // how often it has said the same, the last time At
	}

	// SignIns is the answer of GET /v1/sign-ins, the newest first.
	SignIns struct {
		SignIns []SignInRecord `json:"sign_ins"`
		Next    int64          `json:"next,omitempty"` // "before" of the next part; 0: there is none
		Head    string         `json:"head,omitempty"` // names the log up to its newest line
	}

	// SignInRecord is a line of the log of sign-ins.
	SignInRecord struct {
		ID     int64     `json:"id"`
		At     time.Time `json:"at"`
		What   string    `json:"what"`             // SignedIn and so on
		Person string    `json:"person,omitempty"` // "" where the name is nobody's
		Name   string    `json:"name,omitempty"`   // as it was then
		Device Device    `json:"device,omitzero"`
		From   string    `json:"from,omitempty"`  // FromNetwork and so on
		Clear  bool      `json:"clear,omitempty"` // over a connection without encryption
		Code   string    `json:"code,omitempty"`  // why it was refused
		Times  int       `json:"times,omitempty"` // how many occurrences this line stands for; 0 means 1
		By     string    `json:"by,omitempty"`    // who did it, where it was not the person: his name then
	}

	// HealthReport is the answer of GET /v1/health-report.
	HealthReport struct {
		Checked time.Time     `json:"checked"` // some seconds ago at most
		Version string        `json:"version"` // the server's program
		Checks  []HealthCheck `json:"checks"`  // in the order in which they are read
	}

	// HealthCheck is what was found by looking at one thing.
	HealthCheck struct {
		ID    string `json:"id"`
		State string `json:"state"`        // CheckGood and so on
		Says  string `json:"says"`         // one sentence: how it is
		Do    string `json:"do,omitempty"` // what to do, where there is something
	}

	// Meetings is the answer of GET /v1/meetings.
	Meetings struct {
		Meetings []MeetingSummary `json:"meetings"`
		ToHandIn []ToHandIn       `json:"to_hand_in,omitempty"`
		Others   []OthersMeeting  `json:"others,omitempty"`
		// Elsewhere has the person's meetings in other rooms of the installation that
		// are not over, the first to start first, at most MaxElsewhere.
		Elsewhere []ElsewhereMeeting `json:"elsewhere,omitempty"`
		Epoch     string             `json:"epoch,omitempty"`
		Upkeep    *Upkeep            `json:"upkeep,omitempty"`
	}

	// ElsewhereMeeting is a meeting of another room, as that one lists it.
	ElsewhereMeeting struct {
		Room    ElsewhereRoom  `json:"room"`
		Meeting MeetingSummary `json:"meeting"`
	}

	// ElsewhereRoom is how a device finds another room: at the same host, at its
	// own port, unless Host is set.
	ElsewhereRoom struct {
		ID          string `json:"id"`
		Name        string `json:"name"`
		Port        uint16 `json:"port"`        // 0 if the room has no dedicated port
		Fingerprint string `json:"fingerprint"` // of the key that clients pin
		// Host and HostPort are the room's address if it is not the current host and Port.
		Host     string `json:"host,omitempty"`
		HostPort uint16 `json:"host_port,omitempty"`
	}

	// OthersMeeting is one that a secretary of the room may take over.
	OthersMeeting struct {
		ID          string    `json:"id"`
		Title       string    `json:"title"`
		Phase       string    `json:"phase"`
		Starts      time.Time `json:"starts,omitzero"`
		Secretaries []string  `json:"secretaries"` // by their ids
	}

	// Upkeep is what the room's secretaries are to see to; missing where all
	// is well.
	Upkeep struct {
		Backup     string    `json:"backup,omitempty"`     // why there is none of the last day: BackupLate and so on
		LastBackup time.Time `json:"last_backup,omitzero"` // the last good one, where there is any
		Damaged    []string  `json:"damaged,omitempty"`    // documents whose files are to be uploaded again, by their hashes
		Ballots    bool      `json:"ballots,omitempty"`    // a secret vote that was under way is to be repeated
		// Certificate is when the institution's ends, where that is soon: browsers
		// do not open the room after that.
		Certificate time.Time `json:"certificate,omitzero"`
		// Guessing is set if PINs were being guessed in the last hour. Guessed has
		// the sorted ids of the targets; it is empty if the guesses were spread thinly.
		Guessing bool     `json:"guessing,omitempty"`
		Guessed  []string `json:"guessed,omitempty"`
		// RecoverySheet is true until somebody confirms, on the page /recovery, that
		// the key to the backups is stored away from the server.
		RecoverySheet bool `json:"recovery_sheet,omitempty"`
	}

	// Directory is the answer of GET /v1/directory: people of all rooms of the
	// installation that were looked for, at most MaxDirectory.
	Directory struct {
		People []DirectoryPerson `json:"people"`
	}

	// DirectoryPerson is somebody of the installation, with his own room's name.
	DirectoryPerson struct {
		Person roster.Person `json:"person"`
		Room   string        `json:"room"`
	}

	// MeetingSummary is one line of the list of meetings: only those the
	// person takes part in.
	MeetingSummary struct {
		ID    string `json:"id"`
		Title string `json:"title"`
		Kind  string `json:"kind,omitempty"`
		Place string `json:"place,omitempty"`
		Phase string `json:"phase"`
		// Discarded is why the draft was deleted, "" where it was not.
		Discarded string    `json:"discarded,omitempty"`
		Starts    time.Time `json:"starts,omitzero"`
		Ends      time.Time `json:"ends,omitzero"`
		Items     int       `json:"items"`
		Changed   time.Time `json:"changed"`
		// Since is when the sitting that is under way began, or else the last one
		// ended; zero: there was none.
		Since    time.Time `json:"since,omitzero"`
		Function []string  `json:"functions,omitempty"` // the asking person's
		// Answer is what the asking person said about coming: a meeting.Reply,
		// AnswerNone where an answer is still expected, "" where none is.
		Answer string `json:"answer,omitempty"`
		// TakenOver is who took the meeting over last: for its secretaries only.
		TakenOver TakenOver `json:"taken_over,omitzero"`
	}

	// TakenOver says who took a meeting over, by his id, and when.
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

	// CommandAnswer is its answer: how far the streams have come with it.
	CommandAnswer struct {
		Positions []Position `json:"positions"`
	}

	// MeetingView is the answer of GET /v1/meetings/{meeting}: the streams
	// the person may read, each as a snapshot.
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

	// Uploaded is the answer of POST /v1/documents.
	Uploaded struct {
		Hash  string `json:"hash"`
		Name  string `json:"name"`
		Pages int    `json:"pages"`
		Bytes int64  `json:"bytes"`
		// LacksLetters: some letters are not seen as they were written, for the
		// file does not bring their typeface.
		LacksLetters bool `json:"lacks_letters,omitempty"`
		// Replaced names fonts that the server lacks: others took their place.
		Replaced []string `json:"replaced,omitempty"`
	}

	// TurnPages is the body of POST …/documents/{hash}/turned. Degrees is 90,
	// 180 or 270, clockwise, or -90; Pages count from 1, none means all.
	TurnPages struct {
		Degrees int   `json:"degrees"`
		Pages   []int `json:"pages,omitempty"`
	}

	// UploadPart is how much has come of an upload, and the SHA-256 of that.
	UploadPart struct {
		Bytes int64  `json:"bytes"`
		Hash  string `json:"hash"`
	}

	// DocumentInfo is the answer of …/documents/{hash}/info.
	DocumentInfo struct {
		Hash    string         `json:"hash"`
		Pages   int            `json:"pages"`
		Sizes   [][2]float64   `json:"sizes"` // width, height in points, as shown
		Outline []OutlineEntry `json:"outline,omitempty"`
		// NoCopy: its author does not allow to copy text out of it.
		NoCopy bool `json:"no_copy,omitempty"`
		// Signatures are its digital ones, the earliest first, at most 32.
		Signatures []Signature `json:"signatures,omitempty"`
	}

	// Signature is a digital signature, as far as it can be judged without the
	// outside. Names are those of the certificate, and may be missing.
	Signature struct {
		State  string `json:"state"`
		Name   string `json:"name,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Issuer string `json:"issuer,omitempty"`
		// At is when it was made, by the signer's clock.
		At time.Time `json:"at,omitzero"`
		// Known: the certificate comes from an authority that the room trusts.
		Known bool `json:"known,omitempty"`
		// Expired: at that time it was not valid, or not yet.
		Expired bool `json:"expired,omitempty"`
	}

	// OutlineEntry is a bookmark that the document brings.
	OutlineEntry struct {
		Title string `json:"title"`
		Page  int    `json:"page"`  // from 1
		Level int    `json:"level"` // from 0
	}

	// PageText is the answer of …/pages/{page}/text.
	PageText struct {
		Page  int        `json:"page"`
		Lines []TextLine `json:"lines"`
		Links []PageLink `json:"links,omitempty"` // at most 500
	}

	// PageLink is a place of a page that leads to another page, or out.
	PageLink struct {
		Box  [4]float64 `json:"box"`
		Page int        `json:"page,omitempty"` // from 1
		URI  string     `json:"uri,omitempty"`  // http, https or mailto, where there is no page
	}

	// TextLine is one line of words.
	TextLine struct {
		Words []TextWord `json:"words"`
		Bold  bool       `json:"bold,omitempty"` // all of it
		// Coded: its font has an alphabet of its own, so that the words do
		// not say what is seen.
		Coded bool `json:"coded,omitempty"`
	}

	// TextWord is a word with its box: left, top, right, bottom in points
	// from the page's upper left corner.
	TextWord struct {
		Text string     `json:"text"`
		Box  [4]float64 `json:"box"`
	}

	// Problem is the body of every HTTP error.
	Problem struct {
		Code string `json:"code"`
		// Message says what happened and what to do, in the language of the
		// request's Accept-Language (vi or en).
		Message string `json:"message"`
		What    string `json:"what,omitempty"`
		// RetryAfter is in seconds, for slow_down and busy answers.
		RetryAfter int `json:"retry_after,omitempty"`
		// Wipe says with sign_in what the device is to drop: WipeSent or WipeAll.
		Wipe string `json:"wipe,omitempty"`
	}
)

// Bounds of Slips: people of one paper, bytes of a PIN.
const (
	MaxSlips = 500
	MaxPIN   = 128
)

// The states of a HealthCheck.
const (
	CheckGood    = "good"
	CheckWarning = "warning" // meetings go on; somebody should see to it
	CheckBad     = "bad"     // devices cannot join, or something may be lost
	CheckUnknown = "unknown" // it cannot be known from there
)

// Bounds of AllDevices, of what a device reports, and of ServerLog.
const (
	MaxDevices  = 2_000
	MaxReported = 100_000
	MaxTrouble  = 300
)

// Bounds of what other rooms of the installation add to an answer.
const (
	MaxElsewhere = 50 // meetings
	MaxDirectory = 50 // people
)

// AnswerNone in a MeetingSummary: the person has not said yet whether he comes.
const AnswerNone = "none"

// Widths of page pictures in pixels that the server draws; wider ones are
// fetched as tiles of TileSize pixels.
const (
	WidthThumb  = 200
	WidthSmall  = 800
	WidthLarge  = 1600
	TileSize    = 512
	TileWidth   = 3200
	TileWidthXL = 6400
	// The two below are for pages that need them: FinestTiles.
	TileWidthFine   = 12800
	TileWidthFinest = 25600
)

// The states of a Signature.
const (
	// SignatureWhole: the document is as it was signed; others may have signed since.
	SignatureWhole = "whole"
	// SignatureChanged: it was changed after that.
	SignatureChanged = "changed"
	// SignatureInvalid: the signature is not of whom it names, or not of all that was there.
	SignatureInvalid = "invalid"
	// SignatureUnchecked: it could not be checked here.
	SignatureUnchecked = "unchecked"
)
