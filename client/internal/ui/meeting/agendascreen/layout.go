package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// The limits for the width of the list beside an item, at 100 % scale.
const minListWidth, maxListWidth = 298, 404

// splitLayout places a list, a line and a detail side by side. It is mirrored for the left hand.
type splitLayout struct{ pane.FillLayout }

func (splitLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	width := min(theme.Scaled(maxListWidth), max(theme.Scaled(minListWidth), float32(int(size.Width*0.42))))
	list := float32(0)
	line := width

	detail := width
	if theme.LeftHanded() {
		list = size.Width - width
		line = size.Width - width
		detail = 0
	}

	render.Place(objects[0], list, 0, width, size.Height)
	render.Place(objects[1], line, 0, 1, size.Height)
	render.Place(objects[2], detail, 0, size.Width-width, size.Height)
}

// minWidthLayout puts one object at the right edge of an area that has at least this width at 100 % scale.
type minWidthLayout float32

func (l minWidthLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return objects[0].MinSize().Max(fyne.NewSize(theme.Scaled(float32(l)), 0))
}

func (minWidthLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	width := objects[0].MinSize().Width
	render.Place(objects[0], size.Width-width, 0, width, size.Height)
}

// tileLayout gives one object a size that is shared with its neighbours, so that their tops are aligned.
type tileLayout struct{ size *fyne.Size }

func (l tileLayout) MinSize([]fyne.CanvasObject) fyne.Size { return *l.size }

func (tileLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) { objects[0].Resize(size) }
