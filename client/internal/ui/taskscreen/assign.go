package taskscreen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// newTaskButton returns the button that opens the form for a new task.
func (a *Area) newTaskButton() fyne.CanvasObject {
	return widget.Flow(theme.Gap, widget.NewButton(i18n.T("task.give"), widget.Outlined, func() { a.openAssignForm(tasks.Draft{}) }).WithIcon(icons.Plus))
}

// openAssignForm opens the form for assigning a task, prefilled from draft. The assignee and due date are parsed from
// the description as the user types.
func (a *Area) openAssignForm(draft tasks.Draft) {
	v := &assignForm{Area: a, initial: draft, taskDraft: draft, scroll: pane.NewScroll()}
	if g := v.loadCandidates(); draft.Assigner == "" && !g.CanAssignInOwnName && len(g.OnBehalfOf) > 0 {
		v.taskDraft.Assigner = g.OnBehalfOf[0].ID
	}
	v.setByUser.lead, v.setByUser.due = draft.Assignee != "", draft.DueDate != "" && draft.Parent == "" // a date in a subtask's text overrides the inherited one
	a.Shell.Push(v)
	if draft.Description == "" {
		a.Shell.Window.Canvas().Focus(v.Field.Focusable())
	}
}

// assignForm is the screen for assigning a task. The people and date section is redrawn separately, so the field keeps
// its cursor.
type assignForm struct {
	shell.BaseView
	shell.DraftField
	*Area
	initial    tasks.Draft // the values with which the form was opened
	taskDraft  tasks.Draft
	setByUser  struct{ lead, due bool } // chosen by the user, so no longer parsed from the text
	candidates tasks.AssignOptions
	scroll     *widget.Scroll
	details    *pane.Component
}

func (v *assignForm) Title() string {
	if v.initial.Parent != "" {
		return i18n.T("task.do.part")
	}
	return i18n.T("task.give")
}

func (v *assignForm) Model() any {
	v.candidates = v.loadCandidates()
	if v.details != nil && v.Language == i18n.Current() {
		v.refreshDetails()
	}
	return []any{i18n.Current(), theme.Scale(), v.candidates.CanAssign}
}

// loadCandidates returns the possible assignees and assigners.
func (v *assignForm) loadCandidates() tasks.AssignOptions {
	if v.initial.Parent != "" {
		return v.Assign.SubtaskAssignOptions(v.initial.Parent)
	}
	return v.Assign.TaskAssignOptions()
}

// draftKey returns the storage key of the description draft.
func (v *assignForm) draftKey() string {
	if v.initial.Parent != "" {
		return stepDraftKey(v.initial.Parent, "task.do.part")
	}
	return "task-new/" + v.initial.Source.Meeting + "/" + string(v.initial.Source.Item) + "/" + display.Truncate(v.initial.Description, 40)
}

func (v *assignForm) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title())
	if !v.candidates.CanAssign {
		return widget.Frame(top, pane.ScrollBody(v.scroll, pane.ListWidth, widget.EmptyState(icons.Lock, i18n.T("task.not_yours"), i18n.T("task.not_yours_help"), nil)), nil)
	}
	before := v.Field
	v.EnsureField(v.Shell, v.draftKey(), func() *input.TextField {
		lines := stepFieldLines
		if v.Shell.IsTinyWidth() {
			lines = 2
		}
		text := input.NewTextArea(i18n.T("task.what"), "", lines)
		text.SetHelp(i18n.T("task.what_help"))
		text.OnChanged = func(string) { v.parseDescription() }
		text.OnSubmitted = func(string) { v.submit() }
		return text
	})
	if v.Field != before && v.Field.Text() == "" {
		v.Draft.Prefill(v.initial.Description)
	}
	v.details = pane.NewComponent()
	give := widget.NewButton(i18n.T("task.give_now"), widget.Filled, v.submit).WithHeight(widget.HeightLarge).WithIcon(icons.Send)
	objects, foot := []fyne.CanvasObject{v.Field, v.details.Object()}, fyne.CanvasObject(nil)
	if parent, exists := v.Tasks.Task(v.initial.Parent); exists {
		objects = append([]fyne.CanvasObject{widget.NewText(taskTitle(parent.Task), widget.StyleStrong.Colored(theme.Secondary))}, objects...)
	}
	if v.Shell.IsPhoneWidth() { // a phone's keyboard leaves no space for a footer
		objects = append(objects, widget.Flow(theme.Gap, give))
	} else {
		foot = taskFooter(widget.Flow(theme.Gap, give))
	}
	b := pane.ScrollBody(v.scroll, pane.ListWidth, objects...)
	v.parseDescription()
	return widget.Frame(top, b, foot)
}

// parseDescription fills in the assignee, helpers and due date from the text, unless the user has chosen them.
func (v *assignForm) parseDescription() {
	lead, helpers, due := v.Assign.ParseTaskSentence(v.Field.Text(), v.initial.Source)
	if !v.setByUser.lead {
		if v.taskDraft.Assignee, v.taskDraft.Helpers = lead, helpers; !v.canAssignTo(lead) {
			v.taskDraft.Assignee = ""
		}
	}
	if !v.setByUser.due {
		v.taskDraft.DueDate = cmp.Or(due, v.initial.DueDate)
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
func (v *assignForm) pick(labelKey string, onPicked func(device.PersonRow)) {
	v.pickFrom(labelKey, func() (all, recent []device.PersonRow) {
		g := v.loadCandidates()
		return g.People, g.RecentAssignees
	}, onPicked)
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
		v.taskDraft.Assignee, v.setByUser.lead = p.ID, true
		v.taskDraft.Helpers = slices.DeleteFunc(slices.Clone(v.taskDraft.Helpers), func(h meeting.PersonID) bool { return h == p.ID })
		v.Shell.Redraw()
	}
	objects := []fyne.CanvasObject{v.selectedPersonCard("task.lead", lead, func() { v.pick("task.lead", choose) })}
	if lead.ID == "" && len(v.candidates.RecentAssignees) > 0 { // shortcuts that save opening the picker
		var recent []fyne.CanvasObject
		for _, p := range v.candidates.RecentAssignees {
			recent = append(recent, widget.NewButton(p.Name, widget.Outlined, func() { choose(p) }).WithIcon(icons.User))
		}
		objects = append(objects, widget.Flow(theme.Gap, recent...))
	}
	objects = append(objects, v.dueDateCard(v.taskDraft.DueDate, func(due string) {
		v.taskDraft.DueDate, v.setByUser.due = due, true
		v.Shell.Redraw()
	}), v.helpers())
	if len(v.candidates.OnBehalfOf) > 0 {
		objects = append(objects, v.assignerCard())
	}
	return widget.Column(theme.Gap, objects...)
}

func (v *assignForm) helpers() fyne.CanvasObject {
	add := func(then func(device.PersonRow)) { v.pick("task.helpers", then) }
	return helperButtons(v.taskDraft.Helpers, v.taskDraft.Assignee, func(id meeting.PersonID) string { return v.person(id).Name }, add, func(to []meeting.PersonID) {
		v.taskDraft.Helpers, v.setByUser.lead = to, true
		v.Shell.Redraw()
	})
}

// assignerCard lets a secretary choose on whose behalf the task is assigned.
func (v *assignForm) assignerCard() fyne.CanvasObject {
	me := v.Agenda.Meetings().Me
	now := me
	for _, p := range v.candidates.OnBehalfOf {
		if p.ID == v.taskDraft.Assigner {
			now = p
		}
	}
	return v.selectedPersonCard("task.giver", now, func() {
		v.pickFrom("task.giver", func() (all, recent []device.PersonRow) {
			all = v.candidates.OnBehalfOf
			if v.candidates.CanAssignInOwnName {
				all = append([]device.PersonRow{me}, all...)
			}
			return all, nil
		}, func(p device.PersonRow) {
			if v.taskDraft.Assigner = p.ID; p.ID == me.ID {
				v.taskDraft.Assigner = ""
			}
			v.Shell.Redraw()
		})
	})
}

func (v *assignForm) submit() {
	if v.taskDraft.Assignee == "" && strings.TrimSpace(v.Field.Text()) != "" {
		v.Shell.Toast(i18n.T("task.choose_lead"))
		return
	}
	if !v.SubmitText(task.MaxText, func(text string) error {
		v.taskDraft.Description = text
		_, err := v.Assign.AssignTask(v.taskDraft)
		return err
	}) {
		v.scroll.Refresh()
		return
	}
	v.Draft.Discard()
	caption := i18n.T("task.given_to", v.person(v.taskDraft.Assignee).Name)
	if key := v.Agenda.Meetings().Status.ConfirmationKey(""); key != "" {
		caption = i18n.T(key)
	}
	v.Shell.Pop()
	v.Shell.Toast(caption)
}
