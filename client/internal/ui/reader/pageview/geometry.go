package pageview

import (
	"image"
	"math"

	"fyne.io/fyne/v2"
)

// maxZoom is 600 %, where 100 % is the printed size at 96 canvas units per inch.
const maxZoom = 6 * 96.0 / 72.0

// pageGeometry is the position and zoom of a page in the view. Lengths are canvas units, except page sizes, which are
// points. It is a value type and safe to copy.
type pageGeometry struct {
	viewWidth, viewHeight       float32
	pageWidth, pageHeight       float32
	margin                      float32 // free space around the page
	noteMarginRatio, blankPages float32 // see viewport.SetWritingSpace
	coveredHeight               float32 // see viewport.SetCoveredHeight
	// These fields say how far the adjacent pages and the writing space extend on each side of the current page, in the current page's
	// points.
	adjacentPagesWidthLeft, adjacentPagesWidthRight, adjacentPagesHeightAbove, adjacentPagesHeightBelow float32
	// pages are stacked vertically
	continuous bool
	// horizontal extent of the text, in points; zero if unknown
	textHorizontalRange horizontalRange
	fitMode             FitMode
	zoom                float32 // canvas units per point
	// offset of the view's corner from the page's corner
	offsetX, offsetY float32
}

func (g pageGeometry) valid() bool {
	return g.viewWidth > 0 && g.viewHeight > 0 && g.pageWidth > 0 && g.pageHeight > 0
}

func (g pageGeometry) width() float32  { return g.pageWidth * g.zoom }
func (g pageGeometry) height() float32 { return g.pageHeight * g.zoom }

func (g pageGeometry) viewSize() fyne.Size    { return fyne.NewSize(g.viewWidth, g.viewHeight) }
func (g pageGeometry) unitsPerPoint() float32 { return g.zoom }

// pageOrigin returns the position of the page's top-left corner in the view, on a whole pixel.
func (g pageGeometry) pageOrigin(scale float32) (x, y float32) {
	return snapToPixel(-g.offsetX, scale), snapToPixel(-g.offsetY, scale)
}

func snapToPixel(coordinate, scale float32) float32 { return float32(round(coordinate*scale)) / scale }

// contains reports whether a view position is on the page or its writing space.
func (g pageGeometry) contains(pos fyne.Position) bool {
	return pos.X >= -g.offsetX && pos.Y >= -g.offsetY &&
		pos.X < -g.offsetX+g.width()*(1+g.noteMarginRatio) && pos.Y < -g.offsetY+g.height()*(1+g.blankPages)
}

func (g pageGeometry) fitZoom(mode FitMode) float32 {
	w := g.adjacentPagesWidthLeft + g.pageWidth + g.adjacentPagesWidthRight
	h := g.pageHeight + g.adjacentPagesHeightBelow
	if g.continuous || g.blankPages > 0 {
		h = g.pageHeight
	}

	byWidth := (g.viewWidth - 2*g.marginFor(g.viewWidth)) / w
	whole := min(byWidth, (g.viewHeight-2*g.marginFor(g.viewHeight))/h)
	if mode == FitText {
		return max(whole, g.textFitZoom())
	}
	if mode != FitWidth {
		return whole
	}

	wide := min(byWidth, maxPageWidthToViewHeightRatio*(1+g.noteMarginRatio)*g.viewHeight/w)
	if g.continuous {
		return wide // independent of the page's aspect ratio
	}

	return max(whole, wide)
}

// maxPageWidthToViewHeightRatio limits the width of a page that is zoomed to fit the view's width. The limit is this
// ratio times the view's height. On a wide screen, it keeps half of a portrait page visible and stops the text from
// becoming huge.
const maxPageWidthToViewHeightRatio = 1.6

// marginFor returns the margin for a view dimension, reduced in very small views.
func (g pageGeometry) marginFor(viewLength float32) float32 { return min(g.margin, viewLength/8) }

func (g pageGeometry) minZoom() float32 { return min(g.fitZoom(FitPage), maxZoom) / 2 }

// clampZoomAndOffset brings the zoom and offset back within their limits.
func (g *pageGeometry) clampZoomAndOffset() {
	if !g.valid() {
		return
	}

	if g.fitMode != FitFree || g.zoom <= 0 {
		g.zoom = g.fitZoom(g.fitMode)
	} else {
		g.zoom = min(max(g.zoom, g.minZoom()), maxZoom)
	}

	left := g.adjacentPagesWidthLeft * g.zoom
	above := g.adjacentPagesHeightAbove * g.zoom
	if g.fitMode == FitText {
		t := g.textRangeWithMargin()
		g.offsetX = (t.from+t.to)/2*g.zoom - g.viewWidth/2
	}

	g.offsetX = clampOffset(g.offsetX+left, g.width()+left+g.adjacentPagesWidthRight*g.zoom, g.viewWidth, g.marginFor(g.viewWidth)) - left
	wanted := g.offsetY
	height := g.height() + g.adjacentPagesHeightBelow*g.zoom

	g.offsetY = clampOffset(wanted+above, height+above, g.viewHeight, g.marginFor(g.viewHeight)) - above
	if g.coveredHeight > 0 {
		g.offsetY = max(g.offsetY, min(wanted, height-g.viewHeight+g.coveredHeight))
	}
}

// clampOffset centres content that is smaller than the view, and stops larger content from scrolling out of it.
func clampOffset(offset, pageLength, viewLength, margin float32) float32 {
	if pageLength+2*margin <= viewLength+0.5 {
		return (pageLength - viewLength) / 2
	}
	return min(max(offset, -margin), pageLength-viewLength+margin)
}

func (g *pageGeometry) scrollToTop() {
	g.offsetY = -g.margin
	g.clampZoomAndOffset()
}

// pan moves the page by a drag distance and returns how far it actually moved.
func (g *pageGeometry) pan(dx, dy float32) (movedX, movedY float32) {
	x, y := g.offsetX, g.offsetY
	g.offsetX, g.offsetY = g.offsetX-dx, g.offsetY-dy
	g.clampZoomAndOffset()
	return x - g.offsetX, y - g.offsetY
}

// zoomAt multiplies the zoom by factor, keeping the page point under view position (atX, atY) fixed.
func (g *pageGeometry) zoomAt(factor, atX, atY float32) {
	if !g.valid() || factor <= 0 {
		return
	}

	px := (g.offsetX + atX) / g.zoom
	py := (g.offsetY + atY) / g.zoom
	g.fitMode = FitFree
	g.zoom = min(max(g.zoom*factor, g.minZoom()), maxZoom)
	g.offsetX = px*g.zoom - atX
	g.offsetY = py*g.zoom - atY
	g.clampZoomAndOffset()
}

// snapToFit returns to a fit mode whose zoom is nearly the current one. Two fingers that scroll never keep their distance exactly.
func (g *pageGeometry) snapToFit() {
	const tolerance = 0.07
	for _, mode := range []FitMode{FitPage, FitWidth} {
		if factor := g.fitZoom(mode) / g.zoom; g.fitMode == FitFree && factor > 1-tolerance && factor < 1+tolerance {
			g.zoomAt(factor, g.viewWidth/2, g.viewHeight/2)
			g.fitMode = mode
		}
	}
}

// toggleZoom zooms to the text column at a view position, which it finds in a small image of the page. If there is no
// column, it zooms in on that position. If the view is already zoomed in, it shows the whole page again.
func (g *pageGeometry) toggleZoom(preview *image.RGBA, x, y float32) {
	if g.fitMode == FitFree {
		g.fitMode = FitPage
		g.scrollToTop() // a floating button leaves room to scroll even a whole page
	} else if !g.zoomToColumn(preview, x, y) {
		g.zoomAt(max(2*g.fitZoom(FitWidth)/g.zoom, 1.2), x, y)
	}
}

// zoomToColumn zooms so that the text column at a view position fills the width, keeping the vertical position. It
// returns false if there is no column or the zoom would barely change.
func (g *pageGeometry) zoomToColumn(preview *image.RGBA, x, y float32) bool {
	const margin, minimum = 0.012, 1.15 // fraction of the page width; minimum zoom gain
	px := (x + g.offsetX) / g.zoom
	py := (y + g.offsetY) / g.zoom

	left, right, ok := textColumnAt(preview, px/g.pageWidth, py/g.pageHeight)
	if !ok {
		return false
	}

	left = max(left-margin, 0)
	right = min(right+margin, 1)

	zoom := min(g.viewWidth/((right-left)*g.pageWidth), maxZoom)
	if zoom < g.zoom*minimum {
		return false
	}

	g.fitMode = FitFree
	g.zoom = zoom
	g.offsetX = left*g.pageWidth*zoom - (g.viewWidth-(right-left)*g.pageWidth*zoom)/2
	g.offsetY = py*zoom - y

	return true
}

// visiblePageRect returns the visible part of the page, clipped to the page bounds.
func (g pageGeometry) visiblePageRect() PageRect {
	if !g.valid() || g.zoom <= 0 {
		return PageRect{}
	}
	left := max(g.offsetX, 0)
	top := max(g.offsetY, 0)
	right := min(g.offsetX+g.viewWidth, g.width())
	bottom := min(g.offsetY+g.viewHeight, g.height())
	return PageRect{left / g.zoom, top / g.zoom, max(right-left, 0) / g.zoom, max(bottom-top, 0) / g.zoom}
}

// showRect zooms and scrolls so that p fills the view's width.
func (g *pageGeometry) showRect(p PageRect) {
	if !g.valid() || p.W <= 0 {
		return
	}
	g.fitMode = FitFree
	g.zoom = min(max(g.viewWidth/p.W, g.minZoom()), maxZoom)
	g.offsetX, g.offsetY = p.X*g.zoom, p.Y*g.zoom
	g.clampZoomAndOffset()
}

// facingPagesWidth returns the total width of the pages shown side by side.
func (g pageGeometry) facingPagesWidth() float32 {
	return (g.adjacentPagesWidthLeft + g.pageWidth + g.adjacentPagesWidthRight) * g.zoom
}

func (g pageGeometry) fitsHorizontally() bool {
	return g.facingPagesWidth()+2*g.marginFor(g.viewWidth) <= g.viewWidth+1
}

// renderPlan describes a render job: the page's size in pixels and the region to render.
type renderPlan struct {
	page                  int
	pageWidth, pageHeight int
	region                image.Rectangle // within the scaled page
	visible               image.Rectangle // visible part of region, rendered first
}

// newRenderPlan chooses the region of the page to render; scale is in pixels per canvas unit. The region is the visible
// area plus a margin of a quarter of the view. If the whole page is not much larger than this region, the whole page is
// chosen.
func (g pageGeometry) newRenderPlan(page int, scale float32) renderPlan {
	if !g.valid() || g.zoom <= 0 {
		return renderPlan{}
	}

	p := renderPlan{page: page, pageWidth: max(round(g.width()*scale), 1), pageHeight: max(round(g.height()*scale), 1)}
	all := image.Rect(0, 0, p.pageWidth, p.pageHeight)
	view := image.Rect(
		floor(g.offsetX*scale),
		floor(g.offsetY*scale),
		ceil((g.offsetX+g.viewWidth)*scale),
		ceil((g.offsetY+g.viewHeight)*scale),
	)

	p.region = view.Inset(-min(view.Dx(), view.Dy()) / 4).Intersect(all)
	p.visible = view.Intersect(all)
	if visible := view.Dx() * view.Dy(); p.pageWidth*p.pageHeight <= visible*3/2 {
		p.region = all
	}

	return p
}

// visiblePixels returns the visible part of the page in pixels.
func (g pageGeometry) visiblePixels(scale float32) image.Rectangle {
	return image.Rect(
		floor(g.offsetX*scale),
		floor(g.offsetY*scale),
		ceil((g.offsetX+g.viewWidth)*scale),
		ceil((g.offsetY+g.viewHeight)*scale),
	).
		Intersect(image.Rect(0, 0, round(g.width()*scale), round(g.height()*scale)))
}

func round(v float32) int { return int(math.Round(float64(v))) }
func floor(v float32) int { return int(math.Floor(float64(v))) }
func ceil(v float32) int  { return int(math.Ceil(float64(v))) }

// size returns the size of the whole scaled page in pixels.
func (p renderPlan) size() image.Point { return image.Pt(p.pageWidth, p.pageHeight) }
