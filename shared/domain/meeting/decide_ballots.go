package meeting

import (
	"encoding/hex"
	"slices"
	"time"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

const maxVoteKeyLen = 1024 // bytes of a base64 public key

func secondsToDuration(n int) time.Duration { return time.Duration(n) * time.Second }

// emitToSealedStream emits an event to the item's sealed stream, which only the server reads.
func (d *decision) emitToSealedStream(item ItemID, b Body) {
	d.emit(item, b)
	d.events[len(d.events)-1].Sealed = true
}

// decideOpenedVoteCommand validates a command on a vote that has already been opened, and emits the resulting events.
func (d *decision) decideOpenedVoteCommand(c Command) error {
	switch c := c.(type) {
	case RemindVoters:
		v, err := d.requireMayRunVote(c, c.Item, c.Vote)
		if err == nil && v.State != AcceptingBallots {
			err = newRefusal(BadState, string(v.State))
		}
		if err == nil {
			d.emit(c.Item, VotersReminded{c.Vote})
		}
		return err
	case ExtendVote:
		return d.extendVote(c)
	case CloseVote:
		v, err := d.requireMayRunVote(c, c.Item, c.Vote)
		if err != nil || v.State == PollClosed || v.State == Tallied || v.State == Announced {
			return err
		}
		if v.State != AcceptingBallots {
			return newRefusal(BadState, string(v.State))
		}
		d.closeVote(d.state, c.Item, v, ClosedManually)
		return nil
	case CancelVote:
		return d.cancelVote(c)
	case AnnounceVote:
		return d.announceVote(c)
	}
	return newRefusal(UnknownKind, c.Kind())
}

func (d *decision) extendVote(c ExtendVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil {
		return err
	}
	if v.State != AcceptingBallots {
		return newRefusal(BadState, string(v.State))
	}
	c.Until = c.Until.UTC()
	if v.Deadline.Equal(c.Until) {
		return nil
	}
	if !c.Until.IsZero() && (!c.Until.After(d.now) || c.Until.Sub(d.now) > MaxVoteDuration) {
		return newRefusal(Invalid, "until")
	}
	d.emit(c.Item, VoteExtended{c.Vote, c.Until})
	return nil
}

// closeVote stops accepting ballots. It also tallies a non-secret vote if s contains all ballots, which is always true
// on the server. A secret vote is tallied later, by the CountVote command.
func (d *decision) closeVote(s State, item ItemID, v Voting, cause CloseCause) {
	d.emit(item, VoteClosed{v.ID, cause})
	votes := poll.Votes{Named: v.Choices.Map()}
	//exhaustive:enforce
	switch v.Plan.Poll.Mode {
	case poll.Secret:
		return
	case poll.NamesShownAfterResult:
		votes.Named = s.Sealed[item].Votes[v.ID].Choices.Map()
	case poll.NamesShownWhileVoting:
	}
	for who := range v.Voted.All() {
		if _, ok := votes.Named[who]; !ok {
			return // a client does not have the other ballots
		}
	}
	d.emitVoteResult(item, v, VoteCounted{Vote: v.ID, Result: poll.Tally(v.Plan.Poll, v.Roll, votes)})
	d.emit(item, VoteTallied{v.ID})
}

func (d *decision) cancelVote(c CancelVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == Cancelled {
		return err
	}
	if v.State == Announced {
		return newRefusal(BadState, string(v.State))
	}
	reason, ok := text.CleanParagraphs(c.Reason, 0, MaxReason)
	if !ok {
		return newRefusal(Invalid, "reason")
	}
	if reason == "" {
		return newRefusal(NeedsReason, "reason")
	}
	d.emit(c.Item, VoteCancelled{c.Vote, reason})
	return nil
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
	sealed := d.state.Sealed[c.Item].Votes[c.Vote]
	e := VoteAnnounced{Vote: c.Vote, Result: sealed.Result, Digest: sealed.Digest}
	if v.Plan.Poll.Mode == poll.NamesShownAfterResult {
		e.Choices = sealed.Choices.Map()
	}
	d.emit(c.Item, e)
	return nil
}

func (d *decision) decideServerCommand(c Command) error {
	if d.state.Purpose == ForOpinions {
		if handled, err := d.decideConsultationServerCommand(c); handled {
			return err
		}
	}
	switch c := c.(type) {
	case EndVote:
		return d.endVote(c)
	case CountVote:
		return d.countVote(c)
	case ExtendVote:
		d.extendAfterOutage(c)
		return nil
	case ReportChairConnection:
		d.reportChairConnection(c)
		return nil
	case Reassign:
		return d.reassignAfterPeopleRemoved(c)
	case officialCommand:
		return d.decideOfficialCommand(c)
	case MigrateReasons:
		d.migrateLegacyAbsenceReasons()
		return nil
	}
	return newRefusal(UnknownKind, c.Kind())
}

// extendAfterOutage extends a vote's deadline for voters who could not reach the server. It never moves the deadline
// earlier.
func (d *decision) extendAfterOutage(c ExtendVote) {
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if ok && v.State == AcceptingBallots && !v.Deadline.IsZero() && v.Deadline.Before(c.Until) {
		d.emit(c.Item, VoteExtended{c.Vote, c.Until.UTC()})
	}
}

func (d *decision) endVote(c EndVote) error {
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
	if v.Deadline.IsZero() || d.now.Before(v.Deadline) {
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
		if v.Plan.InAdvance == inAdvance && (v.State == AcceptingBallots || v.State == PollClosed || v.State == Tallied) {
			return newRefusal(InUse, "vote")
		}
	}
	return nil
}

// cancelPreparedVotes cancels the unopened votes of an item that will not take place.
func (d *decision) cancelPreparedVotes(item ItemID, reason string) {
	for _, v := range d.state.Contents[item].Votes {
		if v.State == Prepared || v.State == QuestionDisplayed {
			d.emit(item, VoteCancelled{v.ID, reason})
		}
	}
}
