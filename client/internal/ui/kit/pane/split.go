package pane

import (
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Part is one column of a Split. It has either a Width at 100 % scale, or a Share of the width that the fixed columns leave.
type Part struct {
	Object       fyne.CanvasObject
	Width, Share float32
}

// Split places columns side by side at full height, with a line between them. The shares must add up to 1. The columns
// scroll by themselves.
func Split(parts ...Part) *fyne.Container {
	var objects []fyne.CanvasObject
	for _, p := range parts {
		objects = append(objects, widget.Divider(), p.Object)
	}
	return container.New(splitLayout{parts: parts}, objects[1:]...)
}

type splitLayout struct {
	FillLayout
	parts []Part
}

func (l splitLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	rest := size.Width - float32(len(l.parts)-1)
	x := float32(0)
	for _, p := range l.parts {
		rest -= theme.Scaled(p.Width)
	}

	for i, p := range l.parts {
		if i > 0 {
			render.Place(objects[2*i-1], x-1, 0, 1, size.Height)
		}
		width := float32(math.Round(float64(theme.Scaled(p.Width) + p.Share*max(rest, 0))))
		render.Place(p.Object, x, 0, width, size.Height)
		x += width + 1
	}
}
