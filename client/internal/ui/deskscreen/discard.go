package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// discard asks why the draft is to be deleted, and deletes it. Usual reasons are a tap away.
func (d *desk) discard() {
	f := newForm(d.screen, "discard", d.id)
	reason := f.line(words.T("discard.reason"), words.T("discard.reason_hint"), "", true, meeting.MaxReason)
	f.suggest(reason, []string{words.T("discard.twice"), words.T("discard.not_held"), words.T("discard.mistake")})
	f.save = func() string {
		d.screen.actions.DiscardMeeting(d.id, reason.value(), d.screen.answer(f, func() { d.failed = "" }))
		return ""
	}
	f.open(words.T("discard.title"), words.T("discard.title"), widget.NewText(d.view.Title, widget.StyleHeading),
		widget.NewText(words.T("discard.help"), widget.StyleSecondary), reason.object())
}

// discarded says that the draft was deleted, by whom and why, with the way to have it back.
func (d *desk) discarded() fyne.CanvasObject {
	v := d.view.Discarded
	at := v.At.Local()
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(words.T("discard.done"), widget.StyleHeading),
		widget.NewText(v.Reason, widget.StyleBody), widget.NewText(joined(v.By, words.Clock(at)+" "+words.ShortDate(at)), widget.StyleSecondary),
		widget.Flow(theme.Gap, widget.NewButton(words.T("discard.undo"), widget.Filled, func() { d.took(d.screen.actions.RestoreMeeting(d.id)) }).WithIcon(icons.Undo2)))).Colored(theme.Surface, theme.No)
}
