package screen

import (
	"cmp"
	"maps"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// taskFigures are how many tasks were done, in time or late, and how many are not, by unit or by month.
type taskFigures struct {
	still
	shell  *Shell
	scroll *widget.Scroll
	status agenda.Status
	list   *pane.Component
	all    []task.Stats
	known  bool
	code   string // why they are not known
	months bool   // by month, not by unit
	year   string // "" for all
}

// mostYears are to choose from, beside all.
const mostYears = 3

func newTaskFigures(s *Shell) *taskFigures {
	v := &taskFigures{shell: s, scroll: newScroll()}
	v.load()
	return v
}

func (v *taskFigures) load() {
	v.code = ""
	v.shell.act.TaskStatistics(session.TaskFilter{IncludeFinished: true}, func(all []task.Stats, code string) {
		mainthread.Do(func() {
			v.all, v.code, v.known = all, code, code == ""
			v.shell.Update()
		})
	})
}

func (v *taskFigures) name() string { return words.T("task.figures") }

func (v *taskFigures) model() any {
	v.status = v.shell.act.Meetings().Status
	return []any{v.status, v.all, v.known, v.code, words.Current()}
}

func (v *taskFigures) draw() fyne.CanvasObject {
	v.list = pane.NewComponent()
	var objects []fyne.CanvasObject
	switch {
	case v.code != "":
		objects = append(objects, widget.EmptyState(icons.CloudOff, words.Refusal(v.code), "", widget.NewButton(words.T("common.retry"), widget.Outlined, func() {
			v.load()
			v.shell.Update()
		})))
	case !v.known:
		objects = append(objects, widget.EmptyState(icons.ChartColumn, words.T("common.loading"), "", nil))
	case len(v.all) == 0:
		objects = append(objects, widget.EmptyState(icons.Check, words.T("task.none"), "", nil))
	default:
		objects = append(v.choices(), v.list.Object())
		v.follow()
	}
	b := body(v.scroll, listWidth, objects...)
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), widget.WithNotices(b, notices(v.shell.stateBanners(v.status))), nil)
}

// choices are by what to count, and of which year where there are several.
func (v *taskFigures) choices() []fyne.CanvasObject {
	at := 0
	if v.months {
		at = 1
	}
	out := []fyne.CanvasObject{widget.NewChoice([]string{words.T("task.by_unit"), words.T("task.by_month")}, at, func(i int) {
		v.months = i == 1
		v.follow()
	})}
	if years := v.years(); len(years) > 1 {
		names := append([]string{words.T("task.all_years")}, years...)
		out = append(out, widget.NewChoice(names, slices.Index(years, v.year)+1, func(i int) {
			v.year = append([]string{""}, years...)[i]
			v.follow()
		}))
	}
	return out
}

// years are the last ones in which tasks were given.
func (v *taskFigures) years() []string {
	seen := map[string]bool{}
	for _, f := range v.all {
		seen[yearOf(f)] = true
	}
	out := slices.Sorted(maps.Keys(seen))
	slices.Reverse(out)
	return out[:min(len(out), mostYears)]
}

func yearOf(f task.Stats) string { return f.Month[:min(4, len(f.Month))] }

func (v *taskFigures) follow() {
	if v.list.Show([]any{v.months, v.year}, v.bars) {
		v.scroll.Refresh()
	}
}

// bars has all together first, then each unit, with most that is overdue before others, or each month, the last one first.
func (v *taskFigures) bars() fyne.CanvasObject {
	by, whole := map[string]task.Stats{}, task.Stats{}
	for _, f := range v.all {
		if v.year != "" && yearOf(f) != v.year {
			continue
		}
		key := f.Unit
		if v.months {
			key = f.Month
		}
		sum := plus(by[key], f)
		sum.Unit, sum.Month = f.Unit, f.Month
		by[key], whole = sum, plus(whole, f)
	}
	rows := slices.SortedFunc(maps.Values(by), func(a, b task.Stats) int {
		if v.months {
			return cmp.Compare(b.Month, a.Month)
		}
		return cmp.Or(cmp.Compare(b.Overdue, a.Overdue), cmp.Compare(countOf(b), countOf(a)), cmp.Compare(a.Unit, b.Unit))
	})
	longest := 0
	for _, r := range rows {
		longest = max(longest, countOf(r))
	}
	out := []fyne.CanvasObject{widget.NewPanel(figuresRow(words.N("task.given_count", countOf(whole)), widget.StyleHeading, whole, countOf(whole)))}
	for _, r := range rows {
		name := cmp.Or(r.Unit, words.T("task.no_unit"))
		if v.months {
			name = monthText(r.Month)
		}
		out = append(out, widget.Inset(theme.Gap, 6, figuresRow(name, widget.StyleStrong, r, longest)))
	}
	return widget.Column(theme.Gap, out...)
}

// monthText writes "2026-11" as people do.
func monthText(month string) string {
	if len(month) != len("2006-01") {
		return month
	}
	return words.T("finding.month", month[5:]+"/"+month[:4])
}

func plus(a, b task.Stats) task.Stats {
	return task.Stats{InTime: a.InTime + b.InTime, Late: a.Late + b.Late, Open: a.Open + b.Open, Overdue: a.Overdue + b.Overdue}
}

func countOf(f task.Stats) int { return f.InTime + f.Late + f.Open + f.Overdue }

// figuresRow is a name with its bar, and below it each figure with its word. The bar's whole width stands for a count.
func figuresRow(name string, style widget.Style, f task.Stats, width int) fyne.CanvasObject {
	parts := []struct {
		widget.BarSegment
		word string
	}{
		{widget.BarSegment{Count: f.InTime, Color: theme.Yes}, "task.in_time"},
		{widget.BarSegment{Count: f.Late, Color: theme.Yes, Soft: theme.YesSoft}, "task.done_late"},
		{widget.BarSegment{Count: f.Overdue, Color: theme.No}, "task.late"},
		{widget.BarSegment{Count: f.Open, Color: theme.Accent, Soft: theme.AccentSoft}, "task.going"},
	}
	var shares []widget.BarSegment
	var figures []fyne.CanvasObject
	for _, p := range parts {
		if shares = append(shares, p.BarSegment); p.Count > 0 {
			figures = append(figures, widget.Row(8, -1, widget.NewLegendKey(p.BarSegment), widget.NewText(words.T(p.word)+" "+words.Number(p.Count), widget.StyleBody)))
		}
	}
	return widget.Column(8, widget.NewText(name, style), widget.NewStackedBar(width, shares...), widget.Flow(18, figures...))
}
