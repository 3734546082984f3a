package running

import (
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
)

// Step is the chair's next step: one big button.
type Step struct {
	Kind StepKind // "" when there is none
	// Key and Args are the button's words.
	Key  string
	Args []string
	Item meeting.ItemID
	Vote meeting.VoteID // of a step of a vote
	// Confirm: ask before doing it.
	Confirm bool
	// Live: the server would carry it out now.
	Live bool
	// UnderWay: it was taken, and waits for the server's answer.
	UnderWay bool

	command meeting.Command
}

// StepKind is what a next step does.
type StepKind string

// The kinds of next step.
const (
	StepPublish StepKind = "publish"
	StepOpen    StepKind = "open"
	StepResume  StepKind = "resume"
	StepStart   StepKind = "start" // the first item, or again after a pause of items
	StepNext    StepKind = "next"  // ends the running item
	StepEnd     StepKind = "end"   // the last item
	StepClose   StepKind = "close"

	StepPose     StepKind = "pose"     // show a question to the room
	StepPoll     StepKind = "poll"     // take ballots
	StepPollEnd  StepKind = "poll_end" // take no more
	StepCounting StepKind = "counting" // nothing to do: the server counts
	StepAnnounce StepKind = "announce" // show the result to the room
)

// Wish is somebody who asks to present.
type Wish struct {
	Person   meeting.PersonID
	Name     string
	Position string
}

// WayBack is an item that one tap leads back to.
type WayBack struct {
	ID     meeting.ItemID // "" for none
	Number string
}

// ChairView is the chair's console, also for a secretary who acts for him.
type ChairView struct {
	agenda.MeetingView
	// OnBehalf names the chair for whom the person acts; "" for himself.
	OnBehalf string
	// Covers: he does so without the chair having been asked. Covering names
	// such a secretary to whom the chair is back.
	Covers   bool
	Covering device.PersonRow
	Next     Step
	// JustOpened: that the sitting was opened can be taken back.
	JustOpened bool
	// Back is the item that this person has left a moment ago.
	Back WayBack
	// CanTake: he may preside, and takes the chair by one tap.
	CanTake bool
	// Quorum is how many members are there.
	Quorum attending.Quorum
	// Guests are those of the running item.
	Guests    attending.GuestsView
	Followers session.Followers
	Wishes    []Wish
	// Chairs lists who else could take the chair.
	Chairs []device.PersonRow
	// Presenters lists who can be given the presenter's role.
	Presenters                                   []device.PersonRow
	CanPause, CanResume, CanEndSitting, CanClose bool
	// CanProlong: this person can change when the break ends.
	CanProlong              bool
	CanRecall, CanPassChair bool
	// Wall is what the chair chose for the big screens, CanWall that he can choose.
	Wall    meeting.ProjectorView
	CanWall bool
	// CanApprove: the running item has a conclusion that nobody has approved.
	CanApprove bool
	// HasSeats: there is a plan of who sits where, which they can show.
	HasSeats bool
	// Together: everybody is asked to look at the presented page together;
	// CanTogether: that can be changed.
	Together, CanTogether bool
	// Acting lists the secretaries who may act for the chair, Secretaries all.
	Acting      []meeting.PersonID
	Secretaries []device.PersonRow
	// ScreenHides: the room's screen shows neutral words only, because what
	// runs is not for everybody in the room.
	ScreenHides bool
	// HadRole: this person presented before, in the running item.
	HadRole bool
	// PlannedTotal and UsedTotal are over the items that are not dropped.
	PlannedTotal, UsedTotal time.Duration
}

// ProjectorView is the room's big screen. It names what runs by words only as
// far as everybody in the room may know it.
type ProjectorView struct {
	Status   agenda.Status
	Room     string // the room's name
	Code     string // the key's code, to compare
	Join     string // the address to type
	JoinLink string // what the QR code says
	// Meeting is "" while none was chosen or none runs.
	Meeting  string
	Title    string
	Phase    meeting.Phase
	PhaseKey string
	Item     agenda.ItemRow // zero while none runs
	Spot     agenda.Spot
	Document agenda.DocumentRow
	Hash     string
	Page     int
	Pages    int
	Part     *session.Part
	// Presenter turns the pages. Reports: the agenda names him to present.
	Presenter string
	Reports   bool
	// Speaker has the floor.
	Speaker string
	// Vote is the item's vote the room is at, or whose result it saw last.
	Vote *voting.VoteShown
	// RestrictedNow: show the words of state.restricted_now and nothing else.
	RestrictedNow bool
	// Awaited: the meeting's next sitting is still to begin. Then Expected and
	// Guests tell who comes.
	Awaited  bool
	Starts   time.Time
	Place    string
	Expected []Expected
	Guests   int
	// Items is the agenda that is still to come, the running or next item first:
	// between two items, and where the chair wants it.
	Items []agenda.ItemRow
	// Resumes is when the break is planned to end; zero: nobody knows.
	Resumes time.Time
	// Wall is what the chair chose to be shown.
	Wall meeting.ProjectorView
	// Seats is who sits where, where that is to be shown.
	Seats attending.SeatsView
	Now   time.Time
}

// Expected is somebody who comes to a meeting, instead of another where For
// names one.
type Expected struct{ Name, Position, For string }
