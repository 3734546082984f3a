package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// HangingIndent puts a marker, such as a list number, beside the first line of an object. gap is at 100 % scale.
func HangingIndent(gap float32, marker, content fyne.CanvasObject) *fyne.Container {
	return container.New(&hangingIndentLayout{gap: gap}, marker, content)
}

type hangingIndentLayout struct {
	gap   float32
	width float32
}

func (l *hangingIndentLayout) splitWidth(objects []fyne.CanvasObject, width float32) (markerWidth, indent, contentWidth float32) {
	markerWidth = min(NaturalWidth(objects[0]), width/2)
	indent = markerWidth + theme.Scaled(l.gap)
	return markerWidth, indent, max(width-indent, 0)
}

func (l *hangingIndentLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	mark, _, rest := l.splitWidth(objects, width)
	return max(HeightFor(objects[0], mark), HeightFor(objects[1], rest))
}

func (l *hangingIndentLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	a, b := objects[0].MinSize(), objects[1].MinSize()
	m := fyne.NewSize(min(a.Width+theme.Scaled(l.gap)+b.Width, MinWrapWidth), max(a.Height, b.Height))
	if l.width > 0 {
		m.Height = l.HeightFor(objects, l.width)
	}
	return m
}

func (l *hangingIndentLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	mark, left, rest := l.splitWidth(objects, size.Width)
	render.Place(objects[0], 0, 0, mark, HeightFor(objects[0], mark))
	render.Place(objects[1], left, 0, rest, HeightFor(objects[1], rest))
}
