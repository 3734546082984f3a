package admin

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// PublishCheck is a problem found before a meeting is published.
type PublishCheck struct {
	// Key is the translation key and Count its number. Items lists the affected items.
	Key   string
	Count int
	Items []meeting.ItemID
	// Blocks means that the problem prevents publishing.
	Blocks bool
}

// ParticipantRow is one participant in the meeting editor.
type ParticipantRow struct {
	meeting.Participant
	RoleKey string
	// InRoster is false if the person was removed from the room's roster.
	InRoster bool
}

// EditorView is the view model of the secretary's screen for one meeting.
type EditorView struct {
	agenda.MeetingView
	Form            MeetingForm
	People          []ParticipantRow   // by precedence
	NonParticipants []device.PersonRow // on the roster, not in the meeting
	Checks          []PublishCheck
	Uploads         []Upload
	// CanPublish means that the meeting is a draft and no check blocks it.
	CanPublish bool
	// CanEdit means that the user is a secretary of the meeting and it is neither closed nor deleted.
	CanEdit bool
	// CanDiscard means that it is a draft that can be deleted. Discarded.At is non-zero if it was deleted.
	CanDiscard bool
	Discarded  Discarded
	// CanAttach means that the user may add documents, even after the meeting is closed.
	CanAttach bool
	// Members, Delegates and Guests count the invitees.
	Members, Delegates, Guests int
	Documents                  int
	Minutes                    int
	// Due is the document deadline, or zero if the start is unknown. DueDays is the number of working days from it to
	// the start.
	Due     time.Time
	DueDays int
	// Overdue means that the deadline has passed. DueUncertain means that the year's days off are unknown, so the user
	// should check the date.
	Overdue, DueUncertain bool
	// Answers summarises the invitation responses.
	Answers AnswersView
	// Submissions lists the items with requested or pending submissions, overdue ones first.
	Submissions []ItemSubmissionsRow
}

// Discarded records why, by whom and when a draft was deleted.
type Discarded struct {
	Reason, By string
	At         time.Time
}

// MeetingForm holds the editable fields of a meeting.
type MeetingForm struct {
	Title   string
	Kind    string
	Place   string
	Starts  time.Time
	Ends    time.Time
	Address meeting.FormOfAddress
}

// ItemForm holds the editable fields of an agenda item.
type ItemForm struct {
	Title    string
	Unit     string
	Reporter meeting.PersonID
	Kind     meeting.ItemKind
	Minutes  int
	// Restricted, Audience and Parent apply only when the item is added. Use SetAudience and MoveItem to change them
	// later.
	Restricted bool
	Audience   []meeting.PersonID
	// Wider allows a larger audience than that of the restricted parent.
	Wider  bool
	Parent meeting.ItemID
}
