// Package widget provides the building blocks of all screens: cards, chips, buttons, fields, dialogs, layouts and
// PageView. Widgets know nothing about meetings, users or the network, and report user actions through their On...
// callbacks.
//
// Use them only on Fyne's main goroutine unless a comment says otherwise. Lengths are canvas units, and numbers in
// comments are at 100 % scale. Text is never truncated: it wraps and its widget grows.
package widget

import (
	"image"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
)

// funcRenderer is a fyne.WidgetRenderer built from a list of objects and functions for layout, minimum size and
// refresh.
type funcRenderer struct {
	objects []fyne.CanvasObject
	layout  func(size fyne.Size)
	min     func() fyne.Size
	refresh func()
	size    func() fyne.Size
}

// newRenderer creates the renderer for w.
func newRenderer(w fyne.Widget, layout func(fyne.Size), minSize func() fyne.Size, refresh func(), objects ...fyne.CanvasObject) *funcRenderer {
	d := &funcRenderer{objects: objects, layout: layout, min: minSize, refresh: refresh, size: w.Size}
	return d.init()
}

// init completes a new renderer. Fyne discards a renderer a minute after its widget was last visible and does not pass
// the widget's size to the next one, so it must be laid out now or it would appear empty.
func (d *funcRenderer) init() *funcRenderer {
	d.refresh()
	if size := d.size(); size.Width > 0 {
		d.layout(size)
	}
	return d
}

func (d *funcRenderer) Layout(size fyne.Size)        { d.layout(size) }
func (d *funcRenderer) MinSize() fyne.Size           { return d.min() }
func (d *funcRenderer) Objects() []fyne.CanvasObject { return d.objects }
func (d *funcRenderer) Destroy()                     {}

func (d *funcRenderer) Refresh() {
	d.refresh()
	if size := d.size(); size.Width > 0 { // at width 0, text would wrap after every character
		d.layout(size)
	}
	for _, o := range d.objects {
		o.Refresh()
	}
}

// place moves and resizes an object in one call.
func place(o fyne.CanvasObject, x, y, w, h float32) {
	o.Move(fyne.NewPos(x, y))
	o.Resize(fyne.NewSize(w, h))
}

// iconRaster is an icon rasterised at its exact pixel size in a theme colour.
type iconRaster struct {
	*canvas.Raster
	style *iconStyle
}

type iconStyle struct {
	name  icons.Name
	color fyne.ThemeColorName
}

func newIconRaster() iconRaster {
	look := &iconStyle{}
	raster := canvas.NewRaster(func(w, h int) image.Image { return theme.DrawIcon(look.name, theme.Color(look.color), w, h) })
	return iconRaster{raster, look}
}

// set changes the icon and colour; an empty name hides it.
func (g iconRaster) set(name icons.Name, c fyne.ThemeColorName) {
	g.style.name, g.style.color = name, c
	g.Hidden = name == ""
}

// Icon is a standalone icon. It cannot be pressed.
type Icon struct {
	fynewidget.BaseWidget
	raster     iconRaster
	sideLength float32
}

// NewIcon creates an icon with the given side length at 100 % scale, usually 24.
func NewIcon(name icons.Name, c fyne.ThemeColorName, side float32) *Icon {
	i := &Icon{raster: newIconRaster(), sideLength: side}
	i.raster.set(name, c)
	i.ExtendBaseWidget(i)
	return i
}

// Set changes icon and colour.
func (i *Icon) Set(name icons.Name, c fyne.ThemeColorName) {
	i.raster.set(name, c)
	i.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (i *Icon) CreateRenderer() fyne.WidgetRenderer {
	layout := func(size fyne.Size) {
		side := min(size.Width, size.Height)
		place(i.raster, (size.Width-side)/2, (size.Height-side)/2, side, side)
	}
	minSize := func() fyne.Size { return fyne.NewSquareSize(theme.Scaled(i.sideLength)) }
	return newRenderer(i, layout, minSize, func() {}, i.raster.Raster)
}

// styleRect sets a rectangle's theme colours and corner radius. An empty colour name means transparent.
func styleRect(r *canvas.Rectangle, fill, border fyne.ThemeColorName, stroke, radius float32) {
	r.FillColor, r.StrokeColor, r.StrokeWidth = color.Transparent, color.Transparent, 0
	if fill != "" {
		r.FillColor = theme.Color(fill)
	}
	if border != "" {
		r.StrokeColor, r.StrokeWidth = theme.Color(border), stroke
	}
	r.CornerRadius = theme.Scaled(radius)
}

func newRect() *canvas.Rectangle { return canvas.NewRectangle(color.Transparent) }

// styleText sets the content and style of one line of text. The caller positions it.
func styleText(t *canvas.Text, text string, s Style) {
	t.Text = text
	t.TextSize = s.fontSize()
	t.TextStyle = fyne.TextStyle{Bold: s.Bold}
	t.Color = theme.Color(s.color())
	t.Alignment = s.Align
}
