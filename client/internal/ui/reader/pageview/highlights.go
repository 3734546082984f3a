package pageview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/theme"
)

// Highlight is a highlighted area of a page, such as a search hit. IsCurrent marks the active hit; DrawAsMarginLine
// draws a line beside the text.
type Highlight struct {
	Rect             PageRect
	IsCurrent        bool
	DrawAsMarginLine bool
	// IsAdded marks new words, and IsRemoved the place of deleted ones.
	IsAdded, IsRemoved bool
}

// maxHighlights limits the highlights drawn on a page.
const maxHighlights = 200

// Highlight colours; the fills are translucent.
var (
	highlightColor         = color.NRGBA{R: 0xFF, G: 0xC8, B: 0x2E, A: 0x60}
	currentHighlightColor  = color.NRGBA{R: 0xFF, G: 0x9A, B: 0x1A, A: 0x58}
	currentHighlightBorder = color.NRGBA{R: 0xB5, G: 0x4A, B: 0x00, A: 0xFF}
)

// SetHighlights replaces all highlights. The new highlights are visible only while the view shows the given page.
func (v *PageView) SetHighlights(page int, highlights []Highlight) {
	if len(v.highlights) == 0 && len(highlights) == 0 {
		return
	}
	v.highlightPage = page
	v.highlights = highlights[:min(len(highlights), maxHighlights)]
	v.placeObjects()
}

// ScrollIntoView scrolls, without zooming, until area is visible. It does nothing if area is already visible.
func (v *PageView) ScrollIntoView(area PageRect) {
	g := &v.geometry
	if !g.valid() || g.zoom <= 0 {
		v.rectToScrollIntoView = &area
		return
	}

	area = v.rotateRect(area)
	seen := PageRect{g.offsetX / g.zoom, g.offsetY / g.zoom, g.viewWidth / g.zoom, g.viewHeight / g.zoom}
	if area.X < seen.X || area.X+area.W > seen.X+seen.W {
		g.offsetX = (area.X+area.W/2)*g.zoom - g.viewWidth/2
	}
	if area.Y < seen.Y || area.Y+area.H > seen.Y+seen.H {
		g.offsetY = (area.Y+area.H/2)*g.zoom - g.viewHeight/3
	}

	v.geometryChanged(true)
}

// placeHighlights positions the highlights on the page.
func (v *PageView) placeHighlights(pageShown bool) {
	layer := v.objects.highlights
	var marks []Highlight
	if pageShown && v.highlightPage == v.page {
		marks = v.highlights
	}

	for len(layer.Objects) < len(marks) {
		layer.Objects = append(layer.Objects, canvas.NewRectangle(highlightColor))
	}

	for i, o := range layer.Objects {
		box, _ := o.(*canvas.Rectangle)
		box.Hidden = i >= len(marks)
		if box.Hidden {
			continue
		}

		styleHighlight(box, marks[i])
		const around = 1.5 // in points
		p := v.rotateRect(marks[i].Rect)
		box.Move(fyne.NewPos((p.X-around)*v.geometry.zoom-v.geometry.offsetX, (p.Y-around)*v.geometry.zoom-v.geometry.offsetY))
		box.Resize(fyne.NewSize((p.W+2*around)*v.geometry.zoom, (p.H+2*around)*v.geometry.zoom))
		canvas.Refresh(box)
	}
}

var addedTextColor, removedTextColor = color.NRGBA{R: 0x2E, G: 0xA0, B: 0x43, A: 0x50}, color.NRGBA{R: 0xC6, G: 0x28, B: 0x28, A: 0xB0}

func styleHighlight(box *canvas.Rectangle, m Highlight) {
	box.FillColor = highlightColor
	box.StrokeColor = nil
	box.StrokeWidth = 0
	switch {
	case m.DrawAsMarginLine:
		box.FillColor = currentHighlightBorder
	case m.IsCurrent:
		box.FillColor = currentHighlightColor
		box.StrokeColor = currentHighlightBorder
		box.StrokeWidth = 2
	}

	if m.IsAdded {
		box.FillColor = addedTextColor
	} else if m.IsRemoved {
		box.FillColor = removedTextColor
	}

	box.CornerRadius = theme.Scaled(3)
}
