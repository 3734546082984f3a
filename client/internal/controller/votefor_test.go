//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/feature/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Only a secretary can enter an oral vote, and it cannot replace a ballot already cast.
func TestCastBallotFor(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
	h.open()
	agree := poll.Ballot{Marks: []int{0}}
	if code := h.member.CastBallotFor(h.at, servertest.Chair, agree); code != string(meeting.NotAllowed) {
		t.Errorf("a delegate votes for another: %q", code)
	}
	h.secretary.waitFor("the vote is open", func() bool { return h.row().CanVoteFor })
	h.secretary.mustSucceed(h.secretary.CastBallotFor(h.at, servertest.Delegate, agree))
	h.member.waitFor("his ballot", func() bool { b, _ := h.member.Ballot(h.at); return !b.MayVote })
	if code := h.secretary.CastBallotFor(h.at, servertest.Delegate, poll.Ballot{Marks: []int{1}}); code != string(meeting.Exists) {
		t.Errorf("a second one: %q", code)
	}
}
