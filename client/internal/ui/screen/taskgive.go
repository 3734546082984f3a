package screen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// giveButton leads to a new task.
func (s *Shell) giveButton() fyne.CanvasObject {
	return widget.Flow(theme.Gap, widget.NewButton(words.T("task.give"), widget.Outlined, func() { s.giveTask(assigning.Draft{}) }).WithIcon(icons.Plus))
}

// giveTask has a task given: a sentence, and who is to do it. What the sentence says of who and when is filled in by itself.
func (s *Shell) giveTask(w assigning.Draft) {
	v := &taskGive{shell: s, from: w, wish: w, scroll: newScroll()}
	if g := v.gives(); w.Assigner == "" && !g.InOwnName && len(g.OnBehalfOf) > 0 {
		v.wish.Assigner = g.OnBehalfOf[0].ID
	}
	v.byHand.lead, v.byHand.due = w.Assignee != "", w.Due != "" && w.Parent == "" // a part's own day comes first
	s.push(v)
	if w.Description == "" {
		s.window.Canvas().Focus(v.text.Focusable())
	}
}

// taskGive is where a task is given. The part about people and days is drawn anew beside the field, which keeps the cursor.
type taskGive struct {
	still
	composing
	shell  *Shell
	from   assigning.Draft // as it was begun
	wish   assigning.Draft
	byHand struct{ lead, due bool } // chosen by a person: the sentence changes it no more
	giving assigning.AssignOptions
	scroll *widget.Scroll
	about  *pane.Component
}

func (v *taskGive) name() string {
	if v.from.Parent != "" {
		return words.T("task.do.part")
	}
	return words.T("task.give")
}

func (v *taskGive) model() any {
	v.giving = v.gives()
	if v.about != nil && v.language == words.Current() {
		v.follow()
	}
	return []any{words.Current(), theme.Scale(), v.giving.CanAssign}
}

// gives are the people and names from whom to choose.
func (v *taskGive) gives() assigning.AssignOptions {
	if v.from.Parent != "" {
		return v.shell.act.SubtaskAssignOptions(v.from.Parent)
	}
	return v.shell.act.TaskAssignOptions()
}

// typedAs is what the sentence is kept under on the device.
func (v *taskGive) typedAs() string {
	if v.from.Parent != "" {
		return keptStep(v.from.Parent, "task.do.part")
	}
	return "task-new/" + v.from.Source.Meeting + "/" + string(v.from.Source.Item) + "/" + ellipsis(v.from.Description, 40)
}

func (v *taskGive) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	if !v.giving.CanAssign {
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.Lock, words.T("task.not_yours"), words.T("task.not_yours_help"), nil)), nil)
	}
	before := v.text
	v.compose(v.shell, v.typedAs(), func() *widget.TextField {
		lines := linesOfStep
		if v.shell.tiny() {
			lines = 2
		}
		text := widget.NewTextArea(words.T("task.what"), "", lines)
		text.SetHelp(words.T("task.what_help"))
		text.OnChanged = func(string) { v.read() }
		text.OnSubmitted = func(string) { v.give() }
		return text
	})
	if v.text != before && v.text.Text() == "" {
		v.written.Prefill(v.from.Description)
	}
	v.about = pane.NewComponent()
	give := widget.NewButton(words.T("task.give_now"), widget.Filled, v.give).WithHeight(widget.HeightLarge).WithIcon(icons.Send)
	objects, foot := []fyne.CanvasObject{v.text, v.about.Object()}, fyne.CanvasObject(nil)
	if whole, there := v.shell.act.Task(v.from.Parent); there {
		objects = append([]fyne.CanvasObject{widget.NewText(taskTitle(whole.Task), widget.StyleStrong.Colored(theme.Secondary))}, objects...)
	}
	if v.shell.narrow() { // a phone's keyboard leaves no room for a foot
		objects = append(objects, widget.Flow(theme.Gap, give))
	} else {
		foot = taskFoot(widget.Flow(theme.Gap, give))
	}
	b := body(v.scroll, listWidth, objects...)
	v.read()
	return widget.Frame(top, b, foot)
}

// read takes from the sentence what no person has chosen.
func (v *taskGive) read() {
	lead, helpers, due := v.shell.act.ParseTaskSentence(v.text.Text(), v.from.Source)
	if !v.byHand.lead {
		if v.wish.Assignee, v.wish.Helpers = lead, helpers; !v.takes(lead) {
			v.wish.Assignee = ""
		}
	}
	if !v.byHand.due {
		v.wish.Due = cmp.Or(due, v.from.Due)
	}
	if v.about != nil {
		v.follow()
	}
}

func (v *taskGive) follow() {
	if v.about.Show([]any{v.wish, v.giving}, v.people) {
		v.scroll.Refresh()
	}
}

func (v *taskGive) takes(id meeting.PersonID) bool {
	return slices.ContainsFunc(v.giving.People, func(p device.PersonRow) bool { return p.ID == id })
}

// pick has somebody chosen of those to whom it may be given.
func (v *taskGive) pick(key string, then func(device.PersonRow)) {
	v.shell.pickFrom(key, func() (all, usual []device.PersonRow) {
		g := v.gives()
		return g.People, g.Recent
	}, then)
}

// person finds one of the room's people.
func (v *taskGive) person(id meeting.PersonID) device.PersonRow {
	for _, p := range v.giving.People {
		if p.ID == id {
			return p
		}
	}
	return device.PersonRow{ID: id}
}

// people are who leads and helps, by when, and in whose name.
func (v *taskGive) people() fyne.CanvasObject {
	lead := device.PersonRow{}
	if v.wish.Assignee != "" {
		lead = v.person(v.wish.Assignee)
	}
	choose := func(p device.PersonRow) {
		v.wish.Assignee, v.byHand.lead = p.ID, true
		v.wish.Helpers = slices.DeleteFunc(slices.Clone(v.wish.Helpers), func(h meeting.PersonID) bool { return h == p.ID })
		v.shell.redraw()
	}
	objects := []fyne.CanvasObject{v.shell.chosenCard("task.lead", lead, func() { v.pick("task.lead", choose) })}
	if lead.ID == "" && len(v.giving.Recent) > 0 { // one tap, not two
		var usual []fyne.CanvasObject
		for _, p := range v.giving.Recent {
			usual = append(usual, widget.NewButton(p.Name, widget.Outlined, func() { choose(p) }).WithIcon(icons.User))
		}
		objects = append(objects, widget.Flow(theme.Gap, usual...))
	}
	objects = append(objects, v.shell.dayCard(v.wish.Due, func(due string) {
		v.wish.Due, v.byHand.due = due, true
		v.shell.redraw()
	}), v.helpers())
	if len(v.giving.OnBehalfOf) > 0 {
		objects = append(objects, v.giver())
	}
	return widget.Column(theme.Gap, objects...)
}

func (v *taskGive) helpers() fyne.CanvasObject {
	add := func(then func(device.PersonRow)) { v.pick("task.helpers", then) }
	return helperButtons(v.wish.Helpers, v.wish.Assignee, func(id meeting.PersonID) string { return v.person(id).Name }, add, func(to []meeting.PersonID) {
		v.wish.Helpers, v.byHand.lead = to, true
		v.shell.redraw()
	})
}

// giver is in whose name the task is given, where a secretary may choose.
func (v *taskGive) giver() fyne.CanvasObject {
	me := v.shell.act.Meetings().Me
	now := me
	for _, p := range v.giving.OnBehalfOf {
		if p.ID == v.wish.Assigner {
			now = p
		}
	}
	return v.shell.chosenCard("task.giver", now, func() {
		v.shell.pickFrom("task.giver", func() (all, usual []device.PersonRow) {
			all = v.giving.OnBehalfOf
			if v.giving.InOwnName {
				all = append([]device.PersonRow{me}, all...)
			}
			return all, nil
		}, func(p device.PersonRow) {
			if v.wish.Assigner = p.ID; p.ID == me.ID {
				v.wish.Assigner = ""
			}
			v.shell.redraw()
		})
	})
}

func (v *taskGive) give() {
	if v.wish.Assignee == "" && strings.TrimSpace(v.text.Text()) != "" {
		v.shell.note.show(words.T("task.choose_lead"))
		return
	}
	if !v.composing.give(task.MaxText, func(text string) string {
		v.wish.Description = text
		_, code := v.shell.act.AssignTask(v.wish)
		return code
	}) {
		v.scroll.Refresh()
		return
	}
	v.written.Discard()
	said := words.T("task.given_to", v.person(v.wish.Assignee).Name)
	if key := v.shell.act.Meetings().Status.ConfirmationKey(""); key != "" {
		said = words.T(key)
	}
	v.shell.pop()
	v.shell.note.show(said)
}

// fromConclusion are the tasks that come from an item's conclusion.
type fromConclusion struct {
	Begin  assigning.Draft   // one that the sentences do not have
	Wishes []assigning.Draft // as its sentences have them
	Given  []assigning.Row
	People []device.PersonRow
	May    bool
}

func (s *Shell) fromConclusion(id string, item meeting.ItemID, number int) (f fromConclusion) {
	if number == 0 {
		return f
	}
	b := s.act.Tasks()
	for _, r := range slices.Concat(b.Assigned, b.Mine) {
		if r.Source.Meeting == id && r.Source.Item == item {
			f.Given = append(f.Given, r)
		}
	}
	if g := s.act.TaskAssignOptions(); g.CanAssign {
		f.May, f.People, f.Wishes = true, g.People, s.act.SuggestConclusionTasks(id, item)
		f.Begin = s.act.NewConclusionTask(id, item)
	}
	return f
}

// conclusionTasks are what a conclusion gives to whom, one tap each, and what was given already.
func (s *Shell) conclusionTasks(f fromConclusion) (out []fyne.CanvasObject) {
	if !f.May && len(f.Given) == 0 {
		return nil
	}
	out = append(out, widget.Inset(0, 8, widget.NewText(words.T("task.from_conclusion"), widget.StyleHeading)))
	for _, w := range f.Wishes {
		lead, due := "", words.T("task.no_due")
		if at := slices.IndexFunc(f.People, func(p device.PersonRow) bool { return p.ID == w.Assignee }); at >= 0 {
			lead = f.People[at].Name
		}
		if w.Due != "" {
			due = words.T("task.due", dueText(w.Due))
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Plus}, Title: ellipsis(w.Description, longestTask), Subtitle: dotted(lead, due), Chevron: true}
		out = append(out, widget.NewCard(data, func() { s.giveTask(w) }))
	}
	for _, r := range f.Given {
		out = append(out, s.taskCard(r))
	}
	if f.May {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(words.T("task.give_other"), widget.Outlined, func() { s.giveTask(f.Begin) }).WithIcon(icons.Plus)))
	}
	return out
}
