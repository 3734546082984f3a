package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// givenCard leads to the tasks that this person gave.
func (s *Shell) givenCard(given []assigning.Row) fyne.CanvasObject {
	open, late := 0, 0
	for _, r := range given {
		if !r.IsFinished() {
			open++
		}
		if r.Late {
			late++
		}
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: words.T("task.given"), Subtitle: words.N("task.given_count", open), Chevron: true}
	if late > 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.N("task.late_count", late), widget.ChipNotice).WithIcon(icons.TriangleAlert))
	}
	return widget.NewCard(data, func() { s.push(&taskBoard{shell: s, scroll: newScroll()}) })
}

// taskBoard are the tasks that somebody gave: late first, by unit or meeting where he likes, with a search.
type taskBoard struct {
	still
	shell    *Shell
	asked    assigning.Query
	scroll   *widget.Scroll
	find     *widget.TextField
	language words.Language // of the field
	list     *pane.Component
	status   agenda.Status
	most     int  // tasks that are listed
	unfolded bool // a phone shows the choices
}

// tasksShown are listed at a time.
const tasksShown = 50

func (v *taskBoard) name() string { return words.T("task.given") }

func (v *taskBoard) model() any {
	v.status = v.shell.act.Meetings().Status
	if v.list != nil && v.language == words.Current() {
		v.follow()
	}
	return []any{v.status, words.Current()}
}

func (v *taskBoard) draw() fyne.CanvasObject {
	if v.find == nil || v.language != words.Current() {
		v.language, v.find = words.Current(), widget.NewTextField("", words.T("task.find"))
		v.find.SetText(v.asked.Search)
		v.find.OnChanged = func(typed string) { v.ask(func(a *assigning.Query) { a.Search = typed }) }
		v.find.OnCancelled = v.shell.pop
	}
	v.list = pane.NewComponent()
	b := body(v.scroll, listWidth, v.find, v.choices(), v.list.Object())
	v.follow()
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name(), v.shell.boardWays(v.asked.Status == assigning.FilterFinished)...), widget.WithNotices(b, notices(v.shell.stateBanners(v.status))), nil)
}

// choices say which tasks, and in which order. A phone has them behind a button: the tasks need its room.
func (v *taskBoard) choices() fyne.CanvasObject {
	stands := []string{words.T("task.going"), words.T("task.late"), words.T("task.waiting"), words.T("task.over")}
	orders := []string{words.T("task.by_day"), words.T("task.by_unit"), words.T("task.by_meeting")}
	if v.shell.narrow() && !v.unfolded {
		return widget.Flow(8, widget.NewButton(dotted(stands[v.asked.Status], orders[v.asked.GroupBy]), widget.Outlined, func() { v.fold(false) }).WithIcon(icons.ChevronDown))
	}
	return widget.Column(8,
		widget.NewChoice(stands, int(v.asked.Status), func(i int) {
			v.ask(func(a *assigning.Query) { a.Status = assigning.StatusFilter(i) })
			v.fold(true)
		}),
		widget.NewChoice(orders, int(v.asked.GroupBy), func(i int) {
			v.ask(func(a *assigning.Query) { a.GroupBy = assigning.Grouping(i) })
			v.fold(true)
		}))
}

// fold puts a phone's choices away again once one was made.
func (v *taskBoard) fold(away bool) {
	if v.shell.narrow() {
		v.unfolded = !away
		v.shell.redraw()
	}
}

func (v *taskBoard) ask(change func(*assigning.Query)) {
	change(&v.asked)
	v.most = 0
	v.follow()
}

func (v *taskBoard) follow() {
	if v.list == nil {
		return
	}
	v.most = max(v.most, tasksShown)
	groups := v.shell.act.AssignedTasks(v.asked)
	if v.list.Show([]any{groups, v.most}, func() fyne.CanvasObject { return v.groups(groups) }) {
		v.scroll.Refresh()
	}
}

func (v *taskBoard) groups(groups []assigning.Group) fyne.CanvasObject {
	var out []fyne.CanvasObject
	left := v.most
	for _, g := range groups {
		if v.asked.GroupBy != assigning.ByDeadline {
			name := g.Name
			if name == "" {
				name = words.T("task.no_meeting")
			}
			late := ""
			if g.Late > 0 {
				late = words.N("task.late_count", g.Late)
			}
			out = append(out, widget.Inset(0, 6, widget.Column(2, widget.NewText(name, widget.StyleHeading), widget.NewText(dotted(words.N("task.given_count", len(g.Rows)), late), widget.StyleSecondary))))
		}
		for _, r := range g.Rows[:min(left, len(g.Rows))] {
			out = append(out, v.shell.taskCard(r))
		}
		if left -= len(g.Rows); left < 0 {
			return widget.Column(12, append(out, widget.NewButton(words.T("finding.more"), widget.Outlined, func() {
				v.most += tasksShown
				v.follow()
			}))...)
		}
	}
	if len(out) == 0 {
		return widget.EmptyState(icons.Check, words.T("task.none_so"), "", nil)
	}
	return widget.Column(12, out...)
}
