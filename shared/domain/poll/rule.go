package poll

import (
	"slices"

	"phonghop/shared/text"
)

// MajorityBase selects the total from which a required majority is computed: all members, those present, or ballots
// cast.
type MajorityBase string

// Values of MajorityBase.
const (
	OfMembers     MajorityBase = "members" // all members on the committee's roll
	OfPresent     MajorityBase = "present" // the members who voted, or were present when the vote closed
	OfBallotsCast MajorityBase = "cast"    // the ballots cast, including blank and neutral ones
)

// RequiredFraction is a required fraction of votes or members, such as 2/3. The zero value requires nothing.
type RequiredFraction struct {
	Num  int  `json:"num,omitempty"`
	Den  int  `json:"den,omitempty"`
	More bool `json:"more,omitempty"` // strictly more than the fraction; otherwise at least
}

// MinimumCountOutOf returns the minimum number of votes, out of a total of n, that is needed to meet the required
// fraction s.
func (s RequiredFraction) MinimumCountOutOf(n int) int {
	if s.Den == 0 {
		return 0
	}
	if s.More {
		return n*s.Num/s.Den + 1
	}
	return (n*s.Num + s.Den - 1) / s.Den
}

func (s RequiredFraction) isZero() bool { return s == RequiredFraction{} }

// valid reports whether the share is either unset or a fraction above 0 and at most 1. A share that requires more than
// 100% is invalid.
func (s RequiredFraction) valid() bool {
	if s.isZero() {
		return true
	}

	isReachable := !s.More || s.Num < s.Den
	return s.Num > 0 && s.Den > 0 && s.Num <= s.Den && s.Den <= maxShareDenominator && isReachable
}

// TieRule determines the outcome of a tie; see Result.IsTie.
type TieRule string

// Tie-break rules.
const (
	TieUndecided       TieRule = ""         // undecided, unless Need makes it fail
	TieChairmanDecides TieRule = "chairman" // the Chairman's own vote decides
	TieFails           TieRule = "fails"    // the motion fails
)

// GradeThreshold is a rule for votes in which voters give grades. If the given share of voters gives a low grade, the
// consequence identified by Key applies.
type GradeThreshold struct {
	Key   string           `json:"key"`
	Grade int              `json:"grade"` // index into Poll.Grades
	Share RequiredFraction `json:"share"`
}

// Rule defines how vote counts determine the outcome of a vote. Each rule is stored as data, with the document that
// defines it, so that required majorities are not hard-coded.
type Rule struct {
	// Set is the name of a built-in rule or the ID of a committee's custom rule.
	Set string `json:"set"`
	// Source is the document that defines the rule, and Date its issue date (2006-01-02). Confirmed is true if the
	// committee has confirmed the rule.
	Source    string `json:"source,omitempty"`
	Date      string `json:"date,omitempty"`
	Confirmed bool   `json:"confirmed,omitempty"`
	// Version is the 1-based version number of a committee's custom rule.
	Version int `json:"version,omitempty"`
	// WithoutBody is true if the voters are not a standing body of the office. Their result is no decision of such a body,
	// and documents cite no Source for it.
	WithoutBody bool `json:"without_body,omitempty"`

	// Need is the fraction of Base that is required to pass. If neither Need nor Plurality is set, the vote is
	// non-binding, like an opinion poll.
	Base MajorityBase     `json:"base,omitempty"`
	Need RequiredFraction `json:"need,omitzero"`
	// If Plurality is true, the options with the most votes win. If Need is also set, only options that reach the
	// required fraction can win.
	Plurality bool `json:"plurality,omitempty"`
	// Seats is the number of options that can win; it is 1 for ChooseOne. 0 means 1.
	Seats int `json:"seats,omitempty"`
	// Quorum is the share of members who must be present.
	Quorum RequiredFraction `json:"quorum,omitzero"`
	Tie    TieRule          `json:"tie,omitempty"`
	// StandIns is true if a substitute may vote in place of the absent member whom they represent.
	StandIns bool `json:"stand_ins,omitempty"`
	// RecusedLeaveBase is true if a recused member counts neither for the majority nor for the quorum.
	RecusedLeaveBase bool `json:"recused_leave_base,omitempty"`
	// SilenceIsConsent is true if a voter who has not answered a written poll by its deadline counts as in favour.
	SilenceIsConsent bool `json:"silence_is_consent,omitempty"`
	// Thresholds lists the consequences of low grades, from least to most severe. Only polls with the method Grade use
	// it.
	Thresholds []GradeThreshold `json:"thresholds,omitempty"`
}

// Equal reports whether two rules are the same.
func (r Rule) Equal(q Rule) bool {
	return r.Set == q.Set &&
		r.Source == q.Source &&
		r.Date == q.Date &&
		r.Confirmed == q.Confirmed &&
		r.Version == q.Version &&
		r.StandIns == q.StandIns &&
		r.Base == q.Base &&
		r.Need == q.Need &&
		r.Plurality == q.Plurality &&
		r.Seats == q.Seats &&
		r.Quorum == q.Quorum &&
		r.Tie == q.Tie &&
		r.WithoutBody == q.WithoutBody &&
		r.RecusedLeaveBase == q.RecusedLeaveBase &&
		r.SilenceIsConsent == q.SilenceIsConsent &&
		slices.Equal(r.Thresholds, q.Thresholds)
}

// IsBinding reports whether a vote under the rule can pass or fail.
func (r Rule) IsBinding() bool { return !r.Need.isZero() || r.Plurality }

// ChairmanBreaksTie reports whether the Chairman's vote decides a tie. It cannot replace a qualified majority, such as 2/3.
func (r Rule) ChairmanBreaksTie() bool {
	return r.Tie == TieChairmanDecides && 2*r.Need.Num <= r.Need.Den
}

func (p Poll) normalizeRule() (Poll, string) {
	r := &p.Rule
	var ok bool
	if !text.ValidID(r.Set) || len(r.Set) > MaxOptionKeyLen {
		return p, "rule.set"
	}
	if r.Source, ok = text.CleanLine(r.Source, 0, MaxOptionLabelLen); !ok {
		return p, "rule.source"
	}
	if r.Date != "" && !validDate(r.Date) {
		return p, "rule.date"
	}
	if r.Version < 0 {
		return p, "rule.version"
	}

	needsBase := !r.Need.isZero() || len(r.Thresholds) > 0
	if needsBase != (r.Base != "") || !slices.Contains([]MajorityBase{"", OfMembers, OfPresent, OfBallotsCast}, r.Base) {
		return p, "rule.base"
	}
	if !r.Need.valid() || !r.Quorum.valid() {
		return p, "rule.need"
	}
	if !slices.Contains([]TieRule{TieUndecided, TieChairmanDecides, TieFails}, r.Tie) || (r.Tie != TieUndecided && p.Method != Approve) {
		return p, "rule.tie"
	}

	methodFitsSeats := r.Seats <= 1 || p.Method == ChooseMany
	if r.Seats < 0 || r.Seats > len(p.Options) || !methodFitsSeats {
		return p, "rule.seats"
	}

	return p, p.checkThresholds()
}

func (p Poll) checkThresholds() string {
	if len(p.Rule.Thresholds) > MaxGrades {
		return "rule.thresholds"
	}

	for _, m := range p.Rule.Thresholds {
		isValidGrade := p.Method == Grade && m.Grade >= 0 && m.Grade < len(p.Grades)
		isValidShare := !m.Share.isZero() && m.Share.valid()
		isValidKey := text.ValidID(m.Key) && len(m.Key) <= MaxOptionKeyLen
		if !isValidGrade || !isValidShare || !isValidKey {
			return "rule.thresholds"
		}
	}

	return ""
}

// validDate reports whether s has the form 2026-11-24. It does not check that the date exists.
func validDate(s string) bool {
	if len(s) != 10 || s[4] != '-' || s[7] != '-' {
		return false
	}

	for i := range len(s) {
		isSeparator := i == 4 || i == 7
		if !isSeparator && (s[i] < '0' || s[i] > '9') {
			return false
		}
	}

	return true
}

// Names of rule sets.
const (
	RuleSetCommittee         = "committee"  // Ủy ban nhân dân
	RuleSetMajorityOfPresent = "present"    // requires more than half of those present
	RuleSetCouncil           = "council"    // Hội đồng nhân dân
	RuleSetDeputyRemoval     = "removal"    // removal of a Council deputy
	RuleSetConfidence        = "confidence" // lấy phiếu tín nhiệm
	RuleSetStrawPoll         = "straw"      // non-binding
	RuleSetCustom            = "custom"     // a custom rule
)

// BuiltinRules returns the default voting rules. None is marked Confirmed, so at its first vote a committee is asked to
// enter its own rule (document number, date, majority, tie-break, quorum). Some default values come from a repealed
// law, but that law is never cited as their source.
func BuiltinRules() []Rule {
	const law, council = "Luật Tổ chức chính quyền địa phương số 72/2025/QH15", "Nghị quyết số 96/2023/QH15"
	half := RequiredFraction{Num: 1, Den: 2, More: true}
	thirds := RequiredFraction{Num: 2, Den: 3}

	return []Rule{
		{
			Set:    RuleSetCommittee,
			Source: law,
			Date:   "2025-06-16",
			Base:   OfMembers,
			Need:   half,
			Quorum: thirds,
			Tie:    TieChairmanDecides,
		},
		{Set: RuleSetMajorityOfPresent, Base: OfPresent, Need: half},
		{Set: RuleSetCouncil, Source: law, Date: "2025-06-16", Base: OfMembers, Need: half, Quorum: thirds},
		{Set: RuleSetDeputyRemoval, Source: law, Date: "2025-06-16", Base: OfMembers, Need: thirds, Quorum: thirds},
		{Set: RuleSetConfidence, Source: council, Date: "2023-06-23", Base: OfBallotsCast, Thresholds: []GradeThreshold{
			{Key: "may_resign", Grade: 2, Share: half}, {Key: "removal_vote", Grade: 2, Share: thirds}}},
		{Set: RuleSetStrawPoll},
	}
}

// BuiltinRule returns the built-in rule with the given name.
func BuiltinRule(name string) (Rule, bool) {
	for _, r := range BuiltinRules() {
		if r.Set == name {
			return r, true
		}
	}
	return Rule{}, false
}

// Names of the standard answer sets.
const (
	AnswerSetLaw     = "law"     // approve / disapprove / abstain (tán thành / không tán thành / không biểu quyết)
	AnswerSetOpinion = "opinion" // agree / disagree / other, with a text (đồng ý / không đồng ý / ý kiến khác)
	AnswerSetCouncil = "council" // agree / disagree / blank (đồng ý / không đồng ý / phiếu trắng)
)

const blankAnswerKey = "blank"

// StandardAnswers returns the options of a standard answer set, or nil for an unknown name. If allowRemarks is false,
// no option asks the voter for a comment.
func StandardAnswers(set string, allowRemarks bool) []Option {
	switch set {
	case AnswerSetLaw:
		return []Option{{Key: "approve", Side: For}, {Key: "disapprove", Side: Against}, {Key: "no_vote", Side: Neutral}}
	case AnswerSetOpinion:
		return []Option{{Key: "agree", Side: For}, {Key: "disagree", Side: Against, Remark: allowRemarks},
			{Key: "other_opinion", Side: Neutral, Remark: allowRemarks}}
	case AnswerSetCouncil:
		return []Option{{Key: "agree", Side: For}, {Key: "disagree", Side: Against}, {Key: blankAnswerKey, Side: Neutral}}
	}

	return nil
}

// ConfidenceGrades returns the grades of a vote of confidence, best first.
func ConfidenceGrades() []Option {
	return []Option{{Key: "high_confidence"}, {Key: "confidence"}, {Key: "low_confidence"}}
}
