package preparing

import (
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/meeting"
)

// Check is something that lacks before a meeting is sent to the delegates.
type Check struct {
	// Key and N are its words; Items are concerned.
	Key   string
	N     int
	Items []meeting.ItemID
	// Blocks: the meeting cannot be sent.
	Blocks bool
}

// ParticipantRow is one person of a meeting, for the desk.
type ParticipantRow struct {
	meeting.Participant
	RoleKey string
	// InRoster is false for somebody who was taken off the room's roster.
	InRoster bool
}

// DeskView is the secretary's screen for one meeting.
type DeskView struct {
	agenda.MeetingView
	Form    MeetingForm
	People  []ParticipantRow   // by precedence
	Others  []device.PersonRow // on the roster, not in the meeting
	Checks  []Check
	Uploads []Upload
	// CanPublish: nothing blocks, and it was not sent yet.
	CanPublish bool
	// CanEdit: the person prepares this meeting, and it is neither closed nor deleted.
	CanEdit bool
	// CanDiscard: it is a draft that can be deleted. Discarded says that it was;
	// its At is zero where it was not.
	CanDiscard bool
	Discarded  Discarded
	// CanAttach: the person adds documents, also after the close.
	CanAttach bool
	// Members and Guests are who gets it.
	Members, Delegates, Guests int
	Documents                  int
	Minutes                    int
	// Due is the last day on which documents come in time, zero where the
	// start is not known; DueDays is how many working days that is before.
	Due     time.Time
	DueDays int
	// Overdue: that day is past. DueUnsure: the days off of that year are not
	// known, and a person is to check it.
	Overdue, DueUnsure bool
	// Answers is who said that he comes.
	Answers AnswersView
	// Papers are the items whose documents somebody prepares, who is late first.
	Papers []PapersRow
}

// Discarded says why a draft was deleted, by whom and when.
type Discarded struct {
	Reason, By string
	At         time.Time
}

// MeetingForm is what a secretary fills in for a meeting.
type MeetingForm struct {
	Title   string
	Kind    string
	Place   string
	Starts  time.Time
	Ends    time.Time
	Address meeting.FormOfAddress
}

// ItemForm is what a secretary fills in for an agenda item.
type ItemForm struct {
	Title    string
	Unit     string
	Reporter meeting.PersonID
	Kind     meeting.ItemKind
	Minutes  int
	// Restricted and Audience are used when the item is added; change them
	// with SetAudience later. So is Parent; MoveItem changes it.
	Restricted bool
	Audience   []meeting.PersonID
	// Wider: more people see it than its restricted parent.
	Wider  bool
	Parent meeting.ItemID
}
