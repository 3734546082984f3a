package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// taskPage shows one task: its description, people, due date, pending decisions and history.
type taskPage struct {
	baseView
	shell  *Shell
	id     task.ID
	data   taskModel
	scroll *widget.Scroll
}

type taskModel struct {
	Row      tasks.Row
	There    bool
	Past     []tasks.HistoryEntry
	Family   taskFamily
	Origin   tasks.Origin
	Status   agenda.Status
	Language i18n.Language
}

func (s *Shell) openTask(id task.ID) {
	s.push(&taskPage{shell: s, id: id, scroll: newScroll()})
}

func (v *taskPage) name() string { return i18n.T("task.title") }

func (v *taskPage) model() any {
	act := v.shell.actions
	row, exists := act.Task(v.id)
	if row.New && v.shell.top() == view(v) {
		act.MarkTaskSeen(v.id)
	}
	row.New = false
	v.data = taskModel{row, exists, act.TaskHistory(v.id), v.family(row), act.TaskOrigin(v.id), act.Meetings().Status, i18n.Current()}
	return v.data
}

func (v *taskPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name())
	banners := bannerStack(v.shell.statusBanners(v.data.Status))
	if !v.data.There {
		gone := widget.EmptyState(icons.Lock, i18n.T("task.gone"), i18n.T("task.gone_help"), nil)
		return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, listWidth, gone), banners), nil)
	}
	r := v.data.Row
	var objects []fyne.CanvasObject
	if chips := taskChips(r); len(chips) > 0 {
		all := make([]fyne.CanvasObject, len(chips))
		for i, c := range chips {
			all[i] = c
		}
		objects = append(objects, widget.Flow(8, all...))
	}
	asks := v.pendingDecisions()
	asks = append(asks, v.takeoverPanel(len(asks) == 0)...)
	objects = append(objects, paragraphs(r.Description, widget.StyleLead))
	objects = append(append(objects, asks...), v.detailsPanel())
	buttons, foot := v.buttons(len(asks) == 0), fyne.CanvasObject(nil)
	if buttons != nil && v.shell.isPhoneWidth() { // a fixed footer would leave too little space for the text
		objects = append(objects, buttons)
	} else if buttons != nil {
		foot = taskFooter(buttons)
	}
	objects = append(objects, v.subtaskSection()...)
	if w := v.data.Family.Whole; w.ID != "" {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: i18n.T("task.whole"), Subtitle: taskTitle(w.Task), Chevron: true}, func() { v.shell.openTask(w.ID) }))
	}
	if o := v.data.Origin; o.Meeting != "" {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("task.origin"), Subtitle: o.Title, Chevron: true}, func() {
			v.shell.openOrigin(o)
		}))
	}
	objects = append(objects, widget.Inset(0, 8, widget.NewText(i18n.T("task.history"), widget.StyleHeading)))
	for _, p := range v.data.Past {
		objects = append(objects, v.historyRow(p))
	}
	return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, listWidth, objects...), banners), foot)
}

// detailsPanel shows the due date and the people involved.
func (v *taskPage) detailsPanel() fyne.CanvasObject {
	r := v.data.Row
	var lines []fyne.CanvasObject
	add := func(key, said string) {
		if said != "" {
			lines = append(lines, widget.Column(2, widget.NewText(i18n.T(key), widget.StyleSecondary), widget.NewText(said, widget.StyleStrong)))
		}
	}
	if r.Due != "" {
		add("task.due_label", formatDueDate(r.Due))
	} else if !r.IsFinished() {
		add("task.due_label", i18n.T("task.no_due"))
	}
	add("task.lead", partyText(r.Assignee))
	helpers := ""
	for i, p := range r.Helpers {
		if i > 0 {
			helpers += "\n"
		}
		helpers += partyText(p)
	}
	add("task.helpers", helpers)
	add("task.giver", partyText(r.Assigner))
	add("task.paper", v.data.Origin.Document)
	if r.IsApprover && r.Rules != nil && !r.IsFinished() {
		add("task.remind", reminderPresetLabel(r.Rules))
	}
	return widget.NewPanel(widget.Column(theme.Gap, lines...))
}

// partyText formats a person's name, position and unit. People who have left the roster are still named.
func partyText(p task.Party) string {
	left := ""
	if !p.RemovedAt.IsZero() {
		left = i18n.T("task.left")
	}
	return joinWithDots(p.Name, p.Position, p.Unit, left)
}

// openOrigin opens the conclusion or the meeting from which a task originated.
func (s *Shell) openOrigin(o tasks.Origin) {
	s.push(newAgendaPage(s, o.Meeting))
	for _, i := range s.actions.Meeting(o.Meeting).Items {
		if i.ID == o.Item && i.Readable && i.Conclusion.Number > 0 {
			s.openConclusion(o.Meeting, o.Item)
		}
	}
}

// historyStyles maps each kind of task event to its icon and translation key.
var historyStyles = map[string]struct {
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
	task.TaskConfirmed{}.Kind():      {icons.Check, "task.did.confirmed"},
	task.Returned{}.Kind():           {icons.Undo2, "task.did.returned"},
	task.TaskWithdrawn{}.Kind():      {icons.X, "task.did.withdrawn"},
	task.Amended{}.Kind():            {icons.Pencil, "task.did.amended"},
	task.RemindersSet{}.Kind():       {icons.Bell, "task.did.rules_set"},
	task.TakenOver{}.Kind():          {icons.Users, "task.did.taken_over"},
	task.PersonRemoved{}.Kind():      {icons.LogOut, "task.did.person_left"},
}

// historyRow shows one history entry: who did what and when, with their comment and files.
func (v *taskPage) historyRow(p tasks.HistoryEntry) fyne.CanvasObject {
	look, known := historyStyles[p.Kind]
	if !known { // an event kind from a newer server
		look.icon, look.word = icons.Info, "task.did.other"
	}
	who := p.By
	if p.For != "" {
		who = i18n.T("task.for", p.By, p.For)
	}
	lines := []fyne.CanvasObject{widget.NewText(joinWithDots(i18n.T(look.word), who), widget.StyleStrong), widget.NewText(formatDateTime(p.At), widget.StyleSecondary)}
	about := p.To.Name
	if p.Kind == (task.ExtensionRequested{}).Kind() || p.Kind == (task.DueSet{}).Kind() {
		about = i18n.T("task.no_due")
		if p.Due != "" {
			about = i18n.T("task.due", formatDueDate(p.Due))
		}
	}
	if about != "" {
		lines = append(lines, widget.NewText(about, widget.StyleBody))
	}
	if p.Text != "" {
		lines = append(lines, paragraphs(p.Text, widget.StyleBody))
	}
	for _, f := range p.Files {
		lines = append(lines, v.fileCard(f))
	}
	return widget.HangingIndent(10, widget.NewIcon(look.icon, theme.Secondary, 24), widget.Column(2, lines...))
}

// fileCard returns the card of an attached file; a tap opens it.
func (v *taskPage) fileCard(f task.File) fyne.CanvasObject {
	size := ""
	if f.Pages > 0 {
		size = i18n.N("task.pages", f.Pages)
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: f.Name, Subtitle: size, Compact: true, Chevron: true}, func() {
		v.shell.push(newFileViewer(v.shell, f.Name, func() (Document, string) { return v.shell.actions.TaskDocument(v.id, f.Hash) }))
	})
}
