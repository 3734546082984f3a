package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// taskBoard is the tab with the tasks assigned by the user, overdue first, with search and optional grouping by unit or meeting.
type taskBoard struct {
	shell.Env
	query           tasks.AssignedTaskQuery
	scroll          *widget.Scroll
	searchField     *input.TextField
	list            *pane.Component
	maxListedTasks  int  // number of tasks listed
	filtersExpanded bool // applies to phones only
}

// tasksPageSize is how many tasks are listed initially, and how many the "show more" button adds.
const tasksPageSize = 50

func (v *taskBoard) build() []fyne.CanvasObject {
	if v.searchField == nil {
		v.searchField = input.NewSearchField("task.find")
		v.searchField.SetText(v.query.Search)
		v.searchField.OnChanged = func(typed string) {
			v.updateQuery(func(a *tasks.AssignedTaskQuery) { a.Search = typed })
		}
		v.searchField.OnCancelled = v.Shell.Pop
	}

	v.list = pane.NewComponent()
	v.refreshList()
	return []fyne.CanvasObject{v.searchField, v.filterControls(), v.list.Object()}
}

// filterControls builds the status filter and the sort order. On a phone they collapse into one button to save space.
func (v *taskBoard) filterControls() fyne.CanvasObject {
	statuses := []string{i18n.T("task.going"), i18n.T("task.late"), i18n.T("task.waiting"), i18n.T("task.over")}
	orders := []string{i18n.T("task.by_day"), i18n.T("task.by_unit"), i18n.T("task.by_meeting")}
	if v.Shell.IsPhoneWidth() && !v.filtersExpanded {
		return widget.NewWrappingRow(
			8,
			widget.NewButton(
				display.JoinWithDots(statuses[v.query.Status], orders[v.query.GroupBy]),
				widget.ButtonTinted,
				func() { v.collapseFilters(false) },
			).WithIcon(icons.ChevronDown),
		)
	}

	return widget.Column(8,
		input.NewChoice(statuses, int(v.query.Status), func(i int) {
			v.updateQuery(func(a *tasks.AssignedTaskQuery) { a.Status = tasks.StatusFilter(i) })
			v.collapseFilters(true)
		}),
		input.NewChoice(orders, int(v.query.GroupBy), func(i int) {
			v.updateQuery(func(a *tasks.AssignedTaskQuery) { a.GroupBy = tasks.Grouping(i) })
			v.collapseFilters(true)
		}))
}

// collapseFilters collapses or expands the filters on a phone.
func (v *taskBoard) collapseFilters(collapsed bool) {
	if v.Shell.IsPhoneWidth() {
		v.filtersExpanded = !collapsed
		v.Shell.Redraw()
	}
}

func (v *taskBoard) updateQuery(change func(*tasks.AssignedTaskQuery)) {
	change(&v.query)
	v.maxListedTasks = 0
	v.refreshList()
}

type taskListModel struct {
	groups      []tasks.TaskGroup
	hasHeadings bool
	maxTasks    int
}

func (v *taskBoard) refreshList() {
	if v.list == nil {
		return
	}
	v.maxListedTasks = max(v.maxListedTasks, tasksPageSize)
	m := taskListModel{
		groups:      v.Tasks.AssignedTasks(v.query),
		hasHeadings: v.query.GroupBy != tasks.GroupByDeadline,
		maxTasks:    v.maxListedTasks,
	}
	if v.list.RebuildIfChanged(m, func() fyne.CanvasObject { return v.buildTaskGroups(m) }) {
		v.scroll.Refresh()
	}
}

func (v *taskBoard) buildTaskGroups(m taskListModel) fyne.CanvasObject {
	var out []fyne.CanvasObject
	left := m.maxTasks
	for _, g := range m.groups {
		if m.hasHeadings {
			name := g.Name
			if name == "" {
				name = i18n.T("task.no_meeting")
			}

			late := ""
			if g.OverdueCount > 0 {
				late = i18n.N("task.late_count", g.OverdueCount)
			}

			out = append(out, widget.WithPadding(0, 6, widget.Column(
				2,
				widget.NewText(name, widget.StyleCardTitle),
				widget.NewText(display.JoinWithDots(i18n.N("task.given_count", len(g.Rows)), late), widget.StyleSecondary),
			)))
		}

		for _, r := range g.Rows[:min(left, len(g.Rows))] {
			out = append(out, TaskCard(v.Env, r))
		}

		left -= len(g.Rows)
		if left < 0 {
			return widget.Column(12, append(out, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, func() {
				v.maxListedTasks += tasksPageSize
				v.refreshList()
			}))...)
		}
	}

	if len(out) == 0 {
		return widget.EmptyState(icons.Check, i18n.T("task.none_so"), "", nil)
	}

	return widget.Column(12, out...)
}
