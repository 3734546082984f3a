package agenda

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// View models are plain values that are recomputed on every change. A screen shows them and holds no state except text
// being typed. Strings that are not user data are translation keys.

// Status is the connection and sync status shown in every screen's header.
type Status struct {
	ConnState session.ConnState
	// EndErrorCode is the error code to show when ConnState is session.ConnEnded.
	EndErrorCode string
	// UpdateURL is the page that offers a newer app, if EndErrorCode calls for one.
	UpdateURL       string
	PendingCommands int
	// CacheFailing means that the cache cannot save data, e.g. because the disk is full.
	CacheFailing bool
	// These fields describe the effects of restoring the server from a backup. ResentNotes is the number of the user's
	// notes that the device sent again. LostTitles lists the first few titles of lost content, and MoreLostCount is the
	// number of remaining titles; MaintenanceAlerts has the full list. DismissRestoreReport clears these fields.
	RestoredTo    time.Time // when the backup was made
	ResentNotes   int
	LostTitles    string
	MoreLostCount int
	// TotalDocuments counts the current meeting's documents, and CachedDocuments those that are fully available
	// offline.
	TotalDocuments, CachedDocuments int
}

// MeetingRow is one row of the meeting list.
type MeetingRow struct {
	ID            string
	Title         string
	Kind          string
	Place         string
	Phase         meeting.Phase
	PhaseKey      string
	Starts, Ends  time.Time // zero if not scheduled
	ItemCount     int
	Roles         []meeting.Role
	IsUnitDraft   bool // see meeting.State
	WasMoved      bool // its time or place has changed since publication
	FormOfAddress meeting.FormOfAddress
	// CancellationReason is why the meeting was called off, or "". A cancelled meeting is listed as upcoming until its
	// planned day is over, so that the invitees notice.
	CancellationReason string
	// Missed means that the scheduled day has passed and no sitting was opened.
	Missed bool
	// StaleSitting means that the sitting began on an earlier day and was never ended.
	StaleSitting bool
	// StartsToday means that the meeting starts today. Unseen means that the user has never viewed the meeting.
	StartsToday, Unseen bool
	// Invitation is the user's response to the meeting's invitation. A given response cannot be changed while the
	// meeting is not loaded.
	Invitation InvitationStatus
	// TakenOver is set if another secretary recently took over the meeting. It is shown to the meeting's earlier
	// secretaries.
	TakenOver SecretaryTakeover
	// OtherRoom identifies the meeting's room if that is not the current room. The Place field then includes the room's
	// name. Pass OtherRoom to Device.SwitchRoom to enter that room.
	OtherRoom protocol.OtherRoom
	// Body and HostUnit may be empty.
	Body     org.BodyID
	HostUnit org.UnitID
}

// IsInCurrentRoom reports whether the meeting belongs to the room that the user is signed in to.
func (m MeetingRow) IsInCurrentRoom() bool { return m.OtherRoom == protocol.OtherRoom{} }

// SecretaryTakeover names the secretary who took over a meeting, and when. It is zero if there is nothing to show.
type SecretaryTakeover struct {
	Name string
	At   time.Time
}

// MeetingsView is the view model of the meeting list, including the installation's other rooms. Running and Upcoming
// are sorted by start time, and Past newest first.
type MeetingsView struct {
	Status   Status
	Me       device.PersonRow
	Running  []MeetingRow
	Upcoming []MeetingRow
	Past     []MeetingRow
	// Today is the start of the local day, by the server's clock.
	Today time.Time
	// Loaded is false until the list has been loaded once.
	Loaded bool
	// AutoOpenID is the ID of the meeting to open automatically: the only one in progress. It is ""
	// if there is none.
	AutoOpenID string
	// CanCreate is true for a room secretary, and CanAdminister for an administrator.
	CanCreate, CanAdminister bool
	Maintenance              MaintenanceAlerts
	// AdministersUnit is true for a unit's administrator.
	AdministersUnit bool
	// List is session.View.List, for the facts that need no view model.
	List protocol.Meetings
	// NeedsSetup is true for an administrator whose office has no names and signers for its documents yet.
	NeedsSetup bool
}

// ItemRow is one row of the agenda.
type ItemRow struct {
	ID     meeting.ItemID
	Number string
	// Parent is the parent of a sub-item, or "". Sub-items follow their parent in the agenda. SubItemCount counts this
	// item's sub-items.
	Parent       meeting.ItemID
	SubItemCount int
	// Title is empty if the item is restricted and the user may not see it. In that case, show the translation of
	// TitleTranslationKey instead.
	Title               string
	TitleTranslationKey string
	Unit                string
	ReporterName        string // the reporter's name, or ""
	ReporterID          meeting.PersonID
	Kind                meeting.ItemKind
	State               meeting.ItemState
	StateTranslationKey string
	IsCurrent           bool
	Restricted          bool
	// CanReadDocuments means that the user may read the item's documents.
	CanReadDocuments bool
	Audience         []meeting.PersonID
	// AudienceWiderThanParent is true for a sub-item that is visible to people who may not see its restricted parent
	// item.
	AudienceWiderThanParent bool
	PlannedTime             time.Duration // 0 if not planned
	UsedTime                time.Duration
	// ExceedsPlannedTime means that UsedTime exceeds PlannedTime.
	ExceedsPlannedTime         bool
	ReasonPostponedOrWithdrawn string // why it was postponed or withdrawn
	// AddedAfterInvitation means that the item was added after the invitation. Unseen means that the user has not seen
	// it yet.
	AddedAfterInvitation, NotYetSeenByUser bool
	Documents                              []DocumentRow
	Votes                                  []ItemVote
	Conclusion                             Conclusion
}

// MeetingView is the view model of a meeting's agenda screen.
type MeetingView struct {
	Status Status
	ID     string
	// Exists is false if the meeting is not loaded yet or the user has no access to it. If the user has no access,
	// UnavailableErrorCode holds the error code; while the meeting is loading, UnavailableErrorCode is "".
	Exists               bool
	UnavailableErrorCode string

	Title               string
	Kind                string
	Place               string
	FormOfAddress       meeting.FormOfAddress
	Phase               meeting.Phase
	PhaseTranslationKey string
	Starts, Ends        time.Time
	PresidingName       string
	BodyName            string // of the standing body that meets, or ""
	ParticipantCount    int    // without projectors
	Items               []ItemRow
	CurrentItem         meeting.ItemID
	// CanReopen means that the meeting is closed or cancelled, and that the user may take that back.
	CanReopen bool
	// CanContinueSitting means that the reopening may also take back the end of the last sitting.
	CanContinueSitting bool
	// CancellationReason is why the meeting was called off, or "". Rescheduled is the latest change of time or venue
	// for the coming sitting, or zero.
	CancellationReason string
	Rescheduled        meeting.RescheduleRecord
	// OpenedAt is the start of the current sitting, or zero between sittings.
	OpenedAt time.Time
	// HasSeveralSittings is true once the meeting has been adjourned.
	HasSeveralSittings bool
	SittingCount       int // including the one in progress
	// BreakEndsAt is the planned end of the break, or zero if unknown.
	BreakEndsAt time.Time
	Now         time.Time // server time
	Me          meeting.Participant
	// The following fields hold the user's roles in this meeting.
	IsChair           bool // acts as chair now, or is eligible to preside
	IsDeputyChair     bool // is eligible to preside, but another person runs the sitting in progress
	IsSecretary       bool
	IsProjector       bool
	Invitation        InvitationStatus
	CheckIn           CheckInStatus
	CurrentItemHidden bool
	// Presenting is the current presentation, as far as the user may see it.
	Presenting PresentationView
}

// PresentationView describes what the presenter is showing.
type PresentationView struct {
	Position      Position
	DocumentTitle string
	PageCount     int
	PresenterName string
	// PresenterIsAbsent is true if the roll call does not have the presenter in the room.
	PresenterIsAbsent bool
	// UserIsPresenter means that the user controls the presentation.
	UserIsPresenter bool
	// HasNewerVersion means that the document has a newer version than the presented one.
	HasNewerVersion bool
	// PageTurnUnsent means that the user's last page turn has not reached the server.
	PageTurnUnsent bool
}

// HasPresentation is false for an item that has neither a reporter nor documents.
func (i ItemRow) HasPresentation() bool { return i.ReporterName != "" || len(i.Documents) > 0 }
