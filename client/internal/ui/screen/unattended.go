package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/device"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// updateUnattendedPrompt prompts the user to run a meeting that is unattended because the device of the person running
// it is offline.
func (s *Shell) updateUnattendedPrompt(force bool) {
	now := running.ChairAbsence{}
	if s.stage == device.StageSignedIn && !s.options.Projector && !s.isBallotOpen() { // a ballot has priority
		now = s.actions.ChairAbsence()
	}
	s.unattendedPrompt.update(now, force, s.unattendedPanel)
}

func (s *Shell) unattendedPanel(a running.ChairAbsence) fyne.CanvasObject {
	help, yes := "alone.secretary_help", "alone.cover"
	if a.CanPreside {
		help, yes = "alone.chair_help", "alone.preside"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(words.T("alone.title", a.Chair, words.Clock(a.Since.Local())), widget.StyleStrong),
		widget.NewText(words.T(help), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(words.T(yes), widget.Filled, func() { s.continueMeeting(a) }),
			widget.NewButton(words.T("alone.later"), widget.Outlined, func() {
				s.unattendedPrompt.dismissed = a
				s.updateUnattendedPrompt(false)
			}),
		))).Colored(theme.Surface, theme.Notice)
}

// continueMeeting lets the user run the unattended meeting and opens the chair's console.
func (s *Shell) continueMeeting(a running.ChairAbsence) {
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
