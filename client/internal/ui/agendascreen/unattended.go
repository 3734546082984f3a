package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// AddUnattendedPrompt makes the shell prompt the user to run a meeting that is unattended because the device of the
// person running it is offline.
func (a *Area) AddUnattendedPrompt() {
	shell.AddPrompt(a.Shell, a.Chair.ChairAbsence, a.unattendedPanel)
}

func (a *Area) unattendedPanel(absence chair.Absence, postpone func()) fyne.CanvasObject {
	help, yes := "alone.secretary_help", "alone.cover"
	if absence.CanPreside {
		help, yes = "alone.chair_help", "alone.preside"
	}
	return widget.NewPanel(widget.Column(10,
		widget.NewText(i18n.T("alone.title", absence.ChairName, i18n.Clock(absence.Since.Local())), widget.StyleStrong),
		widget.NewText(i18n.T(help), widget.StyleSecondary),
		widget.Flow(theme.Gap,
			widget.NewButton(i18n.T(yes), widget.Filled, func() { a.continueMeeting(absence) }),
			widget.NewButton(i18n.T("alone.later"), widget.Outlined, postpone),
		))).Colored(theme.Surface, theme.Notice)
}

// continueMeeting lets the user run the unattended meeting and opens the chair's console.
func (a *Area) continueMeeting(absence chair.Absence) {
	if err := a.Chair.ContinueWithoutChair(absence); err != nil {
		a.Shell.ShowResult(err)
		return
	}
	if a.OpenChairConsole != nil {
		a.OpenChairConsole(absence.Meeting)
	}
	a.Shell.Update()
}
