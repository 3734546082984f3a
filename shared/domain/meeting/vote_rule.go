package meeting

import (
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// WithCurrentRule returns the vote with the rule that applies to it under a body's current rules. A vote that has been
// opened keeps its rule. Before that, an amended rule replaces its earlier version, and a rule that the body entered after
// the vote was prepared replaces the unconfirmed default. A built-in rule takes the effect of a recusal from the body,
// and for a decision also the quorum, if it has none. If the office has bodies and body is "", the rule is marked WithoutBody.
func (v Voting) WithCurrentRule(room roster.State, body org.BodyID) Voting {
	if !v.isUnopened() {
		return v
	}

	v = v.withRuleOfBody(room, body)
	v.Plan.Poll.Rule.WithoutBody = lacksBody(v.Plan.Poll.Rule, room, body)
	return v
}

// lacksBody returns the value of poll.Rule.WithoutBody. A straw poll claims no authority anyway.
func lacksBody(rule poll.Rule, room roster.State, body org.BodyID) bool {
	return body == "" && room.Org.HasBodies() && rule.Set != poll.RuleSetStrawPoll
}

func (v Voting) withRuleOfBody(room roster.State, body org.BodyID) Voting {
	p := &v.Plan.Poll
	rules := room.RulesFor(body)

	own := rules[roster.RuleID(p.Rule.Set)]
	if p.Rule.Version == 0 {
		own = UsualRule(rules)
		if own.ID != "" {
			p.Rule.RecusedLeaveBase = own.RecusedLeaveBase
		}
		if body != "" && v.Plan.Kind != Procedural && p.Rule.Quorum == (poll.RequiredFraction{}) {
			p.Rule.Quorum = poll.SittingQuorumRule(room.SortedRulesFor(body)).Quorum
		}
		if room.Org.Bodies[body].IsCouncil && p.Rule.Tie == poll.TieChairmanDecides {
			p.Rule.Tie = poll.TieUndecided
		}
		if p.Rule.Set != poll.RuleSetCommittee || p.Rule.Confirmed || v.Plan.KeepDefaultRule {
			return v
		}
	}

	if own.Version > p.Rule.Version {
		p.Rule = poll.RuleFromRoster(own).AdaptToMethod(p.Method, p.Rule.Seats)
	}

	return v
}

// UsualRule returns the rule that replaces the default: a body's only rule or, among several, the newest that requires the
// same majority as the default, because the others are meant for special matters. The result may be zero.
func UsualRule(rules map[roster.RuleID]roster.Rule) (best roster.Rule) {
	defaultRule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	for _, r := range rules {
		own := poll.RuleFromRoster(r)
		fits := len(rules) == 1 || (own.Base == defaultRule.Base && own.Need == defaultRule.Need)
		ranksHigher := r.Date > best.Date || (r.Date == best.Date && r.ID < best.ID)
		if fits && (best.ID == "" || ranksHigher) {
			best = r
		}
	}

	return best
}

// updateVoteRule records the current rule in a vote that is about to be shown or opened, and returns the updated vote.
func (d *decision) updateVoteRule(item ItemID, v Voting) Voting {
	current := v.WithCurrentRule(d.actor.Roster, d.state.Body)
	if !current.Plan.equal(v.Plan) {
		d.emit(item, VotePrepared{Vote: v.ID, Plan: current.Plan})
	}
	return current
}
