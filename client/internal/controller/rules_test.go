//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/roster"
)

func TestRulesTravelToTheVote(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
	rule := roster.Rule{Name: "Quy chế làm việc", Source: "Quyết định số 12/QĐ-UBND", Date: "2026-09-05", Base: roster.OfMembers,
		Need: roster.Share{Num: 2, Den: 3}, Tie: roster.TieLost, StandIns: true}
	answered := make(chan string, 1)
	h.desk.SetRule(rule, func(code string) { answered <- code })
	h.desk.ok(<-answered)
	h.memb.until("everybody knows the rule", func() bool { return len(h.memb.Rules().Own) == 1 })
	h.desk.until("the desk, too", func() bool { return len(h.desk.Rules().Own) == 1 })
	own := h.desk.Rules().Own[0].Rule
	if !h.desk.Rules().CanEdit || h.memb.Rules().CanEdit || own.Version != 1 {
		t.Errorf("%+v", h.desk.Rules())
	}
	f, _ := h.desk.VoteForm(h.at)
	f.Rule = own.ID
	h.desk.ok(h.desk.PrepareVote(h.id, h.at.Item, h.at.Vote, f))
	h.desk.RemoveRule(own.ID, func(code string) { answered <- code })
	h.desk.ok(<-answered)
	h.desk.until("the rule is gone", func() bool { return len(h.desk.Rules().Own) == 0 })
	h.desk.until("the vote keeps it", func() bool { f, _ := h.desk.VoteForm(h.at); return f.Rule == own.ID && f.Frozen.Version == 1 })
	f, _ = h.desk.VoteForm(h.at)
	f.Question = "Thông qua nội dung?"
	h.desk.ok(h.desk.PrepareVote(h.id, h.at.Item, h.at.Vote, f))
	h.memb.until("also when it is changed", func() bool {
		v, _ := h.memb.Seen().Meetings[h.id].Contents[h.at.Item].FindVote(h.at.Vote)
		return v.Plan.Question == f.Question && v.Plan.Poll.Rule.Confirmed && v.Plan.Poll.Rule.Set == string(own.ID)
	})
}
