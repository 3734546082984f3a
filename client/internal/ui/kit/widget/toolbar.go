package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Toolbar is a bottom bar that shows the first of its variants that fits its width, or the last if none does. A
// variant is built only when it has to be measured, because building one takes longer than drawing it.
type Toolbar struct {
	fynewidget.BaseWidget
	builders []func() fyne.CanvasObject
	variants []fyne.CanvasObject // the variants that have been built, in order
	widths   []float32           // their minimum widths
}

// NewToolbar creates a toolbar. Pass the functions that build its variants from widest to narrowest.
func NewToolbar(variants ...func() fyne.CanvasObject) *Toolbar {
	t := &Toolbar{builders: variants}
	t.ExtendBaseWidget(t)
	return t
}

// VariantFor returns the index of the variant that is shown at the given width.
func (t *Toolbar) VariantFor(width float32) int {
	for i, build := range t.builders {
		if i == len(t.variants) {
			t.variants = append(t.variants, build())
			t.widths = append(t.widths, t.variants[i].MinSize().Width)
		}
		if t.widths[i] <= width {
			return i
		}
	}

	return len(t.builders) - 1
}

// CreateRenderer implements fyne.Widget.
func (t *Toolbar) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	line := canvas.NewLine(nil)
	d := &render.Renderer{Size: t.Size}

	d.OnLayout = func(size fyne.Size) {
		if size.Width <= 0 {
			return
		}
		line.Position1 = fyne.NewPos(0, 0.5)
		line.Position2 = fyne.NewPos(size.Width, 0.5)
		index := t.VariantFor(size.Width)
		t.variants[index].Resize(size)
		background.Resize(size)
		d.Children = []fyne.CanvasObject{background, t.variants[index], line}
	}

	d.OnRefresh = func() {
		render.StyleRect(background, theme.CardBackground, "", 0, 0)
		line.StrokeColor = theme.Color(theme.SeparatorColor)
		line.StrokeWidth = 1
	}

	d.OnMinSize = func() fyne.Size { return fyne.NewSize(MinWrapWidth, theme.Scaled(NormalHeight)) }
	return d.Init()
}
