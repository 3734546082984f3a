//go:build !js

package votes

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

func TestVotesInAdvanceAreNotPrepared(t *testing.T) {
	f := VoteForm{Question: "Cho ý kiến?", Template: meeting.TemplateWrittenOpinions, Mode: poll.NamesShownAfterResult}
	if _, ok := f.buildPlan(); ok {
		t.Error("the template is still accepted")
	}
}

func committeeRule() roster.Rule {
	return roster.Rule{
		ID:       "r-1",
		Version:  1,
		Name:     "Quy chế làm việc",
		Source:   "Quyết định số 12/QĐ-UBND",
		Date:     "2026-09-05",
		Base:     roster.VoteBaseAllMembers,
		Need:     roster.Fraction{Num: 2, Den: 3},
		Tie:      roster.TieFails,
		StandIns: true,
	}
}

func TestVoteKeepsCopyOfItsRule(t *testing.T) {
	f := VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive}
	plan, _ := f.buildPlan()
	rules := map[roster.RuleID]roster.Rule{"r-1": committeeRule()}
	got, ok := withRule(plan, "r-1", rules, poll.Rule{})

	want := poll.Rule{
		Set:       "r-1",
		Version:   1,
		Source:    "Quy chế làm việc (Quyết định số 12/QĐ-UBND)",
		Date:      "2026-09-05",
		Confirmed: true,
		Base:      poll.OfMembers,
		Need:      poll.RequiredFraction{Num: 2, Den: 3},
		Tie:       poll.TieFails,
		StandIns:  true,
	}
	if !ok || !got.Poll.Rule.Equal(want) {
		t.Errorf("%t, %+v", ok, got.Poll.Rule)
	}

	if _, what := got.Poll.Normalize(); what != "" {
		t.Errorf("the server refuses %s", what)
	}

	changed := committeeRule()
	changed.Version, changed.Need.Num = 2, 1
	if next, _ := withRule(plan, "r-1", map[roster.RuleID]roster.Rule{"r-1": changed}, want); next.Poll.Rule.Version != 2 {
		t.Error("a vote prepared again keeps the old rule")
	}
	if kept, ok := withRule(plan, "r-1", nil, want); !ok || !kept.Poll.Rule.Equal(want) {
		t.Errorf("without the rule in the room: %t, %+v", ok, kept.Poll.Rule)
	}
	if _, ok := withRule(plan, "r-2", nil, want); ok {
		t.Error("an unknown rule was accepted")
	}
}

func TestCustomRuleAppliesToElection(t *testing.T) {
	f := VoteForm{Question: "Bầu?", Template: meeting.TemplateElection, Mode: poll.Secret, Options: []string{"A", "B", "C"}, Seats: 2}
	plan, _ := f.buildPlan()
	got, ok := withRule(plan, "r-1", map[roster.RuleID]roster.Rule{"r-1": committeeRule()}, poll.Rule{})
	r := got.Poll.Rule
	if _, what := got.Poll.Normalize(); !ok || what != "" || !r.Plurality || r.Seats != 2 || r.Tie != poll.TieUndecided {
		t.Errorf("%t, %q, %+v", ok, what, r)
	}
}
