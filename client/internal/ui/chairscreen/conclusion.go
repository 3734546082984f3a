package chairscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// currentConclusion returns the conclusion of the running item.
func (s *Screen) currentConclusion() agenda.Conclusion {
	item, _ := s.currentItem()
	return item.Conclusion
}

// maxConclusionPreviewRunes limits the conclusion text on the console. The conclusion screen shows the full text.
const maxConclusionPreviewRunes = 420

// buildConclusionPanel shows the conclusion of the agenda item in progress. It has buttons to show the conclusion on
// the projector and to approve it.
func (s *Screen) buildConclusionPanel() fyne.CanvasObject {
	is := s.currentConclusion()
	if is.Revision == 0 {
		return nil
	}
	item := s.view.CurrentItem
	state := widget.NewChip(i18n.T("conclusion.open"), widget.ChipWaiting)
	if !is.ApprovedAt.IsZero() {
		state = widget.NewChip(i18n.T("conclusion.approved"), widget.ChipPositive).WithIcon(icons.Check)
	}
	text := is.Text
	if r := []rune(text); len(r) > maxConclusionPreviewRunes {
		text = string(r[:maxConclusionPreviewRunes-1]) + "…"
	}
	var buttons []fyne.CanvasObject
	if s.view.CanApproveConclusion {
		buttons = append(buttons, widget.NewButton(i18n.T("conclusion.approve"), widget.ButtonTinted, func() { s.showCommandResult(s.submit(meeting.ApproveConclusion{Item: item, Number: is.Revision})) }).WithIcon(icons.Check))
	}
	if s.view.CanSetProjectorMode {
		key, show := "conclusion.show", meeting.ProjectorConclusion
		if s.view.ProjectorMode == show {
			key, show = "conclusion.hide", meeting.ProjectorAuto
		}
		buttons = append(buttons, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() { s.showCommandResult(s.submit(meeting.SetProjectorView{Show: show})) }).WithIcon(icons.Presentation))
	}
	if s.options.OnOpenConclusion != nil {
		buttons = append(buttons, widget.NewButton(i18n.T("conclusion.read"), widget.ButtonPlain, func() { s.options.OnOpenConclusion(item) }))
	}
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewWrappingRow(theme.Gap, widget.NewText(i18n.T("conclusion.title"), widget.StyleStrong.Colored(theme.SecondaryTextColor)), state),
		widget.NewText(text, widget.StyleBody), widget.NewWrappingRow(theme.Gap, buttons...)))
}
