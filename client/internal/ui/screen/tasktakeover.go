package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// takeoverPanel prompts a secretary to replace an assigner who has left the roster. If first is true, its button is
// the primary one.
func (v *taskPage) takeoverPanel(first bool) []fyne.CanvasObject {
	r := v.data.Row
	if !r.CanTakeOver {
		return nil
	}
	way := taskAction{"task.do.take_over", icons.UserCheck, func() { v.handleResult(v.shell.actions.TakeOverTask(v.id)) }}
	return []fyne.CanvasObject{widget.NewPanel(widget.Column(theme.Gap, widget.NewText(i18n.T("task.giverless", r.Assigner.Name), widget.StyleStrong),
		taskButtons(first, way))).Colored(theme.Surface, theme.Accent)}
}
