package votescreen

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/shared/domain/meeting"
)

// voteUpdates tracks the latest outcome of the votes shown to the user. Only one is pending at a time: older results
// are on the agenda and never reappear by themselves.
type voteUpdates struct {
	pendingVote agenda.VoteRef
	tracked     map[agenda.VoteRef]trackedVote
}

// trackedVote holds the order in which a vote was first shown, and its last known state.
type trackedVote struct {
	order int
	state meeting.VoteState
	check votes.ListCheck
}

func (u *voteUpdates) hasPending() bool { return u.pendingVote != agenda.VoteRef{} }

// track starts tracking a vote when it is first shown.
func (u *voteUpdates) track(v votes.BallotView) {
	if u.tracked == nil {
		u.tracked = map[agenda.VoteRef]trackedVote{}
	}
	if _, ok := u.tracked[v.VoteRef]; !ok {
		u.tracked[v.VoteRef] = trackedVote{len(u.tracked), v.State, v.Check}
	}
}

// update detects what changed in the tracked votes since the last call. If several have an outcome, the latest vote
// becomes pending.
func (u *voteUpdates) update(actions BallotActions) {
	newest := -1
	for at, p := range u.tracked {
		v, ok := actions.Ballot(at)
		if !ok || v.State == p.state && v.Check == p.check {
			continue
		}
		ended := v.State != p.state && (v.State == meeting.Announced || v.State == meeting.Cancelled)
		wrong := v.Check != p.check && (v.Check == votes.ListMissing || v.Check == votes.ListInvalid)
		u.tracked[at] = trackedVote{p.order, v.State, v.Check}
		if (ended || wrong) && p.order > newest {
			newest, u.pendingVote = p.order, at
		}
	}
}

// markSeen clears the pending update of a vote.
func (u *voteUpdates) markSeen(vote agenda.VoteRef) {
	if u.pendingVote == vote {
		u.pendingVote = agenda.VoteRef{}
	}
}
