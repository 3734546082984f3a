package meeting

import (
	"slices"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// Commands that prepare a vote. The item's secretaries and the chair may send them.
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
	// RepeatVote prepares a copy of a vote with a new ID. If Openly is true, the copy is not secret even if the
	// original was. This is needed, for example, when the Chairman's choice must be known to break a tie.
	RepeatVote struct {
		Item   ItemID `json:"item"`
		Vote   VoteID `json:"vote"`
		NewID  VoteID `json:"new_id"`
		Openly bool   `json:"openly,omitempty"`
	}
)

// Events of an item's stream.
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
)

// Kind implements Command or Body.
func (PrepareVote) Kind() string  { return "vote.prepare" }
func (RemoveVote) Kind() string   { return "vote.remove" }
func (RepeatVote) Kind() string   { return "vote.repeat" }
func (VotePrepared) Kind() string { return "vote.prepared" }
func (VoteRemoved) Kind() string  { return "vote.removed" }

// requireMayPrepareVote checks that the actor may see the item and prepare its votes.
func (d *decision) requireMayPrepareVote(c Command, item ItemID) error {
	if _, err := d.findItemVisibleToActor(item); err != nil {
		return err
	}
	if d.state.People[d.actor.Person].HasRole(Secretary) {
		return nil
	}
	return d.requireChair(c)
}

func (d *decision) prepareVote(c PrepareVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	if !text.ValidID(string(c.Vote)) {
		return newRefusal(Invalid, "vote")
	}
	if i := d.state.Items[c.Item]; i.State == Postponed || i.State == Withdrawn {
		return newRefusal(BadState, string(i.State))
	}
	plan, err := d.normalizeVotePlan(c.Item, c.Plan)
	if err != nil {
		return err
	}
	content := d.state.Contents[c.Item]
	if v, ok := content.FindVote(c.Vote); ok {
		if v.Plan.equal(plan) {
			return nil
		}
		if v.State != Prepared {
			return newRefusal(BadState, string(v.State))
		}
	} else if len(content.Votes) >= MaxVotes {
		return newRefusal(TooMany, "votes")
	}
	d.emit(c.Item, VotePrepared{Vote: c.Vote, Plan: plan})
	return nil
}

func (d *decision) normalizeVotePlan(item ItemID, p VotePlan) (VotePlan, error) {
	var ok bool
	if p.Question, ok = text.CleanParagraphs(p.Question, 1, MaxQuestion); !ok {
		return p, newRefusal(Invalid, "question")
	}
	if p.Template != "" && !text.ValidID(p.Template) {
		return p, newRefusal(Invalid, "template")
	}
	var what string
	if p.Poll, what = p.Poll.Normalize(); what != "" {
		return p, newRefusal(Invalid, what)
	}
	if err := d.checkVotePageRef(item, p.About); err != nil {
		return p, err
	}
	if err := d.checkEligibleVoters(p); err != nil {
		return p, err
	}
	p.Named = sortedPeople(p.Named)
	p.KeepDefaultRule = p.Poll.Rule.Set == poll.RuleSetCommittee && len(d.actor.Roster.RulesFor(d.state.Body)) > 0
	if p.Seconds < 0 || p.Seconds > int(MaxVoteDuration.Seconds()) || !isPlausibleTime(p.Until) || p.Seconds > 0 && !p.Until.IsZero() {
		return p, newRefusal(Invalid, "seconds")
	}
	p.Until = p.Until.UTC()
	if p.InAdvance && p.Poll.Mode == poll.Secret && p.AutoClose {
		return p, newRefusal(Invalid, "auto_close") // closing on the last ballot would reveal when it was cast
	}
	return p, nil
}

func (d *decision) checkEligibleVoters(p VotePlan) error {
	if p.Electors != Members && p.Electors != Everybody && p.Electors != NamedElectors {
		return newRefusal(Invalid, "electors")
	}
	if (p.Electors == NamedElectors) != (len(p.Named) > 0) || len(p.Named) > MaxParticipants {
		return newRefusal(Invalid, "named")
	}
	for _, who := range p.Named {
		if _, ok := d.state.People[who]; !ok {
			return newRefusal(NotFound, "named")
		}
	}
	return nil
}

func (d *decision) checkVotePageRef(item ItemID, ref PageRef) error {
	if ref == (PageRef{}) {
		return nil
	}
	doc, ok := d.state.Contents[item].Document(ref.Document)
	if !ok {
		return newRefusal(NotFound, "document")
	}
	v, ok := doc.Version(ref.Version)
	if !ok {
		return newRefusal(NotFound, "version")
	}
	if ref.Page < 0 || ref.Page > v.Pages {
		return newRefusal(Invalid, "page")
	}
	return nil
}

func (d *decision) removeVote(c RemoveVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok {
		return nil
	}
	if v.State != Prepared && v.State != QuestionDisplayed {
		return newRefusal(BadState, string(v.State))
	}
	d.emit(c.Item, VoteRemoved{c.Vote})
	return nil
}

// repeatVote prepares a copy of a vote. The original stays in the record.
func (d *decision) repeatVote(c RepeatVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	content := d.state.Contents[c.Item]
	v, ok := content.FindVote(c.Vote)
	if !ok {
		return newRefusal(NotFound, "vote")
	}
	if !text.ValidID(string(c.NewID)) || c.NewID == c.Vote {
		return newRefusal(Invalid, "new_id")
	}
	if again, ok := content.FindVote(c.NewID); ok {
		if again.RepeatOf == c.Vote {
			return nil
		}
		return newRefusal(IDAlreadyUsed, "new_id")
	}
	if v.State != PollClosed && v.State != Tallied && v.State != Announced && v.State != Cancelled {
		return newRefusal(BadState, string(v.State))
	}
	if len(content.Votes) >= MaxVotes {
		return newRefusal(TooMany, "votes")
	}
	plan := v.Plan
	if c.Openly && plan.Poll.Mode == poll.Secret {
		plan.Poll.Mode = poll.NamesShownLive
	}
	plan.Until = plan.Until.UTC()
	d.emit(c.Item, VotePrepared{Vote: c.NewID, Plan: plan, RepeatOf: c.Vote})
	return nil
}

func (p VotePlan) equal(q VotePlan) bool {
	same := p.Question == q.Question && p.Kind == q.Kind && p.About == q.About && p.Template == q.Template && p.Electors == q.Electors &&
		p.Seconds == q.Seconds && p.Until.Equal(q.Until) && p.InAdvance == q.InAdvance && p.AllowLate == q.AllowLate &&
		p.AutoClose == q.AutoClose && p.WaitForOffline == q.WaitForOffline && p.KeepDefaultRule == q.KeepDefaultRule
	return same && slices.Equal(p.Named, q.Named) && p.Poll.Equal(q.Poll)
}

// cancelPreparedVotes cancels the unopened votes of an item that will not take place.
func (d *decision) cancelPreparedVotes(item ItemID, reason string) {
	for _, v := range d.state.Contents[item].Votes {
		if v.State == Prepared || v.State == QuestionDisplayed {
			d.emit(item, VoteCancelled{v.ID, reason})
		}
	}
}

func (c Content) applyVotePreparation(e Event) (Content, bool) {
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
	}
	return c, false
}
