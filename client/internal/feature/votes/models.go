package votes

import (
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/workday"
)

// BallotState is the status of the user's ballot.
type BallotState string

// Ballot states.
const (
	BallotNone          BallotState = ""        // nothing was chosen on this device
	BallotWaiting       BallotState = "waiting" // saved; will be sent when online
	BallotSending       BallotState = "sending"
	BallotCounted       BallotState = "counted" // stored durably on the server
	BallotLate          BallotState = "late"    // arrived after the vote closed; not counted
	BallotRefused       BallotState = "refused" // not counted; see BallotView.ErrorCode
	BallotOnOtherDevice BallotState = "away"    // issued to another of the user's devices
)

// ListCheck is the result of looking for the user's secret ballot in the published list.
type ListCheck string

// List check results.
const (
	ListUnchecked ListCheck = ""        // not published yet, or nothing to check
	ListFound     ListCheck = "found"   // the ballot is listed as cast, and the list matches the result
	ListMissing   ListCheck = "missing" // the ballot is missing or altered
	ListInvalid   ListCheck = "wrong"   // the list does not match the event log or the result
)

// Choice is one option on a ballot.
type Choice struct {
	Label  poll.Phrase
	Side   poll.Side
	Remark bool // requires a comment
	// Position is a candidate's job title.
	Position string
}

// BallotView is the view model of a vote for a voter.
type BallotView struct {
	agenda.VoteRef
	Status   agenda.Status
	Item     agenda.ItemRow
	Question string
	// Subject is the page that the vote is about. Its Item is "" if there is none.
	Subject      agenda.Position
	SubjectTitle string
	// SubjectOutdated means that the subject's document has a newer version.
	SubjectOutdated bool
	Method          poll.Method
	Mode            poll.Mode
	Choices         []Choice
	Grades          []Choice
	MaxMarks        int
	AllowsRemarks   bool
	Threshold       poll.Phrase
	State           meeting.VoteState
	// HasDeadline means that the vote has a deadline. Remaining is the time until then, by the server's clock.
	HasDeadline bool
	Remaining   time.Duration
	// Turnout is how many of the Voters have voted.
	Turnout, Voters int
	MayVote         bool
	MayChange       bool
	AllowsChanges   bool
	// IsWrittenOpinion marks a written opinion, which can be given any time before Deadline. A zero Deadline means that
	// it is closed manually.
	IsWrittenOpinion bool
	Deadline         time.Time

	Ballot    BallotState
	ErrorCode string // set for BallotRefused
	// OwnBallot is the user's choice, or nil if this device does not know it.
	OwnBallot *poll.Ballot
	// CountedAt is the server time at which the ballot was counted.
	CountedAt     time.Time
	ReminderCount int
	Reason        string // why the vote was cancelled
	// Result is set once the result is announced.
	Result *VoteResult
	Check  ListCheck
}

// Outcome is the result for one option.
type Outcome struct {
	Choice
	Count int
	// Grades holds the count per grade, for the Grade method.
	Grades []int
	Won    bool
	Tied   bool
	// ConsequenceKey is the translation key of the most serious consequence reached.
	ConsequenceKey string
}

// Voter is a voter and their choice.
type Voter struct {
	ID     meeting.PersonID
	Name   string
	Choice []poll.Phrase
	Remark string
}

// VoteResult is the outcome of a vote.
type VoteResult struct {
	Outcomes     []Outcome
	Grades       []Choice
	Verdict      poll.Verdict
	Reason       poll.Reason
	Headline     poll.Phrase
	Sentence     poll.Phrase
	RuleCitation poll.Phrase
	// Members and Present count committee members. Cast counts ballots, NotVoted those present who cast none, and
	// Absent those not present.
	Members, Present, Voters, Cast, NotVoted, Absent int
	// NamedBallots lists the named ballots of a non-secret vote.
	NamedBallots []Voter
	// BallotListDigest is the hash of a secret vote's ballot list.
	BallotListDigest string
	// IsWrittenOpinion marks written opinions, for which nobody counts as absent.
	IsWrittenOpinion bool
	// Repeatable means that this secret vote is tied and a non-secret repeat could decide it.
	Repeatable bool
}

// VoterRow is a person on the current or prospective roll.
type VoterRow struct {
	ID       meeting.PersonID
	Name     string
	Position string
	// Connected means that the person has a connected device. It is valid only if ConnectionKnown is set.
	Connected, ConnectionKnown bool
	Absent                     bool
	Voted                      bool
	JoinedLate                 bool
}

// VoteRow is one vote as seen by those who prepare or run it.
type VoteRow struct {
	agenda.VoteRef
	ItemNumber       string
	ItemTitle        string
	Question         string
	Template         string
	Method           poll.Method
	Mode             poll.Mode
	State            meeting.VoteState
	Cause            meeting.CloseCause
	Threshold        poll.Phrase
	Choices          []Choice
	HasDeadline      bool
	Remaining        time.Duration
	TimeLimitSeconds int // planned time limit
	Electors         []VoterRow
	// StandIns attend for someone else and cannot vote.
	StandIns []StandIn
	// Shortfall explains why the vote could not pass if it opened now.
	Shortfall poll.Phrase
	// Turnout is how many of the Voters have voted. NotYetVoted lists those present who have not.
	Turnout, Voters int
	NotYetVoted     []VoterRow
	BallotsReceived int
	// Disconnected names the voters who were offline when the time ran out.
	Disconnected []string
	Reason       string
	Repeated     bool // this vote repeats another
	// Result is set once the user may see it. ResultIsPublic means that everyone may see it.
	Result         *VoteResult
	ResultIsPublic bool
	// IsRunByUser means that the user runs the vote and sees the result first.
	IsRunByUser bool
	// IsWrittenOpinion marks a written opinion, for which nobody counts as absent.
	IsWrittenOpinion bool
	Deadline         time.Time // planned or actual deadline; zero if closed manually
	// DeadlineUncertain means that a written opinion's deadline, or its next extension, falls in a year whose days off
	// are unknown.
	DeadlineUncertain bool
	CorrectionCount   int
	// HasPendingCommand means that a command that changes the vote's state is waiting for the server.
	HasPendingCommand bool
	// Actions available to the user. CanEnterTally and CanCorrectTally refer to the manual tally.
	CanEnterTally, CanCorrectTally bool
	// CanVoteOnBehalf means that the user may enter a ballot for a person in NotYetVoted.
	CanVoteOnBehalf                                                                                         bool
	CanEdit, CanRemove, CanPose, CanOpen, CanRemind, CanExtend, CanClose, CanCancel, CanRepeat, CanAnnounce bool
}

// ListView is the view model of a meeting's votes, in agenda order.
type ListView struct {
	Status      agenda.Status
	CurrentItem meeting.ItemID
	Votes       []VoteRow
	CanPrepare  bool
	Now         time.Time
	// DaysOff is the room's calendar, for computing deadlines.
	DaysOff workday.Calendar
}

// ProjectedVote is a vote as the projector shows it.
type ProjectedVote struct {
	agenda.VoteRef
	Question        string
	Mode            poll.Mode
	State           meeting.VoteState
	Choices         []Choice
	Threshold       poll.Phrase
	HasDeadline     bool
	Remaining       time.Duration
	Turnout, Voters int
	AbsentCount     int
	Result          *VoteResult
}
