package deskscreen

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/roster"
	"phonghop/shared/workday"
)

// maxDaysText is how many letters the days of a notice may take.
const maxDaysText = 1000

// yearCards show how each year's working days are counted, and lead to its notice.
func (s *Screen) yearCards(v preparing.RulesView) []fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(words.T("days_off.title"), widget.StyleStrong.Colored(theme.Secondary))}
	for _, y := range v.Years {
		mark, source := icons.Calendar, y.Source
		switch {
		case !y.Known:
			mark, source = icons.TriangleAlert, words.T("days_off.unknown")
		case !y.Entered:
			source = words.T("days_off.built")
		}
		var open func()
		if v.CanEdit {
			open = func() { s.editDaysOff(y) }
		}
		lines := joinedBy("\n", source, words.T("days_off.off_are", daysText(y.Off)))
		if len(y.Worked) > 0 {
			lines = joinedBy("\n", lines, words.T("days_off.worked_are", daysText(y.Worked)))
		}
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: mark}, Title: words.T("days_off.year", strconv.Itoa(y.Year)), Subtitle: lines, Chevron: v.CanEdit}, open))
	}
	return objects
}

// editDaysOff enters the notice of a year, beginning with the days that are counted now.
func (s *Screen) editDaysOff(y preparing.YearRow) {
	f := newForm(s, "days-off", strconv.Itoa(y.Year))
	source := f.line(words.T("days_off.source"), words.T("days_off.source_hint"), y.Source, true, roster.MaxRuleSource)
	off := f.line(words.T("days_off.off"), words.T("days_off.hint"), daysText(y.Off), true, maxDaysText)
	worked := f.line(words.T("days_off.worked"), words.T("days_off.worked_hint"), daysText(y.Worked), false, maxDaysText)
	counted := widget.NewText("", widget.StyleStrong.Colored(theme.Accent))
	read := func() workday.Schedule {
		n := workday.Schedule{Source: source.value()}
		n.Off, _ = parseDays(off.value(), y.Year)
		n.Worked, _ = parseDays(worked.value(), y.Year)
		return n
	}
	tell := func(string) {
		counted.SetText(words.T("days_off.counted", strconv.Itoa(y.Year), workingDays(y.Year, read())))
		if f.refresh != nil {
			f.refresh()
		}
	}
	for _, in := range []*input{off, worked} {
		in.field.OnChanged = tell
		in.check = func(text string) string {
			if days, ok := parseDays(text, y.Year); !ok || len(days) > roster.MaxDaysOff {
				return words.T("days_off.bad", strconv.Itoa(y.Year))
			}
			return ""
		}
		in.tidy = func(text string) string {
			days, _ := parseDays(text, y.Year)
			return daysText(days)
		}
	}
	tell("")
	f.save = func() string {
		s.actions.SetDaysOff(y.Year, read(), s.answer(f, nil))
		return ""
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T("days_off.help"), widget.StyleSecondary), source.field, off.field, worked.field, widget.NewPanel(counted)}
	if y.Entered {
		objects = append(objects, widget.NewButton(words.T("days_off.remove"), widget.Danger, func() {
			s.ask(widget.Confirmation{Title: words.T("days_off.remove_ask", strconv.Itoa(y.Year)), Help: words.T("days_off.remove_help"), Yes: words.T("common.remove"), No: words.T("common.cancel"), Destructive: true},
				func() { s.actions.RemoveDaysOff(y.Year, s.answer(f, nil)) })
		}).WithIcon(icons.Trash2))
	}
	f.open(words.T("days_off.year", strconv.Itoa(y.Year)), words.T("common.save"), objects...)
}

// workingDays counts those of a year, so that a person sees at once whether the notice was understood.
func workingDays(year int, n workday.Schedule) (all int) {
	c := workday.Calendar{year: n}
	for t := time.Date(year, time.January, 1, 12, 0, 0, 0, workday.Zone); t.Year() == year; t = t.AddDate(0, 0, 1) {
		if c.Is(t) {
			all++
		}
	}
	return all
}

// daysText writes days of one year with those that follow each other as one span: 01/01, 04/02 - 10/02.
func daysText(days []string) string {
	var spans []string
	for i := 0; i < len(days); {
		first, err := time.Parse(time.DateOnly, days[i])
		if err != nil {
			return strings.Join(days, ", ")
		}
		last, n := first, 1
		for i+n < len(days) && days[i+n] == last.AddDate(0, 0, 1).Format(time.DateOnly) {
			last, n = last.AddDate(0, 0, 1), n+1
		}
		span := first.Format("02/01")
		if n > 1 {
			span += " - " + last.Format("02/01")
		}
		spans, i = append(spans, span), i+n
	}
	return strings.Join(spans, ", ")
}

// daySpan is a day, or the first and the last of several, with or without the year.
var daySpan = sync.OnceValue(func() *regexp.Regexp {
	const one = `(\d{1,2})[/.](\d{1,2})(?:[/.](\d{4}))?`
	return regexp.MustCompile(`^` + one + `(?:\s*(?:-|–|đến)\s*` + one + `)?$`)
})

// parseDays reads the days of a notice as daysText writes them.
func parseDays(s string, year int) (days []string, ok bool) {
	for _, part := range strings.FieldsFunc(s, func(r rune) bool { return r == ',' || r == ';' }) {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		m := daySpan().FindStringSubmatch(part)
		if m == nil {
			return nil, false
		}
		first, ok := dayIn(year, m[1:4])
		last := first
		if ok && m[4] != "" {
			last, ok = dayIn(year, m[4:7])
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

// dayIn is a day of a year from its day, month and year in figures, the last of which may be missing.
func dayIn(year int, figures []string) (time.Time, bool) {
	d, _ := strconv.Atoi(figures[0])
	m, _ := strconv.Atoi(figures[1])
	if figures[2] != "" && figures[2] != strconv.Itoa(year) {
		return time.Time{}, false
	}
	_, ok := dayOf(year, time.Month(m), d)
	return time.Date(year, time.Month(m), d, 0, 0, 0, 0, time.UTC), ok
}
