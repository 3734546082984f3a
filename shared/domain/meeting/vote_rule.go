package meeting

import (
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// WithCurrentRule returns the vote with the rule that applies to it under the committee's current rules. A vote that
// has been opened keeps its rule. Before that, an amended rule replaces its earlier version, and a rule that the
// committee entered after the vote was prepared replaces the unconfirmed default.
func (v Voting) WithCurrentRule(rules map[roster.RuleID]roster.Rule) Voting {
	if v.State != Prepared && v.State != QuestionDisplayed {
		return v
	}
	p := &v.Plan.Poll
	own := rules[roster.RuleID(p.Rule.Set)]
	switch {
	case p.Rule.Version > 0:
	case p.Rule.Set == poll.RuleSetCommittee && !p.Rule.Confirmed && !v.Plan.KeepDefaultRule:
		own = replacementForDefaultRule(rules, p.Rule)
	default:
		return v
	}
	if own.Version > p.Rule.Version {
		p.Rule = poll.RuleFromRoster(own).AdaptToMethod(p.Method, p.Rule.Seats)
	}
	return v
}

// replacementForDefaultRule returns the committee's only rule. Among several, it returns the newest that requires the
// same majority as the default, because the others are meant for special matters. The result may be zero.
func replacementForDefaultRule(rules map[roster.RuleID]roster.Rule, defaultRule poll.Rule) (best roster.Rule) {
	for _, r := range rules {
		own := poll.RuleFromRoster(r)
		fits := len(rules) == 1 || own.Base == defaultRule.Base && own.Need == defaultRule.Need
		if fits && (best.ID == "" || r.Date > best.Date || r.Date == best.Date && r.ID < best.ID) {
			best = r
		}
	}
	return best
}

// updateVoteRule records the current rule in a vote that is about to be shown or opened, and returns the updated vote.
func (d *decision) updateVoteRule(item ItemID, v Voting) Voting {
	current := v.WithCurrentRule(d.actor.Roster.RulesFor(d.state.Body))
	if !current.Plan.equal(v.Plan) {
		d.emit(item, VotePrepared{Vote: v.ID, Plan: current.Plan})
	}
	return current
}
