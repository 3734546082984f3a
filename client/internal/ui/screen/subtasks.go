package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// taskFamily holds the parent and the subtasks of a task, as far as the user is involved in them.
type taskFamily struct {
	Whole tasks.Row
	Parts []tasks.Row
}

func (v *taskPage) family(r tasks.Row) taskFamily {
	f := taskFamily{Parts: v.shell.actions.Subtasks(v.id)}
	if r.Parent != "" {
		f.Whole, _ = v.shell.actions.Task(r.Parent)
	}
	return f
}

// assignSubtask opens the form for assigning a subtask.
func (v *taskPage) assignSubtask() { v.shell.openAssignForm(v.shell.actions.NewSubtask(v.id)) }

// subtaskSection lists the subtasks with their assignees and progress.
func (v *taskPage) subtaskSection() (out []fyne.CanvasObject) {
	parts, done, all := v.data.Family.Parts, 0, 0
	if len(parts) == 0 {
		return nil
	}
	for _, r := range parts {
		if r.State != task.Withdrawn {
			all++
		}
		if r.State == task.Confirmed {
			done++
		}
	}
	out = append(out, widget.Inset(0, 8, widget.Column(2, widget.NewText(i18n.T("task.parts"), widget.StyleHeading),
		widget.NewText(i18n.T("task.parts_done", i18n.Number(done), i18n.Number(all)), widget.StyleSecondary))))
	for _, r := range parts {
		out = append(out, v.shell.subtaskCard(r))
	}
	if v.data.Row.CanDivide {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(i18n.T("task.do.part"), widget.Outlined, v.assignSubtask).WithIcon(icons.Plus)))
	}
	return out
}

// subtaskCard builds the card of a subtask, which always shows a status.
func (s *Shell) subtaskCard(r tasks.Row) fyne.CanvasObject {
	data := widget.CardData{Badge: taskIcon(r), Title: taskTitle(r.Task), Subtitle: joinWithDots(r.Assignee.Name, dueLabel(r)), Chips: taskChips(r), Chevron: true}
	if len(data.Chips) == 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("task.going"), widget.ChipNeutral))
	}
	return widget.NewCard(data, func() { s.openTask(r.ID) })
}
