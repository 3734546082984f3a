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

// assignedTasksCard returns the card that opens the tasks assigned by the user.
func (s *Shell) assignedTasksCard(given []assigning.Row) fyne.CanvasObject {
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

// taskBoard lists the tasks assigned by the user, overdue first, with search and optional grouping by unit or meeting.
type taskBoard struct {
	baseView
	shell           *Shell
	query           assigning.Query
	scroll          *widget.Scroll
	searchField     *widget.TextField
	language        words.Language // language in which the field was built
	list            *pane.Component
	status          agenda.Status
	limit           int  // number of tasks listed
	filtersExpanded bool // applies to phones only
}

// tasksPageSize is how many tasks are listed at first and added by each "more".
const tasksPageSize = 50

func (v *taskBoard) name() string { return words.T("task.given") }

func (v *taskBoard) model() any {
	v.status = v.shell.actions.Meetings().Status
	if v.list != nil && v.language == words.Current() {
		v.refreshList()
	}
	return []any{v.status, words.Current()}
}

func (v *taskBoard) draw() fyne.CanvasObject {
	if v.searchField == nil || v.language != words.Current() {
		v.language, v.searchField = words.Current(), widget.NewTextField("", words.T("task.find"))
		v.searchField.SetText(v.query.Search)
		v.searchField.OnChanged = func(typed string) { v.updateQuery(func(a *assigning.Query) { a.Search = typed }) }
		v.searchField.OnCancelled = v.shell.pop
	}
	v.list = pane.NewComponent()
	b := scrollBody(v.scroll, listWidth, v.searchField, v.filterControls(), v.list.Object())
	v.refreshList()
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name(), v.shell.taskReportButtons(v.query.Status == assigning.FilterFinished)...), widget.WithNotices(b, bannerStack(v.shell.statusBanners(v.status))), nil)
}

// filterControls builds the status filter and the sort order. On a phone they collapse into one button to save space.
func (v *taskBoard) filterControls() fyne.CanvasObject {
	stands := []string{words.T("task.going"), words.T("task.late"), words.T("task.waiting"), words.T("task.over")}
	orders := []string{words.T("task.by_day"), words.T("task.by_unit"), words.T("task.by_meeting")}
	if v.shell.isPhoneWidth() && !v.filtersExpanded {
		return widget.Flow(8, widget.NewButton(joinWithDots(stands[v.query.Status], orders[v.query.GroupBy]), widget.Outlined, func() { v.collapseFilters(false) }).WithIcon(icons.ChevronDown))
	}
	return widget.Column(8,
		widget.NewChoice(stands, int(v.query.Status), func(i int) {
			v.updateQuery(func(a *assigning.Query) { a.Status = assigning.StatusFilter(i) })
			v.collapseFilters(true)
		}),
		widget.NewChoice(orders, int(v.query.GroupBy), func(i int) {
			v.updateQuery(func(a *assigning.Query) { a.GroupBy = assigning.Grouping(i) })
			v.collapseFilters(true)
		}))
}

// collapseFilters collapses or expands the filters on a phone.
func (v *taskBoard) collapseFilters(away bool) {
	if v.shell.isPhoneWidth() {
		v.filtersExpanded = !away
		v.shell.redraw()
	}
}

func (v *taskBoard) updateQuery(change func(*assigning.Query)) {
	change(&v.query)
	v.limit = 0
	v.refreshList()
}

func (v *taskBoard) refreshList() {
	if v.list == nil {
		return
	}
	v.limit = max(v.limit, tasksPageSize)
	groups := v.shell.actions.AssignedTasks(v.query)
	if v.list.Show([]any{groups, v.limit}, func() fyne.CanvasObject { return v.groups(groups) }) {
		v.scroll.Refresh()
	}
}

func (v *taskBoard) groups(groups []assigning.Group) fyne.CanvasObject {
	var out []fyne.CanvasObject
	left := v.limit
	for _, g := range groups {
		if v.query.GroupBy != assigning.ByDeadline {
			name := g.Name
			if name == "" {
				name = words.T("task.no_meeting")
			}
			late := ""
			if g.Late > 0 {
				late = words.N("task.late_count", g.Late)
			}
			out = append(out, widget.Inset(0, 6, widget.Column(2, widget.NewText(name, widget.StyleHeading), widget.NewText(joinWithDots(words.N("task.given_count", len(g.Rows)), late), widget.StyleSecondary))))
		}
		for _, r := range g.Rows[:min(left, len(g.Rows))] {
			out = append(out, v.shell.taskCard(r))
		}
		if left -= len(g.Rows); left < 0 {
			return widget.Column(12, append(out, widget.NewButton(words.T("finding.more"), widget.Outlined, func() {
				v.limit += tasksPageSize
				v.refreshList()
			}))...)
		}
	}
	if len(out) == 0 {
		return widget.EmptyState(icons.Check, words.T("task.none_so"), "", nil)
	}
	return widget.Column(12, out...)
}
