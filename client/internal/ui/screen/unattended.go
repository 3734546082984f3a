package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// updateUnattendedPrompt prompts the user to run a meeting that is unattended because the device of the person running
// it is offline.
func (s *Shell) updateUnattendedPrompt(force bool) {
	now := chair.ChairAbsence{}
	if s.stage == device.StageSignedIn && !s.options.Projector && !s.isBallotOpen() { // a ballot has priority
		now = s.actions.ChairAbsence()
	}
	s.unattendedPrompt.update(now, force, s.unattendedPanel)
}

func (s *Shell) unattendedPanel(a chair.ChairAbsence) fyne.CanvasObject {
	help, yes := "alone.secretary_help", "alone.cover"
	if a.CanPreside {
		help, yes = "alone.chair_help", "alone.preside"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(i18n.T("alone.title", a.Chair, i18n.Clock(a.Since.Local())), widget.StyleStrong),
		widget.NewText(i18n.T(help), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(i18n.T(yes), widget.Filled, func() { s.continueMeeting(a) }),
			widget.NewButton(i18n.T("alone.later"), widget.Outlined, func() {
				s.unattendedPrompt.dismissed = a
				s.updateUnattendedPrompt(false)
			}),
		))).Colored(theme.Surface, theme.Notice)
}

// continueMeeting lets the user run the unattended meeting and opens the chair's console.
func (s *Shell) continueMeeting(a chair.ChairAbsence) {
	if code := s.actions.ContinueWithoutChair(a); code != "" {
		s.showResult(code)
		return
	}
	if s.options.Consoles.Chair != nil {
		if v, ok := s.top().(*consoleView); !ok || v.title != chairTitleKey {
			s.openChairConsole(a.Meeting)
		}
	}
	s.Update()
}
