package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// taskPage is one task: what is to be done, by whom and until when, what waits for a word, and what has happened.
type taskPage struct {
	still
	shell  *Shell
	id     task.ID
	seen   taskModel
	scroll *widget.Scroll
}

type taskModel struct {
	Row      assigning.Row
	There    bool
	Past     []assigning.HistoryEntry
	Family   taskFamily
	Origin   assigning.Origin
	Status   agenda.Status
	Language words.Language
}

func (s *Shell) openTask(id task.ID) {
	s.push(&taskPage{shell: s, id: id, scroll: newScroll()})
}

func (v *taskPage) name() string { return words.T("task.title") }

func (v *taskPage) model() any {
	act := v.shell.act
	row, there := act.Task(v.id)
	if row.New && v.shell.top() == view(v) {
		act.MarkTaskSeen(v.id)
	}
	row.New = false
	v.seen = taskModel{row, there, act.TaskHistory(v.id), v.family(row), act.TaskOrigin(v.id), act.Meetings().Status, words.Current()}
	return v.seen
}

func (v *taskPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	banners := notices(v.shell.stateBanners(v.seen.Status))
	if !v.seen.There {
		gone := widget.EmptyState(icons.Lock, words.T("task.gone"), words.T("task.gone_help"), nil)
		return widget.Frame(top, widget.WithNotices(body(v.scroll, listWidth, gone), banners), nil)
	}
	r := v.seen.Row
	var objects []fyne.CanvasObject
	if chips := taskChips(r); len(chips) > 0 {
		all := make([]fyne.CanvasObject, len(chips))
		for i, c := range chips {
			all[i] = c
		}
		objects = append(objects, widget.Flow(8, all...))
	}
	asks := v.asks()
	asks = append(asks, v.takeOver(len(asks) == 0)...)
	objects = append(objects, paragraphs(r.Description, widget.StyleLead))
	objects = append(append(objects, asks...), v.facts())
	buttons, foot := v.buttons(len(asks) == 0), fyne.CanvasObject(nil)
	if buttons != nil && v.shell.narrow() { // below they would leave the words no room
		objects = append(objects, buttons)
	} else if buttons != nil {
		foot = taskFoot(buttons)
	}
	objects = append(objects, v.parts()...)
	if w := v.seen.Family.Whole; w.ID != "" {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: words.T("task.whole"), Subtitle: taskTitle(w.Task), Chevron: true}, func() { v.shell.openTask(w.ID) }))
	}
	if o := v.seen.Origin; o.Meeting != "" {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: words.T("task.origin"), Subtitle: o.Title, Chevron: true}, func() {
			v.shell.openOrigin(o)
		}))
	}
	objects = append(objects, widget.Inset(0, 8, widget.NewText(words.T("task.history"), widget.StyleHeading)))
	for _, p := range v.seen.Past {
		objects = append(objects, v.past(p))
	}
	return widget.Frame(top, widget.WithNotices(body(v.scroll, listWidth, objects...), banners), foot)
}

// facts are who has to do with it, and until when.
func (v *taskPage) facts() fyne.CanvasObject {
	r := v.seen.Row
	var lines []fyne.CanvasObject
	add := func(key, said string) {
		if said != "" {
			lines = append(lines, widget.Column(2, widget.NewText(words.T(key), widget.StyleSecondary), widget.NewText(said, widget.StyleStrong)))
		}
	}
	if r.Due != "" {
		add("task.due_label", dueText(r.Due))
	} else if !r.IsFinished() {
		add("task.due_label", words.T("task.no_due"))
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
	add("task.paper", v.seen.Origin.Document)
	if r.IsApprover && r.Rules != nil && !r.IsFinished() {
		add("task.remind", remindingOf(r.Rules))
	}
	return widget.NewPanel(widget.Column(theme.Gap, lines...))
}

// partyText is somebody with his function. Who has left the room is still named.
func partyText(p task.Party) string {
	left := ""
	if !p.RemovedAt.IsZero() {
		left = words.T("task.left")
	}
	return dotted(p.Name, p.Position, p.Unit, left)
}

// openOrigin leads to the conclusion, or the meeting, from which a task came.
func (s *Shell) openOrigin(o assigning.Origin) {
	s.push(newAgenda(s, o.Meeting))
	for _, i := range s.act.Meeting(o.Meeting).Items {
		if i.ID == o.Item && i.Readable && i.Conclusion.Number > 0 {
			s.openConclusion(o.Meeting, o.Item)
		}
	}
}

// pastLook is the sign and the word of a step.
var pastLook = map[string]struct {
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

// past is one step: who, what, when, and his words.
func (v *taskPage) past(p assigning.HistoryEntry) fyne.CanvasObject {
	look, known := pastLook[p.Kind]
	if !known { // of a newer server
		look.icon, look.word = icons.Info, "task.did.other"
	}
	who := p.By
	if p.For != "" {
		who = words.T("task.for", p.By, p.For)
	}
	lines := []fyne.CanvasObject{widget.NewText(dotted(words.T(look.word), who), widget.StyleStrong), widget.NewText(moment(p.At), widget.StyleSecondary)}
	about := p.To.Name
	if p.Kind == (task.ExtensionRequested{}).Kind() || p.Kind == (task.DueSet{}).Kind() {
		about = words.T("task.no_due")
		if p.Due != "" {
			about = words.T("task.due", dueText(p.Due))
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

// fileCard is a file of a step: a tap shows its pages.
func (v *taskPage) fileCard(f task.File) fyne.CanvasObject {
	size := ""
	if f.Pages > 0 {
		size = words.N("task.pages", f.Pages)
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: f.Name, Subtitle: size, Compact: true, Chevron: true}, func() {
		v.shell.push(newPaper(v.shell, f.Name, func() (Document, string) { return v.shell.act.TaskDocument(v.id, f.Hash) }))
	})
}
