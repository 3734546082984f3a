package pageview

import (
	"image/color"

	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
)

// WritingSpace is empty paper that a view adds to the pages of its document.
type WritingSpace struct {
	MarginRatio float32     // the width of the margin at the right, as a fraction of the page's width
	BlankPages  map[int]int // the number of blank pages below each page
}

var (
	writingSpaceColor = color.NRGBA{R: 0xFD, G: 0xFB, B: 0xF3, A: 0xFF}
	sheetEdgeColor    = color.NRGBA{R: 0xDD, G: 0xDA, B: 0xD2, A: 0xFF}
)

// placeWritingSpace places the margin and the blank pages.
func (c *pageCanvas) placeWritingSpace(f *pageFrame) {
	shown := f.showsPaper()
	var areas []PageRect
	margin := f.w * f.noteMarginRatio
	if shown && margin > 0 {
		areas = append(areas, PageRect{f.x + f.w, f.y - 1, margin, f.h + 2})
	}

	for n := float32(1); shown && n <= f.blankPages; n++ {
		areas = append(areas, PageRect{f.x - 1, f.y + n*f.h, f.w + margin + 1, f.h + 1})
	}

	inMode := func(rgb color.NRGBA) color.NRGBA {
		rgb.R, rgb.G, rgb.B = f.colorMode.MapColor(rgb.R, rgb.G, rgb.B)
		return rgb
	}
	layer := c.writingSpace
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
