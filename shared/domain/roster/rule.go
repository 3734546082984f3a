package roster

import (
	"maps"
	"slices"
	"strings"

	"phonghop/shared/text"
)

// RuleID identifies a voting rule: 1 to 40 characters from [A-Za-z0-9_-].
type RuleID string

// Limits on voting rules, in runes unless noted.
const (
	MaxRules               = 50  // per room
	MaxRuleName            = 120 // e.g. "Quy chế làm việc của Ủy ban nhân dân"
	MaxRuleSource          = 120 // document number, e.g. "Quyết định số 12/2026/QĐ-UBND"
	maxRuleIDLen           = 40  // bytes
	maxFractionDenominator = 1000
)

// Values of Rule.Base and Rule.Tie. They mirror those in package poll.
const (
	VoteBaseAllMembers     = "members" // all members on the committee's roll
	VoteBasePresentMembers = "present" // the members present
	VoteBaseCastBallots    = "cast"    // the ballots cast
	TieUndecided           = ""        // a tie leaves the vote undecided
	TieChairmanDecides     = "chairman"
	TieFails               = "fails"
)

// Fraction is a fraction above 0 and at most 1. The zero value may be used as a quorum; it means that no minimum
// attendance is required.
type Fraction struct {
	Num  int  `json:"num,omitempty"`
	Den  int  `json:"den,omitempty"`
	More bool `json:"more,omitempty"` // strictly more than the fraction; otherwise at least
}

// Rule is a voting rule from the committee's own regulations. A rule that the committee enters counts as confirmed.
// Each vote stores a copy of its rule, so a change does not affect votes that have been opened.
type Rule struct {
	ID RuleID `json:"id"`
	// Version starts at 1 and grows with each change of the rule. In a SetRule command, Version must be the current
	// version of the rule being replaced, or 0 for a new rule.
	Version int    `json:"version"`
	Name    string `json:"name"`
	// Source is the number of the document that defines the rule, and Date its issue date (2006-01-02), or empty if
	// unknown.
	Source string   `json:"source"`
	Date   string   `json:"date,omitempty"`
	Base   string   `json:"base"`
	Need   Fraction `json:"need"`
	Tie    string   `json:"tie,omitempty"`
	Quorum Fraction `json:"quorum,omitzero"`
	// StandIns lets stand-ins vote for the members they represent.
	StandIns bool `json:"stand_ins,omitempty"`
	// RecusedLeaveBase is true if a recused member counts neither for the majority nor for the quorum.
	RecusedLeaveBase bool `json:"recused_leave_base,omitempty"`
	// SilenceIsConsent is true if a voter who has not answered a written poll by its deadline counts as in favour.
	SilenceIsConsent bool `json:"silence_is_consent,omitempty"`
}

// SetRule adds or changes a rule.
type SetRule struct {
	Rule Rule `json:"rule"`
}

// RemoveRule removes a voting rule. Existing votes are not affected, because each vote stores a copy of its rule.
type RemoveRule struct {
	Rule RuleID `json:"rule"`
}

func (SetRule) requiredRole() Role    { return Secretary }
func (RemoveRule) requiredRole() Role { return Secretary }

// Rule events, all at version 1.
type (
	// RuleSet adds or replaces a rule.
	RuleSet struct {
		Rule Rule `json:"rule"`
	}
	// RuleRemoved removes a rule.
	RuleRemoved struct {
		Rule RuleID `json:"rule"`
	}
)

// Kind implements Event.
func (RuleSet) Kind() string { return "rule.set" }

// Kind implements Event.
func (RuleRemoved) Kind() string { return "rule.removed" }

var _ = eventTypes.Declare(RuleSet{}, RuleRemoved{})

// SortedVotingRules returns the committee's rules ordered by name, then ID.
func (s State) SortedVotingRules() []Rule {
	return slices.SortedStableFunc(maps.Values(s.VotingRules), func(a, b Rule) int {
		return strings.Compare(text.SortKey(a.Name)+string(a.ID), text.SortKey(b.Name)+string(b.ID))
	})
}

func (c SetRule) decide(s State, _ Actor) ([]Event, error) {
	old, exists := s.VotingRules[c.Rule.ID]
	given := c.Rule.Version

	r, err := c.Rule.normalize()
	if err != nil {
		return nil, err
	}

	r.Version = old.Version
	if exists && r == old {
		return nil, nil
	}

	switch {
	case given != old.Version:
		return nil, &Refusal{"id_already_used", "rule.version"} // concurrent change
	case !exists && len(s.VotingRules) >= MaxRules:
		return nil, &Refusal{"too_many", "rules"}
	}

	r.Version++
	return []Event{RuleSet{r}}, nil
}

func (c RemoveRule) decide(s State, _ Actor) ([]Event, error) {
	if _, ok := s.VotingRules[c.Rule]; !ok {
		return nil, nil
	}
	if s.belongsToBody(c.Rule) {
		return nil, &Refusal{"in_use", "rule"}
	}
	return []Event{RuleRemoved(c)}, nil
}

func (r Rule) normalize() (Rule, error) {
	if !text.ValidID(string(r.ID)) || len(r.ID) > maxRuleIDLen {
		return r, &Refusal{"invalid", "rule.id"}
	}

	var err error
	if r.Name, err = cleanLine("rule.name", r.Name, 1, MaxRuleName); err != nil {
		return r, err
	}
	if r.Source, err = cleanLine("rule.source", r.Source, 1, MaxRuleSource); err != nil {
		return r, err
	}

	switch {
	case r.Date != "" && !isValidDate(r.Date):
		return r, &Refusal{"invalid", "rule.date"}
	case !slices.Contains([]string{VoteBaseAllMembers, VoteBasePresentMembers, VoteBaseCastBallots}, r.Base):
		return r, &Refusal{"invalid", "rule.base"}
	case !r.Need.valid():
		return r, &Refusal{"invalid", "rule.need"}
	case r.Quorum != (Fraction{}) && !r.Quorum.valid():
		return r, &Refusal{"invalid", "rule.quorum"}
	case !slices.Contains([]string{TieUndecided, TieChairmanDecides, TieFails}, r.Tie):
		return r, &Refusal{"invalid", "rule.tie"}
	}

	return r, nil
}

// valid reports whether the fraction is above 0 and at most 1. "More than all" is invalid.
func (s Fraction) valid() bool {
	isReachable := !s.More || s.Num < s.Den
	return s.Num > 0 && s.Num <= s.Den && s.Den <= maxFractionDenominator && isReachable
}

// isValidDate reports whether s is a date such as 2026-11-24. It does not check the length of the month.
func isValidDate(s string) bool {
	if len(s) != 10 || s[4] != '-' || s[7] != '-' {
		return false
	}

	for i := range len(s) {
		isSeparator := i == 4 || i == 7
		if !isSeparator && !isDigit(s[i]) {
			return false
		}
	}

	return s[5:7] >= "01" && s[5:7] <= "12" && s[8:] >= "01" && s[8:] <= "31" && s[:4] > "0000"
}

func (e RuleSet) apply(s State) State {
	s.VotingRules = maps.Clone(s.VotingRules)
	if s.VotingRules == nil {
		s.VotingRules = map[RuleID]Rule{}
	}
	s.VotingRules[e.Rule.ID] = e.Rule
	return s
}

func (e RuleRemoved) apply(s State) State {
	s.VotingRules = maps.Clone(s.VotingRules)
	delete(s.VotingRules, e.Rule)
	return s
}
