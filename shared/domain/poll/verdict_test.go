package poll_test

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/shared/domain/poll"
)

// Answers, from the most to the least favourable. They are the indices of poll.StandardAnswers.
const (
	inFavour = 0
	against  = 1
	neutral  = 2
	noBallot = -1
)

// way is a way of voting on a motion.
type way struct {
	name              string
	mode              poll.Mode
	isManual, written bool
}

var ways = []way{
	{name: "devices", mode: poll.NamesShownLive},
	{name: "devices, names afterwards", mode: poll.NamesShownAfterResult},
	{name: "devices, secret", mode: poll.Secret},
	{name: "hands", mode: poll.NamesShownLive, isManual: true},
	{name: "paper", mode: poll.Secret, isManual: true},
	{name: "writing", mode: poll.NamesShownAfterResult, written: true},
	{name: "writing, secret", mode: poll.Secret, written: true},
}

// tally counts one answer per member who is present. The first is the Chairman's.
func (w way) tally(rule poll.Rule, roll poll.VoterRoll, answers []int) poll.Result {
	p := poll.Poll{Method: poll.Approve, Mode: w.mode, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
	roll.InWriting = w.written

	votes := poll.Votes{Named: map[poll.PersonID]poll.Ballot{}}
	manual := poll.ManualTally{Counts: make([]int, len(p.Options)), Chairman: -1}
	for i, answer := range answers {
		if answer == noBallot {
			continue
		}
		ballot := poll.Ballot{Marks: []int{answer}}
		votes.Named[roll.Members[i]] = ballot
		votes.Secret = append(votes.Secret, ballot)
		votes.BallotsIssued++
		manual.Counts[answer]++
		manual.Cast++
	}

	if w.mode != poll.Secret {
		manual.Chairman = answers[0]
	}
	if w.isManual {
		votes = poll.Votes{Manual: &manual}
	}

	return poll.Tally(p, roll, votes)
}

func repeated(answer, n int) []int { return slices.Repeat([]int{answer}, n) }

// forEachCount calls f with every combination of answers of n people, up to the order of all but the first.
func forEachCount(n int, f func(answers []int)) {
	for _, first := range []int{inFavour, neutral, against, noBallot} {
		for yes := range n {
			for no := range n - yes {
				for neither := range n - yes - no {
					silent := n - 1 - yes - no - neither
					f(slices.Concat([]int{first}, repeated(inFavour, yes), repeated(against, no),
						repeated(neutral, neither), repeated(noBallot, silent)))
				}
			}
		}
	}
}

// stepsTowardsAgainst returns the answers that result from moving one ballot one step. The rule's quorum of answers can be
// reached by a further ballot on either side, so only a majority of all members is also tested with such a ballot.
func stepsTowardsAgainst(answers []int, rule poll.Rule) (out [][]int) {
	next := map[int]int{inFavour: neutral, neutral: against}
	if rule.Base == poll.OfMembers {
		next[noBallot] = against
	}

	for i, answer := range answers {
		moved, ok := next[answer]
		if !ok || (i > 1 && answers[i-1] == answer) {
			continue
		}
		changed := slices.Clone(answers)
		changed[i] = moved
		out = append(out, changed)
	}

	return out
}

func TestNoMotionPassesBelowHalfOrByAVoteAgainst(t *testing.T) {
	const maxMembers = 12
	for _, rule := range poll.BuiltinRules() {
		for _, w := range ways {
			t.Run(rule.Set+"/"+w.name, func(t *testing.T) {
				for members := 1; members <= maxMembers; members++ {
					for absent := 0; absent < members && (absent == 0 || !w.written); absent++ {
						checkEveryCount(t, w, rule, newVoterRoll(members, absent))
					}
				}
			})
		}
	}
}

func checkEveryCount(t *testing.T, w way, rule poll.Rule, roll poll.VoterRoll) {
	withoutChairman := roll
	withoutChairman.Chairman = ""

	forEachCount(roll.CountMembersPresent(), func(answers []int) {
		r := w.tally(rule, roll, answers)
		if r.Verdict == poll.Passed && 2*r.For < r.Base {
			t.Fatalf("%v passes with %d of %d", answers, r.For, r.Base)
		}
		if r.IsTie() && 2*r.For != r.Base {
			t.Fatalf("%v is called a tie (%s) with %d of %d", answers, r.Reason, r.For, r.Base)
		}

		if r.Verdict == poll.Passed {
			if alone := w.tally(rule, withoutChairman, answers); alone.Verdict == poll.Passed && 2*r.For == r.Base {
				t.Fatalf("%v passes with half, and without a Chairman", answers)
			}
			return
		}

		for _, changed := range stepsTowardsAgainst(answers, rule) {
			if w.tally(rule, roll, changed).Verdict == poll.Passed {
				t.Fatalf("%d members: %v does not pass, but %v does", len(roll.Members), answers, changed)
			}
		}
	})
}

func TestCastingVoteInEveryWayOfVoting(t *testing.T) {
	type outcome struct {
		verdict poll.Verdict
		reason  poll.VerdictReason
	}
	tooFew := outcome{poll.Failed, poll.TooFewVotes}
	unknownSide := outcome{poll.Undecided, poll.TiedSecret}

	for _, c := range []struct {
		chairman                 int
		yes, no, neither, silent int // without the Chairman
		open, secret             outcome
	}{
		{inFavour, 0, 1, 4, 2, tooFew, tooFew},
		{inFavour, 0, 1, 0, 17, tooFew, tooFew},
		{inFavour, 8, 0, 0, 10, tooFew, tooFew},
		{inFavour, 8, 9, 1, 0, tooFew, tooFew},
		{inFavour, 3, 4, 0, 0, outcome{poll.Passed, poll.ChairmanVotedFor}, unknownSide},
		{inFavour, 3, 1, 3, 0, outcome{poll.Passed, poll.ChairmanVotedFor}, unknownSide},
		{inFavour, 3, 0, 0, 4, outcome{poll.Passed, poll.ChairmanVotedFor}, unknownSide},
		{against, 4, 0, 3, 0, outcome{poll.Failed, poll.ChairmanVotedAgainst}, unknownSide},
		{neutral, 4, 1, 2, 0, outcome{poll.Undecided, poll.TiedChairmanNeutral}, unknownSide},
		{noBallot, 4, 3, 0, 0, outcome{poll.Undecided, poll.TiedChairmanDidNotVote}, unknownSide},
		{against, 5, 2, 0, 0, outcome{poll.Passed, poll.Majority}, outcome{poll.Passed, poll.Majority}},
	} {
		answers := slices.Concat([]int{c.chairman}, repeated(inFavour, c.yes), repeated(against, c.no),
			repeated(neutral, c.neither), repeated(noBallot, c.silent))
		for _, w := range ways {
			t.Run(fmt.Sprint(answers, w.name), func(t *testing.T) {
				want := c.open
				if w.mode == poll.Secret {
					want = c.secret
				}
				r := w.tally(builtinRule(t, poll.RuleSetCommittee), newVoterRoll(len(answers), 0), answers)
				if got := (outcome{r.Verdict, r.Reason}); got != want {
					t.Errorf("got %v, want %v", got, want)
				}
			})
		}
	}
}

func TestRuleWithoutCastingVoteFailsAtHalf(t *testing.T) {
	answers := []int{inFavour, inFavour, against, neutral}
	for _, tie := range []poll.TieRule{poll.TieFails, poll.TieUndecided} {
		rule := builtinRule(t, poll.RuleSetCommittee)
		rule.Tie = tie
		if r := ways[0].tally(rule, newVoterRoll(4, 0), answers); r.Verdict != poll.Failed {
			t.Errorf("tie rule %q: %s", tie, r.Verdict)
		}
	}
}

func TestBlankBallotsAreCounted(t *testing.T) {
	candidates := []poll.Option{{Label: "A"}, {Label: "B"}, {Label: "C"}}
	committee := builtinRule(t, poll.RuleSetCommittee)
	motion := approvalPoll(t, poll.RuleSetCommittee, poll.Secret)
	councilMotion := motion
	councilMotion.Options = poll.StandardAnswers(poll.AnswerSetCouncil, false)
	choice := poll.Poll{Method: poll.ChooseOne, Mode: poll.Secret, Options: candidates, Rule: committee.AdaptToMethod(poll.ChooseOne, 1)}

	election := poll.Poll{
		Method:     poll.ChooseMany,
		Mode:       poll.Secret,
		Options:    candidates,
		MaxChoices: 2,
		Rule:       committee.AdaptToMethod(poll.ChooseMany, 2),
	}

	choiceByHand := choice
	choiceByHand.Mode = poll.NamesShownLive
	confidence := poll.Poll{
		Method:  poll.Grade,
		Mode:    poll.Secret,
		Options: candidates[:2],
		Grades:  poll.ConfidenceGrades(),
		Rule:    builtinRule(t, poll.RuleSetConfidence),
	}

	paper := func(tally poll.ManualTally) poll.Votes {
		tally.Cast = 5
		tally.Chairman = -1
		return poll.Votes{Manual: &tally}
	}

	onDevices := poll.Votes{BallotsIssued: 5, Secret: []poll.Ballot{{Marks: []int{0, 1}}, {}, {Marks: []int{0}}, {}, {Marks: []int{0, 2}}}}

	for _, c := range []struct {
		name         string
		poll         poll.Poll
		votes        poll.Votes
		blank, valid int
	}{
		{"election on devices", election, onDevices, 2, 3},
		{"motion on paper", motion, paper(poll.ManualTally{Counts: []int{3, 0, 0}}), 2, 3},
		{"motion on paper, one spoilt", motion, paper(poll.ManualTally{Counts: []int{3, 0, 0}, Invalid: 1}), 1, 3},
		{"blank is one of the answers", councilMotion, paper(poll.ManualTally{Counts: []int{3, 0, 1}}), 0, 5},
		{"choice on paper", choice, paper(poll.ManualTally{Counts: []int{2, 1, 0}}), 2, 3},
		{"election on paper", election, paper(poll.ManualTally{Counts: []int{3, 2, 1}, Blank: 2}), 2, 3},
		{"election on paper, too few marks", election, paper(poll.ManualTally{Counts: []int{2, 1, 0}}), 2, 3},
		{"confidence on paper", confidence, paper(poll.ManualTally{Grades: [][]int{{3, 0, 0}, {1, 1, 1}}, Blank: 2}), 2, 3},
		{"hands have no ballots", choiceByHand, paper(poll.ManualTally{Counts: []int{2, 1, 0}}), 0, 5},
	} {
		roll := newVoterRoll(5, 0)
		if tally := c.votes.Manual; tally != nil && tally.Check(c.poll, roll) != "" {
			t.Fatalf("%s: %s is refused", c.name, tally.Check(c.poll, roll))
		}

		r := poll.Tally(c.poll, roll, c.votes)
		if r.BlankBallots != c.blank || r.ValidBallots() != c.valid || r.NotVoted != 0 {
			t.Errorf("%s: %d blank and %d valid, want %d and %d: %+v", c.name, r.BlankBallots, r.ValidBallots(), c.blank, c.valid, r)
		}
		if c.poll.Options[len(c.poll.Options)-1].Key == "blank" && r.Options[2].Count != 2 {
			t.Errorf("%s: the answer has %d, want the unmarked ballot too", c.name, r.Options[2].Count)
		}
	}

	for name, tally := range map[string]poll.ManualTally{
		"more than were cast":    {Counts: []int{0, 0, 0}, Blank: 6},
		"negative":               {Counts: []int{0, 0, 0}, Blank: -1},
		"marks on blank ballots": {Counts: []int{4, 0, 0}, Blank: 2},
	} {
		if paper(tally).Manual.Check(election, newVoterRoll(5, 0)) == "" {
			t.Errorf("%s: accepted", name)
		}
	}
}
