package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// EqualWidths lays out objects side by side with equal widths, up to the given limit (at 100 % scale), and the height
// of the tallest.
func EqualWidths(maxWidth float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&equalWidthsLayout{maxWidth: maxWidth}, objects...)
}

type equalWidthsLayout struct{ maxWidth, width float32 }

func (l *equalWidthsLayout) itemWidth(objects []fyne.CanvasObject, width float32) float32 {
	return min(width/float32(max(len(objects), 1)), theme.Scaled(l.maxWidth))
}

func (l *equalWidthsLayout) heightFor(objects []fyne.CanvasObject, width float32) float32 {
	height := float32(0)
	for _, o := range objects {
		height = max(height, HeightFor(o, l.itemWidth(objects, width)))
	}
	return height
}

func (l *equalWidthsLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	if l.width > 0 {
		return fyne.NewSize(MinWrapWidth, l.heightFor(objects, l.width))
	}
	height := float32(0)
	for _, o := range objects {
		height = max(height, o.MinSize().Height)
	}
	return fyne.NewSize(MinWrapWidth, height)
}

func (l *equalWidthsLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	w := l.itemWidth(objects, size.Width)
	for i, o := range objects {
		render.Place(o, float32(i)*w, 0, w, size.Height)
	}
}
