package homescreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// AddRestorePrompt registers a prompt that asks administrators what to do with the e-mails that wait after a restore.
func AddRestorePrompt(env shell.Env) {
	shell.AddPrompt(env.Shell, env.Agenda.HeldMail, func(held protocol.HeldMail, postpone func()) fyne.CanvasObject {
		answer := func(send bool) func() {
			return func() {
				env.Shell.Host.Send(protocol.ReleaseMail.With(protocol.MailRelease{Send: send}).Call, env.Shell.ShowCommandResult)
			}
		}

		title := i18n.T("restored.mail_title", held.Count)
		backupAt := datefmt.TimeAndDate(held.BackupAt.In(time.Local))
		return widget.NewPanel(widget.Column(10,
			widget.NewText(title, widget.StyleStrong),
			widget.NewText(i18n.T("restored.mail_help", backupAt), widget.StyleSecondary),
			widget.NewWrappingRow(theme.Gap,
				widget.NewButton(i18n.T("restored.mail_send"), widget.ButtonTinted, answer(true)),
				widget.NewButton(i18n.T("restored.mail_discard"), widget.ButtonTinted, answer(false)),
				widget.NewButton(i18n.T("alone.later"), widget.ButtonPlain, postpone)),
		)).WithColors(theme.NoticeBackground, theme.BorderColor).WithSummary(widget.NewBanner(widget.BannerNotice, title, "", nil))
	})
}

// protectsFiles reports whether the user is an administrator, or a secretary of the room or of a meeting.
func protectsFiles(v agenda.MeetingsView) bool {
	isSecretaryOf := func(m protocol.MeetingSummary) bool { return slices.Contains(m.Roles, string(meeting.Secretary)) }
	return v.CanAdminister || v.CanCreate || slices.ContainsFunc(v.List.Meetings, isSecretaryOf)
}

// showRestoreReport opens a dialog that lists the changes to resend after a restore, and those already resent.
func showRestoreReport(env shell.Env) {
	status := env.Agenda.Meetings().Status
	var text []string
	if !status.RestoredTo.IsZero() {
		restoredTo := datefmt.TimeAndDate(status.RestoredTo.Local())
		text = append(text, i18n.T("restored.server_to", restoredTo))
		if protectsFiles(env.Agenda.Meetings()) {
			text = append(text, i18n.T("restored.files"))
		}
	}
	if status.ResentNotes > 0 {
		text = append(text, i18n.N("restored.notes", status.ResentNotes))
	}
	if status.LostTitles != "" {
		text = append(text, i18n.T("restored.lacks", status.LostTitles))
	}
	if status.MoreLostCount > 0 {
		text = append(text, i18n.N("restored.more", status.MoreLostCount))
	}

	env.Shell.Confirm(widget.Confirmation{
		Title:    i18n.T("restored.server"),
		HelpText: i18n.Join("\n", text...),
		YesLabel: i18n.T("restored.understood"),
		NoLabel:  i18n.T("alone.later"),
	}, env.Agenda.DismissRestoreReport)
}
