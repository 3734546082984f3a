package chairscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// concluded is what the running item came to.
func (s *Screen) concluded() agenda.Conclusion {
	item, _ := s.current()
	return item.Conclusion
}

// longestConclusion is how much of a conclusion stands on the console, in runes; its page has all of it.
const longestConclusion = 420

// buildConclusion has what the secretary wrote of the running item: one tap shows it to the room, one approves it.
func (s *Screen) buildConclusion() fyne.CanvasObject {
	is := s.concluded()
	if is.Number == 0 {
		return nil
	}
	item := s.view.Current
	state := widget.NewChip(words.T("conclusion.open"), widget.ChipNotice)
	if !is.Approved.IsZero() {
		state = widget.NewChip(words.T("conclusion.approved"), widget.ChipLive).WithIcon(icons.Check)
	}
	text := is.Text
	if r := []rune(text); len(r) > longestConclusion {
		text = string(r[:longestConclusion-1]) + "…"
	}
	var buttons []fyne.CanvasObject
	if s.view.CanApprove {
		buttons = append(buttons, widget.NewButton(words.T("conclusion.approve"), widget.Outlined, func() { s.took(s.actions.ApproveConclusion(s.id, item, is.Number)) }).WithIcon(icons.Check))
	}
	if s.view.CanSetProjectorMode {
		key, show := "conclusion.show", meeting.ProjectorConclusion
		if s.view.ProjectorMode == show {
			key, show = "conclusion.hide", meeting.ProjectorAuto
		}
		buttons = append(buttons, widget.NewButton(words.T(key), widget.Outlined, func() { s.took(s.actions.SetProjectorMode(s.id, show)) }).WithIcon(icons.Presentation))
	}
	if s.leads.OnConclusion != nil {
		buttons = append(buttons, widget.NewButton(words.T("conclusion.read"), widget.Plain, func() { s.leads.OnConclusion(item) }))
	}
	return widget.NewPanel(widget.Column(theme.Gap, widget.Flow(theme.Gap, widget.NewText(words.T("conclusion.title"), widget.StyleStrong.Colored(theme.Secondary)), state),
		widget.NewText(text, widget.StyleBody), widget.Flow(theme.Gap, buttons...)))
}
