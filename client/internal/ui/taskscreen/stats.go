package taskscreen

import (
	"cmp"
	"maps"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// taskStatsPage shows how many tasks were done on time, done late, are open or are overdue, by unit or by month.
type taskStatsPage struct {
	shell.DeskPanelView
	*Area
	scroll       *widget.Scroll
	status       agenda.Status
	list         *pane.Component
	stats        pane.Remote[protocol.TaskStats]
	groupByMonth bool   // group by month instead of unit
	year         string // "" for all years
}

// maxYearChoices is the maximum number of years that the year filter offers, not counting its "all years" option.
const maxYearChoices = 3

func newTaskStatsPage(a *Area) *taskStatsPage {
	v := &taskStatsPage{Area: a, scroll: pane.NewScroll()}
	v.stats.Load(a.Shell.Host, protocol.GetTaskStats.At(), nil)
	return v
}

func (v *taskStatsPage) Title() string { return i18n.T("task.figures") }

func (v *taskStatsPage) Model() any {
	v.status = v.Agenda.Meetings().Status
	return []any{v.status, v.stats.Revision, i18n.CurrentLanguage()}
}

func (v *taskStatsPage) Draw() fyne.CanvasObject {
	v.list = pane.NewComponent()
	var objects []fyne.CanvasObject
	switch {
	case !v.stats.IsLoaded:
		objects = v.stats.Status()
	case len(v.stats.Value.Stats) == 0:
		objects = append(objects, widget.EmptyState(icons.Check, i18n.T("task.none"), "", nil))
	default:
		objects = append(v.filterControls(), v.list.Object())
		v.refreshChart()
	}
	b := pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...)
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), widget.WithNotices(b, pane.BannerStack(v.Shell.StatusBanners(v.status))), nil)
}

// filterControls returns the grouping choice, and the year filter if there are several years.
func (v *taskStatsPage) filterControls() []fyne.CanvasObject {
	at := 0
	if v.groupByMonth {
		at = 1
	}
	out := []fyne.CanvasObject{input.NewChoice([]string{i18n.T("task.by_unit"), i18n.T("task.by_month")}, at, func(i int) {
		v.groupByMonth = i == 1
		v.refreshChart()
	})}
	if years := v.recentYears(); len(years) > 1 {
		names := append([]string{i18n.T("task.all_years")}, years...)
		out = append(out, input.NewChoice(names, slices.Index(years, v.year)+1, func(i int) {
			v.year = append([]string{""}, years...)[i]
			v.refreshChart()
		}))
	}
	return out
}

// recentYears returns the most recent years in which tasks were assigned.
func (v *taskStatsPage) recentYears() []string {
	seen := map[string]bool{}
	for _, f := range v.stats.Value.Stats {
		seen[yearOf(f)] = true
	}
	out := slices.Sorted(maps.Keys(seen))
	slices.Reverse(out)
	return out[:min(len(out), maxYearChoices)]
}

func yearOf(stats task.Stats) string { return stats.Month[:min(4, len(stats.Month))] }

func (v *taskStatsPage) refreshChart() {
	if v.list.RebuildIfChanged([]any{v.groupByMonth, v.year}, v.buildChart) {
		v.scroll.Refresh()
	}
}

// buildChart draws a bar for the total, then one per unit (most overdue first) or per month (latest first).
func (v *taskStatsPage) buildChart() fyne.CanvasObject {
	by, total := map[string]task.Stats{}, task.Stats{}
	for _, f := range v.stats.Value.Stats {
		if v.year != "" && yearOf(f) != v.year {
			continue
		}
		key := f.Unit
		if v.groupByMonth {
			key = f.Month
		}
		sum := addStats(by[key], f)
		sum.Unit, sum.Month = f.Unit, f.Month
		by[key], total = sum, addStats(total, f)
	}
	rows := slices.SortedFunc(maps.Values(by), func(a, b task.Stats) int {
		if v.groupByMonth {
			return cmp.Compare(b.Month, a.Month)
		}
		return cmp.Or(cmp.Compare(b.OverdueCount, a.OverdueCount), cmp.Compare(totalTasks(b), totalTasks(a)), cmp.Compare(a.Unit, b.Unit))
	})
	longest := 0
	for _, r := range rows {
		longest = max(longest, totalTasks(r))
	}
	out := []fyne.CanvasObject{widget.NewPanel(buildStatsBarWithLegend(i18n.N("task.given_count", totalTasks(total)), widget.StyleHeading, total, totalTasks(total)))}
	for _, r := range rows {
		name := cmp.Or(r.Unit, i18n.T("task.no_unit"))
		if v.groupByMonth {
			name = formatMonth(r.Month)
		}
		out = append(out, widget.WithPadding(theme.Gap, 6, buildStatsBarWithLegend(name, widget.StyleStrong, r, longest)))
	}
	return widget.Column(theme.Gap, out...)
}

// formatMonth formats a month such as "2026-11" for display.
func formatMonth(month string) string {
	if len(month) != len("2006-01") {
		return month
	}
	return i18n.T("search_meetings.month", month[5:]+"/"+month[:4])
}

func addStats(a, b task.Stats) task.Stats {
	return task.Stats{CompletedOnTimeCount: a.CompletedOnTimeCount + b.CompletedOnTimeCount, CompletedLateCount: a.CompletedLateCount + b.CompletedLateCount,
		CompletedUndatedCount: a.CompletedUndatedCount + b.CompletedUndatedCount, OpenCount: a.OpenCount + b.OpenCount, OverdueCount: a.OverdueCount + b.OverdueCount}
}

func totalTasks(stats task.Stats) int {
	return stats.CompletedOnTimeCount + stats.CompletedLateCount + stats.CompletedUndatedCount + stats.OpenCount + stats.OverdueCount
}

// buildStatsBarWithLegend draws a name, a stacked bar and its legend. fullBarCount is the count that a full bar
// represents.
func buildStatsBarWithLegend(name string, style widget.Style, stats task.Stats, fullBarCount int) fyne.CanvasObject {
	parts := []struct {
		chart.BarSegment
		word string
	}{
		{chart.BarSegment{Count: stats.CompletedOnTimeCount, Color: theme.PositiveColor}, "task.in_time"},
		{chart.BarSegment{Count: stats.CompletedLateCount, Color: theme.PositiveColor, PaleFillColor: theme.PositiveBackground}, "task.done_late"},
		{chart.BarSegment{Count: stats.CompletedUndatedCount, Color: theme.AbstainColor, PaleFillColor: theme.GreyBackground}, "task.done_undated"},
		{chart.BarSegment{Count: stats.OverdueCount, Color: theme.NegativeColor}, "task.late"},
		{chart.BarSegment{Count: stats.OpenCount, Color: theme.AccentColor, PaleFillColor: theme.AccentBackground}, "task.open_in_time"},
	}
	var shares []chart.BarSegment
	var figures []fyne.CanvasObject
	for _, p := range parts {
		if shares = append(shares, p.BarSegment); p.Count > 0 {
			figures = append(figures, widget.Row(8, -1, chart.NewLegendSwatch(p.BarSegment), widget.NewText(i18n.T(p.word)+" "+i18n.FormatNumber(p.Count), widget.StyleBody)))
		}
	}
	return widget.Column(8, widget.NewText(name, style), chart.NewStackedBar(fullBarCount, shares...), widget.NewWrappingRow(18, figures...))
}
