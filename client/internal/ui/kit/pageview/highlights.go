package pageview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/theme"
)

// Highlight is a highlighted area of a page, such as a search hit. Current marks the active hit; MarginLine draws a
// line beside the text.
type Highlight struct {
	Rect       PageRect
	Current    bool
	MarginLine bool
}

// maxHighlights limits the highlights drawn on a page.
const maxHighlights = 200

// Highlight colours; the fills are translucent.
var (
	highlightColor         = color.NRGBA{R: 0xFF, G: 0xC8, B: 0x2E, A: 0x60}
	currentHighlightColor  = color.NRGBA{R: 0xFF, G: 0x9A, B: 0x1A, A: 0x58}
	currentHighlightBorder = color.NRGBA{R: 0xB5, G: 0x4A, B: 0x00, A: 0xFF}
)

// SetHighlights replaces the highlights. They are visible while page is shown.
func (v *PageView) SetHighlights(page int, marks []Highlight) {
	v.highlightPage, v.highlights = page, marks[:min(len(marks), maxHighlights)]
	v.placeObjects()
}

// Reveal scrolls, without zooming, until part is visible. It does not move a part that is already visible.
func (v *PageView) Reveal(part PageRect) {
	g := &v.geo
	if !g.valid() || g.zoom <= 0 {
		v.pendingReveal = &part
		return
	}
	part = v.rotateRect(part)
	seen := g.visible()
	if part.X < seen.X || part.X+part.W > seen.X+seen.W {
		g.x = (part.X+part.W/2)*g.zoom - g.viewW/2
	}
	if part.Y < seen.Y || part.Y+part.H > seen.Y+seen.H {
		g.y = (part.Y+part.H/2)*g.zoom - g.viewH/3
	}
	v.geometryChanged(true)
}

// placeHighlights positions the highlights on the page.
func (v *PageView) placeHighlights(shown bool) {
	layer := v.parts.highlights
	var marks []Highlight
	if shown && v.highlightPage == v.page {
		marks = v.highlights
	}
	for len(layer.Objects) < len(marks) {
		layer.Objects = append(layer.Objects, canvas.NewRectangle(highlightColor))
	}
	for i, o := range layer.Objects {
		box, _ := o.(*canvas.Rectangle)
		if box.Hidden = i >= len(marks); box.Hidden {
			continue
		}
		styleHighlight(box, marks[i])
		const around = 1.5 // points
		p := v.rotateRect(marks[i].Rect)
		box.Move(fyne.NewPos((p.X-around)*v.geo.zoom-v.geo.x, (p.Y-around)*v.geo.zoom-v.geo.y))
		box.Resize(fyne.NewSize((p.W+2*around)*v.geo.zoom, (p.H+2*around)*v.geo.zoom))
		canvas.Refresh(box)
	}
}

func styleHighlight(box *canvas.Rectangle, m Highlight) {
	box.FillColor, box.StrokeColor, box.StrokeWidth = highlightColor, nil, 0
	switch {
	case m.MarginLine:
		box.FillColor = currentHighlightBorder
	case m.Current:
		box.FillColor, box.StrokeColor, box.StrokeWidth = currentHighlightColor, currentHighlightBorder, 2
	}
	box.CornerRadius = theme.Scaled(3)
}
