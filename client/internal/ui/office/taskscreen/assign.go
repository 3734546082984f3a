package taskscreen

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/tasks"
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
func openAssignTaskForm(env shell.Env, draft tasks.TaskDraft) {
	v := &assignTaskForm{Env: env, initialDraft: draft, details: assignDetails{draft: draft}, scroll: pane.NewScroll()}
	if g := v.loadCandidates(); draft.Assigner == "" && !g.CanAssignInOwnName && len(g.ChairsUserMayAssignFor) > 0 {
		v.details.draft.Assigner = g.ChairsUserMayAssignFor[0].ID
	}

	v.initialParse.lead, v.initialParse.helpers, v.initialParse.due = env.Tasks.ParseTaskSentence(draft.Description, draft.Source)
	env.Shell.Push(v)
	if draft.Description == "" {
		env.Shell.Window.Canvas().Focus(v.Field.Focusable())
	}
}

// assignTaskForm is the screen for assigning a task. The section with the people and the due date is redrawn without
// the description field, so the cursor stays in place while the user types.
type assignTaskForm struct {
	pane.PanelView
	shell.TextFieldWithDraft
	shell.Env
	initialDraft    tasks.TaskDraft // the values with which the form was opened
	details         assignDetails
	fieldsSetByUser struct{ lead, due bool } // chosen by the user, so no longer parsed from the text
	initialParse    struct {                 // of the initial description; while the text agrees with it, the values of initialDraft apply
		lead    meeting.PersonID
		helpers []meeting.PersonID
		due     string
	}
	scroll           *widget.Scroll
	detailsComponent *pane.Component
}

// assignDetails is the model of the section with the people and the due date.
type assignDetails struct {
	draft      tasks.TaskDraft
	candidates tasks.AssignOptions
}

func (v *assignTaskForm) Title() string {
	if v.initialDraft.Parent != "" {
		return i18n.T("task.do.part")
	}
	if v.initialDraft.Revises != "" {
		return i18n.T("task.revise")
	}
	return i18n.T("task.give")
}

func (v *assignTaskForm) Model() any {
	v.details.candidates = v.loadCandidates()
	if v.detailsComponent != nil && v.Language == i18n.CurrentLanguage() {
		v.refreshDetails()
	}
	return v.details.candidates.CanAssign
}

// loadCandidates returns the possible assignees and assigners.
func (v *assignTaskForm) loadCandidates() tasks.AssignOptions {
	if v.initialDraft.Parent != "" {
		return v.Tasks.SubtaskAssignOptions(v.initialDraft.Parent)
	}
	return v.Tasks.TaskAssignOptions()
}

// draftStorageKey returns the storage key of the description draft.
func (v *assignTaskForm) draftStorageKey() string {
	if v.initialDraft.Parent != "" {
		return actionDraftStorageKey(v.initialDraft.Parent, "task.do.part")
	}
	if d := v.initialDraft; d.Revises != "" {
		return actionDraftStorageKey(d.Revises, "task.revise/"+strconv.Itoa(d.Source.Conclusion))
	}
	d := v.initialDraft
	return fmt.Sprintf("task-new/%s/%s/%x", d.Source.Meeting, d.Source.Item, sha256.Sum256([]byte(d.Description)))
}

func (v *assignTaskForm) Draw() fyne.CanvasObject {
	if !v.details.candidates.CanAssign {
		top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
		return widget.NewTopMiddleBottomLayout(
			top,
			pane.FillScrollWithColumn(
				v.scroll,
				pane.ListWidth,
				widget.EmptyState(icons.Lock, i18n.T("task.not_yours"), i18n.T("task.not_yours_help"), nil),
			),
			nil,
		)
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
		objects = append([]fyne.CanvasObject{
			widget.NewText(taskTitle(parent.Task), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
		}, objects...)
	}

	if old, exists := v.Tasks.Task(v.initialDraft.Revises); exists {
		give.SetLabel(i18n.T("common.save"))
		help := i18n.T("desk.proposed_instead", old.Description)
		if old.Description == v.initialDraft.Description {
			help = i18n.T("task.revise_help")
		}
		objects = append([]fyne.CanvasObject{widget.NewText(help, widget.StyleSecondary)}, objects...)
	}

	page := v.Shell.FormPage(v.scroll, objects, give)
	v.parseDescription()
	return page
}

// parseDescription fills in the assignee, helpers and due date from the text, unless the user has chosen them.
func (v *assignTaskForm) parseDescription() {
	lead, helpers, due := v.Tasks.ParseTaskSentence(v.Field.Text(), v.initialDraft.Source)
	if v.initialDraft.Assignee != "" && (lead == "" || lead == v.initialParse.lead) {
		if lead == "" || slices.Equal(helpers, v.initialParse.helpers) {
			helpers = slices.Clone(v.initialDraft.Helpers)
		}
		lead = v.initialDraft.Assignee
	}

	if due == v.initialParse.due && v.initialDraft.Revises != "" {
		due = ""
	}

	if !v.fieldsSetByUser.lead {
		isCandidate := func(id meeting.PersonID) bool { return indexOfPerson(v.details.candidates.People, id) >= 0 }
		v.details.draft.Assignee = lead
		if !isCandidate(lead) {
			v.details.draft.Assignee = ""
		}
		v.details.draft.Helpers = slices.DeleteFunc(helpers, func(id meeting.PersonID) bool { return !isCandidate(id) })
	}

	if !tasks.IsSameSentence(v.Field.Text(), v.initialDraft.Description) {
		v.details.draft.Source.Conclusion = 0
	} else {
		v.details.draft.Source = v.initialDraft.Source
	}

	if !v.fieldsSetByUser.due {
		v.details.draft.DueDate = cmp.Or(due, v.initialDraft.DueDate)
	}
	if v.detailsComponent != nil {
		v.refreshDetails()
	}
}

func (v *assignTaskForm) refreshDetails() {
	if v.detailsComponent.RebuildIfChanged(v.details, v.buildDetails) {
		v.scroll.Refresh()
	}
}

// buildDetails builds the fields for the assignee, helpers, due date and assigner.
func (v *assignTaskForm) buildDetails() fyne.CanvasObject {
	d := &v.details.draft
	people := recentFirst(v.details.candidates)
	choose := func(id meeting.PersonID) {
		d.Assignee = id
		v.fieldsSetByUser.lead = true
		d.Helpers = slices.DeleteFunc(slices.Clone(d.Helpers), func(h meeting.PersonID) bool { return h == id })
		v.Shell.Redraw()
	}

	objects := []fyne.CanvasObject{personField("task.lead", people, d.Assignee, choose)}
	if d.Assignee == "" && len(v.details.candidates.RecentAssignees) > 0 { // shortcuts that save opening the menu
		recent := widget.NewWrappingRow(theme.Gap)
		for _, p := range v.details.candidates.RecentAssignees {
			recent.Add(widget.NewButton(p.Name, widget.ButtonTinted, func() { choose(p.ID) }).WithIcon(icons.User))
		}
		objects = append(objects, recent)
	}

	objects = append(objects, helpersField(people, d.Assignee, d.Helpers, func(helpers []meeting.PersonID) {
		d.Helpers = helpers
		v.fieldsSetByUser.lead = true
		v.Shell.Redraw()
	}), dueDateField(v.Env, d.DueDate, d.Source.Conclusion > 0, func(due string) {
		d.DueDate = due
		v.fieldsSetByUser.due = true
		v.Shell.Redraw()
	}))
	if len(v.details.candidates.ChairsUserMayAssignFor) > 0 && d.Revises == "" {
		objects = append(objects, v.assignerField())
	}

	if d.Source.Conclusion > 0 {
		objects = append(objects, widget.NewText(i18n.T("task.printed_as_sentence"), widget.StyleSecondary))
	} else if d.Source.Item != "" && d.Source.Document == "" && d.Parent == "" {
		objects = append(objects, widget.NewBanner(widget.BannerInfo, i18n.T("task.not_printed"), "", nil))
	}

	return widget.Column(theme.Gap, objects...)
}

// assignerField lets a secretary choose on whose behalf the task is assigned.
func (v *assignTaskForm) assignerField() fyne.CanvasObject {
	me := v.Agenda.Meetings().Me
	people := v.details.candidates.ChairsUserMayAssignFor
	if v.details.candidates.CanAssignInOwnName {
		people = append([]device.PersonRow{me}, people...)
	}

	return personField("task.giver", people, cmp.Or(v.details.draft.Assigner, me.ID), func(id meeting.PersonID) {
		v.details.draft.Assigner = id
		if id == me.ID {
			v.details.draft.Assigner = ""
		}
		v.Shell.Redraw()
	})
}

func (v *assignTaskForm) submit() {
	if v.details.draft.Assignee == "" && strings.TrimSpace(v.Field.Text()) != "" {
		v.Shell.ShowToast(i18n.T("task.choose_lead"))
		return
	}

	if !v.SubmitText(task.MaxText, func(text string) error {
		v.details.draft.Description = text
		_, err := v.Tasks.AssignTask(v.details.draft)
		return err
	}) {
		v.scroll.Refresh()
		return
	}

	v.Draft.Discard()
	v.Shell.Pop()
	if v.details.draft.Revises != "" {
		v.Shell.ShowSent(v.Agenda.Meetings().Status, "task.sent")
		return
	}

	assignee := ""
	if at := indexOfPerson(v.details.candidates.People, v.details.draft.Assignee); at >= 0 {
		assignee = v.details.candidates.People[at].Name
	}

	v.Shell.ShowSent(v.Agenda.Meetings().Status, "task.given_to", assignee)
}
