package preparing

import (
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/shared/poll"
	"phonghop/shared/roster"
	"phonghop/shared/workday"
)

// RuleRow is a rule of deciding in words.
type RuleRow struct {
	// Rule is the committee's own rule, zero for one that the program brings.
	Rule roster.Rule
	// Name is what the program's own rules are called; Source says where the
	// rule stands.
	Name, Source poll.Phrase
	// Needs is the share it asks for, Examples what that means in numbers.
	Needs    poll.Phrase
	Examples []poll.Phrase
}

// RulesView has the rules by which the room's committee decides, and by which
// its working days are counted.
type RulesView struct {
	Status agenda.Status
	Own    []RuleRow // the committee's, by name
	Built  []RuleRow // those that the program brings, with their sources
	// Years are this year and the next, and later ones that the office has
	// entered the notice of.
	Years []YearRow
	// CanEdit: the person keeps the rules.
	CanEdit bool
}

// YearRow is how a year's working days are counted.
type YearRow struct {
	Year int
	workday.Schedule
	// Entered: the office has entered the notice; Known: it is known without.
	Entered, Known bool
}

// yearsOff lists the years that are counted in, from now on.
func yearsOff(off workday.Calendar, now time.Time) (out []YearRow) {
	this := now.In(workday.Zone).Year()
	years := []int{this, this + 1}
	for year := range off {
		if year > this+1 {
			years = append(years, year)
		}
	}
	slices.Sort(years)
	for _, year := range years {
		_, entered := off[year]
		day := time.Date(year, time.January, 1, 0, 0, 0, 0, workday.Zone)
		out = append(out, YearRow{Year: year, Schedule: off.ScheduleFor(year), Entered: entered, Known: off.HasSchedule(day)})
	}
	return out
}

// exampleSizes are the numbers for which a rule is worked out: an odd and an
// even one, for they differ where it is about more than half.
var exampleSizes = []int{19, 20}

// Rules are the rules that votes can be decided by.
func (c *Office) Rules() RulesView {
	v := c.device.Seen()
	out := RulesView{Status: agenda.StatusOf(v), CanEdit: v.Me.Admin}
	out.Years = yearsOff(v.Roster.DaysOff, v.Now(c.device.Now()))
	for _, r := range v.Roster.SortedRules() {
		out.Own = append(out.Own, RuleRowOf(r))
	}
	for _, r := range poll.BuiltinRules() {
		if r.Need != (poll.Share{}) {
			out.Built = append(out.Built, RuleRow{Name: poll.Phrase{Key: "vote.set." + r.Set}, Source: r.SourceWithStatus(), Needs: r.Need.Phrase(r.Base), Examples: r.Examples(exampleSizes...)})
		}
	}
	return out
}

// RuleRowOf puts a rule into words, also one that is being entered.
func RuleRowOf(r roster.Rule) RuleRow {
	p := poll.RuleFromRoster(r)
	return RuleRow{Rule: r, Name: poll.Literal(r.Name), Source: p.Phrase(), Needs: p.Need.Phrase(p.Base), Examples: p.Examples(exampleSizes...)}
}

// SetRule enters a rule, where its id is "", or changes one.
func (c *Office) SetRule(r roster.Rule, done func(code string)) {
	if r.ID == "" {
		r.ID = roster.RuleID(uuid.NewString())
	}
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetRule(ctx, r) })
}

// RemoveRule takes a rule off the list. Votes keep theirs.
func (c *Office) RemoveRule(id roster.RuleID, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.RemoveRule(ctx, id) })
}

// SetDaysOff enters the notice of a year's days off.
func (c *Office) SetDaysOff(year int, n workday.Schedule, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetDaysOff(ctx, year, n) })
}

// RemoveDaysOff takes the notice of a year away.
func (c *Office) RemoveDaysOff(year int, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.RemoveDaysOff(ctx, year) })
}
