package meeting

import (
	"slices"
	"strings"

	"phonghop/shared/domain/poll"
)

// Limits on recusals, which every vote of the item copies.
const (
	MaxRecusals      = 50  // per item
	MaxRecusalReason = 200 // runes
)

// Commands on recusals. The person, a secretary or the chair may send them while no vote of the item is open. The person
// cannot change a recusal that somebody else recorded.
type (
	// DeclareRecusal takes the ballot from the person's seat in the item's votes that open afterwards. Reason is required;
	// the item's audience reads it, and the documents print it.
	DeclareRecusal struct {
		Item   ItemID   `json:"item"`
		Person PersonID `json:"person"`
		Reason string   `json:"reason"`
	}
	// WithdrawRecusal ends a recusal. Votes that have been opened keep it.
	WithdrawRecusal struct {
		Item   ItemID   `json:"item"`
		Person PersonID `json:"person"`
	}
)

// RecusalSet replaces a person's recusal, in the item's stream. An empty Reason withdraws it.
type RecusalSet struct {
	Person  PersonID `json:"person"`
	Reason  string   `json:"reason,omitempty"`
	ByOther bool     `json:"by_other,omitempty"`
}

// Kind implements Command or Body.
func (DeclareRecusal) Kind() string  { return "recusal.declare" }
func (WithdrawRecusal) Kind() string { return "recusal.withdraw" }
func (RecusalSet) Kind() string      { return "recusal.set" }

func recusalIndex(all []poll.Recusal, who PersonID) int {
	return slices.IndexFunc(all, func(r poll.Recusal) bool { return r.Person == who })
}

// RecusalReason returns why the person is recused from the item, or "".
func (c Content) RecusalReason(who PersonID) string {
	if at := recusalIndex(c.Recusals, who); at >= 0 {
		return c.Recusals[at].Reason
	}
	return ""
}

// MayBeRecused reports whether the person is a member, or has a seat in one of the item's votes.
func (s State) MayBeRecused(who PersonID, item ItemID) bool {
	p := s.People[who]
	return p.Member || slices.ContainsFunc(s.Contents[item].Votes, func(v Voting) bool { return v.Plan.isElector(p) })
}

func (d *decision) requireMayRecuse(c Command, item ItemID, who PersonID) error {
	all := d.state.Contents[item].Recusals
	if at := recusalIndex(all, who); who != d.actor.Person || at >= 0 && all[at].ByOther {
		return d.requireMayPrepareVote(c, item)
	}
	_, err := d.findItemVisibleToActor(item)
	return err
}

func (d *decision) declareRecusal(c DeclareRecusal) error {
	if err := d.requireMayRecuse(c, c.Item, c.Person); err != nil {
		return err
	}
	switch content := d.state.Contents[c.Item]; {
	case !d.state.MayBeRecused(c.Person, c.Item):
		return newRefusal(NotFound, "person")
	case strings.TrimSpace(c.Reason) == "":
		return newRefusal(NeedsReason, "reason")
	case len(content.Recusals) >= MaxRecusals && content.RecusalReason(c.Person) == "":
		return newRefusal(TooMany, "recusals")
	}
	reason, err := cleanLine("reason", c.Reason, 1, MaxRecusalReason)
	if err != nil {
		return err
	}
	return d.setRecusal(c.Item, RecusalSet{c.Person, reason, c.Person != d.actor.Person})
}

func (d *decision) withdrawRecusal(c WithdrawRecusal) error {
	if err := d.requireMayRecuse(c, c.Item, c.Person); err != nil {
		return err
	}
	return d.setRecusal(c.Item, RecusalSet{Person: c.Person})
}

func (d *decision) setRecusal(item ItemID, e RecusalSet) error {
	content := d.state.Contents[item]
	if content.RecusalReason(e.Person) == e.Reason {
		return nil
	}
	if _, isOpen := content.ActiveVote(); isOpen {
		return newRefusal(VoteIsOpen, "recusal")
	}
	d.emit(item, e)
	return nil
}

func (c Content) withRecusal(e RecusalSet) Content {
	if at := recusalIndex(c.Recusals, e.Person); at >= 0 {
		c.Recusals = slices.Concat(c.Recusals[:at], c.Recusals[at+1:])
	}
	if e.Reason != "" {
		c.Recusals = append(slices.Clip(c.Recusals), poll.Recusal(e))
	}
	return c
}
