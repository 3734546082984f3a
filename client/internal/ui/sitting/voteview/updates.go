package voteview

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/meeting"
)

// voteOutcomeTracker tracks the outcomes of the votes that the user has seen. It keeps only the newest unseen outcome.
// Older results are available from the agenda.
type voteOutcomeTracker struct {
	voteWithUnseenUpdate agenda.VoteRef
	trackedVotes         map[agenda.VoteRef]trackedVote
}

// trackedVote holds the order in which a vote was first shown, and its last known state.
type trackedVote struct {
	firstShownOrder int
	state           meeting.VoteState
	ballotListCheck votes.BallotListCheck
}

func (u *voteOutcomeTracker) hasUnseenUpdate() bool {
	return u.voteWithUnseenUpdate != agenda.VoteRef{}
}

// track starts tracking a vote when it is first shown.
func (u *voteOutcomeTracker) track(v votes.BallotView) {
	if u.trackedVotes == nil {
		u.trackedVotes = map[agenda.VoteRef]trackedVote{}
	}
	if _, ok := u.trackedVotes[v.VoteRef]; !ok {
		u.trackedVotes[v.VoteRef] = trackedVote{
			firstShownOrder: len(u.trackedVotes),
			state:           v.State,
			ballotListCheck: v.BallotListCheck,
		}
	}
}

// update detects what changed in the tracked votes since the last call. If several have an outcome, the latest vote
// becomes pending.
func (u *voteOutcomeTracker) update(actions *votes.Service) {
	newest := -1
	for at, p := range u.trackedVotes {
		v, ok := actions.Ballot(at)
		if !ok || (v.State == p.state && v.BallotListCheck == p.ballotListCheck) {
			continue
		}

		ended := v.State != p.state && (v.State == meeting.Announced || v.State.IsVoid())
		wrong := v.BallotListCheck != p.ballotListCheck && hasWrongBallotList(v)
		u.trackedVotes[at] = trackedVote{firstShownOrder: p.firstShownOrder, state: v.State, ballotListCheck: v.BallotListCheck}

		if (ended || wrong) && p.firstShownOrder > newest {
			newest = p.firstShownOrder
			u.voteWithUnseenUpdate = at
		}
	}
}

// markSeen clears the pending update of a vote.
func (u *voteOutcomeTracker) markSeen(vote agenda.VoteRef) {
	if u.voteWithUnseenUpdate == vote {
		u.voteWithUnseenUpdate = agenda.VoteRef{}
	}
}
