package pageview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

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

// pageHighlights draws the highlights of one page.
type pageHighlights struct {
	viewport  *viewport
	onChanged func()

	page  int
	marks []Highlight
	layer *fyne.Container
}

func newPageHighlights(viewport *viewport, onChanged func()) pageHighlights {
	return pageHighlights{viewport: viewport, onChanged: onChanged}
}

// SetHighlights replaces all highlights. The new highlights are visible only while the view shows the given page.
func (h *pageHighlights) SetHighlights(page int, highlights []Highlight) {
	if len(h.marks) == 0 && len(highlights) == 0 {
		return
	}
	h.page = page
	h.marks = highlights[:min(len(highlights), maxHighlights)]
	h.onChanged()
}

func (h *pageHighlights) buildLayer() fyne.CanvasObject {
	h.layer = container.NewWithoutLayout()
	return h.layer
}

// place positions the highlights on the page.
func (h *pageHighlights) place(pageShown bool) {
	layer := h.layer
	var marks []Highlight
	if pageShown && h.viewport.isOnPage(h.page) {
		marks = h.marks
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
		at, size := h.viewport.viewRect(marks[i].Rect, around)
		box.Move(at)
		box.Resize(size)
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
