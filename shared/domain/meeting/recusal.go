package meeting

import (
	"cmp"
	"slices"
	"strings"

	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// Limits on recusals, which every vote on the matter copies.
const (
	MaxRecusals      = 50  // per item
	MaxRecusalReason = 200 // runes
)

// Commands on recusals. The person, a secretary or the chair may send them, except between the opening and the announcement
// of a vote that the recusal covers, and while a poll on such an item is open. The person cannot change a recusal that somebody else
// recorded.
type (
	// DeclareRecusal takes the ballot from the person's seat in the votes on the item's matter that open afterwards; see
	// State.RecusalsFor. Reason is required; the item's audience reads it, and the documents print it. A secretary or
	// the chair may name anybody on the roster, so that a matter keeps its recusals in a meeting whose members come later.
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

var (
	_ = declare(command[DeclareRecusal]{
		decide:   (*decision).declareRecusal,
		purposes: meetingsAndPolls,
		inPoll:   requirePollDraft[DeclareRecusal],
	})
	_ = declare(command[WithdrawRecusal]{
		decide:   (*decision).withdrawRecusal,
		purposes: meetingsAndPolls,
		inPoll:   requirePollDraft[WithdrawRecusal],
	})
)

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

// RecusalsFor returns the recusals that apply to a vote of an item, one per person (SPEC [Q2]). They are those declared in
// the item itself, in its parent, in its sub-items, and in any item that has the file which is voted on. A recusal from a
// restricted item has no Reason if somebody who sees the vote may not see that item.
func (s State) RecusalsFor(item ItemID, p VotePlan) []poll.Recusal {
	out := slices.Clone(s.Contents[item].Recusals)
	for _, other := range s.Agenda {
		declared := s.Contents[other].Recusals
		if len(declared) == 0 || !s.recusalCovers(other, item, p) {
			continue
		}

		for _, r := range declared {
			if !s.isAudienceWithin(item, other) {
				r.Reason = ""
			}
			if recusalIndex(out, r.Person) < 0 {
				out = append(out, r)
			}
		}
	}

	return out
}

// recusalCovers reports whether a recusal that is declared in one item applies to a vote of an item. Sub-items of one parent
// are separate matters.
func (s State) recusalCovers(declaredIn, item ItemID, p VotePlan) bool {
	if declaredIn == item || declaredIn == s.Items[item].Parent || item == s.Items[declaredIn].Parent {
		return true
	}

	// A council debates a draft in one item, and adopts it in another at the end of the session.
	voted, _ := s.Contents[item].Document(p.About.Document)
	isVotedFile := func(v Version) bool { return voted.HasFile(v.Hash) }
	for _, id := range s.itemWithSubItems(declaredIn) {
		for _, doc := range s.Contents[id].Documents {
			if slices.ContainsFunc(doc.Versions, isVotedFile) {
				return true
			}
		}
	}

	return false
}

// carriedRecusalReason replaces a reason that the audience of the new item may not read.
const carriedRecusalReason = "Theo ghi nhận tại cuộc họp trước"

// CarryRecusals returns the commands that declare, in the item "to" of another meeting, the recusals that apply to an item or
// to any of its documents. It omits people who are no longer on the roster, and the recusals that were declared in the items
// of omitted.
func (s State) CarryRecusals(item, to ItemID, omitted []ItemID, room roster.State) (out []Command) {
	s.Agenda = slices.DeleteFunc(slices.Clone(s.Agenda), func(id ItemID) bool { return slices.Contains(omitted, id) })
	var recusals []poll.Recusal
	for _, vote := range s.possibleVotes(item) {
		recusals = append(recusals, s.RecusalsFor(item, vote)...)
	}

	for n, r := range recusals {
		if recusalIndex(recusals, r.Person) == n && room.People[r.Person].ID != "" {
			out = append(out, DeclareRecusal{Item: to, Person: r.Person, Reason: cmp.Or(r.Reason, carriedRecusalReason)})
		}
	}

	return out
}

// possibleVotes returns the plan of a vote on the item itself, and one for each of its documents.
func (s State) possibleVotes(item ItemID) []VotePlan {
	out := []VotePlan{{}}
	for _, doc := range s.Contents[item].Documents {
		var vote VotePlan
		vote.About.Document = doc.ID
		out = append(out, vote)
	}
	return out
}

// isAudienceWithin reports whether the restriction of outer, if it has one, admits everybody who sees inner.
func (s State) isAudienceWithin(inner, outer ItemID) bool {
	if !s.Items[outer].Restricted {
		return true
	}
	isOutside := func(who PersonID) bool { return !slices.Contains(s.Items[outer].Audience, who) }
	return s.Items[inner].Restricted && !slices.ContainsFunc(s.Items[inner].Audience, isOutside)
}

// HasVoteCoveredBy reports whether a vote of a loaded item matches, among those that a recusal in the given item applies to.
func (s State) HasVoteCoveredBy(declaredIn ItemID, match func(Voting) bool) bool {
	for _, item := range s.Agenda {
		for _, v := range s.Contents[item].Votes {
			if match(v) && s.recusalCovers(declaredIn, item, v.Plan) {
				return true
			}
		}
	}
	return false
}

// MayBeRecused reports whether the person is a member, or has a seat in a vote that a recusal in the item applies to.
func (s State) MayBeRecused(who PersonID, item ItemID) bool {
	p := s.People[who]
	return p.Member || s.HasVoteCoveredBy(item, func(v Voting) bool { return v.Plan.isElector(p) })
}

func (d *decision) requireMayRecuse(c Command, item ItemID, who PersonID) error {
	all := d.state.Contents[item].Recusals
	if at := recusalIndex(all, who); who != d.actor.Person || (at >= 0 && all[at].ByOther) {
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
	case !d.state.MayBeRecused(c.Person, c.Item) && (c.Person == d.actor.Person || d.actor.Roster.People[c.Person].ID == ""):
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

	return d.setRecusal(c.Item, RecusalSet{Person: c.Person, Reason: reason, ByOther: c.Person != d.actor.Person})
}

func (d *decision) withdrawRecusal(c WithdrawRecusal) error {
	if err := d.requireMayRecuse(c, c.Item, c.Person); err != nil {
		return err
	}
	if d.isRecusedInSubject(c.Person) { // the sending would copy it again
		return newRefusal(RecusedInSubject, "person")
	}

	return d.setRecusal(c.Item, RecusalSet{Person: c.Person})
}

func (d *decision) setRecusal(item ItemID, e RecusalSet) error {
	if d.state.Contents[item].RecusalReason(e.Person) == e.Reason {
		return nil
	}

	// The roll of such a vote is fixed, so its result would contradict the recusal.
	if d.state.HasVoteCoveredBy(item, Voting.isUnfinished) {
		return newRefusal(VoteIsOpen, "recusal")
	}
	for _, polled := range d.actor.ItemsInOpenPolls {
		if slices.ContainsFunc(d.state.possibleVotes(polled), func(p VotePlan) bool { return d.state.recusalCovers(item, polled, p) }) {
			return newRefusal(PollIsOpen, "recusal")
		}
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

var _ = declareEvents(StreamItem, inItem(Content.applyRecusal), RecusalSet{})

func (c Content) applyRecusal(e Event) (Content, bool) {
	c = c.withRecusal(e.Body.(RecusalSet))
	return c, true
}
