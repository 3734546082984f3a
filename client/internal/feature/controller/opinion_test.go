//go:build !js

package controller

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/poll"
)

// findVoteInAgenda finds a vote in a device's agenda view.
func findVoteInAgenda(d *testDevice, ref agenda.VoteRef) (agenda.ItemVote, bool) {
	for _, i := range d.Agenda.Meeting(ref.Meeting).Items {
		for _, v := range i.Votes {
			if v.VoteRef == ref {
				return v, true
			}
		}
	}
	return agenda.ItemVote{}, false
}

func countPendingOpinions(d *testDevice, meetingID string) int {
	return len(slices.DeleteFunc(d.Owed.InMeetings(), func(o obligation.Obligation) bool {
		return o.Kind != obligation.AdvanceVote || o.Meeting != meetingID
	}))
}

func TestVoteInAdvance(t *testing.T) {
	deadline := time.Now().Add(72 * time.Hour).Truncate(time.Minute)
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	h.voteRef.Vote = "advance"

	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Cho ý kiến dự thảo?"
	plan.Until = deadline
	h.secretary.mustSucceed(h.secretary.Device.Submit(h.id, meeting.PrepareVote{Item: h.item, Vote: h.voteRef.Vote, Plan: plan}))
	if r := h.currentVoteRow(); r.CanShowQuestion || r.CanOpen || r.CanEdit || !r.CanRemove {
		t.Errorf("prepared: %+v", r)
	}
	if _, ok := findVoteInAgenda(h.member, h.voteRef); ok {
		t.Error("the vote is on the agenda before it was opened")
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.OpenVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.member.waitFor("the agenda asks", func() bool {
		v, _ := findVoteInAgenda(h.member, h.voteRef)
		return v.NeedsOpinion && v.Deadline.Equal(deadline)
	})
	h.member.waitFor("the meetings tell", func() bool { return countPendingOpinions(h.member, h.id) == 1 })
	h.secretary.waitFor("all are waited for", func() bool { return len(h.currentVoteRow().NotYetVoted) == 2 })
	h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{1}, Remark: "Chưa rõ nguồn vốn"}))
	h.member.waitFor("answered", func() bool {
		v, _ := findVoteInAgenda(h.member, h.voteRef)
		return v.UserGaveOpinion && !v.NeedsOpinion && countPendingOpinions(h.member, h.id) == 0
	})
	h.secretary.waitFor("turnout", func() bool { return h.currentVoteRow().VotedCount == 1 && len(h.currentVoteRow().NotYetVoted) == 1 })
	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CloseVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.secretary.waitFor("the count", func() bool { return h.currentVoteRow().Result != nil })

	if r := h.currentVoteRow().Result; len(r.NamedBallots) != 1 ||
		r.NamedBallots[0].Remark != "Chưa rõ nguồn vốn" ||
		h.currentVoteRow().ResultIsPublic {
		t.Errorf("the secretary's summary is %+v", r)
	}

	if b, _ := h.chair.Votes.Ballot(h.voteRef); b.Result != nil {
		t.Errorf("a voter sees %+v before the announcement", b.Result)
	}

	h.member.waitFor("it is over", func() bool {
		_, ok := findVoteInAgenda(h.member, h.voteRef)
		return !ok
	})
	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.AnnounceVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.chair.waitFor("the result on the agenda", func() bool {
		v, _ := findVoteInAgenda(h.chair, h.voteRef)
		return v.ResultAnnounced && v.Verdict == poll.Failed && !v.ResultText.Empty()
	})

	got := h.waitForResult(h.chair)
	if len(got.NamedBallots) != 1 || got.NamedBallots[0].Remark != "Chưa rõ nguồn vốn" || got.OptionResults[1].VoteCount != 1 {
		t.Errorf("the summary is %+v", got)
	}
}

func TestAgendaShowsAnnouncedResults(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	h.member.waitFor("the prepared vote", func() bool {
		v, _ := findVoteInAgenda(h.member, h.voteRef)
		return v.IsUndecided
	})
	h.openVote()
	h.castBallot(h.member, 0)
	h.castBallot(h.chair, 0)
	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CloseVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.secretary.waitFor("counted", func() bool { return h.currentVoteRow().Result != nil })
	h.member.waitFor("closed", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return b.State == meeting.Tallied
	})
	if v, _ := findVoteInAgenda(h.member, h.voteRef); !v.IsUndecided || v.Verdict != "" || !v.ResultText.Empty() {
		t.Error("the result is shown before it was announced")
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.AnnounceVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.member.waitFor("announced", func() bool {
		v, _ := findVoteInAgenda(h.member, h.voteRef)
		return v.ResultAnnounced && v.Verdict == poll.Passed
	})
	if countPendingOpinions(h.member, h.id) != 0 {
		t.Error("an announced result asks for an opinion")
	}
}
