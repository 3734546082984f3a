//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/voting"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// Somebody says his vote aloud: the secretary enters it, nobody else can, and it takes no ballot's place that was sent.
func TestABallotThatIsSaidAloud(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
	h.open()
	agree := poll.Ballot{Marks: []int{0}}
	if code := h.memb.CastFor(h.at, servertest.Chair, agree); code != string(meeting.NotAllowed) {
		t.Errorf("a delegate votes for another: %q", code)
	}
	h.desk.until("the vote is open", func() bool { return h.row().CanVoteFor })
	h.desk.ok(h.desk.CastFor(h.at, servertest.Delegate, agree))
	h.memb.until("his ballot", func() bool { b, _ := h.memb.Ballot(h.at); return !b.MayVote })
	if code := h.desk.CastFor(h.at, servertest.Delegate, poll.Ballot{Marks: []int{1}}); code != string(meeting.Exists) {
		t.Errorf("a second one: %q", code)
	}
}
