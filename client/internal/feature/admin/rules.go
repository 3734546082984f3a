package admin

import (
	"slices"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// RuleRow describes a voting rule.
type RuleRow struct {
	// Rule is the committee's custom rule, or zero for a built-in one.
	Rule roster.Rule
	// Name is the rule's display name. Source cites where the rule is defined.
	Name, SourceCitation poll.Phrase
	// Threshold is the share of votes that a proposal needs. Examples gives the needed number of votes for sample
	// committee sizes.
	Threshold poll.Phrase
	Examples  []poll.Phrase
}

// RulesView is the view model of the room's voting rules and working-day calendar.
type RulesView struct {
	Status       agenda.Status
	CustomRules  []RuleRow // sorted by name
	BuiltInRules []RuleRow // with their legal sources
	// DaysOffByYear holds this year, next year, and later years whose days off were entered.
	DaysOffByYear []YearDaysOffRow
	CanEdit       bool
}

// YearDaysOffRow holds one year's days off.
type YearDaysOffRow struct {
	Year int
	workday.HolidaySchedule
	// DaysOffEntered means that the office entered the year's days off. DaysOffKnown means that they are available,
	// whether entered or built in.
	DaysOffEntered, DaysOffKnown bool
}

// yearRows lists the current and future years of the calendar.
func yearRows(calendar workday.Calendar, now time.Time) (out []YearDaysOffRow) {
	this := now.In(workday.VietnamTimeZone).Year()
	years := []int{this, this + 1}
	for year := range calendar {
		if year > this+1 {
			years = append(years, year)
		}
	}

	slices.Sort(years)
	for _, year := range years {
		_, entered := calendar[year]
		day := time.Date(year, time.January, 1, 0, 0, 0, 0, workday.VietnamTimeZone)
		out = append(out, YearDaysOffRow{
			Year:            year,
			HolidaySchedule: calendar.ScheduleFor(year),
			DaysOffEntered:  entered,
			DaysOffKnown:    calendar.HasHolidaySchedule(day),
		})
	}

	return out
}

// exampleCommitteeSizes are the member counts used in the examples of a voting rule. There is one odd and one even
// count, because a rule such as "more than half" is rounded differently for each.
var exampleCommitteeSizes = []int{19, 20}

// Rules returns the view model of the voting rules and days off.
func (svc *RoomService) Rules() RulesView {
	v := svc.device.SessionView()
	out := RulesView{Status: agenda.SyncStatusOf(v), CanEdit: v.Me.IsSecretary()}
	out.DaysOffByYear = yearRows(v.Roster.DaysOff, v.Now(svc.device.Now()))

	for _, r := range v.Roster.SortedVotingRules() {
		out.CustomRules = append(out.CustomRules, RuleRowOf(r))
	}

	for _, r := range poll.BuiltinRules() {
		if r.Need != (poll.RequiredFraction{}) {
			out.BuiltInRules = append(out.BuiltInRules, RuleRow{
				Name:           poll.Phrase{Key: "vote.set." + r.Set},
				SourceCitation: r.SourceWithStatus(),
				Threshold:      r.Need.Phrase(r.Base),
				Examples:       r.DescribeRequiredVotesForSizes(exampleCommitteeSizes...),
			})
		}
	}

	return out
}

// MeetingRules is like Rules, but has only the custom rules that apply to a meeting's body.
func (svc *RoomService) MeetingRules(meetingID string) RulesView {
	v := svc.device.SessionView()
	out := svc.Rules()
	rules := v.Roster.RulesFor(v.Meetings[meetingID].Body)
	out.CustomRules = slices.DeleteFunc(out.CustomRules, func(r RuleRow) bool { return rules[r.Rule.ID].ID == "" })
	return out
}

// RuleRowOf returns the display row of a voting rule. It also accepts a rule that is still being edited and has not
// been saved.
func RuleRowOf(r roster.Rule) RuleRow {
	p := poll.RuleFromRoster(r)
	return RuleRow{
		Rule:           r,
		Name:           poll.LiteralPhrase(r.Name),
		SourceCitation: p.SourcePhrase(),
		Threshold:      p.Need.Phrase(p.Base),
		Examples:       p.DescribeRequiredVotesForSizes(exampleCommitteeSizes...),
	}
}

// RemoveRule deletes a rule. Existing votes are not affected.
func (svc *RoomService) RemoveRule(id roster.RuleID, done func(error)) {
	svc.sendOrgRequest(protocol.DeleteVotingRule.At(string(id)).Call, done)
}
