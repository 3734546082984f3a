package widget

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Icon is a standalone icon. It cannot be pressed.
type Icon struct {
	fynewidget.BaseWidget
	raster     render.IconRaster
	sideLength float32
}

// NewIcon creates an icon with the given side length at 100 % scale, usually 24.
func NewIcon(name icons.Name, c fyne.ThemeColorName, sideLength float32) *Icon {
	i := &Icon{raster: render.NewIconRaster(), sideLength: sideLength}
	i.raster.Set(name, c)
	i.ExtendBaseWidget(i)
	return i
}

// Set changes icon and colour.
func (i *Icon) Set(name icons.Name, c fyne.ThemeColorName) {
	i.raster.Set(name, c)
	i.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (i *Icon) CreateRenderer() fyne.WidgetRenderer {
	layout := func(size fyne.Size) {
		side := min(size.Width, size.Height)
		render.PlaceCentered(i.raster, size, side)
	}
	minSize := func() fyne.Size { return fyne.NewSquareSize(theme.Scaled(i.sideLength)) }
	return render.NewRenderer(i, layout, minSize, func() {}, i.raster.Raster)
}
