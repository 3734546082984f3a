package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
)

// AddCheckInPrompt registers a prompt that asks the user to check in, while pending returns the ID of a meeting.
func AddCheckInPrompt(env shell.Env, pending func() string) {
	shell.AddPrompt(env.Shell, pending, func(meetingID string, postpone func()) fyne.CanvasObject {
		checkIn := func() { sendCheckIn(env, meetingID) }
		title := i18n.T("attendance.not_yet_me")
		label := i18n.T(string(stepCheckIn))

		return widget.NewPanel(widget.Column(10,
			widget.NewText(title, widget.StyleStrong),
			widget.NewWrappingRow(
				theme.Gap,
				widget.NewButton(label, widget.ButtonFilled, checkIn),
				widget.NewButton(i18n.T("alone.later"), widget.ButtonPlain, postpone),
			),
		)).WithColors(theme.NoticeBackground, theme.BorderColor).WithSummary(widget.NewBanner(widget.BannerNotice, title, label, checkIn))
	})
}

func sendCheckIn(env shell.Env, meetingID string) {
	m := env.Agenda.Meeting(meetingID)
	err := env.RollCall.CheckIn(meetingID)
	env.Shell.ShowCommandResult(err)
	if err == nil {
		env.Shell.ShowSent(m.Status, "attendance.noted", datefmt.Time(m.Now.Local()))
	}
}
