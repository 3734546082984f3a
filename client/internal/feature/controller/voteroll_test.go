//go:build !js

package controller

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

func TestConnectedMemberVotesOnlyAfterCheckingIn(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.mark(servertest.Delegate, attendance.Left)
	h.secretary.waitFor("the member is connected", func() bool {
		all, _ := device.Fetch(h.secretary.Device.CurrentLogin(), protocol.ListConnectedPeople.At(h.id))
		return slices.Contains(all.People, servertest.Delegate)
	})
	if got := h.currentVoteRow().CannotPassReason.Key; got != "vote.result.no_quorum" {
		t.Errorf("warning before the opening = %q", got)
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.id, meeting.OpenVote{Item: h.item, Vote: h.voteRef.Vote}))
	h.member.waitFor("the request to check in", func() bool {
		all := h.member.Votes.ActiveBallots()
		return len(all) == 1 && !all[0].MayVote && all[0].Obstacle == meeting.NotPresent
	})
	h.member.mustSucceed(h.member.Votes.CheckIn(h.id))
	h.member.waitFor("the ballot", func() bool { return h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{0}}) == nil })
	h.member.waitFor("the receipt", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return b.BallotState == votes.BallotCounted
	})
}

func TestVoteRowReportsAnAbsentTellerAndARecusal(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	if got := h.currentVoteRow().Obstacle; got != "" {
		t.Errorf("obstacle at the start = %q", got)
	}

	for _, c := range []meeting.Command{
		meeting.AppointTellers{Item: h.item, Vote: h.voteRef.Vote, People: []meeting.PersonID{servertest.Delegate}},
		meeting.DeclareRecusal{Item: h.item, Person: servertest.Delegate, Reason: "Có người thân"},
	} {
		h.secretary.mustSucceed(h.secretary.Device.Submit(h.id, c))
	}

	h.mark(servertest.Delegate, attendance.Left)
	if r := h.currentVoteRow(); r.Obstacle != meeting.TellerIneligible || len(r.RecusedNames) != 1 {
		t.Errorf("obstacle %q, recused %q", r.Obstacle, r.RecusedNames)
	}
}

func TestCandidateIsNotOfferedAsTeller(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	all := h.secretary.Votes.PossibleTellers(h.voteRef)
	election := votes.VoteForm{
		Question: "Bầu",
		Template: meeting.TemplateElection,
		Mode:     poll.Secret,
		Seats:    1,
		Options:  []string{all[0].Name, "Vũ Hà"},
	}

	h.voteRef.Vote = "election"
	h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.item, h.voteRef.Vote, election))
	if got := h.secretary.Votes.PossibleTellers(h.voteRef); !slices.Equal(got, all[1:]) {
		t.Errorf("offered %v of %v", got, all)
	}
}
