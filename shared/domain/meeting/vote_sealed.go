package meeting

import (
	"time"

	"phonghop/shared/domain/poll"
)

// UnpublishedVoteData is the state of an item's sealed stream. That stream holds data that is not yet public, and it
// never leaves the server. On a client, Sealed holds only the effects of that client's own commands.
type UnpublishedVoteData struct {
	Votes map[VoteID]SealedVote `json:"votes"`
}

// SealedVote holds the data of a vote that stays hidden until the result is announced.
type SealedVote struct {
	Choices PersonMap[poll.Ballot] `json:"choices,omitzero"` // ballots cast in mode poll.NamesShownAfterResult
	// CastTimes holds when each ballot in Choices was last cast.
	CastTimes PersonMap[time.Time] `json:"cast_times,omitzero"`
	Counted   bool                 `json:"counted,omitempty"`
	Result    poll.Result          `json:"result,omitzero"`
	Digest    string               `json:"digest,omitempty"`
	Record    VoteRecord           `json:"record,omitzero"`
}

// What the count writes to the item's sealed stream, which only the server reads.
type (
	// VoteCounted records a vote's result. For a secret vote, List holds the ballots sorted by token, and Digest is
	// their SHA-256. Record holds the meeting details for generated documents.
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

// Kind implements Command or Body.
func (VoteCounted) Kind() string { return "vote.counted" }

var _ = declareEvents(StreamSealed, State.applySealedStreamEvent, BallotSealed{}, VoteCounted{})

// applySealedStreamEvent applies an event of an item's sealed stream, which holds the hidden ballots and results.
func (s State) applySealedStreamEvent(e Event) State {
	switch b := e.Body.(type) {
	case BallotSealed:
		return s.withSealedVote(e.Item, b.Vote, func(v *SealedVote) {
			v.Choices = v.Choices.With(b.Person, b.Ballot)
			v.CastTimes = v.CastTimes.With(b.Person, e.At)
		})
	case VoteCounted:
		return s.withSealedVote(e.Item, b.Vote, func(v *SealedVote) {
			v.Counted = true
			v.Result = b.Result
			v.Digest = b.Digest
			v.Record = b.Record
		})
	}

	return s
}

func (s State) withSealedVote(item ItemID, vote VoteID, change func(*SealedVote)) State {
	v := s.Sealed[item].Votes[vote]
	change(&v)
	s.Sealed = withEntry(s.Sealed, item, UnpublishedVoteData{withEntry(s.Sealed[item].Votes, vote, v)})
	return s
}

// MayPreviewResult reports whether a person who sees the vote's item may see its result before the announcement. A secretary
// may for a vote that secretaries run, and for counts that they may enter.
func (s State) MayPreviewResult(who PersonID, v Voting) bool {
	isOpenToSecretaries := v.Plan.InAdvance || v.Cause == ClosedByManualTally
	return s.MayChair(who) || (s.People[who].HasRole(Secretary) && isOpenToSecretaries)
}

// Preview adds to a tallied vote what MayPreviewResult allows to be seen before the announcement: the result and, for the summary
// of written opinions, their ballots. It returns any other vote unchanged.
func (s SealedVote) Preview(v Voting) Voting {
	if v.State != Tallied {
		return v
	}

	v.Result = s.Result.WithoutPassBelowHalf()
	v.Digest = s.Digest
	if v.Plan.InAdvance && v.Plan.Poll.Mode == poll.NamesShownAfterResult {
		v.Choices = s.Choices
	}

	return v
}
