package attendancescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// AddGuestCallPrompt makes the shell prompt a waiting guest to enter the room for their agenda item.
func AddGuestCallPrompt(env shell.Env) {
	build := func(call rollcall.RequestForGuestToEnter, postpone func()) fyne.CanvasObject {
		return guestCallPanel(env, call, postpone)
	}
	shell.AddPrompt(env.Shell, env.RollCall.PendingGuestCall, build)
}

func guestCallPanel(env shell.Env, call rollcall.RequestForGuestToEnter, postpone func()) fyne.CanvasObject {
	title := "guests.called"
	if call.FormOfAddress == meeting.SirMadam {
		title = "guests.called_sir"
	}

	accept := func() { env.Shell.ShowCommandResult(env.RollCall.AcceptGuestCall(call)) }
	summary := widget.NewBanner(widget.BannerNotice, i18n.T(title, call.ItemNumber), i18n.T("guests.i_am_in"), accept)
	return widget.NewPanel(widget.Column(10,
		widget.NewText(i18n.T(title, call.ItemNumber), widget.StyleStrong),
		widget.NewText(
			display.JoinWithDots(
				display.MeetingAndItem(call.MeetingTitle, ""),
				i18n.T("guests.called_at", datefmt.Time(call.Since.Local())),
			),
			widget.StyleSecondary,
		),
		widget.NewWrappingRow(theme.Gap,
			widget.NewButton(i18n.T("guests.i_am_in"), widget.ButtonTinted, accept),
			widget.NewButton(i18n.T("alone.later"), widget.ButtonPlain, postpone),
		))).WithColors(theme.NoticeBackground, theme.BorderColor).WithSummary(summary)
}
