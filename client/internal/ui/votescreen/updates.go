package votescreen

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/shared/domain/meeting"
)

// voteUpdates tracks the latest outcome of the votes shown to the user. Only one is pending at a time: older results
// are on the agenda and never reappear by themselves.
type voteUpdates struct {
	pending agenda.VoteRef
	tracked map[agenda.VoteRef]trackedVote
}

// trackedVote holds the order in which a vote was first shown, and its last known state.
type trackedVote struct {
	order int
	state meeting.VoteState
	check votes.ListCheck
}

func (n *voteUpdates) hasPending() bool { return n.pending != agenda.VoteRef{} }

// track starts tracking a vote when it is first shown.
func (n *voteUpdates) track(v votes.BallotView) {
	if n.tracked == nil {
		n.tracked = map[agenda.VoteRef]trackedVote{}
	}
	if _, ok := n.tracked[v.VoteRef]; !ok {
		n.tracked[v.VoteRef] = trackedVote{len(n.tracked), v.State, v.Check}
	}
}

// update detects what changed in the tracked votes since the last call. If several have an outcome, the latest vote
// becomes pending.
func (n *voteUpdates) update(actions BallotActions) {
	newest := -1
	for at, p := range n.tracked {
		v, ok := actions.Ballot(at)
		if !ok || v.State == p.state && v.Check == p.check {
			continue
		}
		ended := v.State != p.state && (v.State == meeting.Announced || v.State == meeting.Cancelled)
		wrong := v.Check != p.check && (v.Check == votes.ListMissing || v.Check == votes.ListInvalid)
		n.tracked[at] = trackedVote{p.order, v.State, v.Check}
		if (ended || wrong) && p.order > newest {
			newest, n.pending = p.order, at
		}
	}
}

// markSeen clears the pending update of a vote.
func (n *voteUpdates) markSeen(at agenda.VoteRef) {
	if n.pending == at {
		n.pending = agenda.VoteRef{}
	}
}
