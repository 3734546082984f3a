package statsscreen

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// The chart begins with this many bars, so that the table below it is in sight.
const maxWideBars, maxNarrowBars = 12, 8

// measure is something that the chart can show for the rows of a table.
type measure struct {
	titleKey string
	// series have translation keys as their labels.
	series []chart.Series
}

func good(key string) chart.Series { return chart.Series{Label: key, Color: theme.AccentColor} }
func grey(key string) chart.Series { return chart.Series{Label: key, Color: theme.BorderColor} }

// bad differs from good in brightness too, for readers who cannot tell hues apart.
func bad(key string) chart.Series {
	return chart.Series{Label: key, Color: theme.NoticeColor, PaleFillColor: theme.CountBackground}
}

func pale(key string) chart.Series {
	return chart.Series{Label: key, Color: theme.AbstainColor, PaleFillColor: theme.GreyBackground}
}

var (
	attendanceMeasure = &measure{"stats.chart_attendance",
		[]chart.Series{good("stats.present"), grey("stats.excused"), bad("stats.absent"), pale("stats.unrecorded")}}
	repliesMeasure = &measure{"stats.chart_replies", []chart.Series{good("stats.answered"), pale("stats.unanswered")}}
	answersMeasure = &measure{"stats.chart_answers",
		[]chart.Series{good("stats.agreed"), grey("stats.other_opinion"), bad("stats.disagreed"), pale("stats.unanswered")}}
	tasksMeasure = &measure{"stats.chart_tasks",
		[]chart.Series{good("stats.in_time"), pale("stats.not_due"), bad("stats.late"), grey("stats.undated")}}
	documentsMeasure = &measure{"stats.chart_documents", []chart.Series{good("stats.in_time"), bad("stats.late_documents")}}
	headcountMeasure = &measure{"stats.headcount", []chart.Series{good("stats.headcount")}}
	meetingsMeasure  = &measure{"stats.meeting_count", []chart.Series{good("stats.meeting_count")}}
)

// counts holds the counts of a row for each series of a measure. A measure for which the row has no figures is missing.
type counts map[*measure][]int

// add sets the counts of a measure, unless all are 0.
func (c counts) add(m *measure, values ...int) counts {
	if slices.Max(values) > 0 {
		c[m] = values
	}
	return c
}

// bars returns the bars of the rows that have figures, in the order of the table. It omits the series that no row has.
func (m *measure) bars(t tab, rows []row, sorted []table.Row) (series []chart.Series, bars []chart.Bar) {
	var used []int
	for i, s := range m.series {
		if slices.ContainsFunc(rows, func(r row) bool { return r.counts[m] != nil && r.counts[m][i] > 0 }) {
			s.Label = i18n.T(s.Label)
			series = append(series, s)
			used = append(used, i)
		}
	}

	for _, shown := range sorted {
		i, _ := strconv.Atoi(shown.ID) // see tab.fill
		if all := rows[i].counts[m]; all != nil && len(used) > 0 {
			bar := chart.Bar{Name: i18n.JoinWithDots(rows[i].day, rows[i].cells[0].Text), IsPerson: t.namesPeople()}
			for _, at := range used {
				bar.Counts = append(bar.Counts, all[at])
			}
			bar.Figures = m.figuresText(all)
			bars = append(bars, bar)
		}
	}

	return series, bars
}

// figuresText names each count that is not 0, as in "15 có mặt · 2 vắng có lý do". The title of the chart names a single series.
func (m *measure) figuresText(all []int) string {
	if len(m.series) == 1 {
		return i18n.FormatNumber(all[0])
	}

	var parts []string
	for i, n := range all {
		if n > 0 {
			parts = append(parts, i18n.FormatNumber(n)+" "+strings.ToLower(i18n.T(m.series[i].Label)))
		}
	}

	return i18n.JoinWithDots(parts...)
}

// chart returns the chart of the chosen table, or nil if no measure has figures.
func (s *Screen) chart(rows []row, isWide bool) fyne.CanvasObject {
	t := tabs[s.tab]
	sorted := s.tables[s.tab].Rows()
	measures := slices.DeleteFunc(slices.Clone(t.measures), func(m *measure) bool {
		_, bars := m.bars(t, rows, sorted)
		return len(bars) == 0
	})
	if len(measures) == 0 {
		return nil
	}

	chosen := max(slices.Index(measures, s.measure), 0)
	series, bars := measures[chosen].bars(t, rows, sorted)
	header := widget.NewWrappingRow(theme.Gap, s.measureChoice(measures, chosen))

	limit := maxNarrowBars
	if isWide {
		limit = maxWideBars
	}

	if len(bars) > limit {
		label := i18n.T("stats.first_bars", limit)
		if !s.showsAllBars {
			label = i18n.T("stats.all_bars", len(bars))
			bars = bars[:limit]
		}
		header.Add(widget.NewButton(label, widget.ButtonTinted, func() {
			s.showsAllBars = !s.showsAllBars
			s.host.Refresh()
		}))
	}

	column := widget.Column(10, header)
	if len(measures[chosen].series) > 1 {
		legend := header
		if !isWide {
			legend = widget.NewWrappingRow(theme.Gap)
			column.Add(legend)
		}
		for _, entry := range series {
			legend.Add(chart.NewLegendEntry(entry))
		}
	}

	column.Add(chart.NewBars(series, bars...))
	return widget.Column(0, widget.WithPadding(theme.Gap, 8, column), widget.Divider())
}

// measureChoice returns the title of the chart, which is a drop-down if there is a choice.
func (s *Screen) measureChoice(measures []*measure, chosen int) fyne.CanvasObject {
	var titles []string
	for _, m := range measures {
		titles = append(titles, i18n.T(m.titleKey))
	}
	if len(titles) == 1 {
		return widget.NewText(titles[0], widget.StyleStrong)
	}

	return input.NewDropDown("", input.MenuLabels(titles...), chosen, func(i int) {
		s.measure = measures[i]
		s.host.Refresh()
	})
}
