package input

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Lengths at 100 % scale.
const (
	popupMargin    = 8 // between the panel and the edge of the window
	popupPadding   = 6
	minPopupHeight = 220 // with less space above and below the anchor, the panel covers the anchor
	maxPopupHeight = 460
)

// popup is a transparent overlay with a panel next to an anchor. Fyne's widget.PopUp is not used, because it takes the
// minimum size of its content, which is wrong for wrapping text, and it leaves Escape to the page behind it.
type popup struct {
	fynewidget.BaseWidget
	header, content fyne.CanvasObject // the header does not scroll and may be nil
	scroll          *widget.Scroll
	minWidth        float32 // at 100 % scale
	// onKey receives the keys that the focused control does not handle, except Escape.
	onKey    func(fyne.KeyName)
	onClosed func() // may be nil

	canvas     fyne.Canvas
	anchorAt   fyne.Position
	anchorSize fyne.Size
}

func newPopup(header, content fyne.CanvasObject, minWidth float32) *popup {
	p := &popup{header: header, content: content, scroll: widget.NewScroll(content), minWidth: minWidth}
	p.ExtendBaseWidget(p)
	return p
}

// show opens the popup and reports whether it could. It cannot if the anchor is not on a canvas.
func (p *popup) show(anchor fyne.CanvasObject) bool {
	driver := fyne.CurrentApp().Driver()
	c := driver.CanvasForObject(anchor)
	if c == nil {
		return false
	}

	p.canvas = c
	p.anchorAt = driver.AbsolutePositionForObject(anchor)
	p.anchorSize = anchor.Size()
	p.Resize(c.Size())
	layer.Show(c, layer.Layer{Level: layer.Dialog, Object: p, OnKey: p.typedKey})

	return true
}

func (p *popup) typedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyEscape {
		p.close()
		return
	}
	p.onKey(e.Name)
}

// Hide closes the popup.
func (p *popup) Hide() { p.close() }

func (p *popup) close() {
	c := p.canvas
	if c == nil {
		return
	}
	p.canvas = nil
	layer.Remove(c, p)
	render.CallIfSet(p.onClosed)
}

// focus focuses f, except on a phone or tablet, where Fyne opens the on-screen keyboard for any focused widget.
func focus(c fyne.Canvas, f fyne.Focusable) {
	if c != nil && !render.IsMobileDriver() {
		c.Focus(f)
	}
}

// Tapped implements fyne.Tappable. A tap outside the panel closes the popup.
func (p *popup) Tapped(e *fyne.PointEvent) {
	at, size := p.panelBounds(p.Size())
	if d := e.Position.Subtract(at); d.X < 0 || d.Y < 0 || d.X > size.Width || d.Y > size.Height {
		p.close()
	}
}

func (p *popup) headerHeight(width float32) float32 {
	if p.header == nil {
		return 0
	}
	return widget.HeightFor(p.header, width) + theme.Scaled(popupPadding)
}

// panelBounds places the panel below the anchor, or above it if it fits better there.
func (p *popup) panelBounds(window fyne.Size) (fyne.Position, fyne.Size) {
	margin := theme.Scaled(popupMargin)
	padding := theme.Scaled(popupPadding)
	width := min(max(p.anchorSize.Width, theme.Scaled(p.minWidth)), theme.Scaled(560), window.Width-2*margin)
	x := max(min(p.anchorAt.X, window.Width-margin-width), margin)
	inner := width - 2*padding
	height := min(p.headerHeight(inner)+widget.HeightFor(p.content, inner)+2*padding, theme.Scaled(maxPopupHeight))

	bottom := p.anchorAt.Y + p.anchorSize.Height
	above := p.anchorAt.Y - margin
	below := window.Height - margin - bottom
	switch {
	case below >= height || (below >= above && below >= theme.Scaled(minPopupHeight)):
		return fyne.NewPos(x, bottom), fyne.NewSize(width, min(height, below))
	case above >= min(height, theme.Scaled(minPopupHeight)) && p.anchorAt.Y <= window.Height:
		height = min(height, above)
		return fyne.NewPos(x, p.anchorAt.Y-height), fyne.NewSize(width, height)
	}

	return fyne.NewPos(x, margin), fyne.NewSize(width, min(height, window.Height-2*margin))
}

// CreateRenderer implements fyne.Widget.
func (p *popup) CreateRenderer() fyne.WidgetRenderer {
	panel := render.NewRect()
	objects := []fyne.CanvasObject{panel}
	if p.header != nil {
		objects = append(objects, p.header)
	}

	layout := func(window fyne.Size) {
		at, size := p.panelBounds(window)
		padding := theme.Scaled(popupPadding)
		x := at.X + padding
		y := at.Y + padding
		width := size.Width - 2*padding
		header := p.headerHeight(width)
		render.Place(panel, at.X, at.Y, size.Width, size.Height)

		if p.header != nil {
			render.Place(p.header, x, y, width, header-padding)
		}

		render.Place(p.scroll, x, y+header, width, size.Height-2*padding-header)
	}

	refresh := func() { render.StyleRect(panel, theme.CardBackground, theme.BorderColor, 1.5, theme.SmallCornerRadius) }
	return render.NewRenderer(p, layout, func() fyne.Size { return fyne.Size{} }, refresh, append(objects, p.scroll)...)
}
