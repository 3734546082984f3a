package taskscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// groupPage shows a task that was given to several assignees: who has reported, and the actions that apply to all.
type groupPage struct {
	pane.DeskPanelView
	shell.Env
	id     task.ID // of any task of the group
	data   groupModel
	scroll *widget.Scroll
}

type groupModel struct {
	Members   []tasks.TaskRow
	IsLoading bool
	Status    agenda.Status
}

var _ = shell.Handle(func(env shell.Env, to route.TaskGroup) {
	if r, exists := env.Tasks.Task(to.Task); exists && !r.HasGroupPage() {
		openTask(env, route.Task{ID: to.Task})
		return
	}
	env.Shell.Push(&groupPage{Env: env, id: to.Task, scroll: pane.NewScroll()})
})

func (v *groupPage) Title() string { return i18n.T("task.title") }

// TaskID returns the ID for the page's address.
func (v *groupPage) TaskID() task.ID { return v.id }

func (v *groupPage) Model() any {
	_, _, isLoading := findTask(v.Env, v.id)
	members := v.Tasks.Group(v.id)
	for i, r := range members {
		if r.HasUnseenChange && v.Shell.TopView() == pane.View(v) {
			v.Tasks.MarkTaskSeen(r.ID)
		}
		members[i].HasUnseenChange = false
	}

	v.data = groupModel{Members: members, IsLoading: isLoading, Status: v.Agenda.Meetings().Status}
	return v.data
}

func (v *groupPage) Draw() fyne.CanvasObject {
	header := widget.PageHeader{Title: v.Title()}
	objects := []fyne.CanvasObject{missingTaskState(v.data.IsLoading)}
	if len(v.data.Members) > 0 {
		objects = v.content()
		header.Actions = v.buttons()
		header.Menu = v.menu()
	}

	banners := pane.BannerStack(v.Shell.StatusBanners(v.data.Status))
	return v.Shell.ActionPage(header, widget.WithNotices(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), banners))
}

func (v *groupPage) content() []fyne.CanvasObject {
	first := v.data.Members[0]
	repeats := ""
	for _, r := range v.data.Members {
		repeats = cmp.Or(repeats, repeatLabel(r))
	}

	facts := display.JoinWithDots(i18n.T("task.from", first.Assigner.Name), dueDateLabel(first), repeats)
	objects := []fyne.CanvasObject{
		pane.Paragraphs(first.Description, widget.Style{Size: theme.CardTitleTextSize}),
		widget.NewText(facts, widget.StyleSecondary),
		widget.WithPadding(0, 8, widget.NewText(progressLabel(first), widget.StyleCardTitle)),
	}

	for _, r := range v.data.Members {
		data := widget.CardData{Badge: taskIcon(r), Title: r.Assignee.Label(), Compact: true, ShowChevron: true}
		if r.Due != first.Due {
			data.Subtitle = dueDateLabel(r)
		}
		r.Due = "" // the days that are left would be repeated in every row
		data.Chips = taskChips(r)
		if isOwed(r) && r.Assignee.Person == "" {
			data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.T("task.no_account"))
		}
		if isOwed(r) && !r.Overdue {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("task.group.owed"), widget.ChipNeutral))
		}
		objects = append(objects, widget.NewCard(data, func() { v.Shell.Go(route.Task{ID: r.ID}) }))
	}
	return objects
}

func isOwed(r tasks.TaskRow) bool    { return r.State != task.Submitted && !r.IsFinished() }
func hasResult(r tasks.TaskRow) bool { return r.State == task.Submitted || r.State == task.Confirmed }

// those returns the tasks of the group that match, and for which the user acts as the assigner.
func (v *groupPage) those(match func(tasks.TaskRow) bool) []tasks.TaskRow {
	return slices.DeleteFunc(slices.Clone(v.data.Members), func(r tasks.TaskRow) bool { return !r.IsApprover || !match(r) })
}

// buttons returns the actions on the results of the group.
func (v *groupPage) buttons() (buttons []fyne.CanvasObject) {
	if done := v.those(hasResult); len(done) > 0 {
		save := func() { v.Shell.Download(protocol.GetGroupResults.At(string(done[0].ID)), "ket-qua.zip") }
		buttons = append(buttons, widget.NewButton(i18n.T("task.group.download"), widget.ButtonTinted, save).WithIcon(icons.Download))
	}
	if submitted := v.those(func(r tasks.TaskRow) bool { return r.State == task.Submitted }); len(submitted) > 0 {
		confirm := func() { v.pageOf(submitted).showCommandResult(forEach(submitted, v.Tasks.ConfirmTaskComplete)) }
		label := i18n.T("task.group.confirm", len(submitted))
		buttons = append(buttons, widget.NewButton(label, widget.ButtonFilled, confirm).WithIcon(icons.Check).WithDoubleTapGuard())
	}
	return buttons
}

// pageOf returns the page of the first of the tasks, without showing it. The forms of a group are those of that page.
func (v *groupPage) pageOf(rows []tasks.TaskRow) *taskPage {
	return &taskPage{Env: v.Env, id: rows[0].ID, data: taskModel{Row: rows[0], Status: v.data.Status}}
}

// forEach acts on all the tasks, and returns the first error.
func forEach(rows []tasks.TaskRow, act func(tasks.TaskRow) error) (err error) {
	for _, r := range rows {
		err = cmp.Or(err, act(r))
	}
	return err
}

// progressLabel says how many assignees of a task's group have reported it as done.
func progressLabel(r tasks.TaskRow) string {
	return i18n.T("task.group.progress", r.Progress.Done, r.Progress.Total)
}

// routeOf returns the page that a row of a list opens.
func routeOf(r tasks.TaskRow) route.Route {
	if r.IsGroup {
		return route.TaskGroup{Task: r.ID}
	}
	return route.Task{ID: r.ID}
}
