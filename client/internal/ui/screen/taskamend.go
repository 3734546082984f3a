package screen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// taskAmend is where the giver says anew what is to be done, and who helps.
type taskAmend struct {
	still
	composing
	shell   *Shell
	task    task.Task // as it was
	helpers []meeting.PersonID
	scroll  *widget.Scroll
}

func (v *taskPage) amend() {
	f := &taskAmend{shell: v.shell, task: v.seen.Row.Task, scroll: newScroll()}
	for _, p := range f.task.Helpers {
		f.helpers = append(f.helpers, p.Person)
	}
	v.shell.push(f)
}

func (v *taskAmend) name() string { return words.T("task.do.amend") }

func (v *taskAmend) model() any { return []any{words.Current(), theme.Scale(), v.helpers} }

func (v *taskAmend) draw() fyne.CanvasObject {
	before := v.text
	v.compose(v.shell, keptStep(v.task.ID, "task.do.amend"), func() *widget.TextField {
		lines := linesOfStep
		if v.shell.tiny() {
			lines = 2
		}
		text := widget.NewTextArea(words.T("task.what"), "", lines)
		text.OnSubmitted = func(string) { v.save() }
		return text
	})
	if v.text != before {
		v.written.Prefill(v.task.Description)
	}
	pick := func(then func(device.PersonRow)) { v.shell.pickPerson("task.helpers", then) }
	helpers := helperButtons(v.helpers, v.task.Assignee.Person, v.called, pick, func(to []meeting.PersonID) {
		v.helpers = to
		v.shell.redraw()
	})
	save := widget.NewButton(words.T("common.save"), widget.Filled, v.save).WithHeight(widget.HeightLarge).WithIcon(icons.Check)
	objects, foot := []fyne.CanvasObject{v.text, widget.NewText(words.T("task.helpers"), widget.StyleStrong), helpers}, taskFoot(widget.Flow(theme.Gap, save))
	if v.shell.narrow() { // a phone's keyboard leaves no room for a foot
		objects, foot = append(objects, widget.Flow(theme.Gap, save)), nil
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, listWidth, objects...), foot)
}

// called is the name of somebody who helps, or is to.
func (v *taskAmend) called(id meeting.PersonID) string {
	if at := slices.IndexFunc(v.task.Helpers, func(p task.Party) bool { return p.Person == id }); at >= 0 {
		return v.task.Helpers[at].Name
	}
	people := v.shell.act.TaskAssignOptions().People
	if at := slices.IndexFunc(people, func(p device.PersonRow) bool { return p.ID == id }); at >= 0 {
		return people[at].Name
	}
	return string(id)
}

func (v *taskAmend) save() {
	if !v.give(task.MaxText, func(text string) string { return v.shell.act.AmendTask(v.task.ID, text, v.helpers) }) {
		v.scroll.Refresh()
		return
	}
	v.written.Discard()
	v.shell.pop()
	v.shell.note.show(words.T(v.shell.act.Meetings().Status.ConfirmationKey("task.sent")))
}
