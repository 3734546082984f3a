package votescreen

import (
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
)

// news is the newest thing that became of the votes a person took part in here. There is one at a time: what an older vote came to is
// found on the agenda, and never returns by itself.
type news struct {
	of   agenda.VoteRef
	mine map[agenda.VoteRef]part
}

// part is a vote that the person took part in, the how manieth it was, and how it stood when it was looked at last.
type part struct {
	nth   int
	state meeting.VoteState
	check voting.ListCheck
}

func (n *news) any() bool { return n.of != agenda.VoteRef{} }

// takePart notes a vote from the first time it is shown.
func (n *news) takePart(v voting.BallotView) {
	if n.mine == nil {
		n.mine = map[agenda.VoteRef]part{}
	}
	if _, ok := n.mine[v.VoteRef]; !ok {
		n.mine[v.VoteRef] = part{len(n.mine), v.State, v.Check}
	}
}

// hear takes over what has become of these votes since it was called last. Of several things the one of the latest vote is told.
func (n *news) hear(actions BallotActions) {
	newest := -1
	for at, p := range n.mine {
		v, ok := actions.Ballot(at)
		if !ok || v.State == p.state && v.Check == p.check {
			continue
		}
		ended := v.State != p.state && (v.State == meeting.Announced || v.State == meeting.Cancelled)
		wrong := v.Check != p.check && (v.Check == voting.ListMissing || v.Check == voting.ListInvalid)
		n.mine[at] = part{p.nth, v.State, v.Check}
		if (ended || wrong) && p.nth > newest {
			newest, n.of = p.nth, at
		}
	}
}

// seen ends the news of a vote.
func (n *news) seen(at agenda.VoteRef) {
	if n.of == at {
		n.of = agenda.VoteRef{}
	}
}
