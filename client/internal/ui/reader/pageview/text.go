package pageview

import (
	"image"
)

// horizontalRange is a horizontal range of a page, in points.
type horizontalRange struct{ from, to float32 }

// These constants apply to FitText. textSideMargin is the margin beside the text, as a fraction of the page width.
// maxTextWidthRatio limits the text width relative to the view height, so that about twelve lines stay visible.
const (
	textSideMargin    = 0.02
	maxTextWidthRatio = 1.6
	// minFittedWidth is the share of the page's width that stays visible. A short line would otherwise be enlarged until
	// the view shows only the top margin.
	minFittedWidth = 0.6
)

// textRangeWithMargin returns the horizontal extent of the text plus a small margin, or the whole width if that is
// unknown.
func (g pageGeometry) textRangeWithMargin() horizontalRange {
	if g.textHorizontalRange.to <= g.textHorizontalRange.from {
		return horizontalRange{0, g.pageWidth}
	}
	free := textSideMargin * g.pageWidth
	return horizontalRange{max(g.textHorizontalRange.from-free, 0), min(g.textHorizontalRange.to+free, g.pageWidth)}
}

// textFitZoom returns the zoom at which the text fills the view's width, or 0 for a landscape page, which is meant to
// be seen whole.
func (g pageGeometry) textFitZoom() float32 {
	if g.pageWidth >= g.pageHeight {
		return 0
	}
	t := g.textRangeWithMargin()
	return min(g.viewWidth, maxTextWidthRatio*g.viewHeight) / max(t.to-t.from, minFittedWidth*g.pageWidth)
}

// textRangesByPageSize maps a page size to the horizontal range that contains the text of all pages of that size seen
// so far. Using one range for these pages keeps the zoom constant when the user turns pages.
type textRangesByPageSize map[[2]float32]horizontalRange

func (t textRangesByPageSize) forPageSize(w, h float32) horizontalRange { return t[[2]float32{w, h}] }

// findNonBlankRange returns the horizontal range that is not blank on a page of the given width.
func findNonBlankRange(img *image.RGBA, width float32) horizontalRange {
	from, to := nonBlankRange(img)
	return horizontalRange{from * width, to * width}
}
