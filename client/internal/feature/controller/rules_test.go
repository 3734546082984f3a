//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestCustomRuleAppliesToVote(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	rule := roster.Rule{
		ID:       "working-rules",
		Name:     "Quy chế làm việc",
		Source:   "Quyết định số 12/QĐ-UBND",
		Date:     "2026-09-05",
		Base:     roster.VoteBaseAllMembers,
		Need:     roster.Fraction{Num: 2, Den: 3},
		Tie:      roster.TieFails,
		StandIns: true,
	}

	answered := make(chan error, 1)
	h.secretary.Device.Send(protocol.SaveVotingRule.With(rule, string(rule.ID)).Call, nil, func(err error) { answered <- err })
	h.secretary.mustSucceed(<-answered)
	h.member.waitFor("everybody knows the rule", func() bool { return len(h.member.RoomAdmin.Rules().CustomRules) == 1 })
	h.secretary.waitFor("the desk, too", func() bool { return len(h.secretary.RoomAdmin.Rules().CustomRules) == 1 })

	own := h.secretary.RoomAdmin.Rules().CustomRules[0].Rule
	if !h.secretary.RoomAdmin.Rules().CanEdit || h.member.RoomAdmin.Rules().CanEdit || own.Version != 1 {
		t.Errorf("%+v", h.secretary.RoomAdmin.Rules())
	}

	f, _ := h.secretary.Votes.VoteForm(h.voteRef)
	f.Rule = own.ID
	h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.voteRef.Item, h.voteRef.Vote, f))
	h.secretary.RoomAdmin.RemoveRule(own.ID, func(err error) { answered <- err })
	h.secretary.mustSucceed(<-answered)
	h.secretary.waitFor("the rule is gone", func() bool { return len(h.secretary.RoomAdmin.Rules().CustomRules) == 0 })
	h.secretary.waitFor("the vote keeps it", func() bool {
		f, _ := h.secretary.Votes.VoteForm(h.voteRef)
		return f.Rule == own.ID && f.SavedRule.Version == 1
	})
	f, _ = h.secretary.Votes.VoteForm(h.voteRef)
	f.Question = "Thông qua nội dung?"
	h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.voteRef.Item, h.voteRef.Vote, f))
	h.member.waitFor("also when it is changed", func() bool {
		v, _ := h.member.Device.SessionView().Meetings[h.id].Contents[h.voteRef.Item].FindVote(h.voteRef.Vote)
		return v.Plan.Question == f.Question && v.Plan.Poll.Rule.Confirmed && v.Plan.Poll.Rule.Set == string(own.ID)
	})
}
