package meeting

import (
	"encoding/hex"
	"slices"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// Commands that end a vote. The chair may send them, and secretaries too for advance votes.
type (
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
	// AnnounceVote shows the result to the item's audience.
	AnnounceVote struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
		// Recounts must equal Voting.Recounts (ChangedSinceRead), so that a delayed command announces no other counts.
		Recounts int `json:"recounts,omitempty"`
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

// Events of an item's stream.
type (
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
	// VoteAnnounced publishes the result and, in mode poll.NamesShownAfterResult, the ballots.
	VoteAnnounced struct {
		Vote    VoteID                   `json:"vote"`
		Result  poll.Result              `json:"result,omitzero"`
		Choices map[PersonID]poll.Ballot `json:"choices,omitempty"`
		Digest  string                   `json:"digest,omitempty"`
	}
)

// Kind implements Command or Body.
func (CloseVote) Kind() string     { return "vote.close" }
func (CancelVote) Kind() string    { return "vote.cancel" }
func (AnnounceVote) Kind() string  { return "vote.announce" }
func (EndVote) Kind() string       { return "vote.end" }
func (CountVote) Kind() string     { return "vote.count" }
func (VoteHeldOpen) Kind() string  { return "vote.held_open" }
func (VoteClosed) Kind() string    { return "vote.closed" }
func (VoteTallied) Kind() string   { return "vote.tallied" }
func (VoteCancelled) Kind() string { return "vote.cancelled" }
func (VoteAnnounced) Kind() string { return "vote.announced" }

var (
	_ = declare(command[CloseVote]{decide: (*decision).closeVoteManually})
	_ = declare(command[CancelVote]{decide: (*decision).cancelVote})
	_ = declare(command[AnnounceVote]{decide: (*decision).announceVote})
	_ = canServe && declare(command[EndVote]{byServer: (*decision).endVote})
	_ = canServe && declare(command[CountVote]{byServer: (*decision).countVote})
)

// closeVote stops accepting ballots. It also tallies a non-secret vote if s contains all ballots, which is always true
// on the server. A secret vote is tallied later, by the CountVote command.
func (d *decision) closeVote(s State, item ItemID, v Voting, cause CloseCause) {
	d.emit(item, VoteClosed{v.ID, cause})
	votes := poll.Votes{Named: v.Choices.Map(), SilentConsent: d.silentConsent(item, v)}

	//exhaustive:enforce
	switch v.Plan.Poll.Mode {
	case poll.Secret:
		return
	case poll.NamesShownAfterResult:
		votes.Named = s.Sealed[item].Votes[v.ID].Choices.Map()
	case poll.NamesShownLive:
	}

	for who := range v.Voted.All() {
		if _, ok := votes.Named[who]; !ok {
			return // a client does not have the other ballots
		}
	}

	result := poll.Tally(v.Plan.Poll, v.Roll, votes)
	d.emitVoteResult(item, v, VoteCounted{Vote: v.ID, Result: result})
	d.emit(item, VoteTallied{v.ID})
}

func (d *decision) cancelVote(c CancelVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == Cancelled {
		return err
	}
	if v.WasAnnounced() {
		return newRefusal(BadState, string(v.State))
	}

	reason, err := cleanVoteReason(c.Reason)
	if err == nil {
		d.emit(c.Item, VoteCancelled{c.Vote, reason})
	}

	return err
}

// cleanVoteReason validates the mandatory reason of a cancellation, correction or annulment.
func cleanVoteReason(reason string) (string, error) {
	reason, ok := text.CleanParagraphs(reason, 0, MaxReason)
	if !ok {
		return "", newRefusal(Invalid, "reason")
	}
	if reason == "" {
		return "", newRefusal(NeedsReason, "reason")
	}
	return reason, nil
}

// announceVote publishes a vote's result. Only the server knows the result, so a client cannot predict this command's
// effect and must wait for the server's events.
func (d *decision) announceVote(c AnnounceVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == Announced {
		return err
	}
	if v.State != Tallied {
		return newRefusal(BadState, string(v.State))
	}
	if c.Recounts != v.Recounts {
		return newRefusal(ChangedSinceRead, "recounts")
	}

	sealed := d.state.Sealed[c.Item].Votes[c.Vote]
	e := VoteAnnounced{Vote: c.Vote, Result: sealed.Preview(v).Result, Digest: sealed.Digest}
	if v.Plan.Poll.Mode == poll.NamesShownAfterResult {
		e.Choices = sealed.Choices.Map()
	}

	d.emit(c.Item, e)
	return nil
}

func (d *decision) endVote(c EndVote) error {
	if d.state.Purpose == ForOpinions { // all questions of a poll end together
		if d.state.ConsultationStage() == StageOpen && !d.acceptsAnswers() {
			d.closeConsultation(ClosedByDeadline)
		}
		return nil
	}

	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok || v.State != AcceptingBallots {
		return nil
	}

	if c.Full {
		if v.Plan.AutoClose {
			d.closeVote(d.state, c.Item, v, ClosedAllVoted)
		}
		return nil
	}

	if !d.isPastDeadline(v) {
		return nil // extended in the meantime
	}

	if v.Plan.WaitForOffline && len(c.CutOff) > 0 {
		if len(v.OfflineVoters) == 0 {
			d.emit(c.Item, VoteHeldOpen{c.Vote, sortedPeople(c.CutOff)})
		}
		return nil
	}

	d.closeVote(d.state, c.Item, v, ClosedByDeadline)
	return nil
}

func (d *decision) countVote(c CountVote) error {
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok || v.State != PollClosed || v.Plan.Poll.Mode != poll.Secret {
		return nil
	}

	votes := poll.Votes{BallotsIssued: v.Voted.Len()}
	e := VoteCounted{Vote: c.Vote}
	list := slices.Clone(c.List)
	poll.SortBallotsByToken(list)

	for _, b := range list {
		votes.Secret = append(votes.Secret, poll.Ballot{Marks: b.Marks})
		e.List = append(e.List, ListedBallot{hex.EncodeToString(b.Token[:]), b.Marks})
	}

	e.Result = poll.Tally(v.Plan.Poll, v.Roll, votes)
	e.Digest = poll.BallotListDigest(c.Name, list)
	d.emitVoteResult(c.Item, v, e)
	d.emit(c.Item, VoteTallied{c.Vote})

	return nil
}

// checkVotesFinished returns a refusal if the item has a vote that is still open, not tallied or not announced. Ending
// the item would lose that vote's result.
func (d *decision) checkVotesFinished(item ItemID, inAdvance bool) error {
	for _, v := range d.state.Contents[item].Votes {
		if v.Plan.InAdvance == inAdvance && v.isUnfinished() {
			return newRefusal(InUse, "vote")
		}
	}
	return nil
}

var _ = declareEvents(StreamItem, inItem(Content.applyVoteEnd),
	VoteHeldOpen{},
	VoteClosed{},
	VoteTallied{},
	VoteCancelled{},
	VoteAnnulled{},
	VoteCorrected{},
	VoteAnnounced{},
)

func (c Content) applyVoteEnd(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case VoteHeldOpen:
		return c.withVote(b.Vote, func(v *Voting) { v.OfflineVoters = b.CutOff })
	case VoteClosed:
		return c.withVote(b.Vote, func(v *Voting) {
			v.State = PollClosed
			v.Cause = b.Cause
			v.Closed = e.At
			v.OfflineVoters = nil
		})
	case VoteTallied:
		return c.withVote(b.Vote, func(v *Voting) { v.State = Tallied })
	case VoteCancelled:
		return c.withVote(b.Vote, func(v *Voting) {
			v.State = Cancelled
			v.Reason = b.Reason
			v.CancelledAt = e.At
			v.OfflineVoters = nil
		})
	case VoteAnnulled:
		return c.withVote(b.Vote, func(v *Voting) {
			v.State = Annulled
			v.Reason = b.Reason
			v.AnnulledAt = e.At
		})
	case VoteCorrected:
		return c.withVote(b.Vote, func(v *Voting) {
			v.Corrections = append(slices.Clip(v.Corrections), ResultCorrection{Result: v.Result, Reason: b.Reason, At: e.At})
			v.Result = b.Result
			if len(b.Roll.Voters) > 0 {
				v.Roll = b.Roll
				v.AbsentAtOpening = b.Roll.Absent
			}
		})
	case VoteAnnounced:
		return c.withVote(b.Vote, func(v *Voting) {
			v.State = Announced
			v.Result = b.Result
			v.Digest = b.Digest
			v.AnnouncedAt = e.At
			if len(b.Choices) > 0 {
				v.Choices = NewPersonMap(b.Choices)
			}
		})
	}

	return c, false
}
