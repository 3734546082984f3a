package poll_test

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/shared/domain/poll"
)

var moreThanHalf = poll.RequiredFraction{Num: 1, Den: 2, More: true}

// wantPhrase compares a phrase with its expected form, written as key[argument argument] without the "vote." prefix.
func wantPhrase(t *testing.T, p poll.Phrase, want string) {
	t.Helper()
	got := p.Render(func(key string, values ...any) string {
		key = strings.TrimPrefix(key, "vote.")
		if len(values) == 0 {
			return key
		}
		return key + fmt.Sprint(values)
	})
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestApprovalWording(t *testing.T) {
	const share = "share.more_half[base.members]"
	const half = "[tie.half[7 19 unit.members within.agree]]"

	majority := poll.Rule{Base: poll.OfMembers, Need: moreThanHalf}
	plurality := poll.Rule{Plurality: true}
	p := poll.Poll{Method: poll.Approve, Options: poll.StandardAnswers(poll.AnswerSetOpinion, false)}
	for _, c := range []struct {
		rule    poll.Rule
		verdict poll.Verdict
		reason  poll.VerdictReason
		want    string
	}{
		{majority, poll.Passed, poll.Majority, "passed[7 19 unit.members within.agree " + share + "]"},
		{majority, poll.Failed, poll.TooFewVotes, "failed[7 19 unit.members within.agree out_of[10 19] " + share + "]"},
		{majority, poll.Failed, poll.Tied, "failed[7 19 unit.members within.agree out_of[10 19] " + share + "]"},
		{majority, poll.Undecided, poll.Tied, "tied" + half},
		{majority, poll.Passed, poll.ChairmanVotedFor, "chairman_for_confirmed" + half},
		{majority, poll.Failed, poll.ChairmanVotedAgainst, "chairman_against_confirmed" + half},
		{majority, poll.Undecided, poll.TiedSecret, "tied_secret" + half},
		{majority, poll.Undecided, poll.NoQuorum, "no_quorum[16 20 13]"},
		{majority, poll.Undecided, poll.TooManyBallots, "too_many_ballots[17]"},
		{plurality, poll.Passed, poll.Majority, "passed_most[7 5 within.agree]"},
		{plurality, poll.Failed, poll.TooFewVotes, "failed_most[7 5 within.agree]"},
		{poll.Rule{}, poll.NonBinding, "", "non_binding[7 within.agree 5 15]"},
	} {
		// Each number in this result is different, so the test fails if two arguments of a phrase are swapped.
		r := poll.Result{
			Rule:           c.rule,
			Verdict:        c.verdict,
			Reason:         c.reason,
			For:            7,
			Against:        5,
			Cast:           15,
			InvalidBallots: 2,
			Members:        20,
			Present:        16,
			Base:           19,
			Needed:         10,
			Quorum:         13,
		}

		wantPhrase(t, r.VerdictSentence(p), "result."+c.want)
		wantPhrase(t, r.VerdictHeadline(p), "head."+string(c.verdict))
	}

	level := poll.Result{Rule: plurality, Verdict: poll.Failed, Reason: poll.Tied, For: 5, Against: 5}
	wantPhrase(t, level.VerdictSentence(p), "result.tied[tie.level[5 5]]")
	level = poll.Result{Rule: majority, Verdict: poll.Passed, Reason: poll.ChairmanVotedFor, For: 1, Against: 1, Base: 19}
	wantPhrase(t, level.VerdictSentence(p), "result.chairman_for_confirmed[tie.level_clause[1 1]]")
}

func TestElectionWording(t *testing.T) {
	won := []poll.OptionResult{{Count: 9, Won: true}, {Count: 4}, {Count: 8, Won: true}, {Count: 1, Won: true}} // the last has no option
	tied := []poll.OptionResult{{Count: 9, Won: true}, {Count: 4, Tied: true}, {Count: 4, Tied: true}}
	const winners = "result.got[An 9], result.got[Chi 8]"
	for _, c := range []struct {
		result             poll.Result
		headline, sentence string
	}{
		{poll.Result{Verdict: poll.Passed, Options: won}, "elected", "elected[" + winners + "]"},
		{poll.Result{Verdict: poll.Failed, Options: won, Rule: poll.Rule{Seats: 3}}, "not_elected", "elected_some[" + winners + " 3]"},
		{poll.Result{Verdict: poll.Failed, Options: won[:1]}, "not_elected", "elected_some[result.got[An 9] 1]"},
		{poll.Result{Verdict: poll.Failed}, "not_elected", "elected_none"},
		{poll.Result{Verdict: poll.Failed, Needed: 10, Rule: poll.Rule{Base: poll.OfBallotsCast, Need: moreThanHalf}},
			"not_elected", "elected_short[10 share.more_half[base.cast]]"},
		{poll.Result{Verdict: poll.Undecided, Reason: poll.TiedForLastSeat, Options: tied},
			"undecided", "elected_and_tied[result.got[An 9] result.got[Bình 4], result.got[Chi 4]]"},
		{poll.Result{Verdict: poll.NonBinding, Cast: 15}, "non_binding", "noted_options[15]"},
	} {
		for _, method := range []poll.Method{poll.ChooseOne, poll.ChooseMany} {
			p := poll.Poll{Method: method, Options: []poll.Option{{Label: "An"}, {Label: "Bình"}, {Label: "Chi"}}}
			wantPhrase(t, c.result.VerdictHeadline(p), "head."+c.headline)
			wantPhrase(t, c.result.VerdictSentence(p), "result."+c.sentence)
		}
	}
}

func TestShareWording(t *testing.T) {
	for share, want := range map[poll.RequiredFraction]string{
		{}:                           "",
		{Num: 1, Den: 2}:             "share.least_half[base.cast]",
		{Num: 2, Den: 3, More: true}: "share.more_thirds[base.cast]",
		{Num: 1, Den: 3}:             "share.least[1 3 base.cast]",
		{Num: 2, Den: 2}:             "share.least[2 2 base.cast]",
	} {
		wantPhrase(t, share.Phrase(poll.OfBallotsCast), want)
	}
}

func TestRequirementWording(t *testing.T) {
	of := func(b poll.MajorityBase) poll.Rule { return poll.Rule{Base: b, Need: moreThanHalf} }
	for _, c := range []struct {
		method poll.Method
		rule   poll.Rule
		want   string
	}{
		{poll.Grade, of(poll.OfBallotsCast), "grade"},
		{poll.Approve, poll.Rule{}, "nothing"},
		{poll.Approve, poll.Rule{Plurality: true}, "most"},
		{poll.ChooseOne, of(poll.OfMembers), "elect[share.more_half[base.members]]"},
		{poll.Approve, of(poll.OfMembers), "count[out_of[10 19] unit.members Yes share.more_half[base.members]]"},
		{poll.Approve, of(poll.OfPresent), "count[out_of[8 15] unit.present Yes share.more_half[base.present]]"},
		{poll.Approve, of(poll.OfBallotsCast), "share[Yes share.more_half[base.cast]]"},
	} {
		p := poll.Poll{
			Method:  c.method,
			Rule:    c.rule,
			Options: []poll.Option{{Label: "No", Side: poll.Against}, {Label: "Yes", Side: poll.For}},
		}
		wantPhrase(t, p.DescribeRequiredVotes(newVoterRoll(19, 4)), "needs."+c.want)
	}

	small := poll.Poll{Method: poll.Approve, Rule: of(poll.OfMembers), Options: []poll.Option{{Label: "Yes", Side: poll.For}}}
	wantPhrase(
		t,
		small.DescribeRequiredVotes(newVoterRoll(4, 0)),
		"needs.count[out_of_few[3 4] unit.members Yes share.more_half[base.members]]",
	)
}

func TestRuleSourceWording(t *testing.T) {
	const date = "2026-09-05"
	for _, c := range []struct {
		rule              poll.Rule
		plain, withStatus string
	}{
		{poll.Rule{Source: "12/QĐ", Confirmed: true, Version: 1, Date: date}, "dated[12/QĐ 05/09/2026]", "dated[12/QĐ 05/09/2026]"},
		{poll.Rule{Source: "12/QĐ", Confirmed: true, Version: 1, Date: "2026"}, "dated[12/QĐ 2026]", "dated[12/QĐ 2026]"},
		{poll.Rule{Source: "12/QĐ", Confirmed: true, Date: date}, "named[12/QĐ]", "named[12/QĐ]"},
		{poll.Rule{Source: "12/QĐ", Confirmed: true, Version: 1}, "named[12/QĐ]", "named[12/QĐ]"},
		{poll.Rule{Source: "12/QĐ", Version: 1, Date: date}, "named[12/QĐ]", "unconfirmed[12/QĐ]"},
		{poll.Rule{Set: poll.RuleSetStrawPoll}, "named[set.straw]", "named[set.straw]"},
		{poll.Rule{Set: "r-1"}, "named[set.custom]", "unconfirmed[set.custom]"},
	} {
		wantPhrase(t, c.rule.SourcePhrase(), "source."+c.plain)
		wantPhrase(t, c.rule.SourceWithStatus(), "source."+c.withStatus)
	}
}

func TestGradeAndBallotWording(t *testing.T) {
	options := []poll.Option{{Label: "An"}, {Label: "Bình"}}
	graded := poll.Poll{Method: poll.Grade, Options: options, Grades: poll.ConfidenceGrades()}
	many := poll.Poll{Method: poll.ChooseMany, Options: options, MaxChoices: 2}
	wantPhrase(t, poll.Result{Verdict: poll.NonBinding, Cast: 15}.VerdictSentence(graded), "result.grades[2 15]")

	describe := func(p poll.Poll, marks ...int) (list poll.Phrase) {
		for _, choice := range p.DescribeBallot(poll.Ballot{Marks: marks}) {
			list.Args = append(list.Args, choice)
		}
		return list
	}

	wantPhrase(t, describe(graded, 2, 0), "graded[An option.low_confidence], graded[Bình option.high_confidence]")
	wantPhrase(t, describe(many, 1), "Bình")
	wantPhrase(t, describe(many), "option.blank")
	wantPhrase(t, describe(many, 2), "")
}

func TestListedNamesStayApart(t *testing.T) {
	for want, names := range map[string][]any{
		"Vũ Minh, Đỗ Lan":                  {"Vũ Minh", "Đỗ Lan"},
		"Vũ Minh, Chánh Văn phòng; Đỗ Lan": {poll.LiteralPhrase("Vũ Minh, Chánh Văn phòng"), "Đỗ Lan"},
	} {
		if got := (poll.Phrase{Args: names}).Render(nil); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
