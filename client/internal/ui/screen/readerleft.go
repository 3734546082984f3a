package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// left is the page of an earlier version that would be this one, with notes that have no sure place here.
func (p *pen) left() agenda.Position {
	if len(p.seen.Unanchored) == 0 {
		return agenda.Position{}
	}
	return p.seen.Unanchored[0].Position
}

// leftBehind leads to the notes that stayed on an earlier version; nil where there are none.
func (p *pen) leftBehind() fyne.CanvasObject {
	at, r := p.left(), p.reader
	if at.IsZero() {
		return nil
	}
	return widget.NewIconButton(icons.Pencil, words.T("ink.left_on", at.Place.Version), func() {
		r.shell.refused(r.shell.act.OpenDocument(r.id, at.Item, at.Place.Document, at.Place.Version, at.Place.Page))
		r.shell.redraw()
	}).WithLabelBeside()
}
