package desk

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// PublishProblem is a problem found before a meeting is published.
type PublishProblem struct {
	// MessageKey is the translation key of the message, and Count the number shown in it. Items lists the affected
	// items.
	MessageKey       string
	Count            int
	Items            []meeting.ItemID
	BlocksPublishing bool
}

// ParticipantRow is one participant in the meeting editor.
type ParticipantRow struct {
	meeting.Participant
	// HasLeft is true if the person has left the office by the day of the meeting, or their account expires before it.
	HasLeft bool
	// InRoster is false if the person was removed from the room's roster.
	InRoster bool
	// IsExcluded means that a guest sees no item since the meeting was reopened.
	IsExcluded bool
	// MustAttendInPerson means that the person may not send a stand-in.
	MustAttendInPerson bool
}

// MeetingEditorView is the view model of the secretary's screen for one meeting.
type MeetingEditorView struct {
	agenda.MeetingView
	Form            MeetingForm
	People          []ParticipantRow   // sorted by order of precedence
	NonParticipants []device.PersonRow // on the roster, not in the meeting
	PublishProblems []PublishProblem
	Uploads         []Upload
	InvitedUnits    map[org.UnitID]meeting.UnitInvitation
	UnitRows        []InvitedUnitRow
	// MemberUpdates lists the participants to set so that the members are those of the meeting's body on its day.
	MemberUpdates []meeting.Participant
	// CanPublish means that the meeting is a draft and no check blocks it.
	CanPublish bool
	// IsUnitDraft is meeting.State.IsUnitDraft.
	IsUnitDraft bool
	// CanEdit means that the user is a secretary of the meeting and it is neither closed nor deleted.
	CanEdit bool
	// CanDiscard means that the meeting is a draft that can be deleted. Discarded.At is non-zero if it was deleted.
	CanDiscard    bool
	DraftDeletion DraftDeletion
	// CanCancel and CanReschedule apply to a published meeting. Conflicts is empty once a sitting is in progress.
	CanCancel, CanReschedule bool
	Conflicts                []ScheduleConflict
	// CanAttachDocuments means that the user may add documents, even after the meeting is closed.
	CanAttachDocuments bool
	// MemberCount, DelegateCount and GuestCount count the invitees.
	MemberCount, DelegateCount, GuestCount int
	DocumentCount                          int
	// DocumentDeadline is the day by which documents are due, or zero if the meeting has no start time.
	// WorkingDaysFromDeadlineToMeeting is the number of working days from that day to the meeting.
	DocumentDeadline                 time.Time
	WorkingDaysFromDeadlineToMeeting int
	// DocumentDeadlinePassed means that the deadline for documents has passed. DeadlineUncertain means that the year's
	// days off are unknown. The deadline is counted in working days and may then be wrong, so the user should check it.
	DocumentDeadlinePassed, DeadlineUncertain bool
	// ProposedSubmissionDeadline is DocumentDeadline or, if that has passed, a day that is still possible.
	ProposedSubmissionDeadline time.Time
	// InvitationResponses summarises the invitation responses.
	InvitationResponses InvitationResponsesView
	// Submissions lists the agenda items for which documents were requested or for which submitted documents await
	// review. Overdue items come first.
	Submissions []ItemSubmissionsRow
}

// DraftDeletion records why, by whom and when a draft was deleted.
type DraftDeletion struct {
	Reason, DeletedBy string
	At                time.Time
}

// MeetingForm holds the editable fields of a meeting. Purpose is not one of them, and Hall follows from Place; both are empty.
type MeetingForm meeting.Description

// ItemForm holds the editable fields of an agenda item.
type ItemForm struct {
	Title          string
	Unit           string
	Reporter       meeting.PersonID
	Kind           meeting.ItemKind
	PlannedMinutes int
	// Restricted, Audience and Parent apply only when the item is added. Use SetAudience and MoveItem to change them
	// later.
	Restricted bool
	Audience   []meeting.PersonID
	// AudienceWiderThanParent is true if people who may not see the restricted parent item may see this sub-item.
	AudienceWiderThanParent bool
	Parent                  meeting.ItemID
}
