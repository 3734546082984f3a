package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// taskFamily is what a task is a part of, and what its own parts are, as far as this person has to do with them.
type taskFamily struct {
	Whole assigning.Row
	Parts []assigning.Row
}

func (v *taskPage) family(r assigning.Row) taskFamily {
	f := taskFamily{Parts: v.shell.act.Subtasks(v.id)}
	if r.Parent != "" {
		f.Whole, _ = v.shell.act.Task(r.Parent)
	}
	return f
}

// givePart has a part of the task given to somebody.
func (v *taskPage) givePart() { v.shell.giveTask(v.shell.act.NewSubtask(v.id)) }

// parts are those into which the task was divided: who has each, and how far it is.
func (v *taskPage) parts() (out []fyne.CanvasObject) {
	parts, done, all := v.seen.Family.Parts, 0, 0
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
	out = append(out, widget.Inset(0, 8, widget.Column(2, widget.NewText(words.T("task.parts"), widget.StyleHeading),
		widget.NewText(words.T("task.parts_done", words.Number(done), words.Number(all)), widget.StyleSecondary))))
	for _, r := range parts {
		out = append(out, v.shell.partCard(r))
	}
	if v.seen.Row.CanDivide {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(words.T("task.do.part"), widget.Outlined, v.givePart).WithIcon(icons.Plus)))
	}
	return out
}

// partCard is a part: how far it is is said of each.
func (s *Shell) partCard(r assigning.Row) fyne.CanvasObject {
	data := widget.CardData{Badge: taskMark(r), Title: taskTitle(r.Task), Subtitle: dotted(r.Assignee.Name, dueWords(r)), Chips: taskChips(r), Chevron: true}
	if len(data.Chips) == 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.T("task.going"), widget.ChipNeutral))
	}
	return widget.NewCard(data, func() { s.openTask(r.ID) })
}
