package meeting

import (
	"phonghop/shared/domain/poll"
)

// Commands of voters.
type (
	// CastVote casts a non-secret ballot. A secretary may set Person to enter the ballot of someone who votes orally,
	// and may correct that entry until the vote closes. The voter's own ballot replaces an entry, and never the reverse.
	CastVote struct {
		Entered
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
)

// Events of casting. BallotSealed belongs to the item's sealed stream, the others to the item's stream.
type (
	// VoterParticipated records that a person took part in a vote. It does not reveal the person's choice.
	VoterParticipated struct {
		Vote   VoteID   `json:"vote"`
		Person PersonID `json:"person"`
	}
	// VoteCast records a voter's ballot in mode poll.NamesShownLive, where ballots are public immediately.
	VoteCast struct {
		Vote   VoteID      `json:"vote"`
		Person PersonID    `json:"person"`
		Ballot poll.Ballot `json:"ballot"`
	}
	// BallotSealed records a voter's ballot in mode poll.NamesShownAfterResult, where ballots stay hidden until the
	// result is announced.
	BallotSealed struct {
		Vote   VoteID      `json:"vote"`
		Person PersonID    `json:"person"`
		Ballot poll.Ballot `json:"ballot"`
	}
)

// Kind implements Command or Body.
func (CastVote) Kind() string          { return "vote.cast" }
func (TakeBallot) Kind() string        { return "vote.take_ballot" }
func (VoterParticipated) Kind() string { return "vote.voter_participated" }
func (VoteCast) Kind() string          { return "vote.cast" }
func (BallotSealed) Kind() string      { return "vote.ballot_sealed" }

var (
	_ = declare(command[CastVote]{decide: (*decision).castVote})
	_ = declare(command[TakeBallot]{decide: (*decision).recordSecretBallotIssued})
)

// BallotOf returns a person's ballot in a non-secret vote, if this State contains it.
func (s State) BallotOf(item ItemID, vote VoteID, who PersonID) (poll.Ballot, bool) {
	if v, ok := s.Contents[item].FindVote(vote); ok {
		if b, ok := v.Choices.Get(who); ok {
			return b, true
		}
	}
	return s.Sealed[item].Votes[vote].Choices.Get(who)
}

// requireMayCastVote returns the vote after checking that the person may cast a ballot in it now.
func (d *decision) requireMayCastVote(item ItemID, id VoteID, who PersonID) (Voting, error) {
	v, ok := d.state.Contents[item].FindVote(id)
	if !ok {
		return v, newRefusal(NotFound, "vote")
	}
	if v.State != AcceptingBallots {
		return v, newRefusal(BadState, string(v.State))
	}
	if d.isPastDeadline(v) && !v.Plan.WaitForOffline {
		return v, newRefusal(BadState, "late")
	}
	if code := d.state.WhyMayNotVote(who, item, v); code != "" {
		return v, newRefusal(code, "roll")
	}

	if d.isOutOfTerm(who) {
		return v, newRefusal(NotAllowed, "roll")
	}

	return v, nil
}

func (d *decision) castVote(c CastVote) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}

	who := d.actor.Person
	if c.Person != "" && c.Person != who {
		if !d.state.People[who].HasRole(Secretary) {
			return newRefusal(NotAllowed, "person")
		}
		who = c.Person
		d.onBehalfOf = c.Person
	}

	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok {
		return newRefusal(NotFound, "vote")
	}
	if v.Plan.Poll.Mode == poll.Secret {
		return newRefusal(Invalid, "mode")
	}

	ballot, what := v.Plan.Poll.NormalizeBallot(c.Ballot)
	if what != "" {
		return newRefusal(Invalid, what)
	}

	// A ballot that equals the voter's earlier ballot is ignored only if the actor may know that earlier ballot.
	// Otherwise an actor could guess another person's hidden choice and learn from the response whether the guess was
	// right.
	knows := who == d.actor.Person || v.Plan.Poll.Mode == poll.NamesShownLive || v.State == Announced
	old, voted := d.state.BallotOf(c.Item, c.Vote, who)
	_, err := d.requireMayCastVote(c.Item, c.Vote, who)

	confirmsEntry := err == nil && who == d.actor.Person && v.Entered.Has(who)
	if voted && knows && old.Equal(ballot) && !confirmsEntry {
		return nil
	}
	if err != nil {
		return err
	}

	return d.recordBallot(c.Item, v, who, ballot)
}

func (d *decision) recordBallot(item ItemID, v Voting, who PersonID, ballot poll.Ballot) error {
	isEntered := who != d.actor.Person
	mayReplace := v.Entered.Has(who) || (!isEntered && v.Plan.Poll.AllowChanges)
	if v.Voted.Has(who) && !mayReplace {
		return newRefusal(IDAlreadyUsed, "ballot")
	}

	if v.Plan.Poll.Mode == poll.NamesShownLive {
		d.emit(item, VoteCast{Vote: v.ID, Person: who, Ballot: ballot})
	} else {
		if !v.Voted.Has(who) || v.Entered.Has(who) != isEntered {
			d.emit(item, VoterParticipated{v.ID, who})
		}
		d.emitTo(SealedStream(item), BallotSealed{Vote: v.ID, Person: who, Ballot: ballot})
	}

	if v.Plan.AutoClose && !v.hasOtherPendingVoter(who) {
		d.autoCloseVote(item, v.ID)
	}

	return nil
}

// autoCloseVote closes the vote if the current command cast its last missing ballot.
func (d *decision) autoCloseVote(item ItemID, id VoteID) {
	next := d.stateAfterEvents()
	v, _ := next.Contents[item].FindVote(id)
	// Attribute the closing to the server, not to the last voter.
	by := d.actor.Person
	onBehalf := d.onBehalfOf
	d.actor.Person = ""
	d.onBehalfOf = ""
	d.closeVote(next, item, v, ClosedAllVoted)
	d.actor.Person = by
	d.onBehalfOf = onBehalf
}

// recordSecretBallotIssued records that the actor was issued a ballot for a secret vote. The server cannot know
// whether the actor later casts that ballot.
func (d *decision) recordSecretBallotIssued(c TakeBallot) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}

	v, err := d.requireMayCastVote(c.Item, c.Vote, d.actor.Person)
	if err != nil {
		return err
	}
	if v.Plan.Poll.Mode != poll.Secret {
		return newRefusal(Invalid, "mode")
	}
	if !v.Voted.Has(d.actor.Person) {
		d.emit(c.Item, VoterParticipated{c.Vote, d.actor.Person})
	}

	return nil
}

var _ = declareEvents(StreamItem, inItem(Content.applyVoteCasting), VoteSeatChanged{}, VoterParticipated{}, VoteCast{})

func (c Content) applyVoteCasting(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case VoteSeatChanged:
		return c.withVote(b.Vote, func(v *Voting) { v.Roll = v.Roll.WithHolder(b.Seat, b.Holder) })
	case VoterParticipated:
		return c.withVote(b.Vote, func(v *Voting) { v.addVoter(b.Person, e.For) })
	case VoteCast:
		return c.withVote(b.Vote, func(v *Voting) {
			v.addVoter(b.Person, e.For)
			v.Choices = v.Choices.With(b.Person, b.Ballot)
		})
	}

	return c, false
}

func (v *Voting) addVoter(who, onBehalfOf PersonID) {
	v.Voted = v.Voted.With(who)
	if onBehalfOf == who {
		v.Entered = v.Entered.With(who)
	} else {
		v.Entered = v.Entered.Without(who)
	}
}
