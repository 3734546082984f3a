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

// openAssignTaskForm opens the form for assigning a task, prefilled from draft. The assignee and due date are parsed
// from the description as the user types.
func (a *Area) openAssignTaskForm(draft tasks.TaskDraft) {
	v := &assignTaskForm{Area: a, initialDraft: draft, taskDraft: draft, scroll: pane.NewScroll()}
	if g := v.loadCandidates(); draft.Assigner == "" && !g.CanAssignInOwnName && len(g.ChairsUserMayAssignFor) > 0 {
		v.taskDraft.Assigner = g.ChairsUserMayAssignFor[0].ID
	}
	v.fieldsSetByUser.lead, v.fieldsSetByUser.due = draft.Assignee != "", draft.DueDate != "" && draft.Parent == "" // a date in a subtask's text overrides the inherited one
	a.Shell.Push(v)
	if draft.Description == "" {
		a.Shell.Window.Canvas().Focus(v.Field.Focusable())
	}
}

// assignTaskForm is the screen for assigning a task. The section with the people and the due date is redrawn without
// the description field, so the cursor stays in place while the user types.
type assignTaskForm struct {
	shell.PanelView
	shell.TextFieldWithDraft
	*Area
	initialDraft     tasks.TaskDraft // the values with which the form was opened
	taskDraft        tasks.TaskDraft
	fieldsSetByUser  struct{ lead, due bool } // chosen by the user, so no longer parsed from the text
	candidates       tasks.AssignOptions
	scroll           *widget.Scroll
	detailsComponent *pane.Component
}

func (v *assignTaskForm) Title() string {
	if v.initialDraft.Parent != "" {
		return i18n.T("task.do.part")
	}
	return i18n.T("task.give")
}

func (v *assignTaskForm) Model() any {
	v.candidates = v.loadCandidates()
	if v.detailsComponent != nil && v.Language == i18n.CurrentLanguage() {
		v.refreshDetails()
	}
	return []any{i18n.CurrentLanguage(), theme.Scale(), v.candidates.CanAssign}
}

// loadCandidates returns the possible assignees and assigners.
func (v *assignTaskForm) loadCandidates() tasks.AssignOptions {
	if v.initialDraft.Parent != "" {
		return v.Assign.SubtaskAssignOptions(v.initialDraft.Parent)
	}
	return v.Assign.TaskAssignOptions()
}

// draftStorageKey returns the storage key of the description draft.
func (v *assignTaskForm) draftStorageKey() string {
	if v.initialDraft.Parent != "" {
		return actionDraftStorageKey(v.initialDraft.Parent, "task.do.part")
	}
	return "task-new/" + v.initialDraft.Source.Meeting + "/" + string(v.initialDraft.Source.Item) + "/" + display.Truncate(v.initialDraft.Description, 40)
}

func (v *assignTaskForm) Draw() fyne.CanvasObject {
	if !v.candidates.CanAssign {
		top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.Lock, i18n.T("task.not_yours"), i18n.T("task.not_yours_help"), nil)), nil)
	}
	before := v.Field
	v.EnsureField(v.Shell, v.draftStorageKey(), func() *input.TextField {
		lines := commentFieldLines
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
		v.Draft.Prefill(v.initialDraft.Description)
	}
	v.detailsComponent = pane.NewComponent()
	give := widget.NewButton(i18n.T("task.give_now"), widget.ButtonFilled, v.submit).WithIcon(icons.Send)
	objects := []fyne.CanvasObject{v.Field, v.detailsComponent.Object()}
	if parent, exists := v.Tasks.Task(v.initialDraft.Parent); exists {
		objects = append([]fyne.CanvasObject{widget.NewText(taskTitle(parent.Task), widget.StyleStrong.Colored(theme.SecondaryTextColor))}, objects...)
	}
	page := v.Shell.FormPage(v.scroll, objects, give)
	v.parseDescription()
	return page
}

// parseDescription fills in the assignee, helpers and due date from the text, unless the user has chosen them.
func (v *assignTaskForm) parseDescription() {
	lead, helpers, due := v.Assign.ParseTaskSentence(v.Field.Text(), v.initialDraft.Source)
	if !v.fieldsSetByUser.lead {
		if v.taskDraft.Assignee, v.taskDraft.Helpers = lead, helpers; !v.canAssignTo(lead) {
			v.taskDraft.Assignee = ""
		}
	}
	if !v.fieldsSetByUser.due {
		v.taskDraft.DueDate = cmp.Or(due, v.initialDraft.DueDate)
	}
	if v.detailsComponent != nil {
		v.refreshDetails()
	}
}

func (v *assignTaskForm) refreshDetails() {
	if v.detailsComponent.RebuildIfChanged([]any{v.taskDraft, v.candidates}, v.buildDetails) {
		v.scroll.Refresh()
	}
}

func (v *assignTaskForm) canAssignTo(id meeting.PersonID) bool {
	return slices.ContainsFunc(v.candidates.People, func(p device.PersonRow) bool { return p.ID == id })
}

// pickAssignee opens a picker with the possible assignees.
func (v *assignTaskForm) pickAssignee(labelKey string, onPicked func(device.PersonRow)) {
	v.pickPersonFrom(labelKey, func() (all, recent []device.PersonRow) {
		g := v.loadCandidates()
		return g.People, g.RecentAssignees
	}, onPicked)
}

// findCandidate returns the person with the given ID from the people that the form offers. If there is no such person,
// it returns a row in which only the ID is set.
func (v *assignTaskForm) findCandidate(id meeting.PersonID) device.PersonRow {
	for _, p := range v.candidates.People {
		if p.ID == id {
			return p
		}
	}
	return device.PersonRow{ID: id}
}

// buildDetails builds the controls for the assignee, due date, helpers and assigner.
func (v *assignTaskForm) buildDetails() fyne.CanvasObject {
	lead := device.PersonRow{}
	if v.taskDraft.Assignee != "" {
		lead = v.findCandidate(v.taskDraft.Assignee)
	}
	choose := func(p device.PersonRow) {
		v.taskDraft.Assignee, v.fieldsSetByUser.lead = p.ID, true
		v.taskDraft.Helpers = slices.DeleteFunc(slices.Clone(v.taskDraft.Helpers), func(h meeting.PersonID) bool { return h == p.ID })
		v.Shell.Redraw()
	}
	objects := []fyne.CanvasObject{v.selectedPersonCard("task.lead", lead, func() { v.pickAssignee("task.lead", choose) })}
	if lead.ID == "" && len(v.candidates.RecentAssignees) > 0 { // shortcuts that save opening the picker
		var recent []fyne.CanvasObject
		for _, p := range v.candidates.RecentAssignees {
			recent = append(recent, widget.NewButton(p.Name, widget.ButtonTinted, func() { choose(p) }).WithIcon(icons.User))
		}
		objects = append(objects, widget.NewWrappingRow(theme.Gap, recent...))
	}
	objects = append(objects, v.dueDateCard(v.taskDraft.DueDate, func(due string) {
		v.taskDraft.DueDate, v.fieldsSetByUser.due = due, true
		v.Shell.Redraw()
	}), v.buildHelperButtons())
	if len(v.candidates.ChairsUserMayAssignFor) > 0 {
		objects = append(objects, v.assignerCard())
	}
	return widget.Column(theme.Gap, objects...)
}

func (v *assignTaskForm) buildHelperButtons() fyne.CanvasObject {
	add := func(then func(device.PersonRow)) { v.pickAssignee("task.helpers", then) }
	return helperButtons(v.taskDraft.Helpers, v.taskDraft.Assignee, func(id meeting.PersonID) string { return v.findCandidate(id).Name }, add, func(to []meeting.PersonID) {
		v.taskDraft.Helpers, v.fieldsSetByUser.lead = to, true
		v.Shell.Redraw()
	})
}

// assignerCard lets a secretary choose on whose behalf the task is assigned.
func (v *assignTaskForm) assignerCard() fyne.CanvasObject {
	me := v.Agenda.Meetings().Me
	now := me
	for _, p := range v.candidates.ChairsUserMayAssignFor {
		if p.ID == v.taskDraft.Assigner {
			now = p
		}
	}
	return v.selectedPersonCard("task.giver", now, func() {
		v.pickPersonFrom("task.giver", func() (all, recent []device.PersonRow) {
			all = v.candidates.ChairsUserMayAssignFor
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

func (v *assignTaskForm) submit() {
	if v.taskDraft.Assignee == "" && strings.TrimSpace(v.Field.Text()) != "" {
		v.Shell.ShowToast(i18n.T("task.choose_lead"))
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
	assignee := v.findCandidate(v.taskDraft.Assignee).Name
	v.Shell.Pop()
	v.Shell.ShowSent(v.Agenda.Meetings().Status, "task.given_to", assignee)
}
