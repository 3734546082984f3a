package votes

import (
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// BallotState is the status of the user's ballot.
type BallotState string

// Ballot states.
const (
	BallotNone                 BallotState = ""        // nothing was chosen on this device
	BallotWaitingForConnection BallotState = "waiting" // saved; will be sent when online
	BallotSending              BallotState = "sending"
	BallotCounted              BallotState = "counted"         // stored durably on the server
	BallotLate                 BallotState = "late"            // arrived after the vote closed; not counted
	BallotRefused              BallotState = "refused"         // not counted; see BallotView.ErrorCode
	BallotOnOtherDevice        BallotState = "on_other_device" // issued to another of the user's devices
)

// BallotListCheck says whether the user's secret ballot was found in the list of counted ballots that the server
// publishes.
type BallotListCheck string

// List check results.
const (
	BallotListUnchecked   BallotListCheck = ""        // not published yet, or nothing to check
	BallotFoundInList     BallotListCheck = "found"   // the ballot is listed as cast, and the list matches the result
	BallotMissingFromList BallotListCheck = "missing" // the ballot is missing or altered
	BallotListInvalid     BallotListCheck = "invalid" // the list does not match the event log or the result
)

// Choice is one option on a ballot.
type Choice struct {
	Label          poll.Phrase
	Side           poll.Side
	RequiresRemark bool // requires a comment
	// Position is a candidate's job title.
	Position string
}

// BallotView is the view model of a vote for a voter.
type BallotView struct {
	agenda.VoteRef
	Status       agenda.Status
	MeetingTitle string
	// UserInOtherSitting is true while the user attends a sitting of another meeting, which this vote must not
	// interrupt.
	UserInOtherSitting bool
	// UserRunsSitting is true for the chair, and for a secretary who acts for the chair.
	UserRunsSitting bool
	Item            agenda.ItemRow
	Question        string
	// SubjectPage is the page that the vote is about. Its Item is "" if there is none.
	SubjectPage  agenda.Position
	SubjectTitle string
	// IsManual is true for a show of hands or paper ballots. Devices then show only its result.
	IsManual bool
	// SubjectOutdated is true if the document that the vote is about now has a newer version.
	SubjectOutdated    bool
	ItemHasDocuments   bool
	EarlierRounds      int
	Method             poll.Method
	Mode               poll.Mode
	Choices            []Choice
	Grades             []Choice
	MaxSelectedOptions int
	AllowsRemarks      bool
	Threshold          poll.Phrase
	State              meeting.VoteState
	// HasLaterVote means that another vote of the item has been put to the sitting since this one opened.
	HasLaterVote bool
	// HasDeadline means that the vote has a deadline. ClosesAt is that time on the device's clock.
	HasDeadline bool
	ClosesAt    time.Time
	// VotedCount is how many of the voters have voted.
	VotedCount, VoterCount int
	MayVote                bool
	MayChangeBallot        bool
	AllowsChanges          bool
	// Obstacle is why a user who has a seat cannot vote in the open vote, such as meeting.NotPresent, or "".
	Obstacle meeting.Code
	// IsInAdvance marks a vote that release 0.1.0 held in writing, outside its item's turn. It is shown only on request. AnswerBy is
	// its deadline while it is open, or zero; it has no countdown.
	IsInAdvance bool
	AnswerBy    time.Time

	BallotState BallotState
	ErrorCode   string // set for BallotRefused
	// OwnBallot is the user's choice, or nil if this device does not know it.
	OwnBallot *poll.Ballot
	// CountedAt is the server time at which the ballot was counted.
	CountedAt     time.Time
	ReminderCount int
	CancelReason  string // why the vote was cancelled or annulled
	// Result is set once the result is announced.
	Result          *VoteResult
	BallotListCheck BallotListCheck
}

// OptionResult is the result for one option.
type OptionResult struct {
	Choice
	VoteCount int
	// CountByGrade holds the number of votes for each grade. It is set only if the voting method is Grade.
	CountByGrade []int
	Won          bool
	Tied         bool
	// ConsequenceTranslationKey is the translation key of a consequence of this result. A voting rule can define
	// several consequences; this is the most serious one that applies.
	ConsequenceTranslationKey string
}

// VoterWithChoice is a voter and their choice.
type VoterWithChoice struct {
	ID     meeting.PersonID
	Name   string
	Choice []poll.Phrase
	Remark string
}

// VoteResult is the outcome of a vote.
type VoteResult struct {
	IsAmendment   bool // the vote was on a change to a draft, not on the draft
	OptionResults []OptionResult
	Grades        []Choice
	Verdict       poll.Verdict
	Reason        poll.VerdictReason
	Headline      poll.Phrase
	Sentence      poll.Phrase
	RuleCitation  poll.Phrase
	// MemberCount is the number of committee members, and PresentCount is the number of members present. NotVotedCount
	// is the number of voters who were present but cast no ballot. AbsentCount is the number of absent voters.
	MemberCount, PresentCount, VoterCount, BallotCount, NotVotedCount, AbsentCount int
	// InvalidCount is the number of invalid ballots, which BallotCount does not include.
	InvalidCount int
	// BlankCount is the number of ballots without a mark, which BallotCount includes.
	BlankCount int
	// NamedBallots lists each voter of a non-secret vote together with the voter's choice.
	NamedBallots []VoterWithChoice
	// BallotListDigest is the hash of a secret vote's ballot list.
	BallotListDigest string
	IsInAdvance      bool // see BallotView
	// CanRepeatAsNonSecret is true if this secret vote is tied and repeating it as a non-secret vote could break the
	// tie.
	CanRepeatAsNonSecret bool
	IsManual             bool // counted by hand
}

// EnteredBallot is a ballot that a secretary has entered for a voter.
type EnteredBallot struct {
	VoterRow
	Choice poll.Phrase // empty if the ballots are hidden until the announcement
}

// VoterRow is a person who may vote, or who could vote if the vote opened now.
type VoterRow struct {
	ID       meeting.PersonID
	Name     string
	Position string
	// Connected means that the person has a connected device. It is valid only if ConnectionKnown is set.
	Connected, ConnectionKnown bool
	// IsLoading means that the person is not connected, and that their browser is still downloading the client.
	IsLoading bool
	Absent    bool
	Voted     bool
}

// VoteRow describes one vote for the users who prepare or run votes, such as the chair and the secretaries.
type VoteRow struct {
	agenda.VoteRef
	ItemNumber  string
	ItemTitle   string
	Question    string
	Method      poll.Method
	Mode        poll.Mode
	State       meeting.VoteState
	CloseCause  meeting.CloseCause
	Threshold   poll.Phrase
	Seats       poll.Phrase // empty unless the vote is an election
	Choices     []Choice
	HasDeadline bool
	ClosesAt    time.Time // on the device's clock
	Electors    []VoterRow
	// Order counts the item's votes in the order of their opening, from 1. It is 0 until the vote opens.
	Order int
	// StandIns lists the people who attend instead of someone else. They cannot vote.
	StandIns []StandIn
	// CannotPassReason explains why the vote could not pass if it opened now.
	CannotPassReason poll.Phrase
	// VotedCount is the number of voters who have voted. NotYetVoted lists the voters who are present but have not
	// voted yet.
	VotedCount, VoterCount int
	NotYetVoted            []VoterRow
	BallotsReceived        int
	// LoadingCount counts those of NotYetVoted who have IsLoading set.
	LoadingCount int
	// DisconnectedVoterNames names the voters who were offline when the time ran out.
	DisconnectedVoterNames []string
	Reason                 string
	VoteInMatter
	// Result is set once the user may see it. ResultIsPublic means that everyone may see it.
	Result         *VoteResult
	ResultIsPublic bool
	// UserManagesVote is true if the user manages the vote and therefore sees the result before it is announced.
	UserManagesVote bool
	// IsInAdvance and AnswerBy are as in BallotView.
	IsInAdvance     bool
	AnswerBy        time.Time
	CorrectionCount int
	// HasPendingCommand means that a command that changes the vote's state is waiting for the server.
	HasPendingCommand bool
	// The following fields report which actions are enabled. CanEnterTally and CanCorrectTally refer to the manual
	// count.
	CanEnterTally, CanCorrectTally bool
	// CanRecordAttendance means that the user may mark the Electors in the roll call.
	CanRecordAttendance bool
	// EnteredBallots are those that the user may correct.
	EnteredBallots []EnteredBallot
	// CanVoteOnBehalf means that the user may enter a ballot for a person in NotYetVoted.
	CanVoteOnBehalf                                                                                                 bool
	CanEdit, CanRemove, CanShowQuestion, CanOpen, CanRemind, CanExtend, CanClose, CanCancel, CanRepeat, CanAnnounce bool
}

// VoteListView is the view model of a meeting's votes, in agenda order.
type VoteListView struct {
	Status         agenda.Status
	CurrentItem    meeting.ItemID
	Sitting        int // 1-based number of the latest sitting
	Votes          []VoteRow
	Total          int // the votes of all items that the user may see
	CanPrepareVote bool
	// BodyDoubt applies to every decision of the meeting. IsCouncil is true if the meeting is of a council.
	BodyDoubt meeting.BodyDoubt
	IsCouncil bool
}

// VoteOnProjector is a vote as the projector shows it.
type VoteOnProjector struct {
	agenda.VoteRef
	Question               string
	EarlierRounds          int
	Mode                   poll.Mode
	State                  meeting.VoteState
	Choices                []Choice
	Threshold              poll.Phrase
	HasDeadline            bool
	ClosesAt               time.Time // on the device's clock
	VotedCount, VoterCount int
	AbsentCount            int
	Result                 *VoteResult
	IsManual               bool // a show of hands or paper ballots
}
