package poll_test

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/shared/domain/poll"
)

// newVoterRoll returns a voter roll in which all members may vote. The first member is the Chairman. The given number
// of members at the end of the list are absent.
func newVoterRoll(members, absent int) poll.VoterRoll {
	r := poll.VoterRoll{Members: []poll.PersonID{}, Voters: []poll.PersonID{}}
	for i := range members {
		id := personIDForIndex(i)
		r.Members = append(r.Members, id)
		if i >= members-absent {
			r.Absent = append(r.Absent, id)
		}
	}

	r.Voters = slices.Clone(r.Members)
	if members > 0 {
		r.Chairman = personIDForIndex(0)
	}

	return r
}

func personIDForIndex(i int) poll.PersonID { return poll.PersonID(fmt.Sprintf("m%04d", i)) }

// testingT is the part of testing.T and rapid.T that the helpers need.
type testingT interface {
	Helper()
	Fatal(args ...any)
}

func builtinRule(t testingT, name string) poll.Rule {
	t.Helper()
	r, ok := poll.BuiltinRule(name)
	if !ok {
		t.Fatal("no set " + name)
	}
	return r
}

func approvalPoll(t testingT, set string, mode poll.Mode) poll.Poll {
	t.Helper()
	p, field := poll.Poll{
		Method:  poll.Approve,
		Mode:    mode,
		Options: poll.StandardAnswers(poll.AnswerSetLaw, false),
		Rule:    builtinRule(t, set),
	}.Normalize()
	if field != "" {
		t.Fatal("poll: " + field)
	}

	return p
}

// parseVotes builds named ballots from one character per member: + for, - against, 0 neutral, and a dot for no ballot.
func parseVotes(s string) poll.Votes {
	v := poll.Votes{Named: map[poll.PersonID]poll.Ballot{}}
	for i, c := range s {
		switch c {
		case '+':
			v.Named[personIDForIndex(i)] = poll.Ballot{Marks: []int{0}}
		case '-':
			v.Named[personIDForIndex(i)] = poll.Ballot{Marks: []int{1}}
		case '0':
			v.Named[personIDForIndex(i)] = poll.Ballot{Marks: []int{2}}
		}
	}

	return v
}

func repeatStrings(parts ...any) (s string) {
	for i := 0; i < len(parts); i += 2 {
		for range parts[i].(int) {
			s += parts[i+1].(string)
		}
	}
	return s
}

// Worked examples of the People's Committee's rule: more than half of all members, ties broken by the Chairman (the
// first member), and a two-thirds quorum.
func TestCommitteeRuleExamples(t *testing.T) {
	for _, c := range []struct {
		name            string
		members, absent int
		votes           string
		needed          int
		verdict         poll.Verdict
		reason          poll.VerdictReason
	}{
		{"12 of 19", 19, 2, repeatStrings(12, "+", 3, "-", 2, "0"), 10, poll.Passed, poll.Majority},
		{"10 of 19 is more than half", 19, 0, repeatStrings(10, "+", 9, "-"), 10, poll.Passed, poll.Majority},
		{"9 of 19 is not, whatever the others do", 19, 6, repeatStrings(9, "+", 4, "0"), 10, poll.Failed, poll.TooFewVotes},
		{"11 of 20", 20, 0, repeatStrings(11, "+", 9, "-"), 11, poll.Passed, poll.Majority},
		{"half of 20 with the Chairman", 20, 0, repeatStrings(10, "+", 10, "-"), 11, poll.Passed, poll.ChairmanVotedFor},
		{"half of 20 against the Chairman", 20, 0, repeatStrings(10, "-", 10, "+"), 11, poll.Failed, poll.ChairmanVotedAgainst},
		{"half of 20, none against", 20, 0, repeatStrings(10, "+", 10, "0"), 11, poll.Passed, poll.ChairmanVotedFor},
		{"equal below half, with the Chairman", 19, 0, repeatStrings(8, "+", 8, "-", 3, "0"), 10, poll.Failed, poll.TooFewVotes},
		{"half, the Chairman takes no side", 20, 0, repeatStrings(1, "0", 10, "+", 9, "-"), 11, poll.Undecided, poll.TiedChairmanNeutral},
		{"half, the Chairman is silent", 20, 0, repeatStrings(1, ".", 10, "+", 9, "-"), 11, poll.Undecided, poll.TiedChairmanDidNotVote},
		{"all take no side", 19, 0, repeatStrings(19, "0"), 10, poll.Failed, poll.TooFewVotes},
		{"nobody votes", 19, 0, "", 10, poll.Failed, poll.TooFewVotes},
		{"all against", 19, 0, repeatStrings(19, "-"), 10, poll.Failed, poll.TooFewVotes},
		{"13 of 19 are a quorum", 19, 6, repeatStrings(13, "+"), 10, poll.Passed, poll.Majority},
		{"12 of 19 are none", 19, 7, repeatStrings(12, "+"), 10, poll.Undecided, poll.NoQuorum},
		{"no members", 0, 0, "", 1, poll.Undecided, poll.MajorityBaseIsZero},
		{"one member for", 1, 0, "+", 1, poll.Passed, poll.Majority},
		{"one member against", 1, 0, "-", 1, poll.Failed, poll.TooFewVotes},
		{"one member takes no side", 1, 0, "0", 1, poll.Failed, poll.TooFewVotes},
		{"two members agree", 2, 0, "++", 2, poll.Passed, poll.Majority},
		{"two members differ", 2, 0, "+-", 2, poll.Passed, poll.ChairmanVotedFor},
		{"two members differ, the other way", 2, 0, "-+", 2, poll.Failed, poll.ChairmanVotedAgainst},
		{"one of two", 2, 0, "+0", 2, poll.Passed, poll.ChairmanVotedFor},
		{"three members", 3, 1, "++", 2, poll.Passed, poll.Majority},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := poll.Tally(
				approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive),
				newVoterRoll(c.members, c.absent),
				parseVotes(c.votes),
			)
			if r.Verdict != c.verdict || r.Reason != c.reason || r.Needed != c.needed || r.Base != c.members {
				t.Errorf("%s because of %s, %d of %d needed: %+v", r.Verdict, r.Reason, r.Needed, r.Base, r)
			}
			if want := c.reason == poll.ChairmanVotedFor || c.reason == poll.ChairmanVotedAgainst; r.NeedsConfirmation != want {
				t.Errorf("a proposal to the chair: %v", r.NeedsConfirmation)
			}
			if r.For+r.Against+r.Neutral != r.Cast || r.Cast+r.NotVoted+r.Absent != r.Voters {
				t.Errorf("the sums are wrong: %+v", r)
			}
		})
	}
}

func TestTieWithChairmanAbsent(t *testing.T) {
	p := approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive)
	away := newVoterRoll(4, 0)
	away.Absent = []poll.PersonID{personIDForIndex(0)}
	none := newVoterRoll(4, 0)
	none.Chairman = ""
	elsewhere := newVoterRoll(4, 0)
	elsewhere.Voters = elsewhere.Voters[1:] // the Chairman may not see this item

	for name, roll := range map[string]poll.VoterRoll{"away": away, "no Chairman": none, "no voter": elsewhere} {
		if r := poll.Tally(p, roll, parseVotes(".++-")); r.Verdict != poll.Undecided || r.Reason != poll.TiedChairmanAbsent {
			t.Errorf("%s: %s, %s", name, r.Verdict, r.Reason)
		}
	}
}

func TestSecretTieAsksForAnOpenVote(t *testing.T) {
	p := approvalPoll(t, poll.RuleSetCommittee, poll.Secret)
	list := []poll.Ballot{{Marks: []int{0}}, {Marks: []int{1}}, {Marks: []int{0}}, {Marks: []int{1}}}

	r := poll.Tally(p, newVoterRoll(4, 0), poll.Votes{Secret: list, BallotsIssued: 4})
	if r.Verdict != poll.Undecided || r.Reason != poll.TiedSecret {
		t.Errorf("%s, %s", r.Verdict, r.Reason)
	}

	r = poll.Tally(p, newVoterRoll(4, 0), poll.Votes{Secret: list, BallotsIssued: 3})
	if r.Verdict != poll.Undecided || r.Reason != poll.TooManyBallots {
		t.Errorf("4 ballots of 3 people: %s, %s", r.Verdict, r.Reason)
	}
}

// Checks each required majority with vote counts at, just below and just above its threshold.
func TestShareThresholds(t *testing.T) {
	half := poll.RequiredFraction{Num: 1, Den: 2, More: true}
	thirds := poll.RequiredFraction{Num: 2, Den: 3}
	for _, c := range []struct {
		share  poll.RequiredFraction
		of     int
		needed int
	}{
		{half, 0, 1},
		{half, 1, 1},
		{half, 2, 2},
		{half, 3, 2},
		{half, 19, 10},
		{half, 20, 11},
		{half, 1000, 501},
		{thirds, 0, 0},
		{thirds, 1, 1},
		{thirds, 2, 2},
		{thirds, 3, 2},
		{thirds, 4, 3},
		{thirds, 19, 13},
		{thirds, 20, 14},
		{thirds, 21, 14},
		{poll.RequiredFraction{Num: 2, Den: 3, More: true}, 21, 15},
		{poll.RequiredFraction{Num: 3, Den: 4}, 20, 15},
		{poll.RequiredFraction{Num: 3, Den: 4}, 21, 16},
		{poll.RequiredFraction{Num: 1, Den: 1}, 7, 7},
		{poll.RequiredFraction{Num: 1, Den: 3}, 19, 7},
		{poll.RequiredFraction{}, 19, 0},
	} {
		if got := c.share.MinimumCountOutOf(c.of); got != c.needed {
			t.Errorf("%+v of %d is %d, want %d", c.share, c.of, got, c.needed)
		}
	}
}

func TestMajorityBases(t *testing.T) {
	// 20 members, 4 of them absent; 9 for, 5 against, 1 neutral, 1 not voting.
	votes := parseVotes(repeatStrings(9, "+", 5, "-", 1, "0", 1, "."))
	for _, c := range []struct {
		base    poll.MajorityBase
		of      int
		verdict poll.Verdict
	}{
		{poll.OfMembers, 20, poll.Failed}, {poll.OfPresent, 16, poll.Passed}, {poll.OfBallotsCast, 15, poll.Passed},
	} {
		p := approvalPoll(t, poll.RuleSetMajorityOfPresent, poll.NamesShownLive)
		p.Rule.Base = c.base
		r := poll.Tally(p, newVoterRoll(20, 4), votes)
		if r.Base != c.of || r.Verdict != c.verdict || r.NotVoted != 1 || r.Absent != 4 {
			t.Errorf("%s: %+v", c.base, r)
		}
	}

	p := approvalPoll(t, poll.RuleSetMajorityOfPresent, poll.NamesShownLive)
	p.Rule.Base = poll.OfBallotsCast
	if r := poll.Tally(p, newVoterRoll(3, 0), poll.Votes{}); r.Reason != poll.MajorityBaseIsZero {
		t.Errorf("more than half of no ballots: %+v", r)
	}
}

func TestPluralityAndStrawPolls(t *testing.T) {
	p := approvalPoll(t, poll.RuleSetStrawPoll, poll.NamesShownLive)
	if r := poll.Tally(p, newVoterRoll(3, 0), parseVotes("++-")); r.Verdict != poll.NonBinding || r.For != 2 {
		t.Errorf("straw poll: %+v", r)
	}

	p.Rule.Plurality = true
	for votes, want := range map[string]poll.Verdict{"+00": poll.Passed, "--+": poll.Failed, "+-0": poll.Undecided, "000": poll.Failed} {
		if r := poll.Tally(p, newVoterRoll(3, 0), parseVotes(votes)); r.Verdict != want {
			t.Errorf("plurality of %s: %s", votes, r.Verdict)
		}
	}

	p.Rule.Tie = poll.TieFails
	if r := poll.Tally(p, newVoterRoll(3, 0), parseVotes("+-0")); r.Verdict != poll.Failed {
		t.Errorf("lost at equal votes: %s", r.Verdict)
	}
}

func TestVotersWhoAreNotMembersAreInTheBase(t *testing.T) {
	for _, set := range []string{poll.RuleSetMajorityOfPresent, poll.RuleSetCouncil} {
		roll := newVoterRoll(7, 0)
		roll.Members = roll.Members[:3]
		r := poll.Tally(approvalPoll(t, set, poll.NamesShownLive), roll, parseVotes("----+++"))
		if r.Base != 7 || r.NonMembers != 4 || r.Present != 3 || r.Verdict != poll.Failed {
			t.Errorf("%s: %+v", set, r)
		}
	}
}

func TestBallotOfAbsentSeatIsNotCounted(t *testing.T) {
	r := poll.Tally(approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive), newVoterRoll(3, 1), parseVotes("+-+"))
	if r.Absent != 1 || r.InvalidBallots != 1 || r.Cast != 2 || r.Present != 2 {
		t.Errorf("%+v", r)
	}
}

// runElection tallies an election in which each option gets the given number of votes.
func runElection(t *testing.T, seats int, need poll.RequiredFraction, counts ...int) poll.Result {
	t.Helper()
	p := poll.Poll{
		Method:     poll.ChooseMany,
		Mode:       poll.Secret,
		MaxChoices: seats,
		Rule:       poll.Rule{Set: poll.RuleSetCustom, Plurality: true, Seats: seats, Need: need},
	}
	if need != (poll.RequiredFraction{}) {
		p.Rule.Base = poll.OfMembers
	}

	voters := 0
	var list []poll.Ballot
	for i, n := range counts {
		p.Options = append(p.Options, poll.Option{Label: fmt.Sprint("Ứng viên ", i+1)})
		for range n {
			list = append(list, poll.Ballot{Marks: []int{i}})
		}
		voters += n
	}

	p, field := p.Normalize()
	if field != "" {
		t.Fatal(field)
	}

	return poll.Tally(p, newVoterRoll(voters, 0), poll.Votes{Secret: list, BallotsIssued: voters})
}

func TestElections(t *testing.T) {
	for _, c := range []struct {
		seats   int
		need    poll.RequiredFraction
		counts  []int
		won     []int
		verdict poll.Verdict
		reason  poll.VerdictReason
	}{
		{1, poll.RequiredFraction{}, []int{3, 5, 2}, []int{1}, poll.Passed, poll.Majority},
		{1, poll.RequiredFraction{}, []int{5, 5, 2}, nil, poll.Undecided, poll.TiedForLastSeat},
		{2, poll.RequiredFraction{}, []int{5, 5, 2}, []int{0, 1}, poll.Passed, poll.Majority},
		{2, poll.RequiredFraction{}, []int{6, 3, 3}, []int{0}, poll.Undecided, poll.TiedForLastSeat},
		{2, poll.RequiredFraction{}, []int{0, 0, 4}, []int{2}, poll.Failed, poll.TooFewVotes},
		{1, poll.RequiredFraction{Num: 1, Den: 2, More: true}, []int{5, 3, 2}, nil, poll.Failed, poll.TooFewVotes},
		{1, poll.RequiredFraction{Num: 1, Den: 2, More: true}, []int{6, 2, 2}, []int{0}, poll.Passed, poll.Majority},
		{1, poll.RequiredFraction{}, []int{0}, nil, poll.Failed, poll.TooFewVotes},
	} {
		r := runElection(t, c.seats, c.need, c.counts...)
		var won []int
		for i, o := range r.Options {
			if o.Won {
				won = append(won, i)
			}
			if o.Count != c.counts[i] {
				t.Errorf("%v: option %d has %d", c.counts, i, o.Count)
			}
		}

		if !slices.Equal(won, c.won) || r.Verdict != c.verdict || r.Reason != c.reason {
			t.Errorf("%d seats, %v: %v won, %s, %s", c.seats, c.counts, won, r.Verdict, r.Reason)
		}
	}
}

func TestVoteOfConfidence(t *testing.T) {
	p, field := poll.Poll{
		Method:  poll.Grade,
		Mode:    poll.Secret,
		Grades:  poll.ConfidenceGrades(),
		Rule:    builtinRule(t, poll.RuleSetConfidence),
		Options: []poll.Option{{Label: "A"}, {Label: "B"}, {Label: "C"}, {Label: "D"}},
	}.Normalize()
	if field != "" {
		t.Fatal(field)
	}

	// Of 6 ballots, A gets "low confidence" on 3, B on 4, C on all and D on none.
	list := []poll.Ballot{{Marks: []int{2, 2, 2, 0}}, {Marks: []int{2, 2, 2, 0}}, {Marks: []int{2, 2, 2, 1}},
		{Marks: []int{1, 2, 2, 1}}, {Marks: []int{0, 1, 2, 1}}, {Marks: []int{0, 0, 2, 0}}}

	r := poll.Tally(p, newVoterRoll(7, 1), poll.Votes{Secret: list, BallotsIssued: 6})
	for i, want := range []string{"", "removal_vote", "removal_vote", ""} {
		if r.Options[i].Mark != want {
			t.Errorf("option %d of %d ballots: %+v", i, r.Base, r.Options[i])
		}
	}

	if !slices.Equal(r.Options[0].Grades, []int{2, 1, 3}) || r.Verdict != poll.NonBinding || r.Cast != 6 || r.Absent != 1 {
		t.Errorf("%+v", r)
	}

	r = poll.Tally(p, newVoterRoll(7, 0), poll.Votes{Secret: append(list, poll.Ballot{Marks: []int{2, 0, 0, 0}}), BallotsIssued: 7})
	if r.Options[0].Mark != "may_resign" { // 4 of 7: more than half, not two thirds
		t.Errorf("%+v", r.Options[0])
	}
}

func TestInvalidBallotsAreNotCounted(t *testing.T) {
	v := parseVotes("++-")
	v.Named["stranger"] = poll.Ballot{Marks: []int{0}}
	v.Named[personIDForIndex(3)] = poll.Ballot{Marks: []int{3}}
	v.Named[personIDForIndex(4)] = poll.Ballot{Marks: []int{0, 1}}
	r := poll.Tally(approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive), newVoterRoll(5, 0), v)
	if r.Cast != 3 || r.InvalidBallots != 3 || r.For != 2 || r.NotVoted != 2 {
		t.Errorf("%+v", r)
	}
}

func TestBallotListDigest(t *testing.T) {
	list := []poll.ListedBallot{{Token: [32]byte{2}, Marks: []int{1, 2}}, {Token: [32]byte{1}}, {Token: [32]byte{3}, Marks: []int{0}}}
	poll.SortBallotsByToken(list)
	if list[0].Token[0] != 1 || list[2].Token[0] != 3 {
		t.Fatal("not sorted")
	}

	// printf 'phonghop ballots 1 m/i/v\n01000… \n0200… 1,2\n0300… 0\n' | sha256sum
	if got := poll.BallotListDigest("m/i/v", list); got != "59a945779e5053dcf43c816aafbd41cf5610bd9af83f76a605e05d8d062fd602" {
		t.Error(got)
	}

	other := poll.BallotListDigest("m/i/w", list)
	list[2].Marks = []int{1}
	if a := poll.BallotListDigest("m/i/v", list); a == other || a == poll.BallotListDigest("m/i/v", list[:2]) {
		t.Error("different lists have one digest")
	}
}

func TestManualTallyForEveryMethod(t *testing.T) {
	people := []poll.Option{{Label: "A"}, {Label: "B"}}
	clean := func(p poll.Poll) poll.Poll {
		p, field := p.Normalize()
		if field != "" {
			t.Fatal(field)
		}
		return p
	}

	own := poll.Rule{Set: poll.RuleSetCustom, Plurality: true}
	graded := clean(poll.Poll{
		Method:  poll.Grade,
		Mode:    poll.Secret,
		Options: people,
		Grades:  poll.ConfidenceGrades(),
		Rule:    builtinRule(t, poll.RuleSetConfidence),
	})

	one := clean(poll.Poll{Method: poll.ChooseOne, Mode: poll.NamesShownLive, Options: people, Rule: own})
	some := clean(poll.Poll{Method: poll.ChooseMany, Mode: poll.Secret, Options: people, MaxChoices: 2, Rule: own})
	paper := approvalPoll(t, poll.RuleSetCommittee, poll.Secret)
	hands := approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownAfterResult)
	grades := func(cast int, rows ...[]int) poll.ManualTally {
		return poll.ManualTally{Grades: rows, Cast: cast, Chairman: -1}
	}
	counts := func(cast int, n ...int) poll.ManualTally {
		return poll.ManualTally{Counts: n, Cast: cast, Chairman: -1}
	}
	both := grades(9, []int{9, 0, 0}, []int{0, 0, 9})
	told := grades(9, []int{9, 0, 0}, []int{0, 0, 9})
	both.Counts = []int{9, 9}
	told.Chairman = 0
	mixed := counts(9, 9, 9)
	mixed.Grades = [][]int{{9}}

	for name, c := range map[string]struct {
		p     poll.Poll
		f     poll.ManualTally
		wrong string
	}{
		"grades":                    {graded, grades(9, []int{3, 3, 3}, []int{0, 0, 9}), ""},
		"blank lines":               {graded, grades(9, []int{3, 3, 2}, []int{0, 0, 0}), ""},
		"more grades than ballots":  {graded, grades(9, []int{3, 3, 3}, []int{1, 0, 9}), "grades"},
		"a person without":          {graded, grades(9, []int{3, 3, 3}), "grades"},
		"a grade without":           {graded, grades(9, []int{3, 3}, []int{0, 9}), "grades"},
		"fewer than none":           {graded, grades(9, []int{3, -1, 3}, []int{0, 0, 9}), "grades"},
		"more ballots than people":  {graded, grades(19, []int{3, 3, 3}, []int{0, 0, 9}), "cast"},
		"counts of grades":          {graded, both, "counts"},
		"the Chairman's grade":      {graded, told, "chairman"},
		"one":                       {one, counts(9, 5, 4), ""},
		"one, some spoilt":          {one, counts(9, 5, 1), ""},
		"one, too many":             {one, counts(9, 5, 5), "counts"},
		"some":                      {some, counts(9, 9, 9), ""},
		"some, too many for one":    {some, counts(9, 10, 1), "counts"},
		"grades of counts":          {some, mixed, "grades"},
		"paper":                     {paper, counts(9, 5, 2, 1), ""},
		"paper, too many":           {paper, counts(9, 5, 4, 1), "counts"},
		"hands that are for nobody": {hands, counts(9, 5, 2, 1), "counts"},
	} {
		if field := c.f.Check(c.p, newVoterRoll(20, 2)); field != c.wrong {
			t.Errorf("%s: %q is wrong", name, field)
		}
		if c.wrong != "" {
			continue
		}
		r := poll.Tally(c.p, newVoterRoll(20, 2), poll.Votes{Manual: &c.f})
		if r.Cast != 9 || r.Cast+r.NotVoted+r.Absent != r.Voters {
			t.Errorf("%s: %+v", name, r)
		}
	}

	f := grades(9, []int{9, 0, 0}, []int{0, 3, 6})
	r := poll.Tally(graded, newVoterRoll(20, 2), poll.Votes{Manual: &f})
	if !slices.Equal(r.Options[1].Grades, []int{0, 3, 6}) ||
		r.Options[0].Mark != "" ||
		r.Options[1].Mark != "removal_vote" ||
		r.Verdict != poll.NonBinding {
		t.Errorf("%+v", r)
	}
}

func TestManualTally(t *testing.T) {
	p := approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive)
	roll := newVoterRoll(20, 2)
	for _, c := range []struct {
		f       poll.ManualTally
		wrong   string
		verdict poll.Verdict
		reason  poll.VerdictReason
	}{
		{poll.ManualTally{Counts: []int{11, 5, 2}, Cast: 18, Chairman: -1}, "", poll.Passed, poll.Majority},
		{poll.ManualTally{Counts: []int{10, 8, 0}, Cast: 18, Chairman: -1}, "", poll.Undecided, poll.TiedChairmanDidNotVote},
		{poll.ManualTally{Counts: []int{10, 8, 0}, Cast: 18, Chairman: 1}, "", poll.Failed, poll.ChairmanVotedAgainst},
		{poll.ManualTally{Counts: []int{9, 3, 0}, Cast: 12, Chairman: -1}, "", poll.Failed, poll.TooFewVotes},
		{poll.ManualTally{Counts: []int{11, 5, 3}, Cast: 19, Chairman: -1}, "cast", "", ""}, // 18 are present
		{poll.ManualTally{Counts: []int{11, 5, 1}, Cast: 18, Chairman: -1}, "counts", "", ""},
		{poll.ManualTally{Counts: []int{11, 7}, Cast: 18, Chairman: -1}, "counts", "", ""},
		{poll.ManualTally{Counts: []int{18, 0, 0}, Cast: 18, Chairman: 1}, "chairman", "", ""},
		{poll.ManualTally{Counts: []int{18, 0, 0}, Cast: 18, Chairman: 3}, "chairman", "", ""},
	} {
		field := c.f.Check(p, roll)
		if field != c.wrong {
			t.Errorf("%+v: %q is wrong", c.f, field)
		}
		if c.wrong != "" {
			continue
		}

		r := poll.Tally(p, roll, poll.Votes{Manual: &c.f})
		if r.Verdict != c.verdict || r.Reason != c.reason || r.Cast+r.NotVoted+r.Absent != r.Voters || !r.Equal(r) {
			t.Errorf("%+v: %+v", c.f, r)
		}
	}
}

// The test committee has seven members and a quorum of five.
func TestWhyCannotPassReportsMissingQuorum(t *testing.T) {
	p := approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive)
	for there, want := range map[int]string{7: "", 5: "", 4: "vote.result.no_quorum", 3: "vote.result.no_quorum"} {
		if got := p.WhyCannotPass(newVoterRoll(7, 7-there)); got.Key != want {
			t.Errorf("%d of 7 are there: %+v", there, got)
		}
	}

	p.Rule.Quorum = poll.RequiredFraction{}
	if got := p.WhyCannotPass(newVoterRoll(7, 4)); got.Key != "vote.lacks_voters" || got.Args[0] != 3 || got.Args[1] != 4 {
		t.Errorf("3 of 7, 4 in favour needed: %+v", got)
	}
}

func TestNamedVotesNeverExceedMembersPresent(t *testing.T) {
	r := poll.Tally(approvalPoll(t, poll.RuleSetCommittee, poll.NamesShownLive), newVoterRoll(7, 4), parseVotes("++++"))
	if r.For != 3 || r.Present != 3 {
		t.Errorf("%d in favour, %d there", r.For, r.Present)
	}
}

func TestBallotsDoNotMakeAQuorum(t *testing.T) {
	agree := poll.Ballot{Marks: []int{0}}
	roll := newVoterRoll(5, 0)
	roll.Absent = roll.Members[2:]

	for mode, votes := range map[poll.Mode]poll.Votes{
		poll.Secret: {Secret: []poll.Ballot{agree, agree, agree, agree}, BallotsIssued: 4},
		poll.NamesShownLive: {
			Named: map[poll.PersonID]poll.Ballot{
				roll.Members[0]: agree,
				roll.Members[1]: agree,
				roll.Members[2]: agree,
				roll.Members[3]: agree,
			},
		},
	} {
		r := poll.Tally(approvalPoll(t, poll.RuleSetCommittee, mode), roll, votes)
		if r.Present != 2 || r.Absent != 3 || r.Verdict != poll.Undecided {
			t.Errorf("%s: %+v", mode, r)
		}
	}
}
