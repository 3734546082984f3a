package screen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// newTaskButton returns the button that opens the form for a new task.
func (s *Shell) newTaskButton() fyne.CanvasObject {
	return widget.Flow(theme.Gap, widget.NewButton(i18n.T("task.give"), widget.Outlined, func() { s.openAssignForm(tasks.Draft{}) }).WithIcon(icons.Plus))
}

// openAssignForm opens the form for assigning a task, prefilled from w. The assignee and due date are parsed from the
// description as the user types.
func (s *Shell) openAssignForm(w tasks.Draft) {
	v := &assignForm{shell: s, initial: w, taskDraft: w, scroll: newScroll()}
	if g := v.loadCandidates(); w.Assigner == "" && !g.InOwnName && len(g.OnBehalfOf) > 0 {
		v.taskDraft.Assigner = g.OnBehalfOf[0].ID
	}
	v.manual.lead, v.manual.due = w.Assignee != "", w.Due != "" && w.Parent == "" // a date in a subtask's text overrides the inherited one
	s.push(v)
	if w.Description == "" {
		s.window.Canvas().Focus(v.text.Focusable())
	}
}

// assignForm is the screen for assigning a task. The people and date section is redrawn separately, so the field keeps
// its cursor.
type assignForm struct {
	baseView
	draftField
	shell      *Shell
	initial    tasks.Draft // the values with which the form was opened
	taskDraft  tasks.Draft
	manual     struct{ lead, due bool } // chosen by the user, so no longer parsed from the text
	candidates tasks.AssignOptions
	scroll     *widget.Scroll
	details    *pane.Component
}

func (v *assignForm) name() string {
	if v.initial.Parent != "" {
		return i18n.T("task.do.part")
	}
	return i18n.T("task.give")
}

func (v *assignForm) model() any {
	v.candidates = v.loadCandidates()
	if v.details != nil && v.language == i18n.Current() {
		v.refreshDetails()
	}
	return []any{i18n.Current(), theme.Scale(), v.candidates.CanAssign}
}

// loadCandidates returns the possible assignees and assigners.
func (v *assignForm) loadCandidates() tasks.AssignOptions {
	if v.initial.Parent != "" {
		return v.shell.actions.SubtaskAssignOptions(v.initial.Parent)
	}
	return v.shell.actions.TaskAssignOptions()
}

// draftKey returns the storage key of the description draft.
func (v *assignForm) draftKey() string {
	if v.initial.Parent != "" {
		return stepDraftKey(v.initial.Parent, "task.do.part")
	}
	return "task-new/" + v.initial.Source.Meeting + "/" + string(v.initial.Source.Item) + "/" + truncate(v.initial.Description, 40)
}

func (v *assignForm) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name())
	if !v.candidates.CanAssign {
		return widget.Frame(top, scrollBody(v.scroll, listWidth, widget.EmptyState(icons.Lock, i18n.T("task.not_yours"), i18n.T("task.not_yours_help"), nil)), nil)
	}
	before := v.text
	v.ensureField(v.shell, v.draftKey(), func() *input.TextField {
		lines := stepFieldLines
		if v.shell.isTinyWidth() {
			lines = 2
		}
		text := input.NewTextArea(i18n.T("task.what"), "", lines)
		text.SetHelp(i18n.T("task.what_help"))
		text.OnChanged = func(string) { v.parseDescription() }
		text.OnSubmitted = func(string) { v.submit() }
		return text
	})
	if v.text != before && v.text.Text() == "" {
		v.draft.Prefill(v.initial.Description)
	}
	v.details = pane.NewComponent()
	give := widget.NewButton(i18n.T("task.give_now"), widget.Filled, v.submit).WithHeight(widget.HeightLarge).WithIcon(icons.Send)
	objects, foot := []fyne.CanvasObject{v.text, v.details.Object()}, fyne.CanvasObject(nil)
	if whole, exists := v.shell.actions.Task(v.initial.Parent); exists {
		objects = append([]fyne.CanvasObject{widget.NewText(taskTitle(whole.Task), widget.StyleStrong.Colored(theme.Secondary))}, objects...)
	}
	if v.shell.isPhoneWidth() { // a phone's keyboard leaves no space for a footer
		objects = append(objects, widget.Flow(theme.Gap, give))
	} else {
		foot = taskFooter(widget.Flow(theme.Gap, give))
	}
	b := scrollBody(v.scroll, listWidth, objects...)
	v.parseDescription()
	return widget.Frame(top, b, foot)
}

// parseDescription fills in the assignee, helpers and due date from the text, unless the user has chosen them.
func (v *assignForm) parseDescription() {
	lead, helpers, due := v.shell.actions.ParseTaskSentence(v.text.Text(), v.initial.Source)
	if !v.manual.lead {
		if v.taskDraft.Assignee, v.taskDraft.Helpers = lead, helpers; !v.canAssignTo(lead) {
			v.taskDraft.Assignee = ""
		}
	}
	if !v.manual.due {
		v.taskDraft.Due = cmp.Or(due, v.initial.Due)
	}
	if v.details != nil {
		v.refreshDetails()
	}
}

func (v *assignForm) refreshDetails() {
	if v.details.Show([]any{v.taskDraft, v.candidates}, v.buildDetails) {
		v.scroll.Refresh()
	}
}

func (v *assignForm) canAssignTo(id meeting.PersonID) bool {
	return slices.ContainsFunc(v.candidates.People, func(p device.PersonRow) bool { return p.ID == id })
}

// pick opens a picker with the possible assignees.
func (v *assignForm) pick(key string, then func(device.PersonRow)) {
	v.shell.pickFrom(key, func() (all, usual []device.PersonRow) {
		g := v.loadCandidates()
		return g.People, g.Recent
	}, then)
}

// person returns the candidate with the given ID, or a row with only the ID.
func (v *assignForm) person(id meeting.PersonID) device.PersonRow {
	for _, p := range v.candidates.People {
		if p.ID == id {
			return p
		}
	}
	return device.PersonRow{ID: id}
}

// buildDetails builds the controls for the assignee, due date, helpers and assigner.
func (v *assignForm) buildDetails() fyne.CanvasObject {
	lead := device.PersonRow{}
	if v.taskDraft.Assignee != "" {
		lead = v.person(v.taskDraft.Assignee)
	}
	choose := func(p device.PersonRow) {
		v.taskDraft.Assignee, v.manual.lead = p.ID, true
		v.taskDraft.Helpers = slices.DeleteFunc(slices.Clone(v.taskDraft.Helpers), func(h meeting.PersonID) bool { return h == p.ID })
		v.shell.redraw()
	}
	objects := []fyne.CanvasObject{v.shell.selectedPersonCard("task.lead", lead, func() { v.pick("task.lead", choose) })}
	if lead.ID == "" && len(v.candidates.Recent) > 0 { // shortcuts that save opening the picker
		var usual []fyne.CanvasObject
		for _, p := range v.candidates.Recent {
			usual = append(usual, widget.NewButton(p.Name, widget.Outlined, func() { choose(p) }).WithIcon(icons.User))
		}
		objects = append(objects, widget.Flow(theme.Gap, usual...))
	}
	objects = append(objects, v.shell.dueDateCard(v.taskDraft.Due, func(due string) {
		v.taskDraft.Due, v.manual.due = due, true
		v.shell.redraw()
	}), v.helpers())
	if len(v.candidates.OnBehalfOf) > 0 {
		objects = append(objects, v.assignerCard())
	}
	return widget.Column(theme.Gap, objects...)
}

func (v *assignForm) helpers() fyne.CanvasObject {
	add := func(then func(device.PersonRow)) { v.pick("task.helpers", then) }
	return helperButtons(v.taskDraft.Helpers, v.taskDraft.Assignee, func(id meeting.PersonID) string { return v.person(id).Name }, add, func(to []meeting.PersonID) {
		v.taskDraft.Helpers, v.manual.lead = to, true
		v.shell.redraw()
	})
}

// assignerCard lets a secretary choose on whose behalf the task is assigned.
func (v *assignForm) assignerCard() fyne.CanvasObject {
	me := v.shell.actions.Meetings().Me
	now := me
	for _, p := range v.candidates.OnBehalfOf {
		if p.ID == v.taskDraft.Assigner {
			now = p
		}
	}
	return v.shell.selectedPersonCard("task.giver", now, func() {
		v.shell.pickFrom("task.giver", func() (all, usual []device.PersonRow) {
			all = v.candidates.OnBehalfOf
			if v.candidates.InOwnName {
				all = append([]device.PersonRow{me}, all...)
			}
			return all, nil
		}, func(p device.PersonRow) {
			if v.taskDraft.Assigner = p.ID; p.ID == me.ID {
				v.taskDraft.Assigner = ""
			}
			v.shell.redraw()
		})
	})
}

func (v *assignForm) submit() {
	if v.taskDraft.Assignee == "" && strings.TrimSpace(v.text.Text()) != "" {
		v.shell.toast.show(i18n.T("task.choose_lead"))
		return
	}
	if !v.draftField.submitText(task.MaxText, func(text string) string {
		v.taskDraft.Description = text
		_, code := v.shell.actions.AssignTask(v.taskDraft)
		return code
	}) {
		v.scroll.Refresh()
		return
	}
	v.draft.Discard()
	said := i18n.T("task.given_to", v.person(v.taskDraft.Assignee).Name)
	if key := v.shell.actions.Meetings().Status.ConfirmationKey(""); key != "" {
		said = i18n.T(key)
	}
	v.shell.pop()
	v.shell.toast.show(said)
}

// conclusionTaskSet holds the suggested and the assigned tasks that come from the conclusion of an item.
type conclusionTaskSet struct {
	Begin  tasks.Draft   // template for a task that is not in the text
	Wishes []tasks.Draft // tasks parsed from the text
	Given  []tasks.Row
	People []device.PersonRow
	May    bool
}

func (s *Shell) loadConclusionTasks(id string, item meeting.ItemID, number int) (f conclusionTaskSet) {
	if number == 0 {
		return f
	}
	b := s.actions.Tasks()
	for _, r := range slices.Concat(b.Assigned, b.Mine) {
		if r.Source.Meeting == id && r.Source.Item == item {
			f.Given = append(f.Given, r)
		}
	}
	if g := s.actions.TaskAssignOptions(); g.CanAssign {
		f.May, f.People, f.Wishes = true, g.People, s.actions.SuggestConclusionTasks(id, item)
		f.Begin = s.actions.NewConclusionTask(id, item)
	}
	return f
}

// conclusionTaskCards returns cards for the tasks that a conclusion suggests and for those already assigned.
func (s *Shell) conclusionTaskCards(f conclusionTaskSet) (out []fyne.CanvasObject) {
	if !f.May && len(f.Given) == 0 {
		return nil
	}
	out = append(out, widget.Inset(0, 8, widget.NewText(i18n.T("task.from_conclusion"), widget.StyleHeading)))
	for _, w := range f.Wishes {
		lead, due := "", i18n.T("task.no_due")
		if at := slices.IndexFunc(f.People, func(p device.PersonRow) bool { return p.ID == w.Assignee }); at >= 0 {
			lead = f.People[at].Name
		}
		if w.Due != "" {
			due = i18n.T("task.due", formatDueDate(w.Due))
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Plus}, Title: truncate(w.Description, maxTaskTitleRunes), Subtitle: joinWithDots(lead, due), Chevron: true}
		out = append(out, widget.NewCard(data, func() { s.openAssignForm(w) }))
	}
	for _, r := range f.Given {
		out = append(out, s.taskCard(r))
	}
	if f.May {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(i18n.T("task.give_other"), widget.Outlined, func() { s.openAssignForm(f.Begin) }).WithIcon(icons.Plus)))
	}
	return out
}
