package protocol

import (
	"encoding/json"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
)

// Endpoints for meetings. See [H14] to [H16].
const (
	ListMeetings   Endpoint[None, Meetings]                  = "GET /v1/meetings"
	GetMeeting     Endpoint[None, MeetingView]               = "GET /v1/meetings/{meeting}"
	ExecuteCommand Endpoint[CommandRequest, CommandResponse] = "POST /v1/meetings/{meeting}/commands"
)

// ListEntries returns what the secretaries have entered for the caller. See [C51].
const ListEntries Endpoint[None, Entries] = "GET /v1/meetings/{meeting}/entries"

// Entries is the response of ListEntries.
type Entries struct {
	Facts []meeting.EnteredFact `json:"facts,omitempty"`
}

// MaxReceived limits Meetings.Received.
const MaxReceived = 500

type (
	// Meetings is the response of GET /v1/meetings.
	Meetings struct {
		Meetings           []MeetingSummary    `json:"meetings"`
		SubmissionRequests []SubmissionRequest `json:"submission_requests,omitempty"`
		TakeoverCandidates []TakeoverCandidate `json:"takeover_candidates,omitempty"`
		// OthersConsultations is like TakeoverCandidates, for consultations.
		OthersConsultations []TakeoverCandidate `json:"others_consultations,omitempty"`
		// NonMeetings lists the entries that have a Purpose.
		NonMeetings []MeetingSummary `json:"non_meetings,omitempty"`
		// Received lists, latest first, up to MaxReceived meetings in which the caller takes no part, but signs or receives an
		// official document. The entries have only ID, Title, Starts and Official, which includes expired notices.
		Received []MeetingSummary `json:"received,omitempty"`
		// AwaitedHandovers lists, for an administrator, the people who have left and the dissolved units for whom a meeting or a task
		// still waits. It has at most MaxAwaitedHandovers entries.
		AwaitedHandovers []AwaitedHandover `json:"awaited_handovers,omitempty"`
		// UnitInvitations counts the upcoming invitations for which the caller's units, or those below them, have named nobody.
		UnitInvitations int `json:"unit_invitations,omitempty"`
		// Owed lists what the caller owes in meetings and polls, without other people (SPEC [Z20]). A device derives the obligations of
		// tasks from its own stream.
		Owed []obligation.Obligation `json:"owed,omitempty"`
		// Reminded has the time of each reminder, also of a task, that the caller has not opened yet.
		Reminded map[obligation.ID]time.Time `json:"reminded,omitempty"`
		// ExportRequests counts the requests to export the office that wait for the caller's approval.
		ExportRequests int `json:"export_requests,omitempty"`
		// RoomRequests lists the other rooms that wait for the caller's consent to add them, oldest first.
		RoomRequests []RoomRequest `json:"room_requests,omitempty"`
		// Bookings is sent only to people who prepare meetings.
		Bookings []Booking `json:"bookings,omitempty"`
		// OtherRooms lists the caller's unfinished meetings in the installation's other rooms, earliest first. It has
		// at most MaxOtherRoomMeetings entries.
		OtherRooms  []OtherRoomMeeting `json:"other_rooms,omitempty"`
		Epoch       string             `json:"epoch,omitempty"`
		Maintenance *MaintenanceAlerts `json:"maintenance,omitempty"`
		// RestoredTo is when the backup was made from which the room was restored in the last seven days (SPEC [E17]).
		RestoredTo time.Time `json:"restored_to,omitzero"`
		// ClockInDoubt is true while the room's time may be wrong (SPEC [E13]).
		ClockInDoubt bool `json:"clock_in_doubt,omitempty"`
		// FileStatesVersion is the current FileStates.Version.
		FileStatesVersion string `json:"file_states_version,omitempty"`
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
		Purpose     string `json:"purpose,omitempty"`
		IsUnitDraft bool   `json:"is_unit_draft,omitempty"`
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
		// RecoverySheet is true until somebody confirms with ConfirmRecoverySheet that a copy of the backup encryption
		// key is kept away from the server.
		RecoverySheet bool `json:"recovery_sheet,omitempty"`
		// LogMismatch is true if the server's last check found a broken hash chain, or data that differs from the log.
		LogMismatch bool      `json:"log_mismatch,omitempty"`
		HeldMail    HeldMail  `json:"held_mail,omitzero"`
		HeldFiles   HeldFiles `json:"held_files,omitzero"`
		// Clock is also given to secretaries, including those of a meeting.
		Clock ClockProblem `json:"clock,omitempty"`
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
		// IsUnitDraft is meeting.State.IsUnitDraft. The creator chose the roles of such a meeting, so they grant nothing.
		IsUnitDraft bool `json:"is_unit_draft,omitempty"`
		// FormOfAddress is that of the meeting's description, or "" for meeting.Comrade.
		FormOfAddress meeting.FormOfAddress `json:"form_of_address,omitempty"`
		// WasMoved means that the time or the place has changed since publication.
		WasMoved bool `json:"was_moved,omitempty"`
		// IsPostponed means that the published meeting has lost its date, and has no new one yet ([C39]).
		IsPostponed bool `json:"is_postponed,omitempty"`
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
		Roles []string  `json:"roles,omitempty"` // the caller's roles
		// RSVP is the caller's reply to the invitation, as a meeting.RSVPReply value. It is RSVPNone if the caller
		// has not replied yet, and empty if no reply is expected.
		RSVP string `json:"rsvp,omitempty"`
		// TakenOver records when an administrator last made themselves a secretary of the meeting. It is sent only to
		// the meeting's secretaries.
		TakenOver TakenOver `json:"taken_over,omitzero"`
		// OfficialAt is when an official document that the caller may read was last submitted, approved or issued.
		OfficialAt time.Time `json:"official_at,omitzero"`
		// HasUnreadEntries is true if a secretary has entered something for the caller that they have not read (SPEC [C51]).
		HasUnreadEntries bool `json:"has_unread_entries,omitempty"`
		// HasOpenObjections is true if the caller is a secretary, and an objection that they may read has no answer (SPEC [C51]).
		HasOpenObjections bool `json:"has_open_objections,omitempty"`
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
)

// IsInSession reports whether a sitting of the meeting is open or paused.
func (m MeetingSummary) IsInSession() bool {
	return m.Phase == string(meeting.Open) || m.Phase == string(meeting.Paused)
}
