package render

import (
	"image"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
)

// Renderer is a fyne.WidgetRenderer built from a list of objects and functions for layout, minimum size and refresh.
// Create it with NewRenderer, or set all function fields and call Init.
type Renderer struct {
	Children  []fyne.CanvasObject
	OnLayout  func(size fyne.Size)
	OnMinSize func() fyne.Size
	OnRefresh func()
	Size      func() fyne.Size // current size of the widget
}

// NewRenderer creates the renderer for w.
func NewRenderer(w fyne.Widget, layout func(fyne.Size), minSize func() fyne.Size, refresh func(), objects ...fyne.CanvasObject) *Renderer {
	d := &Renderer{Children: objects, OnLayout: layout, OnMinSize: minSize, OnRefresh: refresh, Size: w.Size}
	return d.Init()
}

// Init lays out a new renderer. Fyne discards a widget's renderer after the widget has been invisible for a minute.
// When Fyne later creates a new renderer, it does not lay that renderer out, so without Init the widget would appear
// empty.
func (d *Renderer) Init() *Renderer {
	d.OnRefresh()
	if size := d.Size(); size.Width > 0 {
		d.OnLayout(size)
	}
	return d
}

// Layout implements fyne.WidgetRenderer.
func (d *Renderer) Layout(size fyne.Size) { d.OnLayout(size) }

// MinSize implements fyne.WidgetRenderer.
func (d *Renderer) MinSize() fyne.Size { return d.OnMinSize() }

// Objects implements fyne.WidgetRenderer.
func (d *Renderer) Objects() []fyne.CanvasObject { return d.Children }

// Destroy implements fyne.WidgetRenderer.
func (d *Renderer) Destroy() {}

// Refresh implements fyne.WidgetRenderer.
func (d *Renderer) Refresh() {
	d.OnRefresh()
	if size := d.Size(); size.Width > 0 { // at width 0, text would wrap after every character
		d.OnLayout(size)
	}
	for _, o := range d.Children {
		o.Refresh()
	}
}

// Place moves and resizes an object in one call.
func Place(o fyne.CanvasObject, x, y, w, h float32) {
	o.Move(fyne.NewPos(x, y))
	o.Resize(fyne.NewSize(w, h))
}

// Fill makes an object cover its parent, which has the given size.
func Fill(o fyne.CanvasObject, size fyne.Size) { Place(o, 0, 0, size.Width, size.Height) }

// PlaceCentered makes an object a square in the middle of its parent, which has the given size.
func PlaceCentered(o fyne.CanvasObject, size fyne.Size, side float32) {
	Place(o, (size.Width-side)/2, (size.Height-side)/2, side, side)
}

// FastScaleMode returns a scale mode in which the GPU stretches images. Not all Fyne drivers support the smooth variant.
func FastScaleMode() canvas.ImageScale {
	if d := fyne.CurrentDevice(); d.IsMobile() || d.IsBrowser() {
		return canvas.ImageScalePixels
	}
	return canvas.ImageScaleFastest
}

// IconRaster is an icon rasterised at its exact pixel size in a theme colour.
type IconRaster struct {
	*canvas.Raster
	style *iconStyle
}

type iconStyle struct {
	name  icons.Name
	color fyne.ThemeColorName
}

// NewIconRaster creates an IconRaster that is empty until Set is called.
func NewIconRaster() IconRaster {
	look := &iconStyle{}
	raster := canvas.NewRaster(func(w, h int) image.Image { return cachedIcon(look.name, theme.Color(look.color), w, h) })
	return IconRaster{raster, look}
}

// Set changes the icon and colour; an empty name hides it.
func (g IconRaster) Set(name icons.Name, c fyne.ThemeColorName) {
	g.style.name = name
	g.style.color = c
	g.Hidden = name == ""
}

// StyleRect sets a rectangle's theme colours and corner radius. An empty colour name means transparent.
func StyleRect(r *canvas.Rectangle, fill, border fyne.ThemeColorName, strokeWidth, radius float32) {
	r.FillColor = color.Transparent
	r.StrokeColor = color.Transparent
	r.StrokeWidth = 0

	if fill != "" {
		r.FillColor = theme.Color(fill)
	}

	if border != "" {
		r.StrokeColor = theme.Color(border)
		r.StrokeWidth = strokeWidth
	}

	r.CornerRadius = theme.Scaled(radius)
}

// NewRect creates a transparent rectangle.
func NewRect() *canvas.Rectangle { return canvas.NewRectangle(color.Transparent) }

// CallIfSet calls an optional callback.
func CallIfSet(f func()) {
	if f != nil {
		f()
	}
}
