package meeting

import "slices"

// applyVote applies a vote event of the item's stream.
func (c Content) applyVote(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case VotePrepared:
		next, changed := c.withVote(b.Vote, func(v *Voting) { v.Plan = b.Plan })
		if !changed {
			next.Votes = append(slices.Clip(c.Votes), Voting{ID: b.Vote, Plan: b.Plan, State: Prepared, RepeatOf: b.RepeatOf})
		}
		return next, true
	case VoteRemoved:
		if _, ok := c.FindVote(b.Vote); !ok {
			return c, false
		}
		c.Votes = slices.DeleteFunc(slices.Clone(c.Votes), func(v Voting) bool { return v.ID == b.Vote })
		return c, true
	case VotePosed:
		return c.withVote(b.Vote, func(v *Voting) { v.State = QuestionDisplayed })
	case VoteOpened:
		return c.withVote(b.Vote, func(v *Voting) {
			v.State, v.Roll, v.Opened, v.Deadline, v.Key = AcceptingBallots, b.Roll, e.At, b.Deadline, b.Key
			v.Plan.About = b.About
		})
	case VoterAdmitted:
		return c.withVote(b.Vote, func(v *Voting) { v.Roll.Late = insertSorted(v.Roll.Late, b.Person) })
	case VoterParticipated:
		return c.withVote(b.Vote, func(v *Voting) { v.Voted = v.Voted.With(b.Person) })
	case VoteCast:
		return c.withVote(b.Vote, func(v *Voting) {
			v.Voted = v.Voted.With(b.Person)
			v.Choices = v.Choices.With(b.Person, b.Ballot)
		})
	case VotersReminded:
		return c.withVote(b.Vote, func(v *Voting) { v.Reminded++ })
	case VoteExtended:
		return c.withVote(b.Vote, func(v *Voting) { v.Deadline, v.OfflineVoters = b.Until, nil })
	default:
		return c.applyVoteEnd(e)
	}
}

func (c Content) applyVoteEnd(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case VoteHeldOpen:
		return c.withVote(b.Vote, func(v *Voting) { v.OfflineVoters = b.CutOff })
	case VoteClosed:
		return c.withVote(b.Vote, func(v *Voting) { v.State, v.Cause, v.Closed, v.OfflineVoters = PollClosed, b.Cause, e.At, nil })
	case VoteTallied:
		return c.withVote(b.Vote, func(v *Voting) { v.State = Tallied })
	case VoteCancelled:
		return c.withVote(b.Vote, func(v *Voting) { v.State, v.Reason, v.OfflineVoters = Cancelled, b.Reason, nil })
	case VoteCorrected:
		return c.withVote(b.Vote, func(v *Voting) {
			v.Corrections = append(slices.Clip(v.Corrections), ResultCorrection{v.Result, b.Reason, e.At})
			v.Result = b.Result
		})
	case VoteAnnounced:
		return c.withVote(b.Vote, func(v *Voting) {
			v.State, v.Result, v.Digest = Announced, b.Result, b.Digest
			if len(b.Choices) > 0 {
				v.Choices = NewPersonMap(b.Choices)
			}
		})
	}
	return c, false
}

func (c Content) withVote(id VoteID, change func(*Voting)) (Content, bool) {
	at := slices.IndexFunc(c.Votes, func(v Voting) bool { return v.ID == id })
	if at < 0 {
		return c, false
	}
	c.Votes = slices.Clone(c.Votes)
	change(&c.Votes[at])
	return c, true
}

// applySealedStreamEvent applies an event of an item's sealed stream, which holds the hidden ballots and results.
func (s State) applySealedStreamEvent(e Event) State {
	switch b := e.Body.(type) {
	case BallotSealed:
		return s.withSealedVote(e.Item, b.Vote, func(v *SealedVote) {
			v.Choices = v.Choices.With(b.Person, b.Ballot)
			v.CastTimes = v.CastTimes.With(b.Person, e.At)
		})
	case VoteCounted:
		return s.withSealedVote(e.Item, b.Vote, func(v *SealedVote) { v.Counted, v.Result, v.Digest, v.Record = true, b.Result, b.Digest, b.Record })
	}
	return s
}
