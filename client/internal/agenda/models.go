package agenda

import (
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// The models of the screens are plain values, computed anew on every change:
// a screen shows what it is given and keeps nothing of its own but what is
// being typed. Words are keys of the translations wherever they are not data.

// Status is for the head of every screen.
type Status struct {
	Link session.Link
	// WhyCode is the refusal code to show when Link is session.Ended.
	WhyCode string
	// Pending counts this device's wishes that the server has not answered.
	Pending int
	// Unkept: the device's disk is full, nothing more is kept on it.
	Unkept bool
	// Restored: own notes that were sent once more to a server that was restored
	// from a backup. Lacks has the titles of what a secretary had prepared and is
	// not there any more: the first few, More counts the others, which Upkeep has.
	// Understood takes all back.
	Restored int
	Lacks    string
	More     int
	// Documents counts the documents of the meeting at hand; Ready the ones
	// that can be read whole without the server.
	Documents, Ready int
}

// Done is the key of the words for a wish that was accepted here: said only
// where the server is there to carry it out, else that it waits on the device.
func (s Status) Done(said string) (key string) {
	if s.Link != session.Live {
		return "state.will_send"
	}
	return said
}

// MeetingRow is one line of the list of meetings.
type MeetingRow struct {
	ID           string
	Title        string
	Kind         string
	Place        string
	Phase        meeting.Phase
	PhaseKey     string
	Starts, Ends time.Time // zero where not planned
	Items        int
	Functions    []meeting.Role
	// Asked is how many opinions this person has still to give; known of
	// meetings that are followed.
	Asked int
	// Missed: its day is over, and nobody opened it here.
	Missed bool
	// Forgotten: its sitting began on an earlier day, and nobody ended it.
	Forgotten bool
	// Today: it begins today. New: this person never looked at it.
	Today, New bool
	// Invitation is whether this person comes; where the meeting is not at hand
	// nothing can be said in it.
	Invitation Invitation
	// TakenOver is told to the secretaries who were there before.
	TakenOver TakenOver
	// Elsewhere is the room in which the meeting is, where that is another one:
	// Place has its name, too, and device.GoElsewhere leads there.
	Elsewhere protocol.OtherRoom
}

// Here reports whether the meeting is one of the room that one is in.
func (m MeetingRow) Here() bool { return m.Elsewhere == protocol.OtherRoom{} }

// TakenOver is a colleague's name, and when he took the meeting over; empty where
// there is nothing to tell.
type TakenOver struct {
	Name string
	At   time.Time
}

// MeetingsView is the list of meetings: running ones first, then coming ones
// by start, then past ones, newest first. Those of other rooms of the
// installation are among them.
type MeetingsView struct {
	Status  Status
	Me      device.PersonRow
	Running []MeetingRow
	Coming  []MeetingRow
	Past    []MeetingRow
	// Loaded is false until the list has been seen once.
	Loaded bool
	// Direct is the meeting a device goes to by itself: the running one, or
	// else the only one of today; "" for none.
	Direct string
	// CanCreate: the person may create meetings.
	CanCreate bool
	Upkeep    Upkeep
}

// ItemRow is one line of the agenda.
type ItemRow struct {
	ID     meeting.ItemID
	Number string
	// Parent is the item this one is a sub-item of, and comes behind in the
	// agenda; "" for none. Children counts its own sub-items.
	Parent   meeting.ItemID
	Children int
	// Title is empty for a restricted item that is not for this person: show
	// the words of TitleKey then.
	Title      string
	TitleKey   string
	Unit       string
	Reporter   string // name, "" if none
	ReporterID meeting.PersonID
	Kind       meeting.ItemKind
	State      meeting.ItemState
	StateKey   string
	Current    bool
	Restricted bool
	// Readable: the item's documents are for this person.
	Readable bool
	Audience []meeting.PersonID
	// Wider: a sub-item that more people see than its restricted parent.
	Wider   bool
	Planned time.Duration // 0: not planned
	Used    time.Duration
	// Over: has used more than planned.
	Over   bool
	Reason string // of postponing or withdrawing
	// Late: it came after the invitation. New: this person has not seen it yet.
	Late, New bool
	Documents []DocumentRow
	Votes     []ItemVote
	// Conclusion is what the item came to.
	Conclusion Conclusion
}

// MeetingView is a participant's start in a meeting: the agenda.
type MeetingView struct {
	Status Status
	ID     string
	// Exists is false while the meeting has not arrived, or is not (any more)
	// for this person: GoneCode tells which, "" meaning it has not arrived.
	Exists   bool
	GoneCode string

	Title        string
	Kind         string
	Place        string
	Address      meeting.FormOfAddress
	Phase        meeting.Phase
	PhaseKey     string
	Starts, Ends time.Time
	Presiding    string // name
	Items        []ItemRow
	Current      meeting.ItemID
	// OpenedAt is the start of the sitting under way; zero between sittings.
	OpenedAt time.Time
	// Resumes is when the break is planned to end; zero: nobody knows.
	Resumes time.Time
	Now     time.Time // the server's
	Me      meeting.Participant
	// What the person can do here.
	IsChair     bool // gives the chair's commands now, or may preside
	IsSecretary bool
	IsProjector bool
	// Invitation is whether this person comes.
	Invitation Invitation
	// CheckIn is whether he is there.
	CheckIn CheckIn
	// RestrictedNow: an item that is not for this person is running.
	RestrictedNow bool
	// Presenting is what is presented now, for this person's eyes.
	Presenting PresentingView
}

// PresentingView tells what the presenter shows.
type PresentingView struct {
	Spot      Spot
	Document  string // title
	Pages     int
	Presenter string // name
	// IsMe: this person turns the pages.
	IsMe bool
	// Old: the document has a newer version than the one presented.
	Old bool
	// Unsent: the page that this person turned to has not reached the others.
	Unsent bool
}
