package taskscreen

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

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
	"phonghop/shared/domain/roster"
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
	otherNames       *input.TextField // of assignees without an account; nil until the user asks for several assignees
}

// assignDetails is the model of the section with the people and the due date.
type assignDetails struct {
	draft        tasks.TaskDraft
	candidates   tasks.AssignOptions
	isForSeveral bool // draft.Assignees is used instead of draft.Assignee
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
	keepsAssignee := v.initialDraft.Assignee != "" || v.initialDraft.Revises != ""
	if keepsAssignee && (lead == "" || lead == v.initialParse.lead) {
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

// leadFields builds the fields for one assignee and their helpers.
func (v *assignTaskForm) leadFields() []fyne.CanvasObject {
	d := &v.details.draft
	people := recentFirst(v.details.candidates)
	choose := func(id meeting.PersonID) {
		d.Assignee = id
		v.fieldsSetByUser.lead = true
		d.Helpers = slices.DeleteFunc(slices.Clone(d.Helpers), func(h meeting.PersonID) bool { return h == id })
		v.Shell.Redraw()
	}

	lead := personField("task.lead", people, d.Assignee, choose)
	shortcuts := widget.NewWrappingRow(theme.Gap) // they save opening the menu
	if name := v.keptAssigneeName(); name != "" {
		lead.Placeholder = name
	} else if d.Assignee == "" {
		for _, p := range v.details.candidates.RecentAssignees {
			shortcuts.Add(widget.NewButton(p.Name, widget.ButtonTinted, func() { choose(p.ID) }).WithIcon(icons.User))
		}
	}
	if d.Revises == "" && d.Parent == "" {
		shortcuts.Add(widget.NewButton(i18n.T("task.several"), widget.ButtonTinted, v.chooseSeveral).WithIcon(icons.Users))
	}

	objects := []fyne.CanvasObject{lead}
	if len(shortcuts.Objects) > 0 {
		objects = append(objects, shortcuts)
	}
	return append(objects, helpersField(people, d.Assignee, d.Helpers, func(helpers []meeting.PersonID) {
		d.Helpers = helpers
		v.fieldsSetByUser.lead = true
		v.Shell.Redraw()
	}))
}

// keptAssigneeName returns the name of the revised task's assignee if that has no account, and otherwise "".
func (v *assignTaskForm) keptAssigneeName() string {
	if v.initialDraft.Revises == "" || v.initialDraft.Assignee != "" {
		return ""
	}
	old, _ := v.Tasks.Task(v.initialDraft.Revises)
	return old.Assignee.Name
}

// intervals lists the choices of the field "Lặp lại".
var intervals = []task.Interval{"", task.Weekly, task.Monthly, task.Quarterly}

func intervalLabels() []string {
	return []string{i18n.T("task.repeat.never"), i18n.T("task.repeat.week"), i18n.T("task.repeat.month"), i18n.T("task.repeat.quarter")}
}

// buildDetails builds the fields for the assignees, helpers, due date, repetition and assigner.
func (v *assignTaskForm) buildDetails() fyne.CanvasObject {
	d := &v.details.draft
	var objects []fyne.CanvasObject
	if v.details.isForSeveral {
		objects = v.severalFields()
	} else {
		objects = v.leadFields()
	}

	objects = append(objects, dueDateField(v.Env, d.DueDate, d.Source.Conclusion > 0, func(due string) {
		d.DueDate = due
		v.fieldsSetByUser.due = true
		v.Shell.Redraw()
	}))

	if d.Revises == "" && d.Parent == "" {
		options := input.MenuLabels(intervalLabels()...)
		objects = append(objects, input.NewDropDown(i18n.T("task.repeat"), options, slices.Index(intervals, d.Every), func(i int) {
			d.Every = intervals[i]
			v.Shell.Redraw()
		}))
	}
	if d.Every != "" {
		objects = append(objects, widget.NewText(i18n.T("task.repeat.help"), widget.StyleSecondary))
	}

	if len(v.details.candidates.ChairsUserMayAssignFor) > 0 && d.Revises == "" {
		objects = append(objects, assignerField(v.Env, v.details.candidates, &d.Assigner))
	}

	if d.Source.Conclusion > 0 {
		objects = append(objects, widget.NewText(i18n.T("task.printed_as_sentence"), widget.StyleSecondary))
	} else if d.Source.Item != "" && d.Source.Document == "" && d.Parent == "" {
		objects = append(objects, widget.NewBanner(widget.BannerInfo, i18n.T("task.not_printed"), "", nil))
	}

	return widget.Column(theme.Gap, objects...)
}

// assignerField lets a secretary choose on whose behalf a task is assigned. It stores "" in assigner for the user.
func assignerField(env shell.Env, options tasks.AssignOptions, assigner *meeting.PersonID) fyne.CanvasObject {
	me := env.Agenda.Meetings().Me
	people := options.ChairsUserMayAssignFor
	if options.CanAssignInOwnName {
		people = append([]device.PersonRow{me}, people...)
	}

	field := personField("task.giver", people, cmp.Or(*assigner, me.ID), func(id meeting.PersonID) {
		*assigner = id
		if id == me.ID {
			*assigner = ""
		}
		env.Shell.Redraw()
	})
	if *assigner != "" {
		return field
	}
	return widget.Column(4, field, widget.NewText(i18n.T("task.giver_is_me"), widget.StyleSecondary))
}

// missingInput returns the message for the first field that a draft lacks, or "".
func (v *assignTaskForm) missingInput(draft tasks.TaskDraft) string {
	isTooLong := func(p task.Party) bool { return p.UnitID == "" && utf8.RuneCountInString(p.Name) > roster.MaxName }
	switch {
	case draft.Assignee == "" && len(draft.Assignees) == 0 && v.keptAssigneeName() == "":
		return i18n.T("task.choose_lead")
	case slices.ContainsFunc(draft.Assignees, isTooLong):
		return i18n.Join(": ", i18n.T("task.other_names"), i18n.Refusal("too_long"))
	case draft.Every != "" && draft.DueDate == "":
		return i18n.T("task.repeat.needs_due")
	case draft.Every != "" && task.NamesDeadline(v.Field.Text(), draft.DueDate):
		return i18n.T("task.repeat.date_in_text")
	}
	return ""
}

func (v *assignTaskForm) submit() {
	draft := v.details.draft
	if v.details.isForSeveral {
		draft.Assignee = ""
		draft.Helpers = nil
		draft.Assignees = v.severalAssignees()
	}

	if why := v.missingInput(draft); why != "" && strings.TrimSpace(v.Field.Text()) != "" {
		v.Shell.ShowToast(why)
		return
	}

	if !v.SubmitText(task.MaxText, func(text string) error {
		draft.Description = text
		_, err := v.Tasks.AssignTask(draft)
		return err
	}) {
		v.scroll.Refresh()
		return
	}

	v.Draft.Discard()
	v.Shell.Pop()
	status := v.Agenda.Meetings().Status
	switch {
	case draft.Revises != "":
		v.Shell.ShowSent(status, "task.sent")
	case len(draft.Assignees) > 1:
		v.Shell.ShowSent(status, "task.given_to", i18n.T("task.group.size", len(draft.Assignees)))
	case len(draft.Assignees) == 1:
		v.Shell.ShowSent(status, "task.given_to", v.Tasks.PartyOf(draft.Assignees[0]).Name)
	default:
		v.Shell.ShowSent(status, "task.given_to", v.Tasks.PartyOf(task.Party{Person: draft.Assignee}).Name)
	}
}
