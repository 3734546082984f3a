package meeting

import (
	"slices"

	"phonghop/shared/domain/poll"
)

// NameDissenters records who voted against in a show of hands that has been announced (SPEC [C64]). People has as many of the voters
// present as the result counts against, or is empty to take the names back. A secretary may send it until the minutes are approved.
type NameDissenters struct {
	Item   ItemID     `json:"item"`
	Vote   VoteID     `json:"vote"`
	People []PersonID `json:"people,omitempty"`
}

// DissentersNamed sets Voting.Dissenters. It belongs to the item's stream.
type DissentersNamed struct {
	Vote   VoteID     `json:"vote"`
	People []PersonID `json:"people,omitempty"` // sorted
}

// Kind implements Command or Body.
func (NameDissenters) Kind() string  { return "dissenters.name" }
func (DissentersNamed) Kind() string { return "dissenters.named" }

var (
	_ = declare(command[NameDissenters]{decide: (*decision).nameDissenters, by: (*decision).requireSecretary, evenIf: closed})
	_ = declareEvents(StreamItem, inItem(Content.applyDissenters), DissentersNamed{})
)

func (c Content) applyDissenters(e Event) (Content, bool) {
	b := e.Body.(DissentersNamed)
	return c.withVote(b.Vote, func(v *Voting) { v.Dissenters = b.People })
}

// AcceptsDissenters reports whether the vote is an announced show of hands with votes against, of voters who all have a name.
func (v Voting) AcceptsDissenters() bool {
	isShowOfHands := v.Cause == ClosedByManualTally && v.Plan.Poll.Mode != poll.Secret && v.Plan.Poll.Method == poll.Approve
	return isShowOfHands && v.State == Announced && v.Result.Against > 0 && v.Roll.Unnamed == 0
}

// NamedDissenters returns Dissenters, or nil if a correction has left them at odds with the result or the roll.
func (v Voting) NamedDissenters() []PersonID {
	present := v.Roll.Present()
	contradicts := func(who PersonID) bool {
		return !slices.Contains(present, who) || (who == v.Roll.Chairman && v.Result.Reason == poll.ChairmanVotedFor)
	}
	if !v.AcceptsDissenters() || len(v.Dissenters) != v.Result.Against || slices.ContainsFunc(v.Dissenters, contradicts) {
		return nil
	}
	return v.Dissenters
}

// OptionAgainst returns the index of the option that counts against, or -1.
func (v Voting) OptionAgainst() int {
	return slices.IndexFunc(v.Plan.Poll.Options, func(o poll.Option) bool { return o.Side == poll.Against })
}

func (d *decision) nameDissenters(c NameDissenters) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}

	v, exists := d.state.Contents[c.Item].FindVote(c.Vote)
	next := v
	next.Dissenters = sortedPeople(c.People)

	switch {
	case !exists:
		return newRefusal(NotFound, "vote")
	case slices.Equal(next.Dissenters, v.Dissenters):
		return nil
	case d.state.areMinutesApproved(c.Item):
		return newRefusal(MinutesApproved, "minutes")
	case !v.AcceptsDissenters():
		return newRefusal(BadState, string(v.State))
	case len(c.People) > 0 && next.NamedDissenters() == nil:
		return newRefusal(Invalid, "people")
	}

	d.emit(c.Item, DissentersNamed{Vote: c.Vote, People: next.Dissenters})
	return nil
}

// reviewDissenters lists the shows of hands of an item whose minutes could not say who voted against.
func (s State) reviewDissenters(id ItemID) (out []Problem) {
	for _, v := range s.Contents[id].Votes {
		if v.AcceptsDissenters() && v.NamedDissenters() == nil {
			out = append(out, Problem{Kind: NoDissenters, Item: id, Subject: string(v.ID)})
		}
	}
	return out
}
