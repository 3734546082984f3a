package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/attending"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// tellCalled asks a guest who waits to come in to his item.
func (s *Shell) tellCalled(anew bool) {
	now := attending.GuestCall{}
	if s.stage == device.StageSignedIn && !s.options.Projector && !s.asks() {
		now = s.act.PendingGuestCall()
	}
	s.called.tell(now, anew, s.calledPanel)
}

func (s *Shell) calledPanel(to attending.GuestCall) fyne.CanvasObject {
	title := "guests.called"
	if to.Address == meeting.SirMadam {
		title = "guests.called_sir"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(words.T(title, to.Number), widget.StyleStrong),
		widget.NewText(words.T("guests.called_at", words.Clock(to.Since.Local())), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(words.T("guests.i_am_in"), widget.Filled, func() { s.refused(s.act.AcceptGuestCall(to)) }),
			widget.NewButton(words.T("alone.later"), widget.Outlined, func() {
				s.called.later = to
				s.tellCalled(false)
			}),
		))).Colored(theme.Surface, theme.Accent)
}
