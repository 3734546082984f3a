package poll

import (
	"cmp"
	"maps"
	"slices"
)

// Votes holds the ballots cast in one vote. The vote may be secret or non-secret.
type Votes struct {
	// Named holds the ballots of a non-secret vote, by voter.
	Named map[PersonID]Ballot
	// Secret holds the ballots of a secret vote, in any order. BallotsIssued is the number of ballots issued.
	Secret        []Ballot
	BallotsIssued int
	// SilentConsent lists, sorted, the voters without a ballot whose silence counts as a vote in favour.
	SilentConsent []PersonID
	// Manual is the result counted by hand, from a show of hands or from paper ballots. If Manual is set, the other
	// fields of Votes are ignored.
	Manual *ManualTally
}

// ManualTally is a result counted by hand.
type ManualTally struct {
	// Counts holds the number of votes for each option. A poll with the voting method Grade uses Grades instead, which
	// holds the number of votes for each grade of each option.
	Counts []int   `json:"counts"`
	Grades [][]int `json:"grades,omitempty"`
	// Cast is the number of ballots, including blank and spoilt ones.
	Cast int `json:"cast"`
	// Issued is the number of paper ballots that were handed out, or 0 if that was not recorded.
	Issued int `json:"issued,omitempty"`
	// Invalid is how many of the ballots cast are spoilt.
	Invalid int `json:"invalid,omitempty"`
	// Blank is how many of the paper ballots cast have no mark. Tally raises it to the number that the counts imply, so it
	// is needed only if a ballot can have several marks.
	Blank int `json:"blank,omitempty"`
	// Chairman is the option that the Chairman voted for, needed to break a tie, or -1 if unknown.
	Chairman int `json:"chairman"`
}

// Check validates the manual tally against its own totals, the poll and the voter roll. It returns the name of the
// first invalid field, or "" if all fields are valid.
func (f ManualTally) Check(p Poll, roll VoterRoll) (invalidField string) {
	if field := f.checkBallots(roll.CountVotersPresent()); field != "" {
		return field
	}

	isBlankInOpenVote := f.Blank > 0 && p.Mode != Secret
	if f.Blank < 0 || f.Blank > f.Cast-f.Invalid || isBlankInOpenVote {
		return "blank"
	}

	f.Cast -= f.Invalid + f.Blank // only valid ballots have marks
	if p.Method == Grade {
		return f.checkGrades(p)
	}
	if len(f.Counts) != len(p.Options) {
		return "counts"
	}
	if len(f.Grades) > 0 {
		return "grades"
	}

	sum, ok := sumCounts(f.Counts, f.Cast)
	if limit := max(1, p.MaxChoices) * f.Cast; !ok || sum > limit {
		return "counts"
	}

	// In a show of hands every voter picks an answer; paper ballots may be blank or spoilt.
	if p.Method == Approve && p.Mode != Secret && sum != f.Cast {
		return "counts"
	}

	if !f.hasValidChairmanChoice(p, roll) {
		return "chairman"
	}

	return ""
}

// hasValidChairmanChoice reports whether the Chairman's choice is either not given (-1) or could have been seen and was
// counted. Counts must have one entry for each option.
func (f ManualTally) hasValidChairmanChoice(p Poll, roll VoterRoll) bool {
	if f.Chairman == -1 {
		return true
	}
	if f.Chairman < 0 || f.Chairman >= len(p.Options) {
		return false
	}

	isChairmanKnown := p.Mode != Secret && roll.MayVote(roll.Chairman)
	return isChairmanKnown && f.Counts[f.Chairman] != 0
}

// BlankBallots returns Blank, or the number of ballots that are left if each mark is on another ballot, whichever is greater.
// The second is exact if a ballot has at most one mark.
func (f ManualTally) BlankBallots() int {
	unmarked := f.Cast - f.Invalid
	for _, n := range slices.Concat(f.Counts, slices.Concat(f.Grades...)) {
		unmarked -= n
	}
	return max(f.Blank, unmarked)
}

// checkBallots checks the numbers of whole ballots against each other and the number of voters present.
func (f ManualTally) checkBallots(present int) (invalidField string) {
	switch {
	case f.Cast < 0 || f.Cast > present:
		return "cast"
	case f.Issued != 0 && (f.Issued < f.Cast || f.Issued > present):
		return "issued"
	case f.Invalid < 0 || f.Invalid > f.Cast:
		return "invalid"
	}

	return ""
}

// checkGrades checks that no option received more grades than there are ballots. An option may receive fewer, because a
// voter can leave its line blank.
func (f ManualTally) checkGrades(p Poll) (invalidField string) {
	if len(f.Counts) > 0 {
		return "counts"
	}
	if len(f.Grades) != len(p.Options) {
		return "grades"
	}

	for _, counts := range f.Grades {
		if sum, ok := sumCounts(counts, f.Cast); !ok || len(counts) != len(p.Grades) || sum > f.Cast {
			return "grades"
		}
	}

	if f.Chairman != -1 {
		return "chairman"
	}

	return ""
}

// sumCounts returns the sum of the counts. ok is false if one is negative or above limit.
func sumCounts(counts []int, limit int) (sum int, ok bool) {
	for _, n := range counts {
		if n < 0 || n > limit {
			return 0, false
		}
		sum += n
	}
	return sum, true
}

// Verdict is the outcome of a vote under its rule.
type Verdict string

// IsNotAdopted reports whether the vote failed or is undecided.
func (v Verdict) IsNotAdopted() bool { return v == Failed || v == Undecided }

// Values of Verdict.
const (
	Passed     Verdict = "passed"
	Failed     Verdict = "failed"
	Undecided  Verdict = "undecided"   // the rule gives no decision; see Reason
	NonBinding Verdict = "non_binding" // the rule is non-binding
)

// VerdictReason explains a verdict.
type VerdictReason string

// Values of Reason.
const (
	Majority               VerdictReason = "majority" // enough votes
	TooFewVotes            VerdictReason = "too_few_votes"
	Tied                   VerdictReason = "tied"        // see Result.IsTie
	TiedSecret             VerdictReason = "tied_secret" // the Chairman's vote is unknown: repeat the vote openly
	TiedChairmanAbsent     VerdictReason = "tied_chairman_absent"
	TiedChairmanDidNotVote VerdictReason = "tied_chairman_did_not_vote"
	TiedChairmanNeutral    VerdictReason = "tied_chairman_neutral"
	ChairmanVotedFor       VerdictReason = "chairman_for"          // the Chairman's vote broke the tie in favour
	ChairmanVotedAgainst   VerdictReason = "chairman_against"      // the Chairman's vote broke the tie against
	NoQuorum               VerdictReason = "no_quorum"             // too few members are present
	MajorityBaseIsZero     VerdictReason = "majority_base_is_zero" // the base is zero
	TooManyBallots         VerdictReason = "too_many_ballots"      // more secret ballots than were issued
	TiedForLastSeat        VerdictReason = "tied_for_last_seat"    // more options tie than there are seats left
)

// OptionResult is the result for one option of a poll. A poll with the voting method Grade uses the field Grades. All
// other voting methods use the field Count.
type OptionResult struct {
	Count  int   `json:"count"`
	Grades []int `json:"grades,omitempty"`
	// Reached is true if Count meets the rule's threshold. Won is true if the option wins. Tied is true if the option
	// is in a tie for the last seats.
	Reached bool `json:"reached,omitempty"`
	Won     bool `json:"won,omitempty"`
	Tied    bool `json:"tied,omitempty"`
	// Mark is the key of the most severe grade threshold reached.
	Mark string `json:"mark,omitempty"`
}

// Result is the outcome of a vote: counts, base, rule and verdict. It has all the numbers needed to check the verdict
// by hand.
type Result struct {
	Rule Rule `json:"rule"`

	Members        int `json:"members"`
	Present        int `json:"present"`               // members present
	Voters         int `json:"voters"`                // seats that have a ballot
	NonMembers     int `json:"non_members,omitempty"` // voters who are not members
	Cast           int `json:"cast"`
	NotVoted       int `json:"not_voted"`                 // voters who were present but did not vote
	Absent         int `json:"absent"`                    // absent voters
	InvalidBallots int `json:"invalid_ballots,omitempty"` // invalid ballots, which are not counted
	IssuedBallots  int `json:"issued_ballots,omitempty"`  // see ManualTally.Issued
	BlankBallots   int `json:"blank_ballots,omitempty"`   // those of Cast that have no mark; release 0.1.0 did not count them

	For     int            `json:"for,omitempty"`
	Against int            `json:"against,omitempty"`
	Neutral int            `json:"neutral,omitempty"`
	Options []OptionResult `json:"options"`
	// SilentConsent lists the voters whose silence counted as consent. They are included in For and NotVoted, but not
	// in Cast or Options.
	SilentConsent []PersonID `json:"silent_consent,omitempty"`

	// Base is the total from which the required majority is computed. Needed is the number of votes required. Quorum is
	// the minimum number of members present.
	Base   int `json:"base,omitempty"`
	Needed int `json:"needed,omitempty"`
	Quorum int `json:"quorum,omitempty"`

	Verdict Verdict       `json:"verdict"`
	Reason  VerdictReason `json:"reason,omitempty"`
	// NeedsConfirmation is true if the chair must confirm the verdict.
	NeedsConfirmation bool `json:"needs_confirmation,omitempty"`
}

// Equal reports whether two results are the same.
func (r Result) Equal(q Result) bool {
	same := slices.EqualFunc(r.Options, q.Options, func(a, b OptionResult) bool {
		return a.Count == b.Count &&
			slices.Equal(a.Grades, b.Grades) &&
			a.Reached == b.Reached &&
			a.Won == b.Won &&
			a.Tied == b.Tied &&
			a.Mark == b.Mark
	})

	same = same && slices.Equal(r.SilentConsent, q.SilentConsent)
	numbers := func(r Result) [17]int {
		return [17]int{r.Members, r.Present, r.Voters, r.NonMembers, r.Cast, r.NotVoted, r.Absent, r.InvalidBallots, r.IssuedBallots,
			r.BlankBallots, r.For, r.Against, r.Neutral, r.Base, r.Needed, r.Quorum, len(r.Options)}
	}

	return same &&
		r.Rule.Equal(q.Rule) &&
		numbers(r) == numbers(q) &&
		r.Verdict == q.Verdict &&
		r.Reason == q.Reason &&
		r.NeedsConfirmation == q.NeedsConfirmation
}

// ValidBallots returns the number of ballots that are neither invalid nor blank.
func (r Result) ValidBallots() int { return r.Cast - r.BlankBallots }

// IsTie reports whether the verdict on a motion follows from the rule for ties. Votes are tied if exactly half of the base is
// in favour or, under a plurality rule, if as many are in favour as against (SPEC [Q16]).
func (r Result) IsTie() bool {
	switch r.Reason {
	case Tied, TiedSecret, TiedChairmanAbsent, TiedChairmanDidNotVote, TiedChairmanNeutral, ChairmanVotedFor, ChairmanVotedAgainst:
		return true
	}
	return false
}

// HasSameOutcome reports whether two results have the same verdict and winners, whatever their figures.
func (r Result) HasSameOutcome(q Result) bool {
	return r.Verdict == q.Verdict && slices.EqualFunc(r.Options, q.Options, func(a, b OptionResult) bool { return a.Won == b.Won })
}

// Tally counts the votes and returns the result. It counts each valid ballot of a seat's holder once; the
// order of the ballots does not matter. The caller must first validate the poll with Normalize.
func Tally(p Poll, roll VoterRoll, votes Votes) Result {
	r := Result{
		Rule:       p.Rule,
		Members:    len(roll.Members),
		Present:    roll.CountMembersPresent(),
		Voters:     roll.CountVoters(),
		NonMembers: roll.countNonMembers(),
		Options:    make([]OptionResult, len(p.Options)),
	}
	if p.Method == Grade {
		for i := range r.Options {
			r.Options[i].Grades = make([]int, len(p.Grades))
		}
	}

	switch {
	case votes.Manual != nil:
		r.addManualTally(p, *votes.Manual)
	case p.Mode == Secret:
		for _, b := range votes.Secret {
			r.addBallot(p, b)
		}
	default:
		for who, b := range votes.Named {
			if roll.MayVote(who) {
				r.addBallot(p, b)
			} else {
				r.InvalidBallots++
			}
		}
		r.SilentConsent = votes.SilentConsent
		r.For += len(r.SilentConsent)
	}

	r.Absent = r.Voters - roll.CountVotersPresent()
	r.NotVoted = max(0, r.Voters-r.Cast-r.Absent)
	r.computeThresholds(roll)

	if f := votes.Manual; f != nil { // spoilt papers count in the base of ballots cast
		r.Cast -= f.Invalid
		r.InvalidBallots = f.Invalid
		r.IssuedBallots = f.Issued
	}

	r.decide(p, roll, votes)
	if roll.InWriting {
		r.requireQuorumOfAnswers(p, roll, votes)
	}

	return r
}

// requireQuorumOfAnswers withdraws the outcome of a written vote that too few members answered. A share of all members
// needs no quorum. Anonymous ballots are all taken to be members'.
func (r *Result) requireQuorumOfAnswers(p Poll, roll VoterRoll, votes Votes) {
	answers := r.Cast + r.InvalidBallots
	if votes.Manual == nil && p.Mode != Secret {
		answers = intersectionSize(slices.AppendSeq(slices.Clone(votes.SilentConsent), maps.Keys(votes.Named)), roll.Members)
	}
	if answers >= r.Quorum || r.Rule.Base == OfMembers || r.Reason == TooManyBallots {
		return
	}

	r.Present = answers
	r.NeedsConfirmation = false
	for i, o := range r.Options {
		r.Options[i] = OptionResult{Count: o.Count, Grades: o.Grades}
	}

	r.setVerdict(Undecided, NoQuorum)
}

// addBallot counts a ballot as cast or as invalid.
func (r *Result) addBallot(p Poll, b Ballot) {
	if !p.areMarksValid(b.Marks) {
		r.InvalidBallots++
		return
	}

	r.Cast++
	if len(b.Marks) == 0 {
		r.BlankBallots++
	}

	for i, m := range b.Marks {
		if p.Method == Grade {
			r.Options[i].Grades[m]++
			continue
		}
		r.Options[m].Count++
		r.addToSide(p.Options[m].Side, 1)
	}
}

func (r *Result) addManualTally(p Poll, tally ManualTally) {
	r.Cast = tally.Cast
	for i := range min(len(tally.Counts), len(r.Options)) {
		r.Options[i].Count = tally.Counts[i]
		r.addToSide(p.Options[i].Side, tally.Counts[i])
	}

	for i := range min(len(tally.Grades), len(r.Options)) {
		copy(r.Options[i].Grades, tally.Grades[i])
	}

	if p.Mode != Secret { // a show of hands has no ballots
		return
	}

	blank := tally.BlankBallots()
	at := slices.IndexFunc(p.Options, func(o Option) bool { return o.Key == blankAnswerKey && o.Label == "" })
	if at < 0 {
		r.BlankBallots = blank
		return
	}

	// One of the answers is called "blank", and documents must not state two different figures under that name.
	r.Options[at].Count += blank
	r.addToSide(p.Options[at].Side, blank)
}

// addToSide adds n votes to the total of side s: for, against or neutral.
func (r *Result) addToSide(s Side, n int) {
	switch s {
	case For:
		r.For += n
	case Against:
		r.Against += n
	case Neutral:
		r.Neutral += n
	}
}

// computeThresholds sets Base, Needed and Quorum.
func (r *Result) computeThresholds(roll VoterRoll) {
	r.Base = roll.total(r.Rule.Base, r.Cast+len(r.SilentConsent))
	r.Needed = r.Rule.Need.MinimumCountOutOf(r.Base)
	r.Quorum = r.Rule.Quorum.MinimumCountOutOf(r.Members)
}

func (r *Result) decide(p Poll, roll VoterRoll, votes Votes) {
	if p.Mode == Secret && votes.Manual == nil && r.Cast+r.InvalidBallots > min(votes.BallotsIssued, roll.CountVotersPresent()) {
		r.setVerdict(Undecided, TooManyBallots)
		return
	}

	if r.Present < r.Quorum {
		r.setVerdict(Undecided, NoQuorum)
		return
	}

	if r.Rule.Base != "" && r.Base == 0 {
		r.setVerdict(Undecided, MajorityBaseIsZero)
		return
	}

	r.applyGradeThresholds(p)
	if !r.Rule.IsBinding() {
		r.setVerdict(NonBinding, "")
		return
	}

	//exhaustive:enforce
	switch p.Method {
	case Approve:
		r.decideApproval(p, roll, votes)
	case ChooseOne, ChooseMany:
		r.decideElection()
	case Grade:
		r.setVerdict(NonBinding, "")
	}
}

func (r *Result) setVerdict(v Verdict, reason VerdictReason) {
	r.Verdict = v
	r.Reason = reason
}

// applyGradeThresholds sets each graded option's Mark to the most severe threshold it reached.
func (r *Result) applyGradeThresholds(p Poll) {
	if p.Method != Grade {
		return
	}

	for i := range r.Options {
		for _, m := range r.Rule.Thresholds {
			if r.Options[i].Grades[m.Grade] >= max(1, m.Share.MinimumCountOutOf(r.Base)) {
				r.Options[i].Mark = m.Key
			}
		}
	}
}

// decideApproval sets the verdict of an Approve poll.
func (r *Result) decideApproval(p Poll, roll VoterRoll, votes Votes) {
	enough := r.For >= r.Needed && r.For > 0
	if r.Rule.Need.isZero() {
		enough = r.For > r.Against
	} else if r.Rule.Plurality {
		enough = enough && r.For > r.Against
	}

	isHalf := 2*r.For == r.Base
	isLevel := r.For == r.Against && r.For > 0
	isHalfInFavour := isHalf && r.For > 0
	isLevelWithoutBase := isLevel && r.Base == 0
	switch {
	case enough:
		r.setVerdict(Passed, Majority)
	case r.Rule.ChairmanBreaksTie() && (isHalfInFavour || isLevelWithoutBase):
		r.breakTieByChairman(p, roll, votes)
	case !isLevel || (!isHalf && !r.Rule.Plurality):
		r.setVerdict(Failed, TooFewVotes)
	case r.Rule.Tie == TieFails || !r.Rule.Plurality:
		r.setVerdict(Failed, Tied)
	default:
		r.setVerdict(Undecided, Tied)
	}
}

// breakTieByChairman lets the Chairman's vote decide a tie. The chair must confirm the verdict.
func (r *Result) breakTieByChairman(p Poll, roll VoterRoll, votes Votes) {
	b, voted := votes.Named[roll.Chairman]
	if f := votes.Manual; f != nil && f.Chairman >= 0 {
		b = Ballot{Marks: []int{f.Chairman}}
		voted = true
	}

	voted = voted && roll.MayVote(roll.Chairman) && p.areMarksValid(b.Marks)
	switch {
	case p.Mode == Secret:
		r.setVerdict(Undecided, TiedSecret)
	case !voted && !roll.MayVote(roll.Chairman):
		r.setVerdict(Undecided, TiedChairmanAbsent)
	case !voted:
		r.setVerdict(Undecided, TiedChairmanDidNotVote)
	case p.Options[b.Marks[0]].Side == For:
		r.setVerdict(Passed, ChairmanVotedFor)
		r.NeedsConfirmation = true
	case p.Options[b.Marks[0]].Side == Against:
		r.setVerdict(Failed, ChairmanVotedAgainst)
		r.NeedsConfirmation = true
	default:
		r.setVerdict(Undecided, TiedChairmanNeutral)
	}
}

// decideElection gives the seats to the options with the most votes among those that reached the threshold. Options
// that tie for the last seats do not win; another round of voting must decide between them.
func (r *Result) decideElection() {
	seats := max(1, r.Rule.Seats)
	var in []int
	for i := range r.Options {
		o := &r.Options[i]
		o.Reached = o.Count > 0 && o.Count >= r.Needed
		if o.Reached {
			in = append(in, i)
		}
	}

	slices.SortStableFunc(in, func(a, b int) int {
		return cmp.Or(cmp.Compare(r.Options[b].Count, r.Options[a].Count), cmp.Compare(a, b))
	})

	tied := false
	if len(in) > seats {
		if last := r.Options[in[seats]].Count; r.Options[in[seats-1]].Count == last {
			tied = true
			for _, i := range in {
				r.Options[i].Tied = r.Options[i].Count == last
			}
		}
	}

	won := 0
	for _, i := range in[:min(seats, len(in))] {
		if !r.Options[i].Tied {
			r.Options[i].Won = true
			won++
		}
	}

	switch {
	case won == seats:
		r.setVerdict(Passed, Majority)
	case tied:
		r.setVerdict(Undecided, TiedForLastSeat)
	default:
		r.setVerdict(Failed, TooFewVotes)
	}
}

// WhyCannotPass explains why a vote opened with this roll cannot pass: there is no quorum, or there are fewer voters
// than votes needed. It returns an empty Phrase if the vote can pass.
func (p Poll) WhyCannotPass(roll VoterRoll) Phrase {
	r := p.Rule
	if quorum := r.Quorum.MinimumCountOutOf(len(roll.Members)); roll.CountMembersPresent() < quorum {
		return phrase("vote.result.no_quorum", roll.CountMembersPresent(), len(roll.Members), quorum)
	}

	needed := r.Need.MinimumCountOutOf(roll.total(OfMembers, 0))
	if r.IsBinding() && r.Base == OfMembers && roll.CountVotersPresent() < needed {
		return phrase("vote.lacks_voters", roll.CountVotersPresent(), needed)
	}

	return Phrase{}
}
