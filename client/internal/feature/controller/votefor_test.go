//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Only a secretary can enter an oral vote, and it can replace an earlier entry.
func TestCastBallotOnBehalfOfVoter(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	h.openVote()

	agree := poll.Ballot{Marks: []int{0}}
	if err := h.member.Votes.CastBallotFor(h.voteRef, servertest.Chair, agree); device.ErrorCode(err) != string(meeting.NotAllowed) {
		t.Errorf("a delegate votes for another: %q", err)
	}

	h.secretary.waitFor("the vote is open", func() bool { return h.currentVoteRow().CanVoteOnBehalf })
	h.secretary.mustSucceed(h.secretary.Votes.CastBallotFor(h.voteRef, servertest.Delegate, agree))
	h.member.waitFor("his ballot", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return !b.MayVote
	})
	h.secretary.mustSucceed(h.secretary.Votes.CastBallotFor(h.voteRef, servertest.Delegate, poll.Ballot{Marks: []int{1}}))
	h.secretary.waitFor("the corrected entry", func() bool {
		row := h.currentVoteRow()
		return len(row.EnteredBallots) == 1 && row.EnteredBallots[0].Choice.Key == row.Choices[1].Label.Key
	})
}
