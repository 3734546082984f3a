package homescreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// clockDoubt is what the prompt shows.
type clockDoubt struct {
	agenda.ClockAlert
	mayAnswer bool
}

// AddClockPrompt registers a prompt that warns secretaries and administrators while the room's time is in doubt.
func AddClockPrompt(env shell.Env) {
	var showTimes func() // keeps the times running without rebuilding the panel
	shell.AddPrompt(env.Shell, func() clockDoubt {
		alert, mayAnswer := env.Agenda.ClockAlert()
		if !alert.Problem.IsDoubt() {
			return clockDoubt{}
		}
		clock.UpdateAtNext(time.Minute, time.Unix(0, 0))
		if showTimes != nil {
			showTimes()
		}
		return clockDoubt{alert, mayAnswer}
	}, func(d clockDoubt, postpone func()) fyne.CanvasObject {
		times := widget.NewText(display.ClockTimes(d.ClockAlert, clock.Now()), widget.StyleBody)
		showTimes = func() { times.SetText(display.ClockTimes(d.ClockAlert, clock.Now())) }
		return buildClockPanel(env, d, times, postpone)
	})
}

func buildClockPanel(env shell.Env, d clockDoubt, times fyne.CanvasObject, postpone func()) fyne.CanvasObject {
	title := display.ClockTitle(d.Problem)
	help := display.ClockHelp(d.Problem)

	var buttons []fyne.CanvasObject
	if d.mayAnswer {
		buttons = display.ClockButtons(d.ClockAlert, env.Shell.Confirm, func(call protocol.Call) {
			env.Shell.Host.Send(call, env.Shell.ShowCommandResult)
		})
	} else {
		help = i18n.Join(" ", help, i18n.T("clock.ask_administrator"))
	}

	buttons = append(buttons, widget.NewButton(i18n.T("alone.later"), widget.ButtonPlain, postpone))
	return widget.NewPanel(widget.Column(
		10,
		widget.NewText(title, widget.StyleStrong),
		times,
		widget.NewText(help, widget.StyleSecondary),
		widget.NewWrappingRow(theme.Gap, buttons...),
	)).WithColors(theme.NoticeBackground, theme.BorderColor).WithSummary(widget.NewBanner(widget.BannerNotice, title, "", nil))
}
