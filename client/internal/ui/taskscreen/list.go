package taskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
)

// dueSoonWorkingDays is how many working days before its due date a task counts as due soon.
const dueSoonWorkingDays = 5

// taskSummary holds the task counts shown above the meeting list.
type taskSummary struct {
	HasTasks, CanAssign                  bool
	WaitingCount, OverdueCount, NewCount int
}

func (a *Area) taskSummary() taskSummary {
	b := a.Tasks.Board()
	return taskSummary{len(b.AssignedToUser)+len(b.AssignedByUser) > 0, a.Assign.CanAssignTasks(), b.NeedsActionCount, b.OverdueCount, b.UnseenCount}
}

// tasksCard returns the card that opens the user's tasks and shows what needs attention. It returns nil if the user
// has no tasks and cannot assign any.
func (a *Area) tasksCard(summary taskSummary) []fyne.CanvasObject {
	if !summary.HasTasks && !summary.CanAssign {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: i18n.T("task.mine"), ShowChevron: true}
	if summary.OverdueCount > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.N("task.late_count", summary.OverdueCount), widget.ChipNegative).WithIcon(icons.TriangleAlert))
	}
	if summary.WaitingCount > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.N("task.waiting_count", summary.WaitingCount), widget.ChipAccent))
	}
	if summary.NewCount > 0 && summary.WaitingCount == 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.N("task.new_count", summary.NewCount), widget.ChipAccent))
	}
	out := []fyne.CanvasObject{widget.NewCard(data, func() { a.Shell.Push(newTasksPage(a)) })}
	if summary.CanAssign {
		out = append(out, a.newTaskButton())
	}
	return out
}

// tasksPage lists the user's tasks: first those that await the user's response, then the overdue ones.
type tasksPage struct {
	shell.BaseView
	*Area
	board      tasks.Board
	status     agenda.Status
	canAssign  bool
	showClosed bool
	scroll     *widget.Scroll
}

func newTasksPage(a *Area) *tasksPage { return &tasksPage{Area: a, scroll: pane.NewScroll()} }

type tasksModel struct {
	Board     tasks.Board
	Status    agenda.Status
	CanAssign bool
	Language  i18n.Language
}

func (v *tasksPage) Model() any {
	v.board, v.status, v.canAssign = v.Tasks.Board(), v.Agenda.Meetings().Status, v.Assign.CanAssignTasks()
	return tasksModel{v.board, v.status, v.canAssign, i18n.CurrentLanguage()}
}

func (v *tasksPage) Title() string { return i18n.T("task.mine") }

func (v *tasksPage) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.Shell.Pop, v.Title())
	objects := v.buildTaskGroups()
	if len(objects) == 0 {
		objects = append(objects, v.emptyState())
	}
	if v.canAssign {
		objects = append(objects, v.newTaskButton())
	}
	if len(v.board.AssignedToUser)+len(v.board.AssignedByUser) > 0 {
		objects = append(objects, v.calendarButton())
	}
	return widget.NewTopMiddleBottomLayout(top, widget.WithNotices(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), pane.BannerStack(v.Shell.StatusBanners(v.status))), nil)
}

func (v *tasksPage) emptyState() fyne.CanvasObject {
	switch {
	case v.board.Loaded:
		return widget.EmptyState(icons.Check, i18n.T("task.none"), i18n.T("task.none_help"), nil)
	case v.status.ConnState == session.ConnOffline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("task.offline_help"), nil)
	}
	return widget.EmptyState(icons.List, i18n.T("common.loading"), "", nil)
}

// buildTaskGroups groups the tasks by urgency.
func (v *tasksPage) buildTaskGroups() []fyne.CanvasObject {
	var waiting, updated, late, soon, going, finished []tasks.TaskRow
	for _, r := range slices.Concat(v.board.AssignedToUser, v.board.AssignedByUser) {
		switch {
		case r.NeedsAction:
			waiting = append(waiting, r)
		case r.HasUnseenChange && (r.IsFinished() || r.IsApprover && !r.IsAssignee): // the cases below would hide the update
			updated = append(updated, r)
		case r.IsApprover && !r.IsAssignee: // other tasks assigned by the user are on the task board
		case r.IsFinished():
			finished = append(finished, r)
		case r.Overdue:
			late = append(late, r)
		case r.Due != "" && r.DaysFromDeadline <= dueSoonWorkingDays && r.State != task.Submitted:
			soon = append(soon, r)
		default:
			going = append(going, r)
		}
	}
	var out []fyne.CanvasObject
	group := func(key string, rows []tasks.TaskRow) {
		if len(rows) > 0 {
			out = append(out, widget.WithPadding(0, 6, widget.NewText(i18n.T(key), widget.StyleHeading)))
		}
		for _, r := range rows {
			out = append(out, v.taskCard(r))
		}
	}
	group("task.waiting", waiting)
	group("task.updated", updated)
	group("task.late", late)
	group("task.soon", soon)
	group("task.going", going)
	if len(v.board.AssignedByUser) > 0 {
		out = append(out, v.assignedTasksCard(v.board.AssignedByUser))
	}
	if v.showClosed {
		group("task.over", finished)
	} else if len(finished) > 0 {
		out = append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.N("task.show_over", len(finished)), widget.ButtonTinted, func() {
			v.showClosed = true
			v.Shell.Redraw()
		}).WithIcon(icons.Check)))
	}
	return out
}

// maxTaskTitleRunes limits the length of a task description in lists.
const maxTaskTitleRunes = 140

// taskTitle returns the first line of the task description, truncated.
func taskTitle(t task.Task) string {
	first, _, _ := strings.Cut(t.Description, "\n")
	return display.Truncate(first, maxTaskTitleRunes)
}

// taskCard builds the list card of a task: title, person, due date and status.
func (a *Area) taskCard(r tasks.TaskRow) fyne.CanvasObject {
	who := i18n.T("task.from", r.Assigner.Name)
	if r.IsApprover && !r.IsAssignee {
		who = i18n.T("task.by", r.Assignee.Name)
	}
	data := widget.CardData{Badge: taskIcon(r), Title: taskTitle(r.Task), Subtitle: display.JoinWithDots(who, dueDateLabel(r)), Chips: taskChips(r), ShowChevron: true}
	return widget.NewCard(data, func() { a.openTask(r.ID) })
}

func taskIcon(r tasks.TaskRow) widget.Badge {
	switch {
	case r.State == task.Confirmed:
		return widget.Badge{ShowsCheckMark: true}
	case r.State == task.Withdrawn:
		return widget.Badge{Icon: icons.X}
	case r.Overdue:
		return widget.Badge{Icon: icons.TriangleAlert}
	case r.State == task.Submitted:
		return widget.Badge{Icon: icons.Send}
	}
	return widget.Badge{Icon: icons.Clock}
}

// dueDateLabel formats the due date, or returns "" if the task has none or is closed.
func dueDateLabel(r tasks.TaskRow) string {
	if r.Due == "" || r.IsFinished() {
		return ""
	}
	return i18n.T("task.due", display.FormatDueDate(r.Due))
}

// taskChips returns the status chips of a task, most urgent first.
func taskChips(r tasks.TaskRow) []*widget.Chip {
	var out []*widget.Chip
	add := func(text string, kind widget.ChipKind, icon icons.Name) {
		out = append(out, widget.NewChip(text, kind).WithIcon(icon))
	}
	for _, w := range pendingRequests(r) {
		add(i18n.T(w.chipTranslationKey), widget.ChipAccent, w.icon)
	}
	if r.CanTakeOver {
		add(i18n.T("task.no_giver"), widget.ChipAccent, icons.Users)
	}
	switch {
	case r.State == task.Confirmed:
		add(i18n.T("task.confirmed"), widget.ChipPositive, icons.Check)
	case r.State == task.Withdrawn:
		add(i18n.T("task.withdrawn"), widget.ChipNeutral, icons.X)
	case r.State == task.Submitted:
		add(i18n.T("task.handed_in"), widget.ChipAccent, icons.Send)
	case r.State == task.Open && r.IsAssignee:
		add(i18n.T("task.open"), widget.ChipAccent, icons.Bell)
	case r.State == task.Open:
		add(i18n.T("task.not_accepted"), widget.ChipNeutral, icons.Clock)
	}
	switch {
	case r.Overdue:
		add(i18n.N("task.days_late", r.DaysFromDeadline), widget.ChipNegative, icons.TriangleAlert)
	case r.Due == "" || r.IsFinished() || r.State == task.Submitted:
	case r.DaysFromDeadline == 0:
		add(i18n.T("task.today"), widget.ChipWaiting, icons.Clock)
	case r.DaysFromDeadline <= dueSoonWorkingDays:
		add(i18n.N("task.days_left", r.DaysFromDeadline), widget.ChipNeutral, icons.Clock)
	}
	if r.HasUnseenChange && !r.NeedsAction {
		add(i18n.T("reading_list.new"), widget.ChipAccent, icons.Bell)
	}
	if r.HasUnsentCommand {
		add(i18n.T("task.unsent"), widget.ChipOffline, icons.CloudOff)
	}
	return out
}

// requestAwaitingDecision is a question or request that awaits the assigner's decision.
type requestAwaitingDecision struct {
	task.RequestToAssigner
	eventKind                                 string // event kind
	chipTranslationKey, messageTranslationKey string // translation keys
	icon                                      icons.Name
}

func pendingRequests(r tasks.TaskRow) (out []requestAwaitingDecision) {
	for _, w := range []requestAwaitingDecision{
		{r.Question, task.Asked{}.Kind(), "task.has_question", "task.asked", icons.Info},
		{r.Extension, task.ExtensionRequested{}.Kind(), "task.wants_time", "task.time_asked", icons.Clock},
		{r.Reassignment, task.ReassignRequested{}.Kind(), "task.wants_pass", "task.pass_asked", icons.Users},
	} {
		if !w.IsZero() {
			out = append(out, w)
		}
	}
	return out
}
