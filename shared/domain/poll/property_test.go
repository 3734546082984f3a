package poll_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/poll"
)

// genPoll generates a valid poll.
func genPoll(t *rapid.T, modes ...poll.Mode) poll.Poll {
	p := poll.Poll{
		Method: rapid.SampledFrom([]poll.Method{poll.Approve, poll.ChooseOne, poll.ChooseMany, poll.Grade}).Draw(t, "method"),
		Mode:   rapid.SampledFrom(modes).Draw(t, "mode"),
	}
	share := func(name string) poll.RequiredFraction {
		den := rapid.IntRange(2, 7).Draw(t, name)
		return poll.RequiredFraction{Num: rapid.IntRange(1, den-1).Draw(t, name), Den: den, More: rapid.Bool().Draw(t, name)}
	}

	p.Rule = poll.Rule{Set: poll.RuleSetCustom, Plurality: rapid.Bool().Draw(t, "most")}
	if rapid.Bool().Draw(t, "need") {
		p.Rule.Need = share("need")
		p.Rule.Base = rapid.SampledFrom([]poll.MajorityBase{poll.OfMembers, poll.OfPresent, poll.OfBallotsCast}).Draw(t, "base")
	}

	if rapid.Bool().Draw(t, "quorum") {
		p.Rule.Quorum = share("quorum")
	}

	n := rapid.IntRange(2, 6).Draw(t, "options")
	for i := range n {
		p.Options = append(p.Options, poll.Option{Label: fmt.Sprint("Phương án ", i)})
	}

	switch p.Method {
	case poll.Approve:
		p.Options = poll.StandardAnswers(poll.AnswerSetLaw, false)
		p.Rule.Tie = rapid.SampledFrom([]poll.TieRule{poll.TieUndecided, poll.TieChairmanDecides, poll.TieFails}).Draw(t, "tie")
	case poll.ChooseMany:
		p.MaxChoices = rapid.IntRange(1, n).Draw(t, "picks")
		p.Rule.Seats = rapid.IntRange(1, n).Draw(t, "seats")
	case poll.Grade:
		p.Grades = poll.ConfidenceGrades()
	}

	p, field := p.Normalize()
	if field != "" {
		t.Fatalf("%s of %+v", field, p)
	}

	return p
}

func genBallot(t *rapid.T, p poll.Poll) poll.Ballot {
	b := poll.Ballot{Marks: []int{}}
	switch p.Method {
	case poll.ChooseMany:
		all := rapid.Permutation(slices.Collect(maps.Keys(indexSet(len(p.Options))))).Draw(t, "picks")
		b.Marks = append(b.Marks, all[:rapid.IntRange(0, p.MaxChoices).Draw(t, "n")]...)
		slices.Sort(b.Marks)
	case poll.Grade:
		for range p.Options {
			b.Marks = append(b.Marks, rapid.IntRange(0, len(p.Grades)-1).Draw(t, "grade"))
		}
	default:
		b.Marks = append(b.Marks, rapid.IntRange(0, len(p.Options)-1).Draw(t, "mark"))
	}

	return b
}

func indexSet(n int) map[int]bool {
	m := map[int]bool{}
	for i := range n {
		m[i] = true
	}
	return m
}

// genVotes generates ballots from people who are present and from one person who is not on the roll.
func genVotes(t *rapid.T, p poll.Poll, roll poll.VoterRoll) poll.Votes {
	v := poll.Votes{Named: map[poll.PersonID]poll.Ballot{}}
	for _, who := range append(roll.Present(), "stranger") {
		if !rapid.Bool().Draw(t, "votes") {
			continue
		}

		b := genBallot(t, p)
		if p.Mode == poll.Secret {
			if who != "stranger" {
				v.Secret = append(v.Secret, b)
				v.BallotsIssued++
			}
			continue
		}

		v.Named[who] = b
	}

	return v
}

func genVoterRoll(t *rapid.T) poll.VoterRoll {
	n := rapid.IntRange(0, 9).Draw(t, "members")
	return newVoterRoll(n, rapid.IntRange(0, n).Draw(t, "absent"))
}

var disclosureModes = []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult, poll.Secret}

func TestEveryBallotCountsOnce(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		p := genPoll(rt, disclosureModes...)
		roll := genVoterRoll(rt)
		votes := genVotes(rt, p, roll)
		r := poll.Tally(p, roll, votes)

		legal := slices.Clone(votes.Secret)
		for who, b := range votes.Named {
			if roll.MayVote(who) {
				legal = append(legal, b)
			}
		}

		if r.Cast != len(legal) || r.Cast+r.InvalidBallots != len(votes.Secret)+len(votes.Named) {
			rt.Fatalf("%d ballots, counted %d, refused %d", len(legal), r.Cast, r.InvalidBallots)
		}
		if r.Cast+r.NotVoted+r.Absent != r.Voters {
			rt.Fatalf("%d cast, %d silent, %d absent of %d", r.Cast, r.NotVoted, r.Absent, r.Voters)
		}

		for i, o := range r.Options {
			want := 0
			grades := make([]int, len(p.Grades))
			for _, b := range legal {
				if p.Method == poll.Grade {
					grades[b.Marks[i]]++
				} else if slices.Contains(b.Marks, i) {
					want++
				}
			}

			if o.Count != want || (p.Method == poll.Grade && !slices.Equal(o.Grades, grades)) {
				rt.Fatalf("option %d: %+v, want %d %v", i, o, want, grades)
			}
		}
	})
}

func TestTallyIgnoresBallotOrder(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		p := genPoll(rt, poll.Secret)
		roll := genVoterRoll(rt)
		votes := genVotes(rt, p, roll)
		want := fmt.Sprintf("%+v", poll.Tally(p, roll, votes))
		votes.Secret = slices.Clone(votes.Secret)
		rand.Shuffle(len(votes.Secret), func(i, j int) { votes.Secret[i], votes.Secret[j] = votes.Secret[j], votes.Secret[i] })
		if got := fmt.Sprintf("%+v", poll.Tally(p, roll, votes)); got != want {
			rt.Fatalf("%s\n%s", want, got)
		}
	})
}

func TestChangingOneBallotAffectsOnlyItsMarks(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		p := genPoll(rt, poll.NamesShownLive, poll.NamesShownAfterResult)
		roll := genVoterRoll(rt)
		votes := genVotes(rt, p, roll)
		if roll.CountVotersPresent() == 0 {
			return
		}

		who := rapid.SampledFrom(roll.Present()).Draw(rt, "who")
		before := poll.Tally(p, roll, votes)
		old, had := votes.Named[who]
		next := genBallot(rt, p)
		votes.Named = maps.Clone(votes.Named)
		votes.Named[who] = next

		after := poll.Tally(p, roll, votes)
		for i := range p.Options {
			diff := after.Options[i].Count - before.Options[i].Count
			want := 0
			if p.Method != poll.Grade {
				want = boolToInt(slices.Contains(next.Marks, i)) - boolToInt(had && slices.Contains(old.Marks, i))
			}
			if diff != want {
				rt.Fatalf("option %d moved by %d, want %d", i, diff, want)
			}
		}

		if after.Cast-before.Cast != boolToInt(!had) {
			rt.Fatalf("%d ballots, then %d", before.Cast, after.Cast)
		}
	})
}

func boolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// One more vote in favour never makes a passed vote fail, provided that the total from which the majority is computed
// stays fixed. The only exception is the Chairman's tie-break, which the law prescribes.
func TestTallyIsMonotonic(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		p := approvalPoll(rt, poll.RuleSetCouncil, poll.NamesShownLive)
		roll := genVoterRoll(rt)
		votes := genVotes(rt, p, roll)
		if roll.CountVotersPresent() == 0 || poll.Tally(p, roll, votes).Verdict != poll.Passed {
			return
		}
		votes.Named[rapid.SampledFrom(roll.Present()).Draw(rt, "who")] = poll.Ballot{Marks: []int{0}}
		if r := poll.Tally(p, roll, votes); r.Verdict != poll.Passed {
			rt.Fatalf("%+v", r)
		}
	})
}

func TestResultSurvivesJSON(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		p := genPoll(rt, disclosureModes...)
		roll := genVoterRoll(rt)
		r := poll.Tally(p, roll, genVotes(rt, p, roll))

		data, err := json.Marshal(r)
		if err != nil {
			rt.Fatal(err)
		}

		var back poll.Result
		if err := json.Unmarshal(data, &back); err != nil || fmt.Sprintf("%+v", back) != fmt.Sprintf("%+v", r) {
			rt.Fatalf("%v\n%+v\n%+v", err, r, back)
		}
	})
}

func TestInvalidBallotsAreRefused(t *testing.T) {
	option := func(n int) (out []poll.Option) {
		for range n {
			out = append(out, poll.Option{Label: "X"})
		}
		return out
	}

	own := poll.Rule{Set: poll.RuleSetCustom, Plurality: true}
	approve := poll.Poll{
		Method:  poll.Approve,
		Mode:    poll.NamesShownLive,
		Options: poll.StandardAnswers(poll.AnswerSetOpinion, true),
		Rule:    own,
	}

	some := poll.Poll{Method: poll.ChooseMany, Mode: poll.NamesShownLive, Options: option(5), MaxChoices: 2, Rule: own}
	grade := poll.Poll{
		Method:  poll.Grade,
		Mode:    poll.NamesShownLive,
		Options: option(2),
		Grades:  poll.ConfidenceGrades(),
		Rule:    poll.Rule{Set: poll.RuleSetCustom},
	}

	for _, c := range []struct {
		p     poll.Poll
		b     poll.Ballot
		wrong string
	}{
		{approve, poll.Ballot{Marks: []int{0}}, ""},
		{approve, poll.Ballot{}, "marks"},
		{approve, poll.Ballot{Marks: []int{3}}, "marks"},
		{approve, poll.Ballot{Marks: []int{-1}}, "marks"},
		{approve, poll.Ballot{Marks: []int{0, 1}}, "marks"},
		{approve, poll.Ballot{Marks: []int{1}, Remark: "Chưa rõ nguồn vốn"}, ""},
		{approve, poll.Ballot{Marks: []int{0}, Remark: "Đồng ý"}, "remark"},
		{approve, poll.Ballot{Marks: []int{2}, Remark: strings.Repeat("x", poll.MaxRemarkLen+1)}, "remark"},
		{some, poll.Ballot{}, ""},
		{some, poll.Ballot{Marks: []int{1, 4}}, ""},
		{some, poll.Ballot{Marks: []int{1, 2, 4}}, "marks"}, // one choice too many
		{some, poll.Ballot{Marks: []int{1, 1}}, "marks"},
		{some, poll.Ballot{Marks: []int{4, 1}}, "marks"},
		{some, poll.Ballot{Marks: []int{5}}, "marks"},
		{grade, poll.Ballot{Marks: []int{0, 2}}, ""},
		{grade, poll.Ballot{Marks: []int{0}}, "marks"},
		{grade, poll.Ballot{Marks: []int{0, 3}}, "marks"},
	} {
		p, field := c.p.Normalize()
		if field != "" {
			t.Fatal(field)
		}
		if _, wrong := p.NormalizeBallot(c.b); wrong != c.wrong {
			t.Errorf("%s %+v: %q, want %q", p.Method, c.b, wrong, c.wrong)
		}
	}
}

func TestInvalidPollsAreRefused(t *testing.T) {
	for name, change := range map[string]func(*poll.Poll){
		"method":   func(p *poll.Poll) { p.Method = "shout" },
		"mode":     func(p *poll.Poll) { p.Mode = "hidden" },
		"options":  func(p *poll.Poll) { p.Options = p.Options[:1] },
		"no side":  func(p *poll.Poll) { p.Options[0].Side = "" },
		"odd side": func(p *poll.Poll) { p.Options[0].Side = "up" },
		"nameless": func(p *poll.Poll) { p.Options[0] = poll.Option{Side: poll.For} },
		"501 options": func(p *poll.Poll) {
			p.Method = poll.ChooseOne
			p.Options = slices.Repeat([]poll.Option{{Label: "x"}}, 501)
		},
		"grades": func(p *poll.Poll) { p.Grades = poll.ConfidenceGrades() },
		"most":   func(p *poll.Poll) { p.MaxChoices = 1 },
		"remark": func(p *poll.Poll) {
			p.Mode = poll.Secret
			p.AllowRemarks = true
		},
		"changes": func(p *poll.Poll) {
			p.Mode = poll.Secret
			p.AllowChanges = true
		},
		"asked remark": func(p *poll.Poll) {
			p.Mode = poll.Secret
			p.Options[0].Remark = true
		},
		"no rule":     func(p *poll.Poll) { p.Rule = poll.Rule{} },
		"no base":     func(p *poll.Poll) { p.Rule.Base = "" },
		"odd base":    func(p *poll.Poll) { p.Rule.Base = "wishes" },
		"3 halves":    func(p *poll.Poll) { p.Rule.Need = poll.RequiredFraction{Num: 3, Den: 2} },
		"more than 1": func(p *poll.Poll) { p.Rule.Need = poll.RequiredFraction{Num: 1, Den: 1, More: true} },
		"zero of":     func(p *poll.Poll) { p.Rule.Need = poll.RequiredFraction{Num: 1} },
		"negative":    func(p *poll.Poll) { p.Rule.Need = poll.RequiredFraction{Num: -1, Den: 2} },
		"huge":        func(p *poll.Poll) { p.Rule.Need = poll.RequiredFraction{Num: 1, Den: 1 << 40} },
		"quorum":      func(p *poll.Poll) { p.Rule.Quorum = poll.RequiredFraction{More: true} },
		"tie":         func(p *poll.Poll) { p.Rule.Tie = "coin" },
		"seats":       func(p *poll.Poll) { p.Rule.Seats = 2 },
		"marks": func(p *poll.Poll) {
			p.Rule.Thresholds = []poll.GradeThreshold{{Key: "x", Share: poll.RequiredFraction{Num: 1, Den: 2}}}
		},
		"date": func(p *poll.Poll) { p.Rule.Date = "hôm qua" },
	} {
		p := approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive)
		change(&p)
		if _, field := p.Normalize(); field == "" {
			t.Errorf("%s: accepted %+v", name, p)
		}
	}

	for _, r := range poll.BuiltinRules() {
		if r.Confirmed {
			t.Errorf("%s is confirmed by nobody", r.Set)
		}
	}
}

// Tally must accept arbitrary ballots, such as those from a corrupt file.
func FuzzTally(f *testing.F) {
	f.Add(
		[]byte(`{"method":"grade","options":[{},{}],"grades":[{}]}`),
		[]byte(`{"Named":{"a":{"marks":[9,-4]}},"Secret":[{"marks":null}]}`),
	)

	f.Fuzz(func(t *testing.T, of, with []byte) {
		var p poll.Poll
		var v poll.Votes
		if json.Unmarshal(of, &p) != nil || json.Unmarshal(with, &v) != nil {
			return
		}

		clean, field := p.Normalize()
		if field != "" {
			return
		}
		if v.Manual != nil && v.Manual.Check(clean, newVoterRoll(4, 1)) != "" {
			return
		}

		r := poll.Tally(clean, newVoterRoll(4, 1), v)
		if v.Manual != nil {
			return
		}
		if r.Cast+r.InvalidBallots != len(v.Named) && r.Cast+r.InvalidBallots != len(v.Secret) {
			t.Fatalf("%+v", r)
		}
	})
}
