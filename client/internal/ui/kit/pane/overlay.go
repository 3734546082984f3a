package pane

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// WithCornerObjects shows objects over the top right corner of content, one below the other.
func WithCornerObjects(content fyne.CanvasObject, objects ...fyne.CanvasObject) *fyne.Container {
	return container.NewStack(content, container.New(cornerLayout{}, objects...))
}

// WithBottomPanel shows bar in a panel over the bottom edge of content, which keeps its size.
func WithBottomPanel(content, bar fyne.CanvasObject) *fyne.Container {
	return container.New(bottomOverlayLayout{}, content, widget.NewPanel(bar))
}

// cornerLayout stacks objects in the top right corner.
type cornerLayout struct{}

func (cornerLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (cornerLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	gap := theme.Scaled(8)
	y := gap
	for _, o := range objects {
		m := o.MinSize()
		if c, ok := o.(*widget.Chip); ok {
			m.Width = c.NaturalWidth()
		}
		o.Resize(m)
		o.Move(fyne.NewPos(size.Width-m.Width-gap, y))
		y += m.Height + gap
	}
}

// bottomOverlayLayout places the second object over the bottom edge of the first.
type bottomOverlayLayout struct{}

func (bottomOverlayLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return objects[0].MinSize()
}

func (bottomOverlayLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	render.Fill(objects[0], size)
	const widest = 480
	gap := theme.Scaled(8)
	bar := objects[1]
	w := min(size.Width-2*gap, theme.Scaled(widest))

	h := bar.MinSize().Height
	if b, ok := bar.(widget.HeightForWidthProvider); ok {
		h = b.HeightFor(w)
	}

	h = min(h, size.Height-2*gap)
	bar.Resize(fyne.NewSize(w, h))
	bar.Move(fyne.NewPos((size.Width-w)/2, size.Height-h-gap))
}

// WithCornerPanel shows a panel with a shadow over the top right corner of content. width is at 100 % scale.
func WithCornerPanel(content, panel fyne.CanvasObject, width float32) *fyne.Container {
	return container.New(cornerPanelLayout{width}, content, widget.NewShadow(), widget.NewFloating(panel))
}

type cornerPanelLayout struct{ width float32 }

func (cornerPanelLayout) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }

func (l cornerPanelLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	render.Fill(objects[0], size)
	gap := theme.Scaled(10)
	width := min(theme.Scaled(l.width), size.Width-2*gap)
	height := min(widget.HeightFor(objects[2].(*widget.Floating).Parts()[0], width), size.Height-2*gap) //nolint:forcetypeassert // see above
	for _, o := range objects[1:] {
		render.Place(o, size.Width-width-gap, gap, width, height)
	}
}
