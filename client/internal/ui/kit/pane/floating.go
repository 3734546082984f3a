package pane

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// WithFloating centres floating over the lower or upper end of area. floating holds toolbar, and gets its size.
func WithFloating(area, floating, toolbar fyne.CanvasObject, isAtTop bool) fyne.CanvasObject {
	return container.New(floatingLayout{toolbar: toolbar, isAtTop: isAtTop}, area, floating)
}

type floatingLayout struct {
	FillLayout
	toolbar fyne.CanvasObject
	isAtTop bool
}

func (l floatingLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	render.Fill(objects[0], size)
	w := l.toolbar.MinSize().Width
	if b, ok := l.toolbar.(*widget.Button); ok {
		w = min(b.NaturalWidth(), size.Width-theme.Scaled(8))
	}

	h := widget.HeightFor(l.toolbar, w)
	y := theme.Scaled(8)
	if !l.isAtTop {
		y = max(size.Height-h-y, 0)
	}

	render.Place(objects[1], (size.Width-w)/2, y, w, h)
}
