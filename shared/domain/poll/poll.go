// Package poll implements voting arithmetic: it defines a Poll, validates ballots, and tallies them into a Result
// under a Rule.
//
// It has no clock, randomness or I/O and uses only integers, so the same ballots and rule give the same Result on
// every device and in print. A Result holds numbers and message keys; the caller translates them.
package poll

import (
	"slices"
	"strings"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// PersonID identifies a person on the roster.
type PersonID = roster.PersonID

// Method determines what a ballot contains.
type Method string

// Voting methods.
const (
	Approve    Method = "approve" // one answer: for, against or neutral
	ChooseOne  Method = "one"     // one of the options
	ChooseMany Method = "many"    // up to MaxChoices of the options
	Grade      Method = "grade"   // one grade for each option
)

// Mode determines whether and when individual ballots become visible.
type Mode string

// Disclosure modes.
const (
	NamesShownLive        Mode = "live"   // named; visible while voting
	NamesShownAfterResult Mode = "after"  // named; visible once the result is announced
	Secret                Mode = "secret" // anonymous
)

// Side says whether an answer in an Approve poll counts as for, against or neutral.
type Side string

// These are the values of Side. Votes for an answer whose Side is empty are counted and shown separately from the other
// votes.
const (
	For     Side = "for"
	Against Side = "against"
	Neutral Side = "neutral"
)

// Limits on a poll.
const (
	MaxOptions          = 500 // options of ChooseOne and ChooseMany
	MaxAnswers          = 5   // answers of Approve
	MaxGradedOptions    = 100 // options of Grade
	MaxGrades           = 10
	MaxMarksPerBallot   = 100 // choices per ChooseMany ballot
	MaxMembers          = 2000
	MaxOptionKeyLen     = 40   // bytes
	MaxOptionLabelLen   = 300  // runes of an option's label
	MaxRemarkLen        = 2000 // runes of a ballot's remark
	maxShareDenominator = 1000 // largest numerator or denominator
)

// Option is an answer, proposal, candidate or grade. Either Label or Key must be set. Label is literal text, and Key is
// a translation key that each client shows in its own language.
type Option struct {
	Key    string   `json:"key,omitempty"`
	Label  string   `json:"label,omitempty"`
	Person PersonID `json:"person,omitempty"`
	// Side says whether this answer counts as for, against or neutral. Only Approve polls use it.
	Side Side `json:"side,omitempty"`
	// Remark is true if a voter who picks this answer is asked for a comment, e.g. "ý kiến khác".
	Remark bool `json:"remark,omitempty"`
}

// IsAmong reports whether the list has the same candidate or proposal. Options are compared by person if both name one,
// and otherwise by what the ballot shows, ignoring case.
func (o Option) IsAmong(list []Option) bool {
	return slices.ContainsFunc(list, func(other Option) bool {
		if o.Person != "" && other.Person != "" {
			return o.Person == other.Person
		}
		return strings.EqualFold(o.Label, other.Label) && (o.Label != "" || o.Key == other.Key)
	})
}

// Poll defines what is voted on and how, without the text of the question.
type Poll struct {
	Method  Method   `json:"method"`
	Mode    Mode     `json:"mode"`
	Options []Option `json:"options"`
	// Grades lists, best first, the grades that a voter can give. Only polls with the method Grade use it.
	Grades []Option `json:"grades,omitempty"`
	// MaxChoices is the number of options that a ChooseMany ballot may mark.
	MaxChoices int `json:"max_choices,omitempty"`
	// AllowRemarks lets voters add a written comment to any ballot. It is not allowed in a secret poll, because the
	// comment could identify the voter.
	AllowRemarks bool `json:"allow_remarks,omitempty"`
	// AllowChanges lets voters change their ballot until the vote closes. It is invalid in a secret poll.
	AllowChanges bool `json:"allow_changes,omitempty"`
	Rule         Rule `json:"rule"`
}

// Ballot is one person's vote.
type Ballot struct {
	// Marks holds the voter's choices. For Approve and ChooseOne, it holds one option index. For ChooseMany, it holds
	// up to MaxChoices indices in ascending order; an empty list is a blank ballot. For Grade, it holds one grade index
	// per option.
	Marks []int `json:"marks"`
	// Remark is a reason or an alternative opinion.
	Remark string `json:"remark,omitempty"`
}

// Equal reports whether two ballots are identical.
func (b Ballot) Equal(c Ballot) bool { return b.Remark == c.Remark && slices.Equal(b.Marks, c.Marks) }

// Equal reports whether two polls are the same.
func (p Poll) Equal(q Poll) bool {
	return p.Method == q.Method &&
		p.Mode == q.Mode &&
		p.MaxChoices == q.MaxChoices &&
		p.AllowRemarks == q.AllowRemarks &&
		p.AllowChanges == q.AllowChanges &&
		slices.Equal(p.Options, q.Options) &&
		slices.Equal(p.Grades, q.Grades) &&
		p.Rule.Equal(q.Rule)
}

// Normalize validates the poll and normalizes its texts. It returns the name of the first invalid field, or "".
func (p Poll) Normalize() (out Poll, invalidField string) {
	p.Options = slices.Clone(p.Options)
	p.Grades = slices.Clone(p.Grades)
	minCount := 1
	limit := MaxOptions

	//exhaustive:enforce
	switch p.Method {
	case Approve:
		minCount = 2
		limit = MaxAnswers
	case ChooseOne, ChooseMany:
	case Grade:
		limit = MaxGradedOptions
	default:
		return p, "method"
	}

	if n := len(p.Options); n < minCount || n > limit {
		return p, "options"
	}
	if p.Mode != NamesShownLive && p.Mode != NamesShownAfterResult && p.Mode != Secret {
		return p, "mode"
	}
	if p.Mode == Secret && (p.AllowRemarks || p.AllowChanges) {
		return p, "mode"
	}

	for _, list := range [][]Option{p.Options, p.Grades} {
		for i := range list {
			if !list[i].normalize(p) {
				return p, "options"
			}
		}
	}

	if field := p.checkMethod(); field != "" {
		return p, field
	}

	return p.normalizeRule()
}

func (o *Option) normalize(p Poll) bool {
	var ok bool
	if o.Label, ok = text.CleanLine(o.Label, 0, MaxOptionLabelLen); !ok {
		return false
	}
	if o.Key != "" && (!text.ValidID(o.Key) || len(o.Key) > MaxOptionKeyLen) {
		return false
	}
	if o.Person != "" && !text.ValidID(string(o.Person)) {
		return false
	}
	if o.Key == "" && o.Label == "" {
		return false
	}

	if o.Remark && p.Mode == Secret {
		return false
	}

	switch o.Side {
	case "":
		return true
	case For, Against, Neutral:
		return p.Method == Approve
	}

	return false
}

func (p Poll) checkMethod() string {
	if (p.Method == Grade) != (len(p.Grades) > 0) || len(p.Grades) == 1 || len(p.Grades) > MaxGrades {
		return "grades"
	}
	if p.Method != ChooseMany && p.MaxChoices != 0 {
		return "max_choices"
	}
	if p.Method == ChooseMany && (p.MaxChoices < 1 || p.MaxChoices > min(len(p.Options), MaxMarksPerBallot)) {
		return "max_choices"
	}
	if p.Method == Approve && !slices.ContainsFunc(p.Options, func(o Option) bool { return o.Side == For }) {
		return "options"
	}

	return ""
}

// NormalizeBallot validates a ballot against the poll and normalizes it. It returns the name of the invalid field, or
// "".
func (p Poll) NormalizeBallot(b Ballot) (out Ballot, invalidField string) {
	b.Marks = slices.Clone(b.Marks)
	if b.Marks == nil {
		b.Marks = []int{}
	}
	if !p.areMarksValid(b.Marks) {
		return b, "marks"
	}

	var ok bool
	if b.Remark, ok = text.CleanParagraphs(b.Remark, 0, MaxRemarkLen); !ok {
		return b, "remark"
	}
	if b.Remark != "" && !p.acceptsRemark(b.Marks) {
		return b, "remark"
	}

	return b, ""
}

func (p Poll) acceptsRemark(marks []int) bool {
	if p.Mode == Secret {
		return false
	}
	asked := (p.Method == Approve || p.Method == ChooseOne) && p.Options[marks[0]].Remark
	return p.AllowRemarks || asked
}

// areMarksValid reports whether the marks fit the poll's method.
func (p Poll) areMarksValid(marks []int) bool {
	below := len(p.Options)
	//exhaustive:enforce
	switch p.Method {
	case Approve, ChooseOne:
		if len(marks) != 1 {
			return false
		}
	case ChooseMany:
		if len(marks) > p.MaxChoices {
			return false
		}
		for i := 1; i < len(marks); i++ {
			if marks[i] <= marks[i-1] {
				return false
			}
		}
	case Grade:
		if len(marks) != len(p.Options) {
			return false
		}
		below = len(p.Grades)
	default:
		return false
	}

	return !slices.ContainsFunc(marks, func(m int) bool { return m < 0 || m >= below })
}
