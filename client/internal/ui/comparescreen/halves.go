package comparescreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

// equalHalves lays out two objects side by side, each with half the width. In a portrait window it puts them above
// each other.
func equalHalves(first, second fyne.CanvasObject) *fyne.Container {
	return container.New(halvesLayout{}, first, second)
}

type halvesLayout struct{}

func (halvesLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	a, b := objects[0].MinSize(), objects[1].MinSize()
	return fyne.NewSize(widget.MinWrapWidth, max(a.Height, b.Height))
}

func (halvesLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	const gap = 2
	if size.Height > size.Width {
		h := (size.Height - gap) / 2
		render.Place(objects[0], 0, 0, size.Width, h)
		render.Place(objects[1], 0, h+gap, size.Width, h)
		return
	}
	w := (size.Width - gap) / 2
	render.Place(objects[0], 0, 0, w, size.Height)
	render.Place(objects[1], w+gap, 0, w, size.Height)
}
