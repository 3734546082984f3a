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

// updateGuestCallPrompt prompts a waiting guest to enter the room for their agenda item.
func (s *Shell) updateGuestCallPrompt(force bool) {
	now := attending.GuestCall{}
	if s.stage == device.StageSignedIn && !s.options.Projector && !s.isBallotOpen() {
		now = s.actions.PendingGuestCall()
	}
	s.guestCallPrompt.update(now, force, s.guestCallPanel)
}

func (s *Shell) guestCallPanel(to attending.GuestCall) fyne.CanvasObject {
	title := "guests.called"
	if to.Address == meeting.SirMadam {
		title = "guests.called_sir"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(words.T(title, to.Number), widget.StyleStrong),
		widget.NewText(words.T("guests.called_at", words.Clock(to.Since.Local())), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(words.T("guests.i_am_in"), widget.Filled, func() { s.showResult(s.actions.AcceptGuestCall(to)) }),
			widget.NewButton(words.T("alone.later"), widget.Outlined, func() {
				s.guestCallPrompt.dismissed = to
				s.updateGuestCallPrompt(false)
			}),
		))).Colored(theme.Surface, theme.Accent)
}
