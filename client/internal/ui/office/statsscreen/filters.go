package statsscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

const monthsPerYear = 12

// presetPeriods are the periods that need no dates; see calendarPeriod.
var presetPeriods = []struct {
	labelKey       string
	months, offset int
}{
	{"stats.this_month", 1, 0}, {"stats.last_month", 1, -1}, {"stats.this_quarter", 3, 0}, {"stats.last_quarter", 3, -1},
	{"stats.this_year", monthsPerYear, 0}, {"stats.last_year", monthsPerYear, -1},
}

// calendarPeriod returns the month, quarter or year that contains now, moved by offset such periods.
func calendarPeriod(now time.Time, months, offset int) org.Period {
	year, month, _ := now.In(workday.VietnamTimeZone).Date()
	first := time.Date(year, time.Month(((int(month)-1)/months+offset)*months+1), 1, 0, 0, 0, 0, workday.VietnamTimeZone)
	return org.Period{From: org.DateOf(first), Until: org.DateOf(first.AddDate(0, months, -1))}
}

func formatPeriod(p org.Period) string { return datefmt.Day(p.From) + " - " + datefmt.Day(p.Until) }

// scopeFilter returns the choice of a body or a hosting unit, or nil if the room has neither.
func (s *Screen) scopeFilter() *input.DropDown {
	structure := s.structure
	period := s.query.Period
	options := input.MenuLabels(i18n.T("stats.all"))
	queries := []protocol.StatisticsQuery{{Period: period}}
	for _, body := range structure.SortedBodies() {
		options = append(options, input.MenuOption{Label: body.Name})
		queries = append(queries, protocol.StatisticsQuery{Period: period, Body: body.ID})
	}

	for _, id := range structure.Descendants("") {
		unit := structure.Units[id]
		options = append(options, input.MenuOption{
			Label:  unit.Name,
			Detail: i18n.JoinWithDots(i18n.T("stats.host"), structure.Units[unit.Parent].Name),
		})
		queries = append(queries, protocol.StatisticsQuery{Period: period, Unit: id})
	}

	if len(options) == 1 {
		return nil
	}

	return input.NewDropDown("", options, slices.Index(queries, s.query), func(i int) {
		s.query = queries[i]
		s.fetch()
	})
}

func (s *Screen) periodFilter() fyne.CanvasObject {
	var periods []org.Period
	var options []input.MenuOption
	for _, p := range presetPeriods {
		period := calendarPeriod(time.Now(), p.months, p.offset)
		periods = append(periods, period)
		options = append(options, input.MenuOption{Label: i18n.T(p.labelKey), Detail: formatPeriod(period)})
	}

	options = append(options, input.MenuOption{Label: i18n.T("stats.other_period")})
	field := input.NewDropDown("", options, slices.Index(periods, s.query.Period), func(i int) {
		if i == len(periods) {
			s.env.Shell.Redraw() // restores the selection, in case the user leaves the form
			s.openPeriodForm()
			return
		}
		s.query.Period = periods[i]
		s.fetch()
	})

	field.Placeholder = formatPeriod(s.query.Period)
	return field
}

// openPeriodForm lets the user enter the first and last day of the period.
func (s *Screen) openPeriodForm() {
	const maxDateRunes = 20
	f := form.New(s.host, "statistics-period")
	from := f.AddInput(i18n.T("stats.from"), "", datefmt.Day(s.query.From), true, maxDateRunes)
	until := f.AddInput(i18n.T("stats.until"), "", datefmt.Day(s.query.Until), true, maxDateRunes)
	f.ConfigureAsDateInput(from)
	f.ConfigureAsDateInput(until)

	period := func() org.Period {
		day := func(in *form.Input) org.Date {
			date, _ := form.ParseDate(in.Value(), f.Now()) // the field has validated it
			return org.Date(date.AtMinuteOfDay(12 * 60).Format(time.DateOnly))
		}
		return org.Period{From: day(from), Until: day(until)}
	}

	validateDate := until.Validate
	until.Validate = func(typed string) string {
		if problem := validateDate(typed); problem != "" || from.ErrorText() != "" || protocol.IsStatisticsPeriod(period()) {
			return problem
		}
		return i18n.T("stats.bad_period", protocol.MaxStatisticsYears)
	}

	f.Save = func() error {
		s.query.Period = period()
		f.Close()
		s.fetch()
		return nil
	}

	f.Open(i18n.T("stats.period"), i18n.T("stats.show"), from.Object(), until.Object())
}
