package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openDiscardForm asks for a reason and deletes the draft. Common reasons are suggested.
func (d *desk) openDiscardForm() {
	f := newForm(d.screen, "discard", d.id)
	reason := f.addInput(i18n.T("discard.reason"), i18n.T("discard.reason_hint"), "", true, meeting.MaxReason)
	f.suggest(reason, []string{i18n.T("discard.twice"), i18n.T("discard.not_held"), i18n.T("discard.mistake")})
	f.save = func() string {
		d.screen.actions.DiscardMeeting(d.id, reason.value(), d.screen.formCallback(f, func() { d.refusalCode = "" }))
		return ""
	}
	f.open(i18n.T("discard.title"), i18n.T("discard.title"), widget.NewText(d.view.Title, widget.StyleHeading),
		widget.NewText(i18n.T("discard.help"), widget.StyleSecondary), reason.object())
}

// discardedPanel shows who deleted the draft and why, with a button to restore it.
func (d *desk) discardedPanel() fyne.CanvasObject {
	v := d.view.Discarded
	at := v.At.Local()
	return widget.NewPanel(widget.Column(theme.Gap, widget.NewText(i18n.T("discard.done"), widget.StyleHeading),
		widget.NewText(v.Reason, widget.StyleBody), widget.NewText(joinWithDot(v.By, i18n.Clock(at)+" "+i18n.ShortDate(at)), widget.StyleSecondary),
		widget.Flow(theme.Gap, widget.NewButton(i18n.T("discard.undo"), widget.Filled, func() { d.showResult(d.screen.actions.RestoreMeeting(d.id)) }).WithIcon(icons.Undo2)))).Colored(theme.Surface, theme.No)
}
