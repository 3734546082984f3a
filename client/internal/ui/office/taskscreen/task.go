package taskscreen

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/task"
)

// taskPage shows one task: its description, people, due date, pending decisions and history.
type taskPage struct {
	pane.DeskPanelView
	shell.Env
	id            task.ID
	data          taskModel
	scroll        *widget.Scroll
	entersResult  bool // the form for the result opens when the task is known
	excerpt       excerptView
	openedMeeting string // see loadExcerpt
}

type taskModel struct {
	Row       tasks.TaskRow
	Exists    bool
	IsLoading bool
	History   []tasks.HistoryEntry
	Related   relatedTasks
	Origin    tasks.Origin
	Excerpt   excerptModel
	Status    agenda.Status
}

var _ = shell.Handle(openTask)

// openTask shows one task.
func openTask(env shell.Env, r route.Task) {
	env.Shell.Push(&taskPage{Env: env, id: r.ID, scroll: pane.NewScroll(), entersResult: r.EntersResult})
}

// findTask is like tasks.Service.Task, and also fetches the tasks of the user's meetings to look for it.
func findTask(env shell.Env, id task.ID) (row tasks.TaskRow, exists, isLoading bool) {
	if row, exists = env.Tasks.Task(id); exists || !env.Tasks.Board().Loaded {
		return row, exists, false
	}
	_, isLoaded := env.Tasks.MeetingTasks("")
	return row, false, !isLoaded && env.Agenda.Meetings().Status.ConnState == session.ConnLive
}

func missingTaskState(isLoading bool) fyne.CanvasObject {
	if isLoading {
		return widget.EmptyState(icons.List, i18n.T("common.loading"), "", nil)
	}
	return widget.EmptyState(icons.Lock, i18n.T("task.gone"), i18n.T("task.gone_help"), nil)
}

func (v *taskPage) Title() string { return i18n.T("task.title") }

// TaskID returns the ID for the page's address.
func (v *taskPage) TaskID() task.ID { return v.id }

func (v *taskPage) Model() any {
	env := v.Env
	row, exists, isLoading := findTask(env, v.id)
	if exists && v.entersResult {
		v.entersResult = false
		time.AfterFunc(0, func() { // a page cannot be opened while the stack is being updated
			mainthread.Do(func() {
				if v.Shell.TopView() == pane.View(v) && v.data.Row.CanEnterResult {
					v.openResultEntry()
				}
			})
		})
	}

	if row.HasUnseenChange && v.Shell.TopView() == pane.View(v) {
		env.Tasks.MarkTaskSeen(v.id)
	}

	row.HasUnseenChange = false
	v.data = taskModel{
		Row:       row,
		Exists:    exists,
		IsLoading: isLoading,
		History:   env.Tasks.TaskHistory(v.id),
		Related:   v.relatedTasks(row),
		Origin:    env.Tasks.TaskOrigin(v.id),
		Status:    env.Agenda.Meetings().Status,
	}
	v.data.Excerpt = v.loadExcerpt(row, v.data.Origin)
	return v.data
}

func (v *taskPage) Draw() fyne.CanvasObject {
	banners := pane.BannerStack(v.Shell.StatusBanners(v.data.Status))
	if !v.data.Exists {
		top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
		gone := missingTaskState(v.data.IsLoading)
		return widget.NewTopMiddleBottomLayout(
			top,
			widget.WithNotices(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, gone), banners),
			nil,
		)
	}

	r := v.data.Row
	var objects []fyne.CanvasObject
	if chips := taskChips(r); len(chips) > 0 {
		all := make([]fyne.CanvasObject, len(chips))
		for i, c := range chips {
			all[i] = c
		}
		objects = append(objects, widget.NewWrappingRow(8, all...))
	}

	asks, decision := v.buildPendingDecisionPanels()
	objects = append(objects, pane.Paragraphs(r.Description, widget.Style{Size: theme.CardTitleTextSize}))
	if step, ok := r.LastReturn(); ok {
		reason := i18n.Join(": ", i18n.T("task.did.returned"), step.Text)
		objects = append(objects, widget.NewBanner(widget.BannerNotice, reason, "", nil))
	}

	objects = append(objects, v.excerptSection()...)
	objects = append(objects, v.formerAssigneeBanner()...)
	firstPanel := len(objects)
	objects = append(objects, asks...)
	objects = append(objects, v.detailsPanel())

	buttons, menu := v.buttonsAndMenu(decision)
	if buttons != nil && v.Shell.IsPhoneWidth() { // a fixed footer would leave too little space for the text
		objects = slices.Insert(objects, firstPanel+1, fyne.CanvasObject(widget.NewWrappingRow(theme.Gap, buttons...)))
		buttons = nil
	}

	slices.Reverse(buttons) // the filled button is last
	objects = append(objects, v.subtaskSection()...)
	if r.HasGroupPage() {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("task.group.open"), ShowChevron: true}
		objects = append(objects, widget.NewCard(data, func() { v.Shell.Go(route.TaskGroup{Task: v.id}) }))
	}

	if w := v.data.Related.Parent; w.ID != "" {
		objects = append(objects, widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: icons.List},
			Title:       i18n.T("task.whole"),
			Subtitle:    taskTitle(w.Task),
			ShowChevron: true,
		}, func() { v.Shell.Go(route.Task{ID: w.ID}) }))
	}

	if o := v.data.Origin; o.Meeting != "" {
		key := "task.origin"
		if r.Excerpt != nil {
			key = "task.excerpt.origin"
		}
		objects = append(objects, widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: icons.FileText},
			Title:       i18n.T(key),
			Subtitle:    o.Title,
			ShowChevron: true,
		}, func() {
			v.Shell.Go(route.TaskOrigin{Meeting: o.Meeting, Item: o.Item})
		}))
	}

	if !r.IsReadOnly {
		heading := widget.NewText(i18n.T("task.history"), widget.StyleCardTitle)
		objects = append(objects, widget.WithPadding(0, 8, heading))
	}

	for _, p := range v.data.History {
		objects = append(objects, v.historyRow(p))
	}

	return v.Shell.ActionPage(widget.PageHeader{Title: v.Title(), Actions: buttons, Menu: menu},
		widget.WithNotices(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), banners))
}

// formerAssigneeBanner explains a description that still names the former assignee, and lets the assigner reword it.
func (v *taskPage) formerAssigneeBanner() []fyne.CanvasObject {
	r := v.data.Row
	label := ""
	edit := (func())(nil)

	if !r.DescriptionNamesFormerAssignee() {
		return nil
	}

	if r.IsApprover && !r.IsFinished() {
		label = i18n.T("task.reword")
		edit = v.openTaskEditor
	}

	return []fyne.CanvasObject{widget.NewBanner(widget.BannerInfo, i18n.T("task.names_former", r.Assignee.Name), label, edit)}
}

// detailsPanel shows the due date and the people involved.
func (v *taskPage) detailsPanel() fyne.CanvasObject {
	r := v.data.Row
	var lines []fyne.CanvasObject

	add := func(key, caption string) {
		if caption != "" {
			lines = append(lines, widget.Column(
				2,
				widget.NewText(i18n.T(key), widget.StyleSecondary),
				widget.NewText(caption, widget.StyleBody),
			))
		}
	}
	if r.Due != "" {
		add("task.due_label", display.FormatDueDate(r.Due))
	} else if !r.IsFinished() && !r.IsForInformation {
		add("task.due_label", i18n.T("task.no_due"))
	}

	add("task.repeat", repeatLabel(r))
	if r.IsForInformation {
		add("task.excerpt.to", personDescription(r.Assignee))
	} else {
		add("task.lead", personDescription(r.Assignee))
	}
	helpers := ""
	for i, p := range r.Helpers {
		if i > 0 {
			helpers += "\n"
		}
		helpers += personDescription(p)
	}

	add("task.helpers", helpers)
	add("task.giver", personDescription(r.Assigner))
	add("task.paper", v.data.Origin.Document)

	if r.IsApprover && r.Rules != nil && !r.IsFinished() {
		add("task.remind", reminderPresetLabel(r.Rules))
	}

	return widget.NewPanel(widget.Column(theme.Gap, lines...))
}

// personDescription formats a person's name, position and unit. It shows the name even if the person is no longer on
// the roster.
func personDescription(p task.Party) string {
	left := ""
	if !p.RemovedAt.IsZero() {
		left = i18n.T("task.left")
	}
	if p.Person == "" {
		return display.JoinWithDots(p.Name, i18n.T("task.no_account"))
	}
	return display.JoinWithDots(p.Name, org.TitleWithUnit(p.Position, p.Unit), left)
}

// historyStyleByEventKind maps each kind of task event to its icon and translation key.
var historyStyleByEventKind = map[string]struct {
	icon icons.Name
	word string
}{
	task.Assigned{}.Kind():           {icons.Send, "task.did.given"},
	task.SubtaskAssigned{}.Kind():    {icons.Users, "task.did.part_given"},
	task.TaskAccepted{}.Kind():       {icons.Check, "task.did.accepted"},
	task.Reported{}.Kind():           {icons.FileText, "task.did.reported"},
	task.Asked{}.Kind():              {icons.Info, "task.did.asked"},
	task.Answered{}.Kind():           {icons.Info, "task.did.answered"},
	task.ExtensionRequested{}.Kind(): {icons.Clock, "task.did.time_asked"},
	task.DueSet{}.Kind():             {icons.Clock, "task.did.due_set"},
	task.ReassignRequested{}.Kind():  {icons.Users, "task.did.pass_asked"},
	task.Reassigned{}.Kind():         {icons.Users, "task.did.passed_on"},
	task.Declined{}.Kind():           {icons.X, "task.did.declined"},
	task.TaskSubmitted{}.Kind():      {icons.Send, "task.did.handed_in"},
	task.ResultEntered{}.Kind():      {icons.FilePenLine, "task.did.result_entered"},
	task.TaskConfirmed{}.Kind():      {icons.Check, "task.did.confirmed"},
	task.Returned{}.Kind():           {icons.Undo2, "task.did.returned"},
	task.TaskWithdrawn{}.Kind():      {icons.X, "task.did.withdrawn"},
	task.Amended{}.Kind():            {icons.Pencil, "task.did.amended"},
	task.RemindersSet{}.Kind():       {icons.Bell, "task.did.rules_set"},
	task.RepeatingStopped{}.Kind():   {icons.RefreshCw, "task.repeat.stop"},
	task.TakenOver{}.Kind():          {icons.Users, "task.did.taken_over"},
	task.HandedOver{}.Kind():         {icons.Users, "task.did.handed_over"},
	task.PersonRemoved{}.Kind():      {icons.LogOut, "task.did.person_left"},
}

// historyRow shows one history entry: who did what and when, with their comment and files.
func (v *taskPage) historyRow(p tasks.HistoryEntry) fyne.CanvasObject {
	style, known := historyStyleByEventKind[p.Kind]
	if !known { // an event kind from a newer server
		style.icon = icons.Info
		style.word = "task.did.other"
	}

	who := p.AuthorName
	if p.By == "" && p.OnBehalfOfName != "" {
		who = i18n.T("task.repeat.by_server")
	} else if p.OnBehalfOfName != "" {
		who = i18n.T("task.for", p.AuthorName, p.OnBehalfOfName)
	}

	lines := []fyne.CanvasObject{
		widget.NewText(display.JoinWithDots(i18n.T(style.word), who), widget.StyleBody),
		widget.NewText(display.FormatDateTime(p.At), widget.StyleSecondary),
	}

	about := cmp.Or(p.To.Name, enteredResultText(p.HistoryStep))
	if p.Kind == (task.ExtensionRequested{}).Kind() || p.Kind == (task.DueSet{}).Kind() {
		about = i18n.T("task.no_due")
		if p.Due != "" {
			about = i18n.T("task.due", display.FormatDueDate(p.Due))
		}
	}

	if p.Kind == (task.Assigned{}).Kind() && p.Due != "" && p.Due != v.data.Row.Due {
		about = display.JoinWithDots(about, i18n.T("task.due", display.FormatDueDate(p.Due)))
	} else if p.Kind == (task.Amended{}).Kind() && p.Text != "" {
		p.Text = i18n.T("desk.proposed_instead", p.Text)
	}

	if about != "" {
		lines = append(lines, widget.NewText(about, widget.StyleBody))
	}
	if p.Text != "" {
		lines = append(lines, pane.Paragraphs(p.Text, widget.StyleBody))
	}

	for _, f := range p.Files {
		lines = append(lines, v.fileCard(f))
	}

	return widget.HangingIndent(10, widget.NewIcon(style.icon, theme.SecondaryTextColor, 24), widget.Column(2, lines...))
}

// enteredResultText says when the work was done, and how that was reported. It is "" unless the step is an entered result.
func enteredResultText(step task.HistoryStep) string {
	if step.Entry.At.IsZero() {
		return ""
	}
	return i18n.Join(", ", i18n.T("task.done_on", datefmt.Date(step.Entry.At.Local())), entryfields.EvidenceText(step.Entry.Evidence))
}

// fileCard returns the card of an attached file; a tap opens it.
func (v *taskPage) fileCard(f task.File) fyne.CanvasObject {
	size := ""
	if f.Pages > 0 {
		size = i18n.N("task.pages", f.Pages)
	}

	return widget.NewCard(widget.CardData{
		Badge:       widget.Badge{Icon: icons.FileText},
		Title:       f.Name,
		Subtitle:    size,
		Compact:     true,
		ShowChevron: true,
	}, func() {
		v.Shell.Go(route.File{Title: f.Name, Ref: session.DocumentRef{Task: v.id, Hash: f.Hash}})
	})
}

// relatedTasks holds the parent task and the subtasks of a task. It includes only the tasks in which the user is
// involved.
type relatedTasks struct {
	Parent   tasks.TaskRow
	Subtasks []tasks.TaskRow
}

func (v *taskPage) relatedTasks(r tasks.TaskRow) relatedTasks {
	f := relatedTasks{Subtasks: v.Tasks.Subtasks(v.id)}
	if r.Parent != "" {
		f.Parent, _ = v.Tasks.Task(r.Parent)
	}
	return f
}

// assignSubtask opens the form for assigning a subtask.
func (v *taskPage) assignSubtask() { openAssignTaskForm(v.Env, v.Tasks.NewSubtask(v.id)) }

// subtaskSection lists the subtasks with their assignees and progress.
func (v *taskPage) subtaskSection() (out []fyne.CanvasObject) {
	parts := v.data.Related.Subtasks
	done := 0
	all := 0

	if len(parts) == 0 {
		return nil
	}

	for _, r := range parts {
		if r.State != task.Withdrawn {
			all++
		}
		if r.State == task.Confirmed {
			done++
		}
	}

	out = append(out, widget.WithPadding(0, 8, widget.Column(2, widget.NewText(i18n.T("task.parts"), widget.StyleCardTitle),
		widget.NewText(i18n.T("task.parts_done", i18n.FormatNumber(done), i18n.FormatNumber(all)), widget.StyleSecondary))))
	for _, r := range parts {
		out = append(out, subtaskCard(v.Env, r))
	}

	if v.data.Row.CanAssignSubtasks {
		out = append(out, widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("task.do.part"), widget.ButtonTinted, v.assignSubtask).WithIcon(icons.Plus),
		))
	}

	return out
}

// subtaskCard builds the card of a subtask, which always shows a status.
func subtaskCard(env shell.Env, r tasks.TaskRow) fyne.CanvasObject {
	data := widget.CardData{
		Badge:       taskIcon(r),
		Title:       taskTitle(r.Task),
		Subtitle:    display.JoinWithDots(r.Assignee.Name, dueDateLabel(r)),
		Chips:       taskChips(r),
		ShowChevron: true,
	}
	if len(data.Chips) == 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("task.going"), widget.ChipNeutral))
	}

	return widget.NewCard(data, func() { env.Shell.Go(route.Task{ID: r.ID}) })
}
