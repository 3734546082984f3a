package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// takeOver asks a secretary of the office to take the place of a giver who has left the room. The button is filled where it is the next step.
func (v *taskPage) takeOver(first bool) []fyne.CanvasObject {
	r := v.seen.Row
	if !r.CanTakeOver {
		return nil
	}
	way := taskWay{"task.do.take_over", icons.UserCheck, func() { v.done(v.shell.act.TakeOverTask(v.id)) }}
	return []fyne.CanvasObject{widget.NewPanel(widget.Column(theme.Gap, widget.NewText(words.T("task.giverless", r.Assigner.Name), widget.StyleStrong),
		taskButtons(first, way))).Colored(theme.Surface, theme.Accent)}
}
