package poll

import "phonghop/shared/domain/roster"

// RuleFromRoster converts a committee's custom rule to the Rule type that a vote stores. In an election, an option must
// reach the rule's required majority. Among the options that do, those with the most votes win.
func RuleFromRoster(r roster.Rule) Rule {
	return Rule{
		Set:              string(r.ID),
		Version:          r.Version,
		Source:           r.Name + " (" + r.Source + ")",
		Date:             r.Date,
		Confirmed:        true,
		Base:             MajorityBase(r.Base),
		Need:             RequiredFraction(r.Need),
		Quorum:           RequiredFraction(r.Quorum),
		Tie:              TieRule(r.Tie),
		StandIns:         r.StandIns,
		RecusedLeaveBase: r.RecusedLeaveBase,
		SilenceIsConsent: r.SilenceIsConsent,
	}
}

// SittingQuorumRule returns the rule that defines the quorum of a sitting. It is the newest of customRules that
// specifies a quorum. If none does, it is the built-in rule for committees.
func SittingQuorumRule(customRules []roster.Rule) Rule {
	var best roster.Rule
	for _, r := range customRules {
		if r.Quorum != (roster.Fraction{}) && (best.ID == "" || r.Date > best.Date) {
			best = r
		}
	}

	if best.ID != "" {
		return RuleFromRoster(best)
	}

	r, _ := BuiltinRule(RuleSetCommittee)
	return r
}

// AdaptToMethod returns a copy of the rule that fits a voting method. For ChooseOne and ChooseMany, the options with
// the most votes win and ties are not broken. For Approve and Grade, the fields Plurality and Seats are not used.
func (r Rule) AdaptToMethod(method Method, seats int) Rule {
	r.Plurality = false
	r.Seats = 0
	if method == ChooseOne || method == ChooseMany {
		r.Plurality = true
		r.Seats = seats
		r.Tie = TieUndecided
	}
	return r
}

// DescribeRequiredVotesForSizes describes how many votes the rule requires for some sample committee sizes, so that
// the user can check the rule. An example is "19 thành viên: cần ít nhất 10" (19 members: at least 10 needed).
func (r Rule) DescribeRequiredVotesForSizes(memberCounts ...int) []Phrase {
	out := make([]Phrase, 0, len(memberCounts)+1)
	for _, n := range memberCounts {
		out = append(out, phrase("vote.rule.example", n, r.Base.unitPhrase(), r.Need.MinimumCountOutOf(n)))
	}
	if !r.Quorum.isZero() && len(memberCounts) > 0 {
		out = append(out, phrase("vote.rule.quorum_example", memberCounts[0], r.Quorum.MinimumCountOutOf(memberCounts[0])))
	}
	return out
}
