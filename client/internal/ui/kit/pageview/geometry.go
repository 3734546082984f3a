package pageview

import (
	"image"
	"math"
)

// maxZoom is 600 %, where 100 % is the printed size at 96 canvas units per inch.
const maxZoom = 6 * 96.0 / 72.0

// pageGeometry is the position and zoom of a page in the view. Lengths are canvas units, except page sizes, which are
// points. It is a value type and safe to copy.
type pageGeometry struct {
	viewW, viewH float32
	pageW, pageH float32
	margin       float32 // free space around the page
	// Extent of the adjacent pages around the current page, in the current page's points.
	left, right, above, below float32
	continuous                bool // pages are stacked vertically
	text                      span // horizontal extent of the text, in points; zero if unknown
	fit                       FitMode
	zoom                      float32 // canvas units per point
	x, y                      float32 // offset of the view's corner from the page's corner
}

func (g pageGeometry) valid() bool { return g.viewW > 0 && g.viewH > 0 && g.pageW > 0 && g.pageH > 0 }

func (g pageGeometry) width() float32  { return g.pageW * g.zoom }
func (g pageGeometry) height() float32 { return g.pageH * g.zoom }

func (g pageGeometry) fitZoom(mode FitMode) float32 {
	w, h := g.left+g.pageW+g.right, g.pageH+g.below
	if g.continuous {
		h = g.pageH
	}
	byWidth := (g.viewW - 2*g.marginFor(g.viewW)) / w
	whole := min(byWidth, (g.viewH-2*g.marginFor(g.viewH))/h)
	if mode == FitText {
		return max(whole, g.textFitZoom())
	}
	if mode != FitWidth {
		return whole
	}
	wide := min(byWidth, maxFitWidthRatio*g.viewH/w)
	if g.continuous {
		return wide // independent of the page's aspect ratio
	}
	return max(whole, wide)
}

// maxFitWidthRatio caps a width-fitted page at this multiple of the view height, so that on wide screens half of a
// portrait page stays visible and the text is not huge.
const maxFitWidthRatio = 1.6

// marginFor returns the margin for a view dimension, reduced in very small views.
func (g pageGeometry) marginFor(view float32) float32 { return min(g.margin, view/8) }

func (g pageGeometry) minZoom() float32 { return min(g.fitZoom(FitPage), maxZoom) / 2 }

// clamp brings the zoom and offset back within their limits.
func (g *pageGeometry) clamp() {
	if !g.valid() {
		return
	}
	if g.fit != FitFree || g.zoom <= 0 {
		g.zoom = g.fitZoom(g.fit)
	} else {
		g.zoom = min(max(g.zoom, g.minZoom()), maxZoom)
	}
	left, above := g.left*g.zoom, g.above*g.zoom
	if g.fit == FitText {
		t := g.textSpan()
		g.x = (t.from+t.to)/2*g.zoom - g.viewW/2
	}
	g.x = clampOffset(g.x+left, g.width()+left+g.right*g.zoom, g.viewW, g.marginFor(g.viewW)) - left
	g.y = clampOffset(g.y+above, g.height()+above+g.below*g.zoom, g.viewH, g.marginFor(g.viewH)) - above
}

// clampOffset centres content that is smaller than the view, and stops larger content from scrolling out of it.
func clampOffset(at, page, view, margin float32) float32 {
	if page+2*margin <= view+0.5 {
		return (page - view) / 2
	}
	return min(max(at, -margin), page-view+margin)
}

func (g *pageGeometry) scrollToTop() {
	g.y = -g.margin
	g.clamp()
}

// pan moves the page by a drag distance and returns how far it actually moved.
func (g *pageGeometry) pan(dx, dy float32) (movedX, movedY float32) {
	x, y := g.x, g.y
	g.x, g.y = g.x-dx, g.y-dy
	g.clamp()
	return x - g.x, y - g.y
}

// zoomAt multiplies the zoom by factor, keeping the page point under view position (atX, atY) fixed.
func (g *pageGeometry) zoomAt(factor, atX, atY float32) {
	if !g.valid() || factor <= 0 {
		return
	}
	px, py := (g.x+atX)/g.zoom, (g.y+atY)/g.zoom
	g.fit = FitFree
	g.zoom = min(max(g.zoom*factor, g.minZoom()), maxZoom)
	g.x, g.y = px*g.zoom-atX, py*g.zoom-atY
	g.clamp()
}

// visible returns the visible part of the page, clipped to the page bounds.
func (g pageGeometry) visible() PageRect {
	if !g.valid() || g.zoom <= 0 {
		return PageRect{}
	}
	left, top := max(g.x, 0), max(g.y, 0)
	right, bottom := min(g.x+g.viewW, g.width()), min(g.y+g.viewH, g.height())
	return PageRect{left / g.zoom, top / g.zoom, max(right-left, 0) / g.zoom, max(bottom-top, 0) / g.zoom}
}

// showRect zooms and scrolls so that p fills the view's width.
func (g *pageGeometry) showRect(p PageRect) {
	if !g.valid() || p.W <= 0 {
		return
	}
	g.fit = FitFree
	g.zoom = min(max(g.viewW/p.W, g.minZoom()), maxZoom)
	g.x, g.y = p.X*g.zoom, p.Y*g.zoom
	g.clamp()
}

// spreadWidth returns the total width of the pages shown side by side.
func (g pageGeometry) spreadWidth() float32 { return (g.left + g.pageW + g.right) * g.zoom }

// renderPlan describes a render job: the page's size in pixels and the region to render.
type renderPlan struct {
	page    int
	w, h    int
	region  image.Rectangle // within w x h
	visible image.Rectangle // visible part of region, rendered first
}

// plan returns what to render at scale pixels per canvas unit: the visible area plus a margin of a quarter of the
// view, or the whole page if that is not much larger.
func (g pageGeometry) plan(page int, scale float32) renderPlan {
	if !g.valid() || g.zoom <= 0 {
		return renderPlan{}
	}
	p := renderPlan{page: page, w: max(round(g.width()*scale), 1), h: max(round(g.height()*scale), 1)}
	all := image.Rect(0, 0, p.w, p.h)
	view := image.Rect(floor(g.x*scale), floor(g.y*scale), ceil((g.x+g.viewW)*scale), ceil((g.y+g.viewH)*scale))
	p.region, p.visible = view.Inset(-min(view.Dx(), view.Dy())/4).Intersect(all), view.Intersect(all)
	if visible := view.Dx() * view.Dy(); p.w*p.h <= visible*3/2 {
		p.region = all
	}
	return p
}

// visiblePixels returns the visible part of the page in pixels.
func (g pageGeometry) visiblePixels(scale float32) image.Rectangle {
	return image.Rect(floor(g.x*scale), floor(g.y*scale), ceil((g.x+g.viewW)*scale), ceil((g.y+g.viewH)*scale)).
		Intersect(image.Rect(0, 0, round(g.width()*scale), round(g.height()*scale)))
}

func round(v float32) int { return int(math.Round(float64(v))) }
func floor(v float32) int { return int(math.Floor(float64(v))) }
func ceil(v float32) int  { return int(math.Ceil(float64(v))) }

// size returns the size of the whole scaled page in pixels.
func (p renderPlan) size() image.Point { return image.Pt(p.w, p.h) }
