package engine

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// The server looks up a vote's key before it executes the command that opens the vote. If the vote is changed to secret
// between these two steps, the command has no key. The vote must then not open.
func TestSecretVoteIsNotOpenedWithoutKey(t *testing.T) {
	for _, c := range []struct {
		mode    poll.Mode
		state   meeting.VoteState
		cmd     meeting.Command
		refused bool
	}{
		{poll.Secret, meeting.Prepared, meeting.OpenVote{Item: "i", Vote: "v"}, true},
		{poll.Secret, meeting.QuestionDisplayed, meeting.OpenVote{Item: "i", Vote: "v"}, true},
		{poll.Secret, meeting.AcceptingBallots, meeting.OpenVote{Item: "i", Vote: "v"}, false}, // already open, with a key
		{poll.Secret, meeting.Prepared, meeting.OpenVote{Item: "i", Vote: "v", Key: "key"}, false},
		{poll.NamesShownAfterResult, meeting.Prepared, meeting.OpenVote{Item: "i", Vote: "v"}, false},
		{poll.Secret, meeting.Prepared, meeting.OpenVote{Item: "i", Vote: "none"}, false}, // for Decide to refuse
		{poll.Secret, meeting.Prepared, meeting.PoseVote{Item: "i", Vote: "v"}, false},
	} {
		l := &MeetingActor{}
		v := meeting.Voting{ID: "v", State: c.state, Plan: meeting.VotePlan{Poll: poll.Poll{Mode: c.mode}}}
		l.batch.state.Contents = map[meeting.ItemID]meeting.Content{"i": {Votes: []meeting.Voting{v}}}
		if got := l.refuseSecretVoteWithoutKey(c.cmd); (got != nil) != c.refused {
			t.Errorf("%s of a vote that is %s and %s: %v", c.cmd.Kind(), c.mode, c.state, got)
		}
	}
}

// Only the ballot box may supply a vote's key. The server ignores a key from the client even for a non-secret vote,
// because the vote may become secret before the command is executed.
func TestClientVoteKeyIsIgnored(t *testing.T) {
	v := meeting.Voting{ID: "v", State: meeting.Prepared, Plan: meeting.VotePlan{Poll: poll.Poll{Mode: poll.NamesShownAfterResult}}}
	l := &MeetingActor{id: "m", inbox: make(chan request)}
	l.state.Items = map[meeting.ItemID]meeting.AgendaItem{"i": {ID: "i"}}
	l.state.Contents = map[meeting.ItemID]meeting.Content{"i": {Votes: []meeting.Voting{v}}}
	go func() { (<-l.inbox).handle(l) }()
	h := &Registry{}

	got, err := h.fillSecretVoteKey(t.Context(), l, meeting.OpenVote{Item: "i", Vote: "v", Key: "forged"}, "head")
	if err != nil || got.Key != "" || got.Vote != "v" {
		t.Errorf("%+v, %v", got, err)
	}
}
