package poll

import (
	"phonghop/shared/datefmt"
	"phonghop/shared/text"
)

// Phrase is a translatable message. It has a key in the translation catalogue and arguments, which are numbers, strings
// or nested phrases. A Phrase without a key is rendered as its arguments joined by text.JoinList.
type Phrase struct {
	Key  string `json:"key,omitempty"`
	Args []any  `json:"args,omitempty"`
}

func phrase(key string, args ...any) Phrase { return Phrase{key, args} }

// LiteralPhrase returns a Phrase for text that needs no translation.
func LiteralPhrase(text string) Phrase { return phrase("", text) }

// Empty reports whether the phrase has no content.
func (p Phrase) Empty() bool { return p.Key == "" && len(p.Args) == 0 }

// Render returns the phrase as text, calling translate for each key with its arguments.
func (p Phrase) Render(translate func(key string, values ...any) string) string {
	args := make([]any, len(p.Args))
	for i, a := range p.Args {
		args[i] = a
		if inner, ok := a.(Phrase); ok {
			args[i] = inner.Render(translate)
		}
	}

	if p.Key != "" {
		return translate(p.Key, args...)
	}

	parts := make([]string, 0, len(args))
	for _, a := range args {
		if s, ok := a.(string); ok {
			parts = append(parts, s)
		}
	}

	return text.JoinList(parts)
}

// LabelPhrase returns the option's label.
func (o Option) LabelPhrase() Phrase {
	if o.Label != "" {
		return LiteralPhrase(o.Label)
	}
	return phrase("vote.option." + o.Key)
}

// inFavourLabelInSentence returns the label of the option in favour, as used inside a sentence.
func (p Poll) inFavourLabelInSentence() Phrase {
	for _, o := range p.Options {
		if o.Side != For {
			continue
		}
		if o.Label != "" {
			return LiteralPhrase(o.Label)
		}
		return phrase("vote.within." + o.Key)
	}

	return phrase("vote.within.approve")
}

func (b MajorityBase) phrase() Phrase     { return phrase("vote.base." + string(b)) }
func (b MajorityBase) unitPhrase() Phrase { return phrase("vote.unit." + string(b)) }

// wordedFor returns the base to name in a sentence, which must not call other voters members.
func (b MajorityBase) wordedFor(members, nonMembers int) MajorityBase {
	switch {
	case nonMembers == 0, b != OfMembers && b != OfPresent:
		return b
	case members == 0:
		return b + "_only_others"
	}
	return b + "_and_others"
}

// WithSilenceNote adds to a sentence about the result how many of the votes in favour were silence.
func (r Result) WithSilenceNote(sentence Phrase) Phrase {
	if len(r.SilentConsent) == 0 {
		return sentence
	}
	return phrase("vote.silence.counted", sentence, len(r.SilentConsent))
}

// Phrase describes the required majority in words, for example "quá nửa tổng số thành viên" (more than half of all
// members).
func (s RequiredFraction) Phrase(b MajorityBase) Phrase {
	kind := "least"
	if s.More {
		kind = "more"
	}

	switch {
	case s.isZero():
		return Phrase{}
	case s.Num == 1 && s.Den == 2:
		return phrase("vote.share."+kind+"_half", b.phrase())
	case s.Num == 2 && s.Den == 3:
		return phrase("vote.share."+kind+"_thirds", b.phrase())
	}

	return phrase("vote.share."+kind, s.Num, s.Den, b.phrase())
}

// DescribeRequiredVotes describes how many votes the poll needs to pass with the given voter roll, for example "Cần ít
// nhất 10/19 thành viên tán thành (quá nửa tổng số thành viên)" (at least 10 of 19 members must approve). It omits the
// numbers if they depend on the ballots cast.
func (p Poll) DescribeRequiredVotes(roll VoterRoll) Phrase {
	r := p.Rule
	r.Base = r.Base.wordedFor(len(roll.Members), roll.countNonMembers())
	switch {
	case p.Method == Grade:
		return phrase("vote.needs.grade")
	case !r.IsBinding():
		return phrase("vote.needs.nothing")
	case r.Need.isZero():
		return phrase("vote.needs.most")
	case p.Method != Approve:
		return phrase("vote.needs.elect", r.Need.Phrase(r.Base))
	}

	base := roll.total(p.Rule.Base, 0)
	if base == 0 {
		return phrase("vote.needs.share", p.inFavourLabelInSentence(), r.Need.Phrase(r.Base))
	}

	return phrase(
		"vote.needs.count",
		minimumOutOf(r.Need.MinimumCountOutOf(base), base),
		r.Base.unitPhrase(),
		p.inFavourLabelInSentence(),
		r.Need.Phrase(r.Base),
	)
}

// maxFractionDenominator is the largest total for which a count such as "3/4" reads as a fraction.
const maxFractionDenominator = 10

// minimumOutOf returns a required number of people: "10/19", but "3 of 4", because rules also require fractions.
func minimumOutOf(needed, total int) Phrase {
	if total <= maxFractionDenominator {
		return phrase("vote.out_of_few", needed, total)
	}
	return phrase("vote.out_of", needed, total)
}

// VerdictHeadline returns the verdict in one or two words.
func (r Result) VerdictHeadline(p Poll) Phrase {
	if r.Verdict == Passed && p.Method != Approve {
		return phrase("vote.head.elected")
	}
	if r.Verdict == Failed && p.Method != Approve {
		return phrase("vote.head.not_elected")
	}
	return phrase("vote.head." + string(r.Verdict))
}

// VerdictSentence returns the verdict with its reason and numbers, for example "Thông qua: 12/19 thành viên tán thành
// (quá nửa tổng số thành viên)" (passed: 12 of 19 members approved).
func (r Result) VerdictSentence(p Poll) Phrase {
	r.Rule.Base = r.Rule.Base.wordedFor(r.Members, r.NonMembers)
	if r.Verdict == Undecided && r.Reason != Tied {
		return r.undecidedSentence(p)
	}

	//exhaustive:enforce
	switch p.Method {
	case Approve:
		return r.approvalSentence(p)
	case ChooseOne, ChooseMany:
		return r.electionSentence(p)
	case Grade:
	}

	return phrase("vote.result.grades", len(p.Options), r.ValidBallots())
}

// MajorityClause returns the reason of a verdict as the end of a sentence, for example "với 12/19 thành viên tán thành (quá nửa tổng số
// thành viên)". It is empty unless a proposal has passed or failed by the required majority, or by the Chairman's vote
// when exactly half are in favour.
func (r Result) MajorityClause(p Poll) Phrase {
	base := r.Rule.Base.wordedFor(r.Members, r.NonMembers)
	share := r.Rule.Need.Phrase(base)
	key := "vote.clause.short_of_majority"
	isCastingVote := r.Reason == ChairmanVotedFor || r.Reason == ChairmanVotedAgainst

	switch {
	case p.Method != Approve || share.Empty():
		return Phrase{}
	case isCastingVote && 2*r.For == r.Base:
		key = "vote.clause.casting_vote"
	case isCastingVote:
		return Phrase{}
	case r.Verdict == Passed && r.Reason == Majority:
		key = "vote.clause.majority"
	case r.Verdict != Failed || r.For >= r.Needed:
		return Phrase{}
	}

	return r.WithSilenceNote(phrase(key, r.For, r.Base, base.unitPhrase(), p.inFavourLabelInSentence(), share))
}

func (r Result) undecidedSentence(p Poll) Phrase {
	switch r.Reason {
	case NoQuorum:
		return phrase("vote.result.no_quorum", r.Present, r.Members, r.Quorum)
	case TooManyBallots:
		return phrase("vote.result.too_many_ballots", r.Cast+r.InvalidBallots)
	case TiedForLastSeat:
		tied := r.listOptions(p, func(o OptionResult) bool { return o.Tied })
		if won := r.listOptions(p, func(o OptionResult) bool { return o.Won }); !won.Empty() {
			return phrase("vote.result.elected_and_tied", won, tied)
		}
		return phrase("vote.result.tied_for_last_seat", tied)
	}

	return phrase("vote.result."+string(r.Reason), r.tieFigures(p))
}

// tieFigures states why the vote is a tie: as many are against as in favour, or half of the base is in favour.
func (r Result) tieFigures(p Poll) Phrase {
	switch {
	case r.For != r.Against:
		return phrase("vote.tie.half", r.For, r.Base, r.Rule.Base.unitPhrase(), p.inFavourLabelInSentence())
	case r.Reason == ChairmanVotedFor || r.Reason == ChairmanVotedAgainst:
		return phrase("vote.tie.level_clause", r.For, r.Against)
	}
	return phrase("vote.tie.level", r.For, r.Against)
}

func (r Result) approvalSentence(p Poll) Phrase {
	share := r.Rule.Need.Phrase(r.Rule.Base)
	switch {
	case r.Verdict == NonBinding:
		return phrase("vote.result.non_binding", r.For, p.inFavourLabelInSentence(), r.Against, r.Cast)
	case !r.NeedsConfirmation && (r.Reason == ChairmanVotedFor || r.Reason == ChairmanVotedAgainst):
		return phrase("vote.result."+string(r.Reason)+"_confirmed", r.tieFigures(p))
	case r.Reason == ChairmanVotedFor, r.Reason == ChairmanVotedAgainst, r.Reason == Tied && (r.Verdict == Undecided || share.Empty()):
		return phrase("vote.result."+string(r.Reason), r.tieFigures(p))
	case share.Empty() && r.Verdict == Passed:
		return phrase("vote.result.passed_most", r.For, r.Against, p.inFavourLabelInSentence())
	case share.Empty():
		return phrase("vote.result.failed_most", r.For, r.Against, p.inFavourLabelInSentence())
	case r.Verdict == Passed:
		return phrase("vote.result.passed", r.For, r.Base, r.Rule.Base.unitPhrase(), p.inFavourLabelInSentence(), share)
	}

	return phrase(
		"vote.result.failed",
		r.For,
		r.Base,
		r.Rule.Base.unitPhrase(),
		p.inFavourLabelInSentence(),
		minimumOutOf(r.Needed, r.Base),
		share,
	)
}

func (r Result) electionSentence(p Poll) Phrase {
	won := r.listOptions(p, func(o OptionResult) bool { return o.Won })
	switch {
	case r.Verdict == NonBinding:
		return phrase("vote.result.noted_options", r.Cast)
	case r.Verdict == Passed:
		return phrase("vote.result.elected", won)
	case len(won.Args) > 0:
		return phrase("vote.result.elected_some", won, max(1, r.Rule.Seats))
	case r.Rule.Need.isZero():
		return phrase("vote.result.elected_none")
	}

	return phrase("vote.result.elected_short", r.Needed, r.Rule.Need.Phrase(r.Rule.Base))
}

// listOptions returns a phrase that lists each option for which include returns true, with the option's vote count.
func (r Result) listOptions(p Poll, include func(OptionResult) bool) Phrase {
	out := Phrase{}
	for i, o := range r.Options {
		if i < len(p.Options) && include(o) {
			out.Args = append(out.Args, phrase("vote.result.got", p.Options[i].LabelPhrase(), o.Count))
		}
	}
	return out
}

// SourceWithStatus describes where the voting rule comes from, for the people who manage the rules. If the committee
// has not confirmed the rule, the description says so.
func (r Rule) SourceWithStatus() Phrase {
	if r.Confirmed || r.Set == RuleSetStrawPoll {
		return r.SourcePhrase()
	}
	return phrase("vote.source.unconfirmed", r.source())
}

func (r Rule) source() Phrase {
	if r.Source != "" {
		return LiteralPhrase(r.Source)
	}
	if _, ok := BuiltinRule(r.Set); ok {
		return phrase("vote.set." + r.Set)
	}
	return phrase("vote.set." + RuleSetCustom)
}

// SourcePhrase describes the rule's source for projectors and reports: a law, the committee's own document, or the
// name of the rule set.
func (r Rule) SourcePhrase() Phrase {
	if r.WithoutBody {
		return phrase("vote.source.without_body")
	}

	where := r.source()
	if r.Confirmed && r.Version > 0 && r.Date != "" {
		return phrase("vote.source.dated", where, datefmt.Day(r.Date))
	}

	return phrase("vote.source.named", where)
}

// DescribeBallot returns a valid ballot's choices, one per mark, or nil for an invalid ballot.
func (p Poll) DescribeBallot(b Ballot) []Phrase {
	if !p.areMarksValid(b.Marks) {
		return nil
	}

	out := make([]Phrase, 0, len(b.Marks))
	for i, m := range b.Marks {
		if p.Method == Grade {
			out = append(out, phrase("vote.graded", p.Options[i].LabelPhrase(), p.Grades[m].LabelPhrase()))
			continue
		}
		out = append(out, p.Options[m].LabelPhrase())
	}

	if len(out) == 0 {
		out = append(out, phrase("vote.option.blank"))
	}

	return out
}
