package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// orphanedSpot returns the matching page of an earlier version that has annotations which could not be moved to this
// version, or the zero value.
func (p *annotator) orphanedSpot() agenda.Position {
	if len(p.data.Unanchored) == 0 {
		return agenda.Position{}
	}
	return p.data.Unanchored[0].Position
}

// orphanedNotesButton returns the button that opens annotations left on an earlier version, or nil if there are none.
func (p *annotator) orphanedNotesButton() fyne.CanvasObject {
	at, r := p.orphanedSpot(), p.reader
	if at.IsZero() {
		return nil
	}
	return widget.NewIconButton(icons.Pencil, i18n.T("ink.left_on", at.Place.Version), func() {
		r.shell.showResult(r.shell.actions.OpenDocument(r.id, at.Item, at.Place.Document, at.Place.Version, at.Place.Page))
		r.shell.redraw()
	}).WithLabelBeside()
}
