package pageview

import (
	"image"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/theme"
)

// ViewportState is a saved page, fit mode, zoom and scroll position. The zero value means none.
type ViewportState struct {
	Page int     `json:"page"`
	Fit  FitMode `json:"fit"`
	Zoom float32 `json:"zoom"` // canvas units per point; 0 keeps the view's fit mode and zoom
	X    float32 `json:"x"`    // canvas units from the page's left edge to the view's
	Y    float32 `json:"y"`    // likewise from the top edge
	// Width replaces Fit and Zoom unless it is 0. It is the page's width in canvas units, for a caller that does not know its size.
	Width float32 `json:"width,omitempty"`
}

// viewport controls which part of the current page is visible. The exported methods take effect at once. After calling an
// unexported method that moves or zooms the page, call commit.
type viewport struct {
	pageGeometry
	pages                *pageArrangement
	rectToScrollIntoView *PageRect // revealed as soon as the view has a size
	// onChanged is called by commit. If immediate is false, more changes are likely to follow.
	onChanged func(immediate bool)
}

func newViewport(pages *pageArrangement, margin float32, onChanged func(immediate bool)) viewport {
	return viewport{pageGeometry: pageGeometry{margin: margin, fitMode: FitPage}, pages: pages, onChanged: onChanged}
}

func (p *viewport) geometry() pageGeometry     { return p.pageGeometry }
func (p *viewport) setGeometry(g pageGeometry) { p.pageGeometry = g }

func (p *viewport) isOnPage(page int) bool { return p.pages.Page() == page }

// commit brings the zoom and scroll position within their limits and reports the change.
func (p *viewport) commit(immediate bool) {
	p.clampZoomAndOffset()
	if part := p.rectToScrollIntoView; part != nil && p.valid() {
		p.rectToScrollIntoView = nil
		p.ScrollIntoView(*part)
		return
	}

	p.onChanged(immediate)
}

func (p *viewport) setViewSize(size fyne.Size) {
	p.viewWidth = size.Width
	p.viewHeight = size.Height
}

// scrollToPageTop adopts the size of the current page and scrolls to its top.
func (p *viewport) scrollToPageTop() {
	p.pageGeometry = p.pages.geometryFor(p.pageGeometry, p.pages.Page())
}

// updatePageSize adopts the size of the current page and of what lies around it.
func (p *viewport) updatePageSize() {
	p.pageGeometry = p.pages.withPageSize(p.pageGeometry, p.pages.Page())
}

// turnTo makes page the current page and shows it from its top. If keepPosition is set and the layout shows that page
// together with the current one, every page stays where it is on the screen instead.
func (p *viewport) turnTo(page int, keepPosition bool) {
	g, isAdjacent := p.pages.adjacentGeometry(p.pageGeometry, page)
	if !keepPosition || !isAdjacent {
		g = p.pages.geometryFor(p.pageGeometry, page)
	}

	p.pages.setPage(page)
	p.pageGeometry = g
	p.clampZoomAndOffset()
}

// adaptToLayout updates the geometry after a change of the page layout.
func (p *viewport) adaptToLayout() {
	p.continuous = p.pages.Layout() == Continuous
	if p.continuous && p.fitMode == FitPage {
		p.fitMode = FitWidth
	}
	if p.pages.hasSource() {
		p.scrollToPageTop()
	}
}

// adaptToText widens the visible area of FitText to the text in the small image of a page. It commits the change, if there is one.
func (p *viewport) adaptToText(page int, preview *image.RGBA) {
	if p.fitMode != FitText || !p.pages.measureText(page, preview) {
		return
	}

	top := p.offsetY / max(p.zoom, 0.01)
	p.updatePageSize()
	p.zoom = p.fitZoom(FitText)
	p.offsetY = top * p.zoom
	p.commit(true)
}

// SetLastPage sets the last page that can be shown next to the current one or scrolled to. 0 means no limit.
func (p *viewport) SetLastPage(page int) {
	changed := p.pages.setLastPage(page)
	if changed && p.pages.hasSource() {
		p.updatePageSize()
		p.commit(true)
	}
}

// SetWritingSpace changes the writing space, and keeps the line at the top of the view in place. A rotated view must have none.
func (p *viewport) SetWritingSpace(s WritingSpace) {
	changed := p.pages.setWritingSpace(s)
	if !changed || !p.pages.hasSource() {
		return
	}

	p.updatePageSize()
	if p.valid() && p.zoom > 0 && p.offsetY > 0 && p.fitMode != FitFree {
		p.offsetY *= p.fitZoom(p.fitMode) / p.zoom
	}

	p.commit(true)
}

// SetMargin sets the margin around the page, at 100 % scale. The projector view uses 0.
func (p *viewport) SetMargin(margin float32) {
	p.margin = theme.Scaled(margin)
	p.commit(true)
}

// SetCoveredHeight tells the view how much of its lower end lies under other objects. The page does not move, but the
// user can scroll its last lines above them.
func (p *viewport) SetCoveredHeight(height float32) { p.coveredHeight = height }

// FitMode returns the fit mode.
func (p *viewport) FitMode() FitMode { return p.fitMode }

// SetFitMode sets the fit mode; FitFree keeps the current zoom. Switching to FitWidth or FitText scrolls to the top.
func (p *viewport) SetFitMode(mode FitMode) {
	changed := p.fitMode != mode
	p.fitMode = mode
	if changed && (mode == FitWidth || mode == FitText) {
		p.offsetY = -p.margin
	}
	p.commit(true)
}

// Zoom returns the zoom factor; 1 is the printed size.
func (p *viewport) Zoom() float32 { return p.zoom * 72 / 96 }

// ZoomBy multiplies the zoom by factor around the view's centre, up to 600 %.
func (p *viewport) ZoomBy(factor float32) {
	p.zoomAt(factor, p.viewWidth/2, p.viewHeight/2)
	p.commit(false)
}

// ShowRect zooms and scrolls so that area fills the view's width.
func (p *viewport) ShowRect(area PageRect) {
	p.showRect(p.rotateRect(area))
	p.commit(true)
}

// ScrollTo scrolls to a vertical page offset in points, without zooming. On a rotated page it only makes that offset
// visible.
func (p *viewport) ScrollTo(top float32) {
	if p.pages.pageRotation() != 0 {
		p.ScrollIntoView(PageRect{Y: top, W: 1, H: 1})
		return
	}
	p.offsetY = top * p.zoom
	p.commit(true)
}

// ScrollIntoView scrolls, without zooming, until area is visible. It does nothing if area is already visible.
func (p *viewport) ScrollIntoView(area PageRect) {
	if !p.valid() || p.zoom <= 0 {
		p.rectToScrollIntoView = &area
		return
	}

	area = p.rotateRect(area)
	seen := PageRect{p.offsetX / p.zoom, p.offsetY / p.zoom, p.viewWidth / p.zoom, p.viewHeight / p.zoom}
	if area.X < seen.X || area.X+area.W > seen.X+seen.W {
		p.offsetX = (area.X+area.W/2)*p.zoom - p.viewWidth/2
	}
	if area.Y < seen.Y || area.Y+area.H > seen.Y+seen.H {
		p.offsetY = (area.Y+area.H/2)*p.zoom - p.viewHeight/3
	}

	p.commit(true)
}

func (p *viewport) cancelScrollIntoView() { p.rectToScrollIntoView = nil }

// Viewport returns the current state, for use with RestoreViewport.
func (p *viewport) Viewport() ViewportState {
	if !p.pages.hasSource() || !p.valid() {
		return ViewportState{}
	}

	return ViewportState{
		Page: p.pages.Page(),
		Fit:  p.fitMode,
		Zoom: p.zoom,
		X:    p.offsetX,
		Y:    p.offsetY,
	}
}

// RestoreViewport restores a state that Viewport returned. If the state was saved for a page other than the current
// page, RestoreViewport applies only the fit mode or zoom and scrolls to the top.
func (p *viewport) RestoreViewport(s ViewportState) {
	if s.Page == 0 || !p.pages.hasSource() {
		return
	}

	if s.Width > 0 && p.pageWidth > 0 {
		s.Fit = FitFree
		s.Zoom = min(s.Width/p.pageWidth, maxZoom)
	}

	if s.Zoom > 0 {
		p.fitMode = s.Fit
		p.zoom = s.Zoom
	}

	if s.Page == p.pages.Page() {
		p.offsetX = s.X
		p.offsetY = s.Y
	} else {
		p.scrollToTop()
	}

	p.commit(true)
}

// VisibleRect returns the part of the page that can be seen now.
func (p *viewport) VisibleRect() PageRect {
	w, h := p.unrotatedSize()
	return p.pages.pageRotation().unrotateRect(p.visiblePageRect(), w, h)
}

// ToPageCoordinates converts a view position to page coordinates, in points.
func (p *viewport) ToPageCoordinates(pos fyne.Position) (x, y float32) {
	if p.zoom <= 0 {
		return 0, 0
	}
	w, h := p.unrotatedSize()
	return p.pages.pageRotation().unrotatePoint((pos.X+p.offsetX)/p.zoom, (pos.Y+p.offsetY)/p.zoom, w, h)
}

// ToViewPosition is the inverse of ToPageCoordinates.
func (p *viewport) ToViewPosition(x, y float32) fyne.Position {
	w, h := p.unrotatedSize()
	x, y = p.pages.pageRotation().rotatePoint(x, y, w, h)
	return fyne.NewPos(x*p.zoom-p.offsetX, y*p.zoom-p.offsetY)
}

// viewRect maps a rectangle of the current page to the view, after adding padding, in points, on each side.
func (p *viewport) viewRect(r PageRect, padding float32) (fyne.Position, fyne.Size) {
	r = p.rotateRect(r)
	at := fyne.NewPos((r.X-padding)*p.zoom-p.offsetX, (r.Y-padding)*p.zoom-p.offsetY)
	return at, fyne.NewSize((r.W+2*padding)*p.zoom, (r.H+2*padding)*p.zoom)
}

// rotateRect maps a rectangle of the current page to the rotated page.
func (p *viewport) rotateRect(r PageRect) PageRect {
	w, h := p.unrotatedSize()
	return p.pages.pageRotation().rotateRect(r, w, h)
}

// unrotatedSize returns the current page's size before rotation.
func (p *viewport) unrotatedSize() (w, h float32) {
	if p.pages.pageRotation().swapsAxes() {
		return p.pageHeight, p.pageWidth
	}
	return p.pageWidth, p.pageHeight
}

// pagePlacement returns the geometric fields of the current page's Placement.
func (p *viewport) pagePlacement(scale float32) Placement {
	x, y := p.pageOrigin(scale)
	w, h := p.unrotatedSize()

	return Placement{
		Page:          p.pages.Page(),
		X:             x,
		Y:             y,
		Zoom:          p.zoom,
		W:             w,
		H:             h,
		Rotation:      p.pages.Rotation(),
		HasMargin:     p.noteMarginRatio > 0,
		BlankPages:    int(p.blankPages),
		ViewSize:      p.viewSize(),
		PixelsPerUnit: scale,
	}
}
