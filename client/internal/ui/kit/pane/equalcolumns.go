package pane

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// EqualColumnsOrStack lays out objects side by side with equal width and height if each gets the minimum width (at 100
// % scale), and stacks them otherwise.
func EqualColumnsOrStack(gap, minWidth float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&equalColumnsOrStackLayout{gap: gap, minWidth: minWidth}, objects...)
}

type equalColumnsOrStackLayout struct {
	gap, minWidth float32
	width         float32
}

func (l *equalColumnsOrStackLayout) itemWidth(n int, width float32) (each float32, sideBySide bool) {
	gap := theme.Scaled(l.gap)
	each = (width - gap*float32(n-1)) / float32(max(n, 1))
	if each >= theme.Scaled(l.minWidth) {
		return each, true
	}
	return width, false
}

func (l *equalColumnsOrStackLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	each, sideBySide := l.itemWidth(len(objects), width)
	total := theme.Scaled(l.gap) * float32(max(len(objects)-1, 0))
	highest := float32(0)
	for _, o := range objects {
		h := widget.HeightFor(o, each)
		total, highest = total+h, max(highest, h)
	}

	if sideBySide {
		return highest
	}

	return total
}

func (l *equalColumnsOrStackLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	width := l.width
	if width == 0 {
		width = widget.MinWrapWidth
	}
	return fyne.NewSize(theme.Scaled(120), l.HeightFor(objects, width))
}

func (l *equalColumnsOrStackLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	each, sideBySide := l.itemWidth(len(objects), size.Width)
	x, y := float32(0), float32(0)
	for _, o := range objects {
		h := widget.HeightFor(o, each)
		if sideBySide {
			h = l.HeightFor(objects, size.Width)
		}
		render.Place(o, x, y, each, h)
		if sideBySide {
			x += each + theme.Scaled(l.gap)
		} else {
			y += h + theme.Scaled(l.gap)
		}
	}
}
