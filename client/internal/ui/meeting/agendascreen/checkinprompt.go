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
func (a *Area) AddCheckInPrompt(pending func() string) {
	shell.AddPrompt(a.Shell, pending, func(meetingID string, postpone func()) fyne.CanvasObject {
		checkIn := func() { a.sendCheckIn(meetingID) }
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

func (a *Area) sendCheckIn(meetingID string) {
	m := a.Agenda.Meeting(meetingID)
	err := a.RollCall.CheckIn(meetingID)
	a.Shell.ShowCommandResult(err)
	if err == nil {
		a.Shell.ShowSent(m.Status, "attendance.noted", datefmt.Time(m.Now.Local()))
	}
}
