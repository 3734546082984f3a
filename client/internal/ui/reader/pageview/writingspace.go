package pageview

import (
	"image/color"
	"maps"

	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
)

// WritingSpace is empty paper that a view adds to the pages of its document.
type WritingSpace struct {
	MarginRatio float32     // the width of the margin at the right, as a fraction of the page's width
	BlankPages  map[int]int // the number of blank pages below each page
}

// SetWritingSpace changes the writing space, and keeps the line at the top of the view in place. A rotated view must have none.
func (v *PageView) SetWritingSpace(s WritingSpace) {
	if s.MarginRatio == v.space.MarginRatio && maps.Equal(s.BlankPages, v.space.BlankPages) {
		return
	}

	v.space = s
	v.cachedPageOffsets = nil
	if v.source == nil {
		return
	}

	v.geometry = v.withPageSize(v.geometry, v.page)
	if g := &v.geometry; g.valid() && g.zoom > 0 && g.offsetY > 0 && g.fitMode != FitFree {
		g.offsetY *= g.fitZoom(g.fitMode) / g.zoom
	}

	v.geometryChanged(true)
}

var (
	writingSpaceColor = color.NRGBA{R: 0xFD, G: 0xFB, B: 0xF3, A: 0xFF}
	sheetEdgeColor    = color.NRGBA{R: 0xDD, G: 0xDA, B: 0xD2, A: 0xFF}
)

// placeWritingSpace places the margin and the blank pages of the page at (x, y).
func (v *PageView) placeWritingSpace(shown bool, x, y, w, h float32) {
	var areas []PageRect
	margin := w * v.geometry.noteMarginRatio
	if shown && margin > 0 {
		areas = append(areas, PageRect{x + w, y - 1, margin, h + 2})
	}

	for n := float32(1); shown && n <= v.geometry.blankPages; n++ {
		areas = append(areas, PageRect{x - 1, y + n*h, w + margin + 1, h + 1})
	}

	inMode := func(c color.NRGBA) color.NRGBA {
		c.R, c.G, c.B = v.colorMode.MapColor(c.R, c.G, c.B)
		return c
	}
	layer := v.objects.writingSpace
	for i, a := range areas {
		if i == len(layer.Objects) {
			layer.Objects = append(layer.Objects, render.NewRect())
		}
		sheet, _ := layer.Objects[i].(*canvas.Rectangle)
		sheet.FillColor = inMode(writingSpaceColor)
		sheet.StrokeColor = inMode(sheetEdgeColor)
		sheet.StrokeWidth = 1
		render.Place(sheet, a.X, a.Y, a.W, a.H)
	}

	layer.Objects = layer.Objects[:len(areas)]
}
