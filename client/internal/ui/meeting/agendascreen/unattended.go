package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
)

// AddAbsentChairPrompt registers a prompt that asks the user to take over a meeting. It appears when the device of the
// person who runs the meeting is offline.
func AddAbsentChairPrompt(env shell.Env) {
	shell.AddPrompt(env.Shell, env.Chair.ChairAbsence, func(absence chair.ChairAbsence, postpone func()) fyne.CanvasObject {
		return buildAbsentChairPanel(env, absence, postpone)
	})
}

func buildAbsentChairPanel(env shell.Env, absence chair.ChairAbsence, postpone func()) fyne.CanvasObject {
	help := "alone.secretary_help"
	yes := "alone.cover"
	if absence.UserCanPreside {
		help = "alone.chair_help"
		yes = "alone.preside"
	}

	title := i18n.T("alone.title", absence.ChairName, datefmt.Time(absence.Since.Local()))
	return widget.NewPanel(widget.Column(10,
		widget.NewText(display.MeetingAndItem(absence.MeetingTitle, absence.ItemNumber), widget.StyleSecondary),
		widget.NewText(title, widget.StyleStrong),
		widget.NewText(i18n.T(help), widget.StyleSecondary),
		widget.NewWrappingRow(theme.Gap,
			widget.NewButton(i18n.T(yes), widget.ButtonTinted, func() { continueMeetingWithoutChair(env, absence) }),
			widget.NewButton(i18n.T("alone.later"), widget.ButtonPlain, postpone),
		))).WithColors(theme.NoticeBackground, theme.BorderColor).WithSummary(widget.NewBanner(widget.BannerNotice, title, "", nil))
}

// continueMeetingWithoutChair lets the user take over a meeting whose chair is offline, and then opens the chair's
// control screen.
func continueMeetingWithoutChair(env shell.Env, absence chair.ChairAbsence) {
	if err := env.Chair.ContinueWithoutChair(absence); err != nil {
		env.Shell.ShowCommandResult(err)
		return
	}
	env.Shell.Go(route.ChairConsole{Meeting: absence.Meeting})
	env.Shell.Update()
}
