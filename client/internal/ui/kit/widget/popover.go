package widget

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Lengths at 100 % scale.
const (
	popoverMargin    = 8 // between the panel and the edge of the window
	popoverPadding   = 6
	minPopoverHeight = 220 // with less space above and below the anchor, the panel covers the anchor
	maxPopoverHeight = 460
	maxPopoverWidth  = 560
)

// Popover is a panel next to an anchor. It does not dim the screen, and a tap outside it or Escape closes it. Fyne's widget.PopUp is not
// used, because it takes the minimum size of its content, which is wrong for wrapping text, and it leaves Escape to the page behind it.
type Popover struct {
	fynewidget.BaseWidget
	// Scroll holds the content.
	Scroll *Scroll
	// OnKey receives the keys that the focused control does not handle, except Escape. OnClosed is called when the popover closes, for any
	// reason. Both may be nil.
	OnKey    func(fyne.KeyName)
	OnClosed func()

	header, content fyne.CanvasObject
	minWidth        float32

	canvas     fyne.Canvas
	anchorAt   fyne.Position
	anchorSize fyne.Size
}

// NewPopover creates a popover that is at least as wide as its anchor, and as minWidth at 100 % scale. header does not scroll, and may be
// nil.
func NewPopover(header, content fyne.CanvasObject, minWidth float32) *Popover {
	p := &Popover{header: header, content: content, Scroll: NewScroll(content), minWidth: minWidth}
	p.ExtendBaseWidget(p)
	return p
}

// ShowBelow opens the popover below a control, or above it if it fits better there. It returns false if the control is not on a canvas.
func (p *Popover) ShowBelow(anchor fyne.CanvasObject) bool {
	driver := fyne.CurrentApp().Driver()
	c := driver.CanvasForObject(anchor)
	if c != nil {
		p.show(c, driver.AbsolutePositionForObject(anchor), anchor.Size(), false)
	}
	return c != nil
}

// ShowAt is like ShowBelow for a rectangle of a canvas, such as a mark on a page. The popover closes when a ballot covers it.
func (p *Popover) ShowAt(c fyne.Canvas, at fyne.Position, size fyne.Size) { p.show(c, at, size, true) }

func (p *Popover) show(c fyne.Canvas, at fyne.Position, size fyne.Size, isMenu bool) {
	p.canvas = c
	p.anchorAt = at
	p.anchorSize = size
	p.Resize(c.Size())
	layer.Show(c, layer.Layer{Level: layer.Dialog, Object: p, OnKey: p.typedKey, IsMenu: isMenu})
}

// Canvas returns the canvas on which the popover is shown, or nil.
func (p *Popover) Canvas() fyne.Canvas { return p.canvas }

func (p *Popover) typedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyEscape {
		p.Hide()
	} else if p.OnKey != nil {
		p.OnKey(e.Name)
	}
}

// Hide closes the popover.
func (p *Popover) Hide() {
	c := p.canvas
	if c == nil {
		return
	}
	p.canvas = nil
	layer.Remove(c, p)
	render.CallIfSet(p.OnClosed)
}

// Tapped implements fyne.Tappable.
func (p *Popover) Tapped(e *fyne.PointEvent) {
	at, size := p.panelBounds(p.Size())
	if d := e.Position.Subtract(at); d.X < 0 || d.Y < 0 || d.X > size.Width || d.Y > size.Height {
		p.Hide()
	}
}

func (p *Popover) headerHeight(width float32) float32 {
	if p.header == nil {
		return 0
	}
	return HeightFor(p.header, width) + theme.Scaled(popoverPadding)
}

// panelBounds places the panel below the anchor, or above it if it fits better there.
func (p *Popover) panelBounds(window fyne.Size) (fyne.Position, fyne.Size) {
	margin := theme.Scaled(popoverMargin)
	padding := theme.Scaled(popoverPadding)
	width := min(max(p.anchorSize.Width, theme.Scaled(p.minWidth)), theme.Scaled(maxPopoverWidth), window.Width-2*margin)
	x := max(min(p.anchorAt.X, window.Width-margin-width), margin)
	inner := width - 2*padding
	height := min(p.headerHeight(inner)+HeightFor(p.content, inner)+2*padding, theme.Scaled(maxPopoverHeight))

	bottom := p.anchorAt.Y + p.anchorSize.Height
	above := p.anchorAt.Y - margin
	below := window.Height - margin - bottom
	switch {
	case below >= height || (below >= above && below >= theme.Scaled(minPopoverHeight)):
		return fyne.NewPos(x, bottom), fyne.NewSize(width, min(height, below))
	case above >= min(height, theme.Scaled(minPopoverHeight)) && p.anchorAt.Y <= window.Height:
		height = min(height, above)
		return fyne.NewPos(x, p.anchorAt.Y-height), fyne.NewSize(width, height)
	}

	return fyne.NewPos(x, margin), fyne.NewSize(width, min(height, window.Height-2*margin))
}

// CreateRenderer implements fyne.Widget.
func (p *Popover) CreateRenderer() fyne.WidgetRenderer {
	panel := render.NewRect()
	shadow := NewShadow()
	objects := []fyne.CanvasObject{shadow, panel}
	if p.header != nil {
		objects = append(objects, p.header)
	}

	layout := func(window fyne.Size) {
		at, size := p.panelBounds(window)
		padding := theme.Scaled(popoverPadding)
		x := at.X + padding
		y := at.Y + padding
		width := size.Width - 2*padding
		header := p.headerHeight(width)
		render.Place(shadow, at.X, at.Y, size.Width, size.Height)
		render.Place(panel, at.X, at.Y, size.Width, size.Height)

		if p.header != nil {
			render.Place(p.header, x, y, width, header-padding)
		}

		render.Place(p.Scroll, x, y+header, width, size.Height-2*padding-header)
	}

	refresh := func() { render.StyleRect(panel, theme.CardBackground, theme.BorderColor, 1.5, theme.SmallCornerRadius) }
	return render.NewRenderer(p, layout, func() fyne.Size { return fyne.Size{} }, refresh, append(objects, p.Scroll)...)
}

// NewShadow returns the shadow of a floating panel. Give it the panel's place and size, and put it behind the panel.
func NewShadow() fyne.CanvasObject {
	const steps = 4
	layers := make([]fyne.CanvasObject, steps)
	for i := range layers {
		layers[i] = &canvas.Rectangle{FillColor: color.NRGBA{A: 0x0C}, CornerRadius: theme.Scaled(theme.SmallCornerRadius + 2*float32(i+1))}
	}
	return &fyne.Container{Layout: shadowLayout{}, Objects: layers}
}

type shadowLayout struct{}

func (shadowLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (shadowLayout) Layout(layers []fyne.CanvasObject, size fyne.Size) {
	for i, o := range layers {
		spread := 1.5 * float32(i+1)
		render.Place(o, -spread, -spread/3, size.Width+2*spread, size.Height+5*spread/3)
	}
}
