package meeting

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

type (
	// RepeatVote prepares the round after an announced, annulled or cancelled vote. In an election, it offers the vacant
	// seats to those who have not won. If Openly is true, the round is not secret, so that the Chairman's choice can
	// break a tie. The item's secretaries and the chair may send it.
	RepeatVote struct {
		Item   ItemID `json:"item"`
		Vote   VoteID `json:"vote"`
		NewID  VoteID `json:"new_id"`
		Openly bool   `json:"openly,omitempty"`
	}
	// AnnulVote declares an announced result void. Only the chair may send it, and must give a reason.
	AnnulVote struct {
		Item   ItemID `json:"item"`
		Vote   VoteID `json:"vote"`
		Reason string `json:"reason"`
	}
	// VoteAnnulled records in the item's stream that a result is void. Its figures stay.
	VoteAnnulled struct {
		Vote   VoteID `json:"vote"`
		Reason string `json:"reason"`
	}
)

// Kind implements Command or Body.
func (RepeatVote) Kind() string   { return "vote.repeat" }
func (AnnulVote) Kind() string    { return "vote.annul" }
func (VoteAnnulled) Kind() string { return "vote.annulled" }

var (
	_ = declare(command[RepeatVote]{decide: (*decision).repeatVote})
	_ = declare(command[AnnulVote]{decide: (*decision).annulVote})
)

func (d *decision) repeatVote(c RepeatVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}

	content := d.state.Contents[c.Item]
	v, ok := content.FindVote(c.Vote)
	again, exists := content.FindVote(c.NewID)
	switch {
	case !ok:
		return newRefusal(NotFound, "vote")
	case !text.ValidID(string(c.NewID)) || c.NewID == c.Vote:
		return newRefusal(Invalid, "new_id")
	case exists && again.RepeatOf == c.Vote:
		return nil
	case exists:
		return newRefusal(IDAlreadyUsed, "new_id")
	}

	if err := content.checkRepeatable(v); err != nil {
		return err
	}

	plan := content.planAfter(v)
	if c.Openly && plan.Poll.Mode == poll.Secret {
		plan.Poll.Mode = poll.NamesShownLive
	}
	if err := d.checkVotePageRef(c.Item, plan.About); err != nil && plan.draft() != "" {
		return err // the draft was removed after the vote was cancelled
	}

	d.emit(c.Item, VotePrepared{Vote: c.NewID, Plan: plan, RepeatOf: c.Vote})
	tellers := slices.DeleteFunc(slices.Clone(v.Tellers), func(who PersonID) bool { return !d.state.MayBeTeller(who, c.Item, plan) })
	if !slices.Contains(tellers, v.HeadTeller) {
		v.HeadTeller = ""
	}
	if len(tellers) > 0 {
		d.emit(c.Item, TellersAppointed{Vote: c.NewID, People: tellers, Head: v.HeadTeller})
	}

	return nil
}

func (c Content) checkRepeatable(v Voting) error {
	hasPassed := func(round Voting) bool { return round.Result.Verdict == poll.Passed }
	switch {
	case v.isUnopened() || v.isUnfinished():
		return newRefusal(BadState, string(v.State))
	case c.MatterOf(v).IsSettled() || (v.Plan.Kind == Amendment && slices.ContainsFunc(c.announcedRounds(v), hasPassed)):
		return newRefusal(MatterSettled, "vote")
	case c.hasLaterRound(v):
		return newRefusal(LaterVoteExists, "vote")
	case len(c.Votes) >= MaxVotes:
		return newRefusal(TooMany, "votes")
	}

	return nil
}

// announcedRounds returns the rounds of v, which may include v, that are announced and not annulled, oldest first.
func (c Content) announcedRounds(v Voting) (out []Voting) {
	for _, other := range c.Votes {
		if other.State == Announced && c.areRounds(v, other) {
			out = append(out, other)
		}
	}
	return out
}

// hasLaterRound reports whether a round was prepared after v and is not void.
func (c Content) hasLaterRound(v Voting) bool {
	later := c.Votes[slices.IndexFunc(c.Votes, func(other Voting) bool { return other.ID == v.ID })+1:]
	return slices.ContainsFunc(later, func(other Voting) bool { return !other.State.IsVoid() && c.areRounds(v, other) })
}

// hasDependentVote reports whether a later vote builds on the outcome of v. Different amendments are independent.
func (c Content) hasDependentVote(v Voting) bool {
	return c.hasLaterRound(v) || slices.ContainsFunc(c.MatterOf(v).Votes, func(other Voting) bool {
		areBothAmendments := v.Plan.Kind == Amendment && other.Plan.Kind == Amendment
		return other.Order > v.Order && !other.State.IsVoid() && !areBothAmendments
	})
}

// planAfter returns the plan of the round that follows v.
func (c Content) planAfter(v Voting) VotePlan {
	m := c.MatterOf(v)
	rounds := c.announcedRounds(v)
	remaining := func(v Voting) []poll.Option {
		return slices.DeleteFunc(slices.Clone(v.Plan.Poll.Options), func(o poll.Option) bool { return o.IsAmong(m.Winners) })
	}

	// A round's list is of no use if it follows from an annulled result, or if everybody on it has won.
	for _, earlier := range slices.Backward(c.Votes) {
		if earlier.ID == v.RepeatOf && (v.EarlierRounds > len(rounds) || len(remaining(v)) == 0) {
			v = earlier
		}
	}

	p := v.Plan
	if p.About.Page == 0 {
		p.About.Version = 0
	}

	if len(m.Winners) > 0 {
		p.Poll.Options = remaining(v)
		p.Poll.Rule.Seats = min(m.Seats-len(m.Winners), len(p.Poll.Options))
		p.Poll.MaxChoices = min(p.Poll.Rule.Seats, poll.MaxMarksPerBallot)
	}

	return p
}

// fitsRound reports whether p may replace the plan of v, a further round. The question can be reworded as long as no
// result stands.
func (c Content) fitsRound(v Voting, p VotePlan) bool {
	old := v.Plan
	m := c.MatterOf(v)
	isQuestionAllowed := v.EarlierRounds == 0 || p.Question == old.Question
	isSameMatter := p.Kind == old.Kind && p.draft() == old.draft() && p.Poll.Method == old.Poll.Method &&
		p.Poll.Rule.IsBinding() == old.Poll.Rule.IsBinding() && isQuestionAllowed
	offersWinner := slices.ContainsFunc(p.Poll.Options, func(o poll.Option) bool { return o.IsAmong(m.Winners) })
	fitsOpenSeats := m.Seats == 0 || p.Poll.Rule.Seats <= m.Seats-len(m.Winners)
	return isSameMatter && !offersWinner && fitsOpenSeats
}

func (d *decision) annulVote(c AnnulVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err := cmp.Or(err, d.requireChair(c)); err != nil || v.State == Annulled {
		return err
	}

	reason, err := cleanVoteReason(c.Reason)
	switch {
	case v.State != Announced:
		return newRefusal(BadState, string(v.State))
	case err != nil:
		return err
	case d.state.Contents[c.Item].hasDependentVote(v):
		return newRefusal(LaterVoteExists, "vote")
	}

	d.emit(c.Item, VoteAnnulled{c.Vote, reason})
	return d.checkMayChangeResult(c.Item, v)
}
