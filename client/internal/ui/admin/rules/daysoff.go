package rules

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// maxDaysTextLen is the maximum length of a list of days, in characters.
const maxDaysTextLen = 1000

// DaysOff returns the table of each year's days off. A row opens the form for the year's official notice.
func (rp *Pages) DaysOff() *section.View {
	return section.NewTable(func() any { return rp.service.Rules().DaysOffByYear }, rp.listDaysOff, func(year string) {
		for _, y := range rp.service.Rules().DaysOffByYear {
			if strconv.Itoa(y.Year) == year {
				rp.editDaysOff(y)
			}
		}
	})
}

func (rp *Pages) listDaysOff() section.Listing {
	l := section.Listing{Columns: []table.Column{section.Column("days_off.year_column", 80, 0), section.Whole("days_off.off", 220, 2),
		section.Whole("days_off.worked", 160, 1), section.Whole("days_off.source", 220, 2)}}
	for _, y := range rp.service.Rules().DaysOffByYear {
		year := strconv.Itoa(y.Year)
		source := table.Cell{Text: y.OfficialNotice}
		if !y.DaysOffKnown {
			source = table.Cell{Text: i18n.T("days_off.unknown"), Icon: icons.TriangleAlert, Color: theme.NoticeColor}
		} else if !y.DaysOffEntered {
			source = table.Cell{Text: i18n.T("days_off.built"), Color: theme.SecondaryTextColor}
		}

		l.Rows = append(l.Rows, table.Row{
			ID:    year,
			Cells: []table.Cell{{Text: year}, {Text: formatDays(y.DatesOff)}, {Text: formatDays(y.ExtraWorkingDates)}, source},
		})
	}

	return l
}

// editDaysOff opens the form for entering the days off that a year's official holiday decree sets. The form is
// prefilled with the days currently in effect.
func (rp *Pages) editDaysOff(y admin.YearDaysOffRow) {
	f := form.New(rp.host, "days-off", strconv.Itoa(y.Year))
	source := f.AddInput(i18n.T("days_off.source"), i18n.T("days_off.source_hint"), y.OfficialNotice, true, roster.MaxRuleSource)
	off := f.AddInput(i18n.T("days_off.off"), i18n.T("days_off.hint"), formatDays(y.DatesOff), true, maxDaysTextLen)
	worked := f.AddInput(i18n.T("days_off.worked"), i18n.T("days_off.worked_hint"), formatDays(y.ExtraWorkingDates), false, maxDaysTextLen)
	counted := widget.NewText("", widget.StyleStrong.Colored(theme.AccentColor))

	read := func() workday.HolidaySchedule {
		n := workday.HolidaySchedule{OfficialNotice: source.Value()}
		n.DatesOff, _ = parseDays(off.Value(), y.Year)
		n.ExtraWorkingDates, _ = parseDays(worked.Value(), y.Year)
		return n
	}

	tell := func(string) {
		workingDays := countWorkingDays(y.Year, read())
		counted.SetText(i18n.T("days_off.counted", strconv.Itoa(y.Year), workingDays))
		f.Refresh()
	}
	for _, in := range []*form.Input{off, worked} {
		in.Field.OnChanged = tell
		in.Validate = func(text string) string {
			if days, ok := parseDays(text, y.Year); !ok || len(days) > roster.MaxDaysOff {
				return i18n.T("days_off.bad", strconv.Itoa(y.Year))
			}
			return ""
		}

		in.Normalize = func(text string) string {
			days, _ := parseDays(text, y.Year)
			return formatDays(days)
		}
	}

	tell("")
	f.Save = func() error {
		rp.host.Send(protocol.SaveDaysOff.With(read(), strconv.Itoa(y.Year)).Call, f.BeginRequest(nil))
		return nil
	}

	objects := []fyne.CanvasObject{
		widget.NewText(i18n.T("days_off.help"), widget.StyleSecondary),
		source.Field,
		off.Field,
		worked.Field,
		widget.NewPanel(counted),
	}
	if y.DaysOffEntered {
		objects = append(objects, widget.NewButton(i18n.T("days_off.remove"), widget.ButtonDestructive, func() {
			rp.host.Confirm(widget.Confirmation{
				Title:       i18n.T("days_off.remove_ask", strconv.Itoa(y.Year)),
				HelpText:    i18n.T("days_off.remove_help"),
				YesLabel:    i18n.T("common.remove"),
				Destructive: true,
			},
				func() { rp.host.Send(protocol.DeleteDaysOff.At(strconv.Itoa(y.Year)).Call, f.BeginRequest(nil)) })
		}).WithIcon(icons.Trash2))
	}

	f.Open(i18n.T("days_off.year", strconv.Itoa(y.Year)), i18n.T("common.save"), objects...)
}

// countWorkingDays returns the number of working days in a year. The form shows this number, so that the user can check
// that the entered days off were parsed correctly.
func countWorkingDays(year int, schedule workday.HolidaySchedule) (count int) {
	c := workday.Calendar{year: schedule}
	for t := time.Date(year, time.January, 1, 12, 0, 0, 0, workday.VietnamTimeZone); t.Year() == year; t = t.AddDate(0, 0, 1) {
		if c.IsWorkingDay(t) {
			count++
		}
	}
	return count
}

// formatDays formats days of one year and joins consecutive days into ranges: 01/01, 04/02 - 10/02.
func formatDays(days []string) string {
	var spans []string
	for i := 0; i < len(days); {
		first, err := time.Parse(time.DateOnly, days[i])
		if err != nil {
			return strings.Join(days, ", ")
		}

		last := first
		n := 1
		for i+n < len(days) && days[i+n] == last.AddDate(0, 0, 1).Format(time.DateOnly) {
			last = last.AddDate(0, 0, 1)
			n++
		}

		span := datefmt.DayAndMonth(first)
		if n > 1 {
			span += " - " + datefmt.DayAndMonth(last)
		}

		spans = append(spans, span)
		i += n
	}

	return strings.Join(spans, ", ")
}

// dayRangePattern matches a day or a range of days, with or without the year.
var dayRangePattern = sync.OnceValue(func() *regexp.Regexp {
	const one = `(\d{1,2})[/.](\d{1,2})(?:[/.](\d{4}))?`
	return regexp.MustCompile(`^` + one + `(?:\s*(?:-|–|đến)\s*` + one + `)?$`)
})

// parseDays parses a list of days in the format of formatDays.
func parseDays(s string, year int) (days []string, ok bool) {
	for _, part := range strings.FieldsFunc(s, func(r rune) bool { return r == ',' || r == ';' }) {
		part = strings.TrimSpace(part)
		if part == "" {
			continue
		}

		m := dayRangePattern().FindStringSubmatch(part)
		if m == nil {
			return nil, false
		}

		first, ok := parseDayInYear(year, m[1:4])
		last := first
		if ok && m[4] != "" {
			last, ok = parseDayInYear(year, m[4:7])
		}
		if !ok || last.Before(first) {
			return nil, false
		}

		for ; !first.After(last); first = first.AddDate(0, 0, 1) {
			days = append(days, first.Format(time.DateOnly))
		}
	}

	return days, true
}

// parseDayInYear converts numeric day, month and optional year strings to a date. It reports false if that is not a
// day of the given year.
func parseDayInYear(year int, parts []string) (time.Time, bool) {
	d, _ := strconv.Atoi(parts[0])
	m, _ := strconv.Atoi(parts[1])
	if parts[2] != "" && parts[2] != strconv.Itoa(year) {
		return time.Time{}, false
	}
	_, ok := form.NewValidDate(year, time.Month(m), d)
	return time.Date(year, time.Month(m), d, 0, 0, 0, 0, time.UTC), ok
}
