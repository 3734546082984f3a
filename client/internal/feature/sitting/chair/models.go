package chair

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/meeting"
)

// Step is the chair's next step, shown as the console's main button.
type Step struct {
	Kind StepKind // "" if there is none
	// LabelTranslationKey and LabelArgs are the translation key and arguments of the button's label.
	LabelTranslationKey string
	LabelArgs           []string
	Item                meeting.ItemID
	Vote                meeting.VoteID   // set for vote steps
	Person              meeting.PersonID // set for the steps of the discussion
	NeedsConfirmation   bool
	// Enabled means that the server would accept the step now.
	Enabled bool
	// AwaitingServerAnswer means that the step was submitted and the server has not answered yet.
	AwaitingServerAnswer bool

	command  meeting.Command
	recounts int // of the result to announce
}

// StepKind is the action of a Step.
type StepKind string

// Step kinds.
const (
	StepPublishMeeting StepKind = "publish"
	StepOpenSitting    StepKind = "open"
	StepEndBreak       StepKind = "resume"
	StepStartItem      StepKind = "start" // start an item while none is running
	StepNextItem       StepKind = "next"  // end the running item and start the next
	StepEndLastItem    StepKind = "end"   // end the last item
	StepCloseMeeting   StepKind = "close"

	// The console performs these four steps with other services. PerformStep refuses them.
	StepCallSpeaker      StepKind = "call"
	StepChooseQuestion   StepKind = "question"
	StepEndSpeech        StepKind = "end_speech"
	StepReviewConclusion StepKind = "conclusion"

	StepShowVoteQuestion StepKind = "pose"     // show a question to the room
	StepOpenVote         StepKind = "poll"     // start accepting ballots
	StepCloseVote        StepKind = "poll_end" // stop accepting ballots
	StepEnterTally       StepKind = "tally"    // open the form for a manual count
	StepCountingBallots  StepKind = "counting" // wait while the server counts
	StepAnnounceResult   StepKind = "announce" // show the result to the room
)

// PresenterRequest is a person who asked to present.
type PresenterRequest struct {
	Person   meeting.PersonID
	Name     string
	Position string
}

// ItemToReturnTo is an item that ReturnToItem can go back to.
type ItemToReturnTo struct {
	ID     meeting.ItemID // "" for none
	Number string
}

// ConsoleView is the view model of the chair's console. Secretaries who act for the chair also use this console.
type ConsoleView struct {
	agenda.MeetingView
	// TakenWithoutStart lists the waiting items that the meeting has considered although nobody started them.
	TakenWithoutStart []meeting.ItemID
	// RepresentedChairName is the name of the chair for whom the user acts, or "".
	RepresentedChairName string
	// UserActsForChairWithoutConsent is true if the user gives the chair's commands without the chair's consent.
	// SecretaryActingWithoutConsent is the name of the secretary who acts without that consent. The chair sees this
	// name after reconnecting.
	UserActsForChairWithoutConsent bool
	SecretaryActingWithoutConsent  device.PersonRow
	NextStep                       Step
	// Alternative is the step that the chair may take to skip NextStep. Its Kind is "" if there is none.
	Alternative Step
	Stage       Stage
	// IsItemSettled is true if the running item has an approved conclusion or a settled matter, and only leaving it remains.
	IsItemSettled         bool
	CanUndoSittingOpening bool
	// ItemToReturnTo is the agenda item that the user has just moved on from and can still return to with
	// ReturnToItem.
	ItemToReturnTo ItemToReturnTo
	// CanTakeChair means that the user is eligible to preside and can take the chair.
	CanTakeChair bool
	// Quorum is the members' attendance as the roll call shows it. OpeningQuorum is the attendance for the sitting (one
	// session of the meeting) that NextStep would open. The two values differ just after a sitting has ended.
	Quorum, OpeningQuorum rollcall.Quorum
	Guests                rollcall.GuestsView
	Followers             session.FollowerCounts
	PresenterRequests     []PresenterRequest
	Waiting               agenda.WaitingForChair
	// ChairCandidates lists the other people who are eligible to preside.
	ChairCandidates []device.PersonRow

	CanStartBreak, CanEndBreak, CanEndSitting, CanCloseMeeting bool
	CanExtendBreak                                             bool
	CanHandOverChair                                           bool
	// ProjectorMode is what the chair chose to show on the projectors.
	ProjectorMode       meeting.ProjectorView
	CanSetProjectorMode bool
	// DraftConclusions lists the items with a conclusion that the user can approve.
	DraftConclusions []meeting.ItemID
	HasSeats         bool
	// ActingSecretaries lists the secretaries who may act for the chair. Secretaries lists all secretaries of the
	// meeting.
	ActingSecretaries []meeting.PersonID
	Secretaries       []device.PersonRow
	// HiddenFromProjector means that the projector shows only a neutral message, because the running item is
	// restricted.
	HiddenFromProjector bool
	// TotalPlannedTime excludes postponed and withdrawn items. TotalUsedTime covers all items.
	TotalPlannedTime, TotalUsedTime time.Duration
}

// ProjectorView is the view model of the room's projector. It contains only what everyone in the room may see.
type ProjectorView struct {
	Status              agenda.Status
	RoomName            string
	ShortKeyFingerprint string // short key fingerprint for users to compare
	JoinURL             string // the address to type
	QRCodeLink          string // content of the QR code
	// Meeting is the meeting's ID, or "" if there is none to show.
	Meeting      string
	Title        string
	Phase        meeting.Phase
	Item         agenda.ItemRow // zero if no item is running
	Position     agenda.Position
	Document     agenda.DocumentRow
	DocumentHash string
	// DocumentRefusal is why the presented file is not shown, or "".
	DocumentRefusal meeting.Code
	Page            int
	PageCount       int
	Viewport        *session.Viewport
	Passage         [][4]float64 // see meeting.Content.Passage
	// PresenterName is the name of the person who is presenting. PresenterIsReporter means that the agenda also lists
	// this person as the item's reporter.
	PresenterName       string
	PresenterIsReporter bool
	// SpeakerName is the name of the person who has the floor.
	SpeakerName string
	// Questions are those that the speaker is answering.
	Questions []agenda.Question
	// NextSpeakerName is the first person in the speaker queue, or "".
	NextSpeakerName string
	// SpeakerClock is the speaker's time. It is nil if nobody speaks or the chair has not turned the clock on.
	SpeakerClock *agenda.SpeechClock
	// Emblem is the office's emblem as a PNG image, or empty.
	Emblem []byte
	// Vote is the item's current vote or its last announced result.
	Vote *votes.VoteOnProjector
	// CurrentItemHidden is true if the running item is restricted. The projector then shows only the message
	// state.restricted_now.
	CurrentItemHidden bool
	// AwaitingSitting means that the next sitting has not started. ExpectedAttendees and GuestCount then describe who
	// is coming.
	AwaitingSitting   bool
	Starts            time.Time
	Place             string
	ExpectedAttendees []ExpectedAttendee
	GuestCount        int
	// Items is the remaining agenda, starting with the running or next item. It is set between items and when the
	// chair selects the agenda mode.
	Items []agenda.ItemRow
	// BreakEndsAt is the planned end of the break, or zero if unknown.
	BreakEndsAt time.Time
	// Mode is what the chair chose to show.
	Mode meeting.ProjectorView
	// Seats is the seating plan. It is set only if the chair chose to show the seating plan (see Mode).
	Seats rollcall.SeatsView
	Now   time.Time
}

// ExpectedAttendee is a person who is expected at a meeting. If this person attends instead of an invitee, StandInFor
// is the invitee's name.
type ExpectedAttendee struct{ Name, Position, StandInFor string }
