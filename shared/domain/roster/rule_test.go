package roster

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func sampleCustomRule() Rule {
	return Rule{
		ID:     "r-1",
		Name:   "Quy chế làm việc",
		Source: "Quyết định số 12/2026/QĐ-UBND",
		Date:   "2026-09-05",
		Base:   VoteBaseAllMembers,
		Need:   Fraction{Num: 1, Den: 2, More: true},
		Tie:    TieChairmanDecides,
		Quorum: Fraction{Num: 2, Den: 3},
	}
}

// stateWithAdmin returns a roster with one administrator.
func stateWithAdmin() State {
	return State{People: map[PersonID]Person{"s": {ID: "s", Admin: true}, "p": {ID: "p"}}}
}

func mustApply(t *testing.T, s State, c Command) State {
	t.Helper()
	events, err := Decide(s, Actor{Person: "s"}, c)
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range events {
		raw, err := EncodeEvent(e)
		if err != nil {
			t.Fatal(err)
		}
		if e, err = DecodeEvent(raw); err != nil {
			t.Fatal(err)
		}
		s = Apply(s, e)
	}

	return s
}

func refusalCodeOf(err error) string {
	var r *Refusal
	if errors.As(err, &r) {
		return r.Code + " " + r.What
	}
	return ""
}

func TestRulesAreVersionedAndIdempotent(t *testing.T) {
	s := mustApply(t, stateWithAdmin(), SetRule{sampleCustomRule()})
	if s.VotingRules["r-1"].Version != 1 {
		t.Fatalf("%+v", s.VotingRules)
	}
	if events, err := Decide(s, Actor{Person: "s"}, SetRule{sampleCustomRule()}); err != nil || len(events) > 0 {
		t.Errorf("the second time: %v, %v", events, err)
	}

	next := s.VotingRules["r-1"]
	next.Name = "Quy chế làm việc (sửa đổi)"

	later := mustApply(t, s, SetRule{next})
	if later.VotingRules["r-1"].Version != 2 || s.VotingRules["r-1"].Version != 1 {
		t.Errorf("%+v, %+v", later.VotingRules, s.VotingRules)
	}

	old := sampleCustomRule()
	old.Name = "Khác"
	old.Version = 1
	if _, err := Decide(later, Actor{Person: "s"}, SetRule{old}); refusalCodeOf(err) != "id_already_used rule.version" {
		t.Errorf("a change of what was changed meanwhile: %v", err)
	}

	gone := mustApply(t, later, RemoveRule{"r-1"})
	if len(gone.VotingRules) > 0 || len(later.VotingRules) != 1 {
		t.Error("it is still there, or the state of before is changed")
	}
	if events, err := Decide(gone, Actor{Person: "s"}, RemoveRule{"r-1"}); err != nil || len(events) > 0 {
		t.Errorf("removed twice: %v, %v", events, err)
	}

	raw, err := later.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := Restore(raw); err != nil || again.VotingRules["r-1"] != later.VotingRules["r-1"] {
		t.Errorf("restored %+v, %v", again, err)
	}
}

func TestOnlyAdminsEditRules(t *testing.T) {
	for _, c := range []Command{SetRule{sampleCustomRule()}, RemoveRule{"r-1"}} {
		if _, err := Decide(stateWithAdmin(), Actor{Person: "p"}, c); refusalCodeOf(err) == "" {
			t.Errorf("%T by anybody", c)
		}
	}
}

func TestRuleLimits(t *testing.T) {
	for what, change := range map[string]func(*Rule){
		"rule.id":     func(r *Rule) { r.ID = RuleID(strings.Repeat("a", 41)) },
		"rule.name":   func(r *Rule) { r.Name = " " },
		"rule.source": func(r *Rule) { r.Source = strings.Repeat("a", MaxRuleSource+1) },
		"rule.date":   func(r *Rule) { r.Date = "2026-13-01" },
		"rule.base":   func(r *Rule) { r.Base = "all" },
		"rule.need":   func(r *Rule) { r.Need = Fraction{Num: 3, Den: 2} },
		"rule.quorum": func(r *Rule) { r.Quorum = Fraction{Num: -1, Den: 3} },
		"rule.tie":    func(r *Rule) { r.Tie = "coin" },
	} {
		r := sampleCustomRule()
		change(&r)
		if _, err := Decide(stateWithAdmin(), Actor{Person: "s"}, SetRule{r}); refusalCodeOf(err) != "invalid "+what {
			t.Errorf("%s: %v", what, err)
		}
	}

	for _, share := range []Fraction{{}, {Num: 1}, {Num: 1, Den: 1, More: true}, {Num: 1, Den: 1001}} {
		r := sampleCustomRule()
		r.Need = share
		if _, err := Decide(stateWithAdmin(), Actor{Person: "s"}, SetRule{r}); refusalCodeOf(err) != "invalid rule.need" {
			t.Errorf("%+v: %v", share, err)
		}
	}

	s := stateWithAdmin()
	for i := range MaxRules {
		r := sampleCustomRule()
		r.ID = RuleID(fmt.Sprint("r", i))
		s = mustApply(t, s, SetRule{r})
	}

	if _, err := Decide(s, Actor{Person: "s"}, SetRule{sampleCustomRule()}); refusalCodeOf(err) != "too_many rules" {
		t.Errorf("one too many: %v", err)
	}
}
