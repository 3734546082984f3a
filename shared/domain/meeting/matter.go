package meeting

import (
	"slices"

	"phonghop/shared/domain/poll"
)

// VoteKind says what a vote decides.
type VoteKind string

// Kinds of vote.
const (
	// Procedural votes concern the meeting itself, such as its agenda, or only sound opinion. They lead to no resolution.
	Procedural VoteKind = "procedural"
	// Amendment changes the draft that VotePlan.About names.
	Amendment VoteKind = "amendment"
	// Adoption adopts the text that VotePlan.About names or, without a text, what the question says.
	Adoption   VoteKind = "adoption"
	Election   VoteKind = "election"
	Confidence VoteKind = "confidence"
	Removal    VoteKind = "removal"
)

// VoteKinds returns all kinds of vote, the most common first.
func VoteKinds() []VoteKind {
	return []VoteKind{Adoption, Amendment, Procedural, Election, Confidence, Removal}
}

// draft returns the document that the vote adopts or amends, or "".
func (p VotePlan) draft() DocumentID {
	if p.Kind == Amendment || p.Kind == Adoption && p.Poll.Method == poll.Approve {
		return p.About.Document
	}
	return ""
}

// Matter is one question before the body, with all votes on it: a draft with its amendments, or a vote with its further
// rounds.
type Matter struct {
	// ID is that of the first vote that was opened. It never changes.
	ID VoteID
	// Kind is Adoption for a draft, and otherwise that of the first vote.
	Kind VoteKind
	// Votes are those that were opened, oldest first, including the cancelled and annulled ones.
	Votes []Voting
	// Deciding holds the announced votes from which the outcome follows: every round of an election, and otherwise the last
	// vote that is no amendment. It is empty if there is none.
	Deciding []Voting
	// Verdict is the outcome. It is empty if Deciding is. An election has passed once all its seats are filled.
	Verdict poll.Verdict
	// Text is the version that was adopted. It is zero unless a draft has passed.
	Text PageRef
	// Winners are the candidates or proposals that were chosen, in the order of the rounds, for a total of Seats.
	Winners []poll.Option
	Seats   int
}

// NeedsResolution reports whether the body has decided something that a resolution states.
func (m Matter) NeedsResolution() bool {
	return m.Kind != Procedural && (m.Verdict == poll.Passed || len(m.Winners) > 0 || m.Kind == Confidence && m.Verdict == poll.NonBinding)
}

// Matters returns the item's matters in the order in which their first votes were opened.
func (c Content) Matters() (out []Matter) {
	var keys []matterKey
	for _, v := range c.openedVotes() {
		if key := c.matterKeyOf(v); !slices.Contains(keys, key) {
			keys, out = append(keys, key), append(out, c.MatterOf(v))
		}
	}
	return out
}

// MatterOf returns the matter of a vote, which need not have been opened. It is zero if none of the matter's votes was.
func (c Content) MatterOf(v Voting) (m Matter) {
	key := c.matterKeyOf(v)
	for _, other := range c.openedVotes() {
		if c.matterKeyOf(other) == key {
			m = m.with(other)
		}
	}
	return m
}

// with returns the matter after one more vote.
func (m Matter) with(v Voting) Matter {
	if len(m.Votes) == 0 {
		if m.ID, m.Kind = v.ID, v.Plan.Kind; m.Kind == Amendment {
			m.Kind = Adoption
		}
	}
	m.Votes = append(m.Votes, v)
	if v.State != Announced || v.Plan.Kind == Amendment {
		return m
	}
	m.Verdict, m.Text = v.Result.Verdict, PageRef{}
	if !v.Plan.Poll.Rule.Plurality {
		if m.Deciding = []Voting{v}; m.Verdict == poll.Passed && v.Plan.draft() != "" {
			m.Text = PageRef{Document: v.Plan.About.Document, Version: v.Plan.About.Version}
		}
		return m
	}
	if len(m.Deciding) == 0 {
		m.Seats = max(1, v.Plan.Poll.Rule.Seats)
	}
	m.Deciding = append(m.Deciding, v)
	for i, o := range v.Result.Options {
		if o.Won {
			m.Winners = append(m.Winners, v.Plan.Poll.Options[i])
		}
	}
	if m.Verdict == poll.Passed && len(m.Winners) < m.Seats { // the round offered only some of the vacant seats
		m.Verdict = poll.Undecided
	}
	return m
}

// matterKey identifies a matter by its draft or, without one, by the vote that its rounds go back to.
type matterKey struct {
	draft DocumentID
	first VoteID
}

func (c Content) matterKeyOf(v Voting) matterKey {
	if draft := v.Plan.draft(); draft != "" {
		return matterKey{draft: draft}
	}
	return matterKey{first: c.firstRoundOf(v)}
}

func (c Content) firstRoundOf(v Voting) VoteID {
	for range c.Votes { // bounds the walk
		earlier, ok := c.FindVote(v.RepeatOf)
		if !ok {
			break
		}
		v = earlier
	}
	return v.ID
}

// openedVotes returns the votes that were opened, oldest first.
func (c Content) openedVotes() []Voting {
	out := slices.DeleteFunc(slices.Clone(c.Votes), func(v Voting) bool { return v.Opened.IsZero() })
	slices.SortStableFunc(out, func(a, b Voting) int { return a.Opened.Compare(b.Opened) })
	return out
}
