package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/device"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// tellAlone offers a meeting that this person may run, and that nobody runs because the device of who does is away.
func (s *Shell) tellAlone(anew bool) {
	now := running.ChairAbsence{}
	if s.stage == device.StageSignedIn && !s.options.Projector && !s.asks() { // a ballot comes first
		now = s.act.ChairAbsence()
	}
	s.alone.tell(now, anew, s.alonePanel)
}

func (s *Shell) alonePanel(a running.ChairAbsence) fyne.CanvasObject {
	help, yes := "alone.secretary_help", "alone.cover"
	if a.CanPreside {
		help, yes = "alone.chair_help", "alone.preside"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(words.T("alone.title", a.Chair, words.Clock(a.Since.Local())), widget.StyleStrong),
		widget.NewText(words.T(help), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(words.T(yes), widget.Filled, func() { s.goOn(a) }),
			widget.NewButton(words.T("alone.later"), widget.Outlined, func() {
				s.alone.later = a
				s.tellAlone(false)
			}),
		))).Colored(theme.Surface, theme.Notice)
}

// goOn is the one tap: the person runs the meeting, and sees its console.
func (s *Shell) goOn(a running.ChairAbsence) {
	if code := s.act.ContinueWithoutChair(a); code != "" {
		s.refused(code)
		return
	}
	if s.options.Consoles.Chair != nil {
		if v, ok := s.top().(*consoleView); !ok || v.title != chairTitle {
			s.openChair(a.Meeting)
		}
	}
	s.Update()
}
