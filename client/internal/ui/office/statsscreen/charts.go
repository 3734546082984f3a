package statsscreen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// noFigure stands for a figure that is not known. It always comes with the reason.
const noFigure = "–"

// Minimum widths at 100 % scale.
const minTileWidth, minChartWidth = 140, 420

// formatShare formats a part of a whole, such as "14/15".
func formatShare(s protocol.Share) string {
	return i18n.FormatNumber(s.Part) + "/" + i18n.FormatNumber(s.Whole)
}

// countNote words a count, or returns "" if it is 0.
func countNote(key string, n int) string {
	if n == 0 {
		return ""
	}
	return i18n.T(key, i18n.FormatNumber(n))
}

func panel(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return widget.NewTightPanel(widget.WithPadding(14, 10, widget.Column(2, objects...)))
}

// tiles returns the four main figures. A note gives a figure's exclusions, or the reason that it is unknown.
func tiles(f *protocol.Statistics, isWide bool) fyne.CanvasObject {
	tile := func(value, label, note string) fyne.CanvasObject {
		if note != "" {
			label += "\n(" + note + ")"
		}
		return panel(widget.NewText(value, widget.StyleTitle), widget.NewText(label, widget.StyleSecondary))
	}

	t := f.Total
	u := f.UnitTotal
	attendance := noFigure

	attendanceNote := i18n.T("stats.no_roll_call")
	if share := t.Attendance(); share.IsKnown() {
		attendance = i18n.FormatNumber(share.Rounded(100)) + "%"
		attendanceNote = countNote("stats.without_unrecorded", t.Unrecorded)
	}

	onTime := noFigure
	onTimeNote := i18n.T(noOnTimeRateKey(u))
	if u.OnTime().IsKnown() {
		onTime = formatShare(u.OnTime())
		onTimeNote = countNote("stats.without_not_due", u.TasksOpen)
	}

	pages := i18n.FormatNumber(t.PagesNotPrinted)
	pagesNote := ""
	switch {
	case t.Meetings == 0:
		pages = noFigure
		pagesNote = i18n.T("stats.no_meetings")
		attendanceNote = i18n.T("stats.no_meetings")
	case t.Pages > 0 && t.PagesNotPrinted == 0:
		pages = noFigure
		pagesNote = i18n.T("stats.no_roll_call")
	}

	row := func(tiles ...fyne.CanvasObject) fyne.CanvasObject {
		return pane.EqualColumnsOrStack(theme.Gap, minTileWidth, tiles...)
	}

	scope := i18n.T(scopeKey(f))
	all := []fyne.CanvasObject{
		tile(i18n.FormatNumber(t.Meetings), i18n.T("stats.meetings", scope), ""),
		tile(attendance, i18n.T("stats.attended"), attendanceNote),
		tile(onTime, i18n.T("stats.tasks_on_time"), onTimeNote),
		tile(pages, i18n.T("stats.not_printed"), pagesNote),
	}
	if isWide {
		return row(all...)
	}

	return widget.Column(theme.Gap, row(all[:2]...), row(all[2:]...))
}

// noOnTimeRateKey says why no task counts for the share that was done on time.
func noOnTimeRateKey(u protocol.UnitFigures) string {
	switch {
	case u.TasksOpen > 0:
		return "stats.none_due"
	case u.TasksUndated > 0:
		return "stats.no_due_date"
	}
	return "stats.no_task"
}

func scopeKey(f *protocol.Statistics) string {
	if f.WholeOffice {
		return "stats.whole_office"
	}
	return "stats.own_meetings"
}

// exclusions describes the data that the figures omit, or returns "".
func exclusions(f *protocol.Statistics) string {
	return i18n.Join(" ", countNote("stats.unfinished", f.Unfinished), countNote("stats.cancelled", f.Cancelled),
		countNote("stats.restricted", f.RestrictedItems))
}

func charts(f *protocol.Statistics, isWide bool) fyne.CanvasObject {
	titleKey, columns := meetingColumns(f.Months)
	return pane.EqualColumnsOrStack(theme.Gap, minChartWidth,
		panel(widget.NewText(i18n.T(titleKey), widget.StyleStrong), chart.NewColumns(columns...)), taskChart(f.Units, isWide))
}

// meetingColumns returns a column for each month or, in a period of more than two years, for each year.
func meetingColumns(months []protocol.MonthFigures) (titleKey string, columns []chart.Column) {
	titleKey = "stats.by_month"
	for _, m := range months {
		year, month, _ := strings.Cut(m.Month, "-")
		label := i18n.T("stats.short_month", strings.TrimPrefix(month, "0"))
		if len(months) > 2*monthsPerYear {
			titleKey = "stats.by_year"
			label = year
		} else if len(months) > monthsPerYear {
			label = month + "/" + year
		}

		if len(columns) == 0 || columns[len(columns)-1].Label != label {
			columns = append(columns, chart.Column{Label: label})
		}

		columns[len(columns)-1].Count += m.Meetings
	}

	return titleKey, columns
}

func unitName(u protocol.UnitFigures) string { return cmp.Or(u.Unit, i18n.T("task.no_unit")) }

// taskChart shows the units with the most tasks. The table has all of them.
func taskChart(units []protocol.UnitFigures, isWide bool) fyne.CanvasObject {
	const maxRows = 6
	segments := func(u protocol.UnitFigures) []chart.BarSegment {
		return []chart.BarSegment{{Count: u.TasksOnTime, Color: theme.PositiveColor},
			{Count: u.TasksOpen, Color: theme.AbstainColor, PaleFillColor: theme.GreyBackground},
			{Count: u.TasksLate + u.TasksOverdue, Color: theme.NegativeColor}}
	}

	units = slices.DeleteFunc(slices.Clone(units), func(u protocol.UnitFigures) bool { return u.Tasks() == u.TasksUndated })
	slices.SortStableFunc(units, func(a, b protocol.UnitFigures) int { return b.Tasks() - a.Tasks() })

	title := i18n.T("stats.tasks")
	if len(units) == 0 {
		return panel(widget.NewText(title, widget.StyleStrong), widget.NewText(i18n.T("stats.no_tasks"), widget.StyleSecondary))
	} else if len(units) > maxRows {
		title = i18n.T("stats.tasks_of_some", maxRows, len(units))
	}

	legend := widget.NewWrappingRow(theme.Gap)
	rows := []chart.BarRow{}
	for i, key := range []string{"stats.in_time", "stats.not_due", "stats.late"} {
		swatch := chart.NewLegendSwatch(segments(units[0])[i])
		label := widget.NewText(i18n.T(key), widget.StyleSecondary)
		legend.Add(widget.Row(6, -1, swatch, label))
	}

	for _, u := range units[:min(len(units), maxRows)] {
		s := segments(u)
		rows = append(rows, chart.BarRow{
			Name:     unitName(u),
			Segments: s,
			Figures:  i18n.JoinWithDots(i18n.FormatNumber(s[0].Count), i18n.FormatNumber(s[1].Count), i18n.FormatNumber(s[2].Count)),
		})
	}

	return panel(widget.NewText(title, widget.StyleStrong), legend, chart.NewBarRows(!isWide, rows...))
}
