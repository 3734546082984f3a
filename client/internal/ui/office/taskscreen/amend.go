package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// taskEditor is the screen on which the assigner edits the description and the helpers of a task.
type taskEditor struct {
	pane.PanelView
	shell.TextFieldWithDraft
	shell.Env
	task    task.Task // the task before editing
	helpers []meeting.PersonID
	scroll  *widget.Scroll
}

func (v *taskPage) openTaskEditor() {
	f := &taskEditor{Env: v.Env, task: v.data.Row.Task, scroll: pane.NewScroll()}
	for _, p := range f.task.Helpers {
		f.helpers = append(f.helpers, p.Person)
	}
	v.Shell.Push(f)
}

func (v *taskEditor) Title() string { return i18n.T("task.do.amend") }

func (v *taskEditor) Model() any { return v.helpers }

func (v *taskEditor) Draw() fyne.CanvasObject {
	before := v.Field
	v.EnsureField(v.Shell, actionDraftStorageKey(v.task.ID, "task.do.amend"), func() *input.TextField {
		lines := commentFieldLines
		if v.Shell.IsTinyWidth() {
			lines = 2
		}
		text := input.NewTextArea(i18n.T("task.what"), "", lines)
		text.OnSubmitted = func(string) { v.save() }
		return text
	})

	if v.Field != before {
		v.Draft.Prefill(v.task.Description)
	}

	helpers := helpersField(v.possibleHelpers(), v.task.Assignee.Person, v.helpers, func(to []meeting.PersonID) {
		v.helpers = to
		v.Shell.Redraw()
	})
	save := widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.save).WithIcon(icons.Check)

	return v.Shell.FormPage(v.scroll, []fyne.CanvasObject{v.Field, helpers}, save)
}

// possibleHelpers includes the current helpers who can no longer be given a task.
func (v *taskEditor) possibleHelpers() []device.PersonRow {
	people := recentFirst(v.Tasks.TaskAssignOptions())
	for _, p := range v.task.Helpers {
		if indexOfPerson(people, p.Person) < 0 {
			people = append(people, device.PersonRow{ID: p.Person, Name: p.Name})
		}
	}
	return people
}

func (v *taskEditor) save() {
	if !v.SubmitText(task.MaxText, func(text string) error {
		return v.Device.SubmitTask(task.Amend{
			Ref:         task.Ref{Task: v.task.ID},
			Description: text,
			Helpers:     tasks.Parties(v.helpers),
			Replaces:    v.Draft.Base(),
		})
	}) {
		v.scroll.Refresh()
		return
	}

	v.Draft.Discard()
	v.Shell.Pop()
	v.Shell.ShowSent(v.Agenda.Meetings().Status, "task.sent")
}
