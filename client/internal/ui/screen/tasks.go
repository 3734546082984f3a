package screen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// TaskActions is what people give each other to do, as the screens need it; *controller.Controller has it.
type TaskActions interface {
	Tasks() assigning.Board
	Task(id task.ID) (r assigning.Row, ok bool)
	MarkTaskSeen(id task.ID)
	// TakeTaskAlerts is what is to be told now of tasks; it is told once.
	TakeTaskAlerts() assigning.Alerts
	AssignedTasks(in assigning.Query) []assigning.Group
	CanAssignTasks() bool
	TaskAssignOptions() assigning.AssignOptions
	AssignTask(w assigning.Draft) (id task.ID, code string)
	// ParseTaskSentence reads out of a sentence who is to do it, and until when, among those who may know what it
	// comes from.
	ParseTaskSentence(sentence string, of task.Source) (lead meeting.PersonID, helpers []meeting.PersonID, due string)
	// SuggestConclusionTasks are what an item's conclusion gives to whom, and was not given yet.
	SuggestConclusionTasks(id string, item meeting.ItemID) []assigning.Draft
	NewConclusionTask(id string, item meeting.ItemID) assigning.Draft
	TaskMonthCalendar(month time.Time) assigning.MonthCalendar
	TaskHistory(id task.ID) []assigning.HistoryEntry
	Subtasks(id task.ID) []assigning.Row
	// SubtaskAssignOptions is what a part of a task is given with; PartOf is how it begins.
	SubtaskAssignOptions(whole task.ID) assigning.AssignOptions
	NewSubtask(whole task.ID) assigning.Draft
	TaskOrigin(id task.ID) assigning.Origin

	// AttachToStep sends a file with a step that is being written; SendStep takes the step away, or has it wait for its files;
	// HoldStep has it wait for the person again.
	AttachToStep(step string, f preparing.File)
	DetachFromStep(step, upload string)
	StepAttachments(step string) assigning.Attachments
	SendStep(step string, send func(files []task.File) (code string)) (waits bool, code string)
	CancelSendStep(step string)
	TaskDocument(id task.ID, hash string) (d Document, code string)

	AcceptTask(id task.ID) (code string)
	ReportOnTask(id task.ID, text string, files ...task.File) (code string)
	AskOnTask(id task.ID, text string) (code string)
	AnswerOnTask(id task.ID, text string) (code string)
	SetTaskDue(id task.ID, due, text string) (code string)
	ReassignTask(id task.ID, to meeting.PersonID, text string) (code string)
	DeclineTaskRequest(id task.ID, wish task.StepID, text string) (code string)
	SubmitTaskResult(id task.ID, text string, files ...task.File) (code string)
	ConfirmTask(r assigning.Row) (code string)
	ReturnTask(r assigning.Row, text string) (code string)
	WithdrawTask(id task.ID, text string) (code string)
	TakeOverTask(id task.ID) (code string)
	AmendTask(id task.ID, what string, helpers []meeting.PersonID) (code string)
	// SetTaskReminders says when people are reminded; nil: as the room does.
	SetTaskReminders(id task.ID, rules *task.ReminderRules) (code string)
}

// soonDays are so many working days before its last one that a task is due soon.
const soonDays = 5

// tasksLook is what of a person's tasks stands above his meetings.
type tasksLook struct {
	Any, Gives         bool
	Waiting, Late, New int
}

func (s *Shell) tasksLook() tasksLook {
	b := s.act.Tasks()
	return tasksLook{len(b.Mine)+len(b.Assigned) > 0, s.act.CanAssignTasks(), b.Waiting, b.Late, b.New}
}

// tasksCard leads to a person's tasks, and says in a word whether one asks for him. Who has none, and gives none, has no use for it.
func (s *Shell) tasksCard(l tasksLook) []fyne.CanvasObject {
	if !l.Any && !l.Gives {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: words.T("task.mine"), Chevron: true}
	if l.Late > 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.N("task.late_count", l.Late), widget.ChipNotice).WithIcon(icons.TriangleAlert))
	}
	if l.Waiting > 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.N("task.waiting_count", l.Waiting), widget.ChipAccent))
	}
	if l.New > 0 && l.Waiting == 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.N("task.new_count", l.New), widget.ChipAccent))
	}
	out := []fyne.CanvasObject{widget.NewCard(data, func() { s.push(newTasks(s)) })}
	if l.Gives {
		out = append(out, s.giveButton())
	}
	return out
}

// tasks are what a person has to do, as he is to look at it: first what waits for his word, then what is late.
type tasks struct {
	still
	shell  *Shell
	seen   assigning.Board
	status agenda.Status
	gives  bool
	over   bool // what is over is listed, too
	scroll *widget.Scroll
}

func newTasks(s *Shell) *tasks { return &tasks{shell: s, scroll: newScroll()} }

type tasksModel struct {
	Board    assigning.Board
	Status   agenda.Status
	Gives    bool
	Language words.Language
}

func (v *tasks) model() any {
	v.seen, v.status, v.gives = v.shell.act.Tasks(), v.shell.act.Meetings().Status, v.shell.act.CanAssignTasks()
	return tasksModel{v.seen, v.status, v.gives, words.Current()}
}

func (v *tasks) name() string { return words.T("task.mine") }

func (v *tasks) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("meetings.title"), v.shell.pop, v.name())
	objects := v.groups()
	if len(objects) == 0 {
		objects = append(objects, v.empty())
	}
	if v.gives {
		objects = append(objects, v.shell.giveButton())
	}
	if len(v.seen.Mine)+len(v.seen.Assigned) > 0 {
		objects = append(objects, v.shell.calendarButton())
	}
	return widget.Frame(top, widget.WithNotices(body(v.scroll, listWidth, objects...), notices(v.shell.stateBanners(v.status))), nil)
}

func (v *tasks) empty() fyne.CanvasObject {
	switch {
	case v.seen.Loaded:
		return widget.EmptyState(icons.Check, words.T("task.none"), words.T("task.none_help"), nil)
	case v.status.Link == session.Offline:
		return widget.EmptyState(icons.CloudOff, words.T("state.offline_short"), words.T("task.offline_help"), nil)
	}
	return widget.EmptyState(icons.List, words.T("common.loading"), "", nil)
}

// groups sort the tasks by what they ask of him.
func (v *tasks) groups() []fyne.CanvasObject {
	var waiting, late, soon, going, over []assigning.Row
	for _, r := range slices.Concat(v.seen.Mine, v.seen.Assigned) {
		switch {
		case r.NeedsAction:
			waiting = append(waiting, r)
		case r.IsApprover && !r.IsAssignee: // the others that he gave have a place of their own
		case r.IsFinished():
			over = append(over, r)
		case r.Late:
			late = append(late, r)
		case r.Due != "" && r.Days <= soonDays && r.State != task.Submitted:
			soon = append(soon, r)
		default:
			going = append(going, r)
		}
	}
	var out []fyne.CanvasObject
	group := func(key string, rows []assigning.Row) {
		if len(rows) > 0 {
			out = append(out, widget.Inset(0, 6, widget.NewText(words.T(key), widget.StyleHeading)))
		}
		for _, r := range rows {
			out = append(out, v.shell.taskCard(r))
		}
	}
	group("task.waiting", waiting)
	group("task.late", late)
	group("task.soon", soon)
	group("task.going", going)
	if len(v.seen.Assigned) > 0 {
		out = append(out, v.shell.givenCard(v.seen.Assigned))
	}
	if v.over {
		group("task.over", over)
	} else if len(over) > 0 {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(words.N("task.show_over", len(over)), widget.Outlined, func() {
			v.over = true
			v.shell.redraw()
		}).WithIcon(icons.Check)))
	}
	return out
}

// longestTask is how much of a task's words stand in a list, in letters.
const longestTask = 140

// taskTitle is the beginning of what is to be done.
func taskTitle(t task.Task) string {
	first, _, _ := strings.Cut(t.Description, "\n")
	return ellipsis(first, longestTask)
}

// taskCard is a task in a list: what, who, by when, and what it waits for.
func (s *Shell) taskCard(r assigning.Row) fyne.CanvasObject {
	who := words.T("task.from", r.Assigner.Name)
	if r.IsApprover && !r.IsAssignee {
		who = words.T("task.by", r.Assignee.Name)
	}
	data := widget.CardData{Badge: taskMark(r), Title: taskTitle(r.Task), Subtitle: dotted(who, dueWords(r)), Chips: taskChips(r), Chevron: true}
	return widget.NewCard(data, func() { s.openTask(r.ID) })
}

func taskMark(r assigning.Row) widget.Badge {
	switch {
	case r.State == task.Confirmed:
		return widget.Badge{Done: true}
	case r.State == task.Withdrawn:
		return widget.Badge{Icon: icons.X}
	case r.Late:
		return widget.Badge{Icon: icons.TriangleAlert}
	case r.State == task.Submitted:
		return widget.Badge{Icon: icons.Send}
	}
	return widget.Badge{Icon: icons.Clock}
}

// dueWords say a task's last day, "" where there is none or it does not matter any more.
func dueWords(r assigning.Row) string {
	if r.Due == "" || r.IsFinished() {
		return ""
	}
	return words.T("task.due", dueText(r.Due))
}

// taskChips say how a task stands, the most urgent first.
func taskChips(r assigning.Row) []*widget.Chip {
	var out []*widget.Chip
	add := func(text string, kind widget.ChipKind, icon icons.Name) {
		out = append(out, widget.NewChip(text, kind).WithIcon(icon))
	}
	for _, w := range wishesOf(r) {
		add(words.T(w.short), widget.ChipAccent, w.icon)
	}
	if r.CanTakeOver {
		add(words.T("task.no_giver"), widget.ChipAccent, icons.Users)
	}
	switch {
	case r.State == task.Confirmed:
		add(words.T("task.confirmed"), widget.ChipLive, icons.Check)
	case r.State == task.Withdrawn:
		add(words.T("task.withdrawn"), widget.ChipNeutral, icons.X)
	case r.State == task.Submitted:
		add(words.T("task.handed_in"), widget.ChipAccent, icons.Send)
	case r.State == task.Open && r.IsAssignee:
		add(words.T("task.open"), widget.ChipAccent, icons.Bell)
	case r.State == task.Open:
		add(words.T("task.not_accepted"), widget.ChipNeutral, icons.Clock)
	}
	switch {
	case r.Late:
		add(words.N("task.days_late", r.Days), widget.ChipNotice, icons.TriangleAlert)
	case r.Due == "" || r.IsFinished() || r.State == task.Submitted:
	case r.Days == 0:
		add(words.T("task.today"), widget.ChipNotice, icons.Clock)
	case r.Days <= soonDays:
		add(words.N("task.days_left", r.Days), widget.ChipNeutral, icons.Clock)
	}
	if r.New && !r.NeedsAction {
		add(words.T("toread.new"), widget.ChipNotice, icons.Bell)
	}
	if r.Unsent {
		add(words.T("task.unsent"), widget.ChipOffline, icons.CloudOff)
	}
	return out
}

// taskWish is something that waits for the giver's word.
type taskWish struct {
	task.Request
	kind        string // of the step
	short, said string // keys: for a chip, and for the sentence
	icon        icons.Name
}

func wishesOf(r assigning.Row) (out []taskWish) {
	for _, w := range []taskWish{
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
