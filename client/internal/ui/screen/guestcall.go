package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// updateGuestCallPrompt prompts a waiting guest to enter the room for their agenda item.
func (s *Shell) updateGuestCallPrompt(force bool) {
	now := rollcall.GuestCall{}
	if s.stage == device.StageSignedIn && !s.options.Projector && !s.isBallotOpen() {
		now = s.actions.PendingGuestCall()
	}
	s.guestCallPrompt.update(now, force, s.guestCallPanel)
}

func (s *Shell) guestCallPanel(to rollcall.GuestCall) fyne.CanvasObject {
	title := "guests.called"
	if to.Address == meeting.SirMadam {
		title = "guests.called_sir"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(i18n.T(title, to.Number), widget.StyleStrong),
		widget.NewText(i18n.T("guests.called_at", i18n.Clock(to.Since.Local())), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(i18n.T("guests.i_am_in"), widget.Filled, func() { s.showResult(s.actions.AcceptGuestCall(to)) }),
			widget.NewButton(i18n.T("alone.later"), widget.Outlined, func() {
				s.guestCallPrompt.dismissed = to
				s.updateGuestCallPrompt(false)
			}),
		))).Colored(theme.Surface, theme.Accent)
}
