package entryfields

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// ObjectionBanners returns a banner for each objection, with which a secretary answers it.
func ObjectionBanners(env shell.Env, meetingID string, objections []agenda.OpenObjection) (out []fyne.CanvasObject) {
	for _, o := range objections {
		said := i18n.T("entry.objects", o.Name, o.Text)
		answer := func() { askForAnswer(env, meetingID, o, said) }
		out = append(out, widget.NewBanner(widget.BannerNotice, said, i18n.T("entry.reply"), answer))
	}
	return out
}

func askForAnswer(env shell.Env, meetingID string, o agenda.OpenObjection, said string) {
	field := input.NewTextArea(i18n.T("entry.reply_label"), "", 3)
	submit := func() bool {
		words, ok := text.CleanParagraphs(field.Text(), 1, secretariat.MaxObjectionText)
		if !ok {
			field.SetError(i18n.T("entry.objection_length", secretariat.MaxObjectionText))
			return false
		}

		err := env.Device.Submit(meetingID, meeting.AnswerObjection{ID: o.ID, Item: o.Item, Text: words})
		if err != nil {
			field.SetError(i18n.ErrorMessage(err))
		}
		return err == nil
	}

	env.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("entry.reply"),
		SubmitLabel: i18n.T("common.send"),
		Objects:     []fyne.CanvasObject{widget.NewText(said, widget.StyleBody), field},
		Submit:      submit,
	})
}
