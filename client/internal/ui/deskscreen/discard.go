package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// openDiscardForm asks for a reason and deletes the draft. Common reasons are suggested.
func (d *desk) openDiscardForm() {
	f := newForm(d.screen, "discard", d.id)
	reason := f.addInput(words.T("discard.reason"), words.T("discard.reason_hint"), "", true, meeting.MaxReason)
	f.suggest(reason, []string{words.T("discard.twice"), words.T("discard.not_held"), words.T("discard.mistake")})
	f.save = func() string {
		d.screen.actions.DiscardMeeting(d.id, reason.value(), d.screen.formCallback(f, func() { d.refusalCode = "" }))
		return ""
	}
	f.open(words.T("discard.title"), words.T("discard.title"), widget.NewText(d.view.Title, widget.StyleHeading),
		widget.NewText(words.T("discard.help"), widget.StyleSecondary), reason.object())
}

// discardedPanel shows who deleted the draft and why, with a button to restore it.
func (d *desk) discardedPanel() fyne.CanvasObject {
	v := d.view.Discarded
	at := v.At.Local()
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(words.T("discard.done"), widget.StyleHeading),
		widget.NewText(v.Reason, widget.StyleBody), widget.NewText(joinWithDot(v.By, words.Clock(at)+" "+words.ShortDate(at)), widget.StyleSecondary),
		widget.Flow(theme.Gap, widget.NewButton(words.T("discard.undo"), widget.Filled, func() { d.showResult(d.screen.actions.RestoreMeeting(d.id)) }).WithIcon(icons.Undo2)))).Colored(theme.Surface, theme.No)
}
