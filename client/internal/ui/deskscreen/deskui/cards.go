package deskui

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// minCardWidth is the width at 100 % scale that each of two cards needs to share a row.
const minCardWidth = 440

// CardsInTwoColumns puts consecutive cards in rows of two, which are stacked again in a narrow window. Other objects,
// such as headings, keep the whole width.
func CardsInTwoColumns(objects ...fyne.CanvasObject) []fyne.CanvasObject {
	isCard := func(o fyne.CanvasObject) bool { _, ok := o.(*widget.Card); return ok }
	var out []fyne.CanvasObject
	for len(objects) > 0 {
		n := 1
		switch {
		case !isCard(objects[0]):
			out = append(out, objects[0])
		case len(objects) > 1 && isCard(objects[1]):
			n = 2
			out = append(out, pane.EqualColumnsOrStack(theme.Gap, minCardWidth, objects[0], objects[1]))
		default: // the empty half keeps a single card as wide as the others
			out = append(out, pane.EqualColumnsOrStack(theme.Gap, minCardWidth, objects[0], widget.Column(0)))
		}
		objects = objects[n:]
	}
	return out
}
