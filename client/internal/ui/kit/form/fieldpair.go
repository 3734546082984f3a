package form

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// fieldPair lays out two fields side by side, or stacked if the width is below 440.
type fieldPair struct {
	fynewidget.BaseWidget
	first, second widget.HeightForWidthProvider
}

// NewFieldPair creates a pair of fields.
func NewFieldPair(first, second widget.HeightForWidthProvider) *fieldPair {
	p := &fieldPair{first: first, second: second}
	p.ExtendBaseWidget(p)
	return p
}

// Parts returns the two fields.
func (p *fieldPair) Parts() []fyne.CanvasObject { return []fyne.CanvasObject{p.first, p.second} }

func (p *fieldPair) columnWidth(width float32) (each float32, sideBySide bool) {
	if width < theme.Scaled(440) {
		return width, false
	}
	return (width - theme.Scaled(theme.Gap)) / 2, true
}

func (p *fieldPair) HeightFor(width float32) float32 {
	half, beside := p.columnWidth(width)
	if beside {
		return max(p.first.HeightFor(half), p.second.HeightFor(half))
	}
	return p.first.HeightFor(half) + theme.Scaled(theme.Gap) + p.second.HeightFor(half)
}

func (p *fieldPair) CreateRenderer() fyne.WidgetRenderer { return fieldPairRenderer{p} }

type fieldPairRenderer struct{ *fieldPair }

func (r fieldPairRenderer) Destroy() {}

func (r fieldPairRenderer) MinSize() fyne.Size {
	return fyne.NewSize(theme.Scaled(200), r.HeightFor(max(r.Size().Width, theme.Scaled(200))))
}

func (r fieldPairRenderer) Objects() []fyne.CanvasObject { return r.Parts() }

func (r fieldPairRenderer) Layout(size fyne.Size) {
	half, beside := r.columnWidth(size.Width)
	x, y := half+theme.Scaled(theme.Gap), float32(0)
	if !beside {
		x = 0
		y = r.first.HeightFor(half) + theme.Scaled(theme.Gap)
	}

	r.first.Move(fyne.NewPos(0, 0))
	r.first.Resize(fyne.NewSize(half, r.first.HeightFor(half)))
	r.second.Move(fyne.NewPos(x, y))
	r.second.Resize(fyne.NewSize(half, r.second.HeightFor(half)))
}

func (r fieldPairRenderer) Refresh() {
	r.Layout(r.Size())
	r.first.Refresh()
	r.second.Refresh()
}
