package taskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
)

// dueSoonWorkingDays is how many working days before its due date a task counts as due soon.
const dueSoonWorkingDays = 5

// OpenBoard shows the user's tasks. If their own tab would be empty, it shows the tasks that they assigned.
func OpenBoard(env shell.Env) {
	v := newTasksPage(env)
	b := env.Tasks.Board()
	concernsUser := func(r tasks.TaskRow) bool { return r.NeedsAction || (r.HasUnseenChange && !env.Shell.ShowsTables()) }
	if len(b.AssignedToUser) == 0 && len(b.AssignedByUser) > 0 && !slices.ContainsFunc(b.AssignedByUser, concernsUser) {
		v.assigned = &taskBoard{Env: env, scroll: v.scroll}
	}
	env.Shell.Push(v)
}

// tasksPage lists the user's tasks: first those that await the user's response, then the overdue ones.
type tasksPage struct {
	pane.BaseView
	shell.Env
	board      tasks.Board
	status     agenda.Status
	canAssign  bool
	showClosed bool
	assigned   *taskBoard      // nil unless its tab is selected
	others     []tasks.TaskRow // from the user's meetings; the table lists them with the assigned ones
	scroll     *widget.Scroll
	register   *table.Register
}

func newTasksPage(env shell.Env) *tasksPage {
	v := &tasksPage{Env: env, scroll: pane.NewScroll()}
	v.register = env.Shell.NewRegister(i18n.T("place.tasks"), func(id string) {
		for _, r := range v.listedTasks() {
			if r.ID == task.ID(id) {
				env.Shell.Go(routeOf(r))
			}
		}
	})
	return v
}

type tasksModel struct {
	Board       tasks.Board
	Others      []tasks.TaskRow
	Status      agenda.Status
	CanAssign   bool
	AssignedTab bool
	Removed     []task.Task
}

func (v *tasksPage) Model() any {
	assignedBefore := len(v.board.AssignedByUser)
	wasLoaded := v.board.Loaded
	hadOthers := len(v.others) > 0
	v.board = v.Tasks.Board()
	v.status = v.Agenda.Meetings().Status
	v.canAssign = v.Tasks.CanAssignTasks()

	v.others = nil
	if v.canAssign && v.Shell.ShowsTables() {
		v.others, _ = v.Tasks.MeetingTasks("")
	}

	hasNewAssignment := wasLoaded && len(v.board.AssignedByUser) > assignedBefore
	hasFirstOthers := !hadOthers && len(v.others) > 0
	hasNewRows := hasNewAssignment || hasFirstOthers
	if hasNewRows && v.assigned == nil && len(v.listedTasks()) == 0 { // rather than an empty tab
		v.assigned = &taskBoard{Env: v.Env, scroll: v.scroll}
	}
	if v.assigned != nil {
		v.assigned.refreshList()
	}

	return tasksModel{
		Board:       v.board,
		Others:      v.others,
		Status:      v.status,
		CanAssign:   v.canAssign,
		AssignedTab: v.assigned != nil,
		Removed:     v.Tasks.RemovedTasks(),
	}
}

func (v *tasksPage) Title() string { return i18n.T("place.tasks") }

// StartSearch implements shell.SearchShortcutHandler.
func (v *tasksPage) StartSearch() { v.Shell.OpenPlace(shell.PlaceSearch) }

func (v *tasksPage) Draw() fyne.CanvasObject {
	removed := v.Tasks.RemovedTasks()
	if len(removed) == 0 {
		return v.buildPage()
	}

	banner := widget.NewBanner(widget.BannerNotice, i18n.T("task.removed", taskTitle(removed[0])), i18n.T("common.close"), func() {
		v.Tasks.DismissRemovedTask(removed[0].ID)
		v.Shell.Update()
	})

	return widget.NewTopMiddleBottomLayout(nil, v.buildPage(), pane.BannerStack([]fyne.CanvasObject{banner}))
}

func (v *tasksPage) buildPage() fyne.CanvasObject {
	if listed := v.listedTasks(); v.Shell.ShowsTables() && len(listed) > 0 {
		v.register.Set(taskTable(listed))
		return v.Shell.TablePage(v.header(), v.status, v.register)
	}

	var objects []fyne.CanvasObject
	if v.assigned != nil {
		objects = v.assigned.build()
	} else {
		objects = v.buildTaskGroups()
		if len(objects) == 0 {
			objects = append(objects, v.emptyState())
		}
	}

	return v.Shell.ListPage(v.header(), v.status, v.scroll, objects...)
}

func (v *tasksPage) selectTab(tab int) {
	v.assigned = nil
	if tab == 1 {
		v.assigned = &taskBoard{Env: v.Env, scroll: v.scroll}
	}
	v.scroll.ScrollToTop()
	v.Shell.Redraw()
}

func (v *tasksPage) header() widget.PageHeader {
	h := widget.PageHeader{Title: v.Title(), OnTab: v.selectTab}
	addToMenu := func(icon icons.Name, key string, newView func() pane.View) {
		h.Menu = append(h.Menu, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: func() { v.Shell.Push(newView()) }})
	}

	if v.canAssign {
		assign := widget.NewButton(i18n.T("task.give"), widget.ButtonFilled, func() { openAssignTaskForm(v.Env, tasks.TaskDraft{}) })
		h.Actions = append(h.Actions, assign.WithIcon(icons.Plus))
		h.Menu = pasteMenu(v.Env)
	}

	addToMenu(icons.Calendar, "task.calendar", func() pane.View { return newTaskCalendar(v.Env) })
	if v.assigned != nil {
		h.SelectedTab = 1
	} else if len(v.board.AssignedByUser)+len(v.others) == 0 {
		return h
	}

	h.Tabs = []string{i18n.T("task.mine"), i18n.T("task.given")}
	addToMenu(icons.Download, "task.save", func() pane.View {
		showsFinished := v.assigned != nil && v.assigned.query.Status == tasks.FilterFinished
		return &taskExportPage{Env: v.Env, scroll: pane.NewScroll(), includeClosed: showsFinished}
	})

	return h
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
	for _, r := range slices.Concat(v.board.AssignedToUser, tasks.JoinGroups(v.board.AssignedByUser)) {
		isOnlyApprover := r.IsApprover && !r.IsAssignee
		switch {
		case r.NeedsAction:
			waiting = append(waiting, r)
		case r.HasUnseenChange && (r.IsFinished() || isOnlyApprover): // the cases below would hide the update
			updated = append(updated, r)
		case isOnlyApprover: // other tasks assigned by the user are on the task board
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
			heading := widget.NewText(i18n.T(key), widget.StyleCardTitle)
			out = append(out, widget.WithPadding(0, 6, heading))
		}
		for _, r := range rows {
			out = append(out, TaskCard(v.Env, r))
		}
	}

	group("task.waiting", waiting)
	group("task.updated", updated)
	group("task.late", late)
	group("task.soon", soon)
	group("task.going", going)

	if v.showClosed {
		group("task.over", finished)
	} else if len(finished) > 0 {
		out = append(out,
			widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.N("task.show_over", len(finished)), widget.ButtonTinted, func() {
				v.showClosed = true
				v.Shell.Redraw()
			}).WithIcon(icons.Check)),
		)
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

// TaskCard builds the list card of a task: title, person, due date and status.
func TaskCard(env shell.Env, r tasks.TaskRow) fyne.CanvasObject {
	who := i18n.T("task.from", r.Assigner.Name)
	if r.IsGroup {
		who = progressLabel(r)
	} else if r.IsApprover && !r.IsAssignee {
		who = i18n.T("task.by", r.Assignee.Name)
	}

	data := widget.CardData{
		Badge:       taskIcon(r),
		Title:       taskTitle(r.Task),
		Subtitle:    display.JoinWithDots(who, dueDateLabel(r), repeatLabel(r)),
		Chips:       taskChips(r),
		ShowChevron: true,
	}

	return widget.NewCard(data, func() { env.Shell.Go(routeOf(r)) })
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

	waiting := widget.ChipNeutral
	if r.NeedsAction {
		waiting = widget.ChipWaiting
	}

	for _, w := range pendingRequests(r) {
		add(i18n.T(w.chipTranslationKey), waiting, w.icon)
	}

	if _, ok := r.LastReturn(); ok {
		add(i18n.T("task.did.returned"), widget.ChipWaiting, icons.Undo2)
	}
	if r.NeedsRevision {
		add(i18n.T("task.needs_revision"), widget.ChipWaiting, icons.Pencil)
	}
	if r.CanTakeOver {
		add(i18n.T("task.no_giver"), waiting, icons.Users)
	}

	if r.IsForInformation {
		add(i18n.T("task.for_information"), widget.ChipNeutral, icons.Info)
	}

	switch {
	case r.State == task.Confirmed && r.IsForInformation:
		add(i18n.T("task.read"), widget.ChipPositive, icons.Check)
	case r.State == task.Confirmed:
		add(i18n.T("task.confirmed"), widget.ChipPositive, icons.Check)
	case r.State == task.Withdrawn:
		add(i18n.T("task.withdrawn"), widget.ChipNeutral, icons.X)
	case r.State == task.Submitted:
		add(i18n.T("task.handed_in"), waiting, icons.Send)
	}

	addDeadlineChip(r, add)
	if r.HasUnseenChange && !r.NeedsAction {
		add(i18n.T("reading_list.new"), widget.ChipAccent, icons.Bell)
	}
	if r.HasUnsentCommand {
		add(i18n.T("state.unsent"), widget.ChipOffline, icons.CloudOff)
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

func addDeadlineChip(r tasks.TaskRow, add func(text string, kind widget.ChipKind, icon icons.Name)) {
	switch {
	case r.Overdue && r.IsGroup: // its tasks may have different deadlines
		add(i18n.T("task.late"), widget.ChipNegative, icons.TriangleAlert)
	case r.Overdue:
		add(i18n.N("task.days_late", r.DaysFromDeadline), widget.ChipNegative, icons.TriangleAlert)
	case r.Due == "" || r.IsFinished() || r.State == task.Submitted: // no deadline is running
	case r.DaysFromDeadline == 0:
		add(i18n.T("task.today"), widget.ChipWaiting, icons.Clock)
	case r.DaysFromDeadline <= dueSoonWorkingDays:
		add(i18n.N("task.days_left", r.DaysFromDeadline), widget.ChipNeutral, icons.Clock)
	}
}
