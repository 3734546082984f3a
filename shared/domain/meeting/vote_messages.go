package meeting

import (
	"time"

	"phonghop/shared/domain/poll"
)

// Vote commands. The item's secretaries and the chair prepare votes, and the chair runs them. Secretaries may also run
// advance votes (see VotePlan.InAdvance).
type (
	// PrepareVote adds a vote with a client-chosen ID, or changes a vote whose question has not been shown yet.
	PrepareVote struct {
		Item ItemID   `json:"item"`
		Vote VoteID   `json:"vote"`
		Plan VotePlan `json:"plan"`
	}
	// RemoveVote removes a vote that has not been opened.
	RemoveVote struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
	// PoseVote displays the vote's question to the participants.
	PoseVote struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
	// OpenVote fixes the list of voters and starts accepting ballots. Absent lists the people who are not present. The
	// server fills in Key for a secret vote.
	OpenVote struct {
		Item   ItemID     `json:"item"`
		Vote   VoteID     `json:"vote"`
		Absent []PersonID `json:"absent,omitempty"`
		Key    string     `json:"key,omitempty"`
	}
	// CastVote casts a non-secret ballot. A secretary may set Person to enter the ballot of someone who votes orally.
	CastVote struct {
		Item   ItemID      `json:"item"`
		Vote   VoteID      `json:"vote"`
		Person PersonID    `json:"person,omitempty"`
		Ballot poll.Ballot `json:"ballot"`
	}
	// TakeBallot records that the sender receives a ballot for a secret vote.
	TakeBallot struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
	// RemindVoters reminds those who have not voted.
	RemindVoters struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
	// ExtendVote moves the deadline. A zero Until removes it.
	ExtendVote struct {
		Item  ItemID    `json:"item"`
		Vote  VoteID    `json:"vote"`
		Until time.Time `json:"until,omitzero"`
	}
	// CloseVote stops accepting ballots.
	CloseVote struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
	// CancelVote ends a vote without a result. It requires a reason.
	CancelVote struct {
		Item   ItemID `json:"item"`
		Vote   VoteID `json:"vote"`
		Reason string `json:"reason"`
	}
	// RepeatVote prepares a copy of a vote with a new ID. If Openly is true, the copy is not secret even if the
	// original was. This is needed, for example, when the Chairman's choice must be known to break a tie.
	RepeatVote struct {
		Item   ItemID `json:"item"`
		Vote   VoteID `json:"vote"`
		NewID  VoteID `json:"as"`
		Openly bool   `json:"openly,omitempty"`
	}
	// EnterManualTally enters the counts of a show of hands or of paper ballots. Absent lists the people who are not
	// present. The chair confirms the counts by announcing the result.
	EnterManualTally struct {
		Item    ItemID           `json:"item"`
		Vote    VoteID           `json:"vote"`
		Absent  []PersonID       `json:"absent,omitempty"`
		Figures poll.ManualTally `json:"figures"`
	}
	// CorrectManualTally replaces an announced manual tally and requires a reason. The old result stays in the record.
	CorrectManualTally struct {
		Item    ItemID           `json:"item"`
		Vote    VoteID           `json:"vote"`
		Figures poll.ManualTally `json:"figures"`
		Reason  string           `json:"reason"`
	}
	// AnnounceVote shows the result to the item's audience.
	AnnounceVote struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
)

// Only the server issues these commands. They have no wire format, so clients cannot send them.
type (
	// EndVote signals that a vote's deadline has passed. If Full is true, it signals instead that all ballots have been
	// received. CutOff lists the voters who are offline.
	EndVote struct {
		Item   ItemID
		Vote   VoteID
		Full   bool
		CutOff []PersonID
	}
	// CountVote supplies the ballots of a closed secret vote. Name is the vote's name in the published ballot list.
	CountVote struct {
		Item ItemID
		Vote VoteID
		Name string
		List []poll.ListedBallot
	}
)

// Vote events, in the item's stream.
type (
	// VotePrepared adds a vote, or changes its plan.
	VotePrepared struct {
		Vote     VoteID   `json:"vote"`
		Plan     VotePlan `json:"plan"`
		RepeatOf VoteID   `json:"repeat_of,omitempty"`
	}
	// VoteRemoved removes a vote.
	VoteRemoved struct {
		Vote VoteID `json:"vote"`
	}
	// VotePosed records that the vote's question is shown to the participants.
	VotePosed struct {
		Vote VoteID `json:"vote"`
	}
	// VoteOpened opens a vote and fixes its list of voters. About is the page being voted on, with an explicit document
	// version.
	VoteOpened struct {
		Vote     VoteID         `json:"vote"`
		Roll     poll.VoterRoll `json:"roll"`
		About    PageRef        `json:"about,omitzero"`
		Deadline time.Time      `json:"deadline,omitzero"`
		Key      string         `json:"key,omitempty"`
	}
	// VoterAdmitted admits a voter who arrived after the opening.
	VoterAdmitted struct {
		Vote   VoteID   `json:"vote"`
		Person PersonID `json:"person"`
	}
	// VoterParticipated records that a person took part in a vote. It does not reveal the person's choice.
	VoterParticipated struct {
		Vote   VoteID   `json:"vote"`
		Person PersonID `json:"person"`
	}
	// VoteCast records a voter's ballot in mode poll.NamesShownWhileVoting, where ballots are public immediately.
	VoteCast struct {
		Vote   VoteID      `json:"vote"`
		Person PersonID    `json:"person"`
		Ballot poll.Ballot `json:"ballot"`
	}
	// VotersReminded records a reminder to those who have not voted.
	VotersReminded struct {
		Vote VoteID `json:"vote"`
	}
	// VoteExtended moves the deadline.
	VoteExtended struct {
		Vote  VoteID    `json:"vote"`
		Until time.Time `json:"until,omitzero"`
	}
	// VoteHeldOpen records that the vote stays open past its deadline because the voters in CutOff are disconnected.
	VoteHeldOpen struct {
		Vote   VoteID     `json:"vote"`
		CutOff []PersonID `json:"cut_off"`
	}
	// VoteClosed records that the vote no longer accepts ballots.
	VoteClosed struct {
		Vote  VoteID     `json:"vote"`
		Cause CloseCause `json:"cause"`
	}
	// VoteTallied records that the result is available to the chair.
	VoteTallied struct {
		Vote VoteID `json:"vote"`
	}
	// VoteCancelled ends the vote without a result.
	VoteCancelled struct {
		Vote   VoteID `json:"vote"`
		Reason string `json:"reason"`
	}
	// VoteCorrected replaces the result of a manual tally.
	VoteCorrected struct {
		Vote   VoteID      `json:"vote"`
		Result poll.Result `json:"result"`
		Reason string      `json:"reason"`
	}
	// VoteAnnounced publishes the result and, in mode poll.NamesShownAfterResult, the ballots.
	VoteAnnounced struct {
		Vote    VoteID                   `json:"vote"`
		Result  poll.Result              `json:"result,omitzero"`
		Choices map[PersonID]poll.Ballot `json:"choices,omitempty"`
		Digest  string                   `json:"digest,omitempty"`
	}
)

// These vote events belong to the item's sealed stream, which only the server reads.
type (
	// BallotSealed records a voter's ballot in mode poll.NamesShownAfterResult, where ballots stay hidden until the
	// result is announced.
	BallotSealed struct {
		Vote   VoteID      `json:"vote"`
		Person PersonID    `json:"person"`
		Ballot poll.Ballot `json:"ballot"`
	}
	// VoteCounted records a vote's result. For a secret vote, List holds the ballots sorted by token, and Digest is
	// their SHA-256. Record holds the meeting details for generated documents; it is empty in old events.
	VoteCounted struct {
		Vote   VoteID         `json:"vote"`
		Result poll.Result    `json:"result"`
		List   []ListedBallot `json:"list,omitempty"`
		Digest string         `json:"digest,omitempty"`
		Record VoteRecord     `json:"record,omitzero"`
	}
	// ListedBallot is a secret ballot in its published form.
	ListedBallot struct {
		Token string `json:"token"` // lower-case hexadecimal
		Marks []int  `json:"marks"`
	}
)

// Kind implements Command.
func (PrepareVote) Kind() string        { return "vote.prepare" }
func (RemoveVote) Kind() string         { return "vote.remove" }
func (PoseVote) Kind() string           { return "vote.pose" }
func (OpenVote) Kind() string           { return "vote.open" }
func (CastVote) Kind() string           { return "vote.cast" }
func (TakeBallot) Kind() string         { return "vote.take" }
func (RemindVoters) Kind() string       { return "vote.remind" }
func (ExtendVote) Kind() string         { return "vote.extend" }
func (CloseVote) Kind() string          { return "vote.close" }
func (CancelVote) Kind() string         { return "vote.cancel" }
func (RepeatVote) Kind() string         { return "vote.repeat" }
func (AnnounceVote) Kind() string       { return "vote.announce" }
func (EnterManualTally) Kind() string   { return "vote.enter_figures" }
func (CorrectManualTally) Kind() string { return "vote.correct" }
func (EndVote) Kind() string            { return "vote.end" }
func (CountVote) Kind() string          { return "vote.count" }

// Kind implements Body. Event kinds are persisted.
func (VotePrepared) Kind() string      { return "vote.prepared" }
func (VoteRemoved) Kind() string       { return "vote.removed" }
func (VotePosed) Kind() string         { return "vote.posed" }
func (VoteOpened) Kind() string        { return "vote.opened" }
func (VoterAdmitted) Kind() string     { return "vote.admitted" }
func (VoterParticipated) Kind() string { return "vote.taken" }
func (VoteCast) Kind() string          { return "vote.cast" }
func (VotersReminded) Kind() string    { return "vote.reminded" }
func (VoteExtended) Kind() string      { return "vote.extended" }
func (VoteHeldOpen) Kind() string      { return "vote.held" }
func (VoteClosed) Kind() string        { return "vote.closed" }
func (VoteTallied) Kind() string       { return "vote.tallied" }
func (VoteCancelled) Kind() string     { return "vote.cancelled" }
func (VoteCorrected) Kind() string     { return "vote.corrected" }
func (VoteAnnounced) Kind() string     { return "vote.announced" }
func (BallotSealed) Kind() string      { return "vote.sealed" }
func (VoteCounted) Kind() string       { return "vote.counted" }
