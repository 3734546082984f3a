package pageview

import (
	"image"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
)

// PageLayout is the arrangement of pages in a PageView.
type PageLayout int

// Page layouts: a single page; two pages side by side; two pages with the first page alone, like a book cover; and all
// pages stacked at equal width for scrolling.
const (
	OnePage PageLayout = iota
	TwoPages
	TwoPagesCover
	Continuous
)

// isTwoPage reports whether pages are shown side by side.
func (l PageLayout) isTwoPage() bool { return l == TwoPages || l == TwoPagesCover }

const (
	pageGap                = 0.02 // between two pages, as a fraction of the page width
	maxAdjacentPageViews   = 6    // other pages shown at the same time as the current one
	adjacentViewCacheBytes = 24 << 20
)

// AdjacentPageViews returns the views that show the pages beside, above or below the current page. These views receive
// no input events.
func (v *PageView) AdjacentPageViews() []*PageView {
	return slices.DeleteFunc(slices.Clone(v.adjacentViews), func(l *PageView) bool { return l.objects.clip.Hidden })
}

// SetLayout changes the page layout and keeps the current page.
func (v *PageView) SetLayout(l PageLayout) {
	if v.layout == l {
		return
	}

	v.layout = l
	v.closeAdjacentViews() // the new layout needs different adjacent views, or none

	v.geometry.continuous = l == Continuous
	if v.geometry.continuous && v.geometry.fitMode == FitPage {
		v.geometry.fitMode = FitWidth
	}
	if v.source != nil {
		v.geometry = v.geometryFor(v.page)
	}

	v.geometryChanged(true)
}

// Layout returns the page layout.
func (v *PageView) Layout() PageLayout { return v.layout }

// SetLastPage sets the last page that can be shown next to the current one or scrolled to. 0 means no limit.
func (v *PageView) SetLastPage(page int) {
	if v.maxPageNumberToShow == page {
		return
	}
	v.maxPageNumberToShow = page
	if v.source != nil {
		v.geometry = v.withPageSize(v.geometry, v.page)
		v.geometryChanged(true)
	}
}

// lastPage returns the last page that may be shown.
func (v *PageView) lastPage() int {
	n := v.source.Pages()
	if v.maxPageNumberToShow > 0 && v.maxPageNumberToShow < n {
		return max(v.maxPageNumberToShow, v.page)
	}
	return n
}

// facingPagesOf returns the two pages that are shown side by side when page is current. right is 0 for a page shown
// alone.
func (v *PageView) facingPagesOf(page int) (left, right int) {
	left = page
	switch {
	case v.layout == TwoPages && page%2 == 0, v.layout == TwoPagesCover && page%2 == 1 && page > 1:
		left = page - 1
	case v.layout == TwoPagesCover && page == 1:
		return 1, 0
	}

	if left+1 > v.lastPage() {
		return left, 0
	}

	return left, left + 1
}

// facingPage returns the page that is shown beside page, or 0.
func (v *PageView) facingPage(page int) int {
	if !v.layout.isTwoPage() {
		return 0
	}
	left, right := v.facingPagesOf(page)
	if page == left {
		return right
	}
	return left
}

// pageNumberAfterStep returns the page reached by one step forward or back. Two pages shown side by side count as one
// step.
func (v *PageView) pageNumberAfterStep(step int) int {
	if v.source == nil || !v.layout.isTwoPage() {
		return v.page + step
	}

	left, right := v.facingPagesOf(v.page)
	if step < 0 {
		before, _ := v.facingPagesOf(max(left-1, 1))
		if left == 1 {
			return left
		}
		return before
	}

	return max(left, right) + 1
}

// PageNumberAfterStep returns the page reached by one step forward or back. Two pages shown side by side count as one
// step.
func (v *PageView) PageNumberAfterStep(step int) int { return v.pageNumberAfterStep(step) }

// FacingPages returns the first and last of the pages that are currently shown side by side.
func (v *PageView) FacingPages() (first, last int) {
	if v.source == nil || !v.layout.isTwoPage() {
		return v.page, v.page
	}
	first, last = v.facingPagesOf(v.page)
	return first, max(first, last)
}

// geometryFor returns the geometry after turning to page: scrolled to the top, at the current zoom.
func (v *PageView) geometryFor(page int) pageGeometry {
	g := v.withPageSize(v.geometry, page)
	g.scrollToTop()
	return g
}

// withPageSize returns a copy of g that is updated for the given page. It sets the size of that page and how far the
// adjacent pages extend around it.
func (v *PageView) withPageSize(g pageGeometry, page int) pageGeometry {
	g.pageWidth, g.pageHeight = v.pageSize(page)
	g.adjacentPagesWidthLeft = 0
	g.adjacentPagesWidthRight = 0
	g.adjacentPagesHeightAbove = 0
	g.adjacentPagesHeightBelow = 0
	g.noteMarginRatio = v.space.MarginRatio
	g.blankPages = float32(v.space.BlankPages[page])
	g.textHorizontalRange = v.textRanges.forPageSize(g.pageWidth, g.pageHeight)

	switch {
	case v.layout == Continuous:
		c := v.pageOffsets()
		g.adjacentPagesHeightAbove = g.pageWidth * float32(c[page-1])
		g.adjacentPagesHeightBelow = g.pageWidth * float32(c[max(v.lastPage(), page)]-c[page])
	case v.layout.isTwoPage():
		other := v.facingPage(page)
		if other == 0 {
			break
		}

		w, h := v.pageSize(other)
		if other > page {
			g.adjacentPagesWidthRight = pageGap*g.pageWidth + w*(1+g.noteMarginRatio)
		} else {
			g.adjacentPagesWidthLeft = w * (1 + pageGap + g.noteMarginRatio)
		}

		g.adjacentPagesHeightBelow = max(h*float32(1+v.space.BlankPages[other])-g.pageHeight*(1+g.blankPages), 0)
	}

	g.adjacentPagesWidthRight += g.pageWidth * g.noteMarginRatio
	g.adjacentPagesHeightBelow += g.pageHeight * g.blankPages
	return g
}

// pageOffsets returns the vertical position of each page in the continuous layout, assuming that every page has a width
// of 1. Entry n-1 is the top of page n, and entry n is where that page ends.
func (v *PageView) pageOffsets() []float64 {
	if len(v.cachedPageOffsets) == v.source.Pages()+1 {
		return v.cachedPageOffsets
	}

	v.cachedPageOffsets = make([]float64, v.source.Pages()+1)
	for n := 1; n < len(v.cachedPageOffsets); n++ {
		w, h := v.pageSize(n)
		v.cachedPageOffsets[n] = v.cachedPageOffsets[n-1] + float64(h/w)*float64(1+v.space.BlankPages[n]) + pageGap
	}

	return v.cachedPageOffsets
}

// pageSize returns a page's size in points after rotation.
func (v *PageView) pageSize(page int) (w, h float32) {
	w, h = v.source.PageSize(page)
	if v.rotation.swapsAxes() {
		return h, w
	}
	return w, h
}

// adjacentGeometry returns a geometry in which the given page is the current page and every page stays at its present
// screen position. ok is false if the layout does not show the given page together with the current page.
func (v *PageView) adjacentGeometry(page int) (g pageGeometry, ok bool) {
	switch {
	case !v.geometry.valid() || v.geometry.zoom <= 0:
		return g, false
	case v.layout == Continuous:
		g = v.withPageSize(v.geometry, page)
		g.zoom = v.geometry.width() / g.pageWidth
		g.offsetY -= v.geometry.width() * float32(v.pageOffsets()[page-1]-v.pageOffsets()[v.page-1])
		return g, true
	case v.facingPage(v.page) == page && page > 0:
		g = v.withPageSize(v.geometry, page)
		if page > v.page {
			g.offsetX -= (v.geometry.pageWidth * (1 + pageGap + g.noteMarginRatio)) * g.zoom
		} else {
			g.offsetX += v.geometry.adjacentPagesWidthLeft * g.zoom
		}
		return g, true
	}

	return g, false
}

// adjacentPageNumbers returns the pages to show next to the current one: the visible ones first, then those about to
// become visible.
func (v *PageView) adjacentPageNumbers() []int {
	if v.source == nil || !v.geometry.valid() || v.geometry.zoom <= 0 {
		return nil
	}
	if other := v.facingPage(v.page); other > 0 {
		return []int{other}
	}
	if v.layout != Continuous {
		return nil
	}

	var out []int
	c := v.pageOffsets()

	last := v.lastPage()
	top := func(n int) float32 { return v.geometry.width()*float32(c[n-1]-c[v.page-1]) - v.geometry.offsetY }
	down, up := v.page+1, v.page-1
	for before := -1; len(out) != before && len(out) < maxAdjacentPageViews; { // alternate between the sides, so that neither stays blank
		before = len(out)
		if down <= last && top(down) < v.geometry.viewHeight {
			out = append(out, down)
			down = down + 1
		}
		if up >= 1 && top(up+1) > 0 {
			out = append(out, up)
			up = up - 1
		}
	}

	if down <= last {
		out = append(out, down)
	}
	if up >= 1 {
		out = append(out, up)
	}

	return out[:min(len(out), maxAdjacentPageViews)]
}

// placeAdjacentViews gives a view to each page that is shown next to the current page, and positions these views.
func (v *PageView) placeAdjacentViews() {
	if v.parent != nil || !v.objects.built {
		return
	}

	pages := v.adjacentPageNumbers()
	changed := false

	var free []*PageView
	at := map[int]*PageView{}
	for _, l := range v.adjacentViews {
		if slices.Contains(pages, l.page) && !l.objects.clip.Hidden {
			at[l.page] = l
		} else {
			free = append(free, l)
		}
	}

	for _, page := range pages {
		l := at[page]
		if l == nil {
			changed = true
			if len(free) == 0 {
				free = append(free, v.newAdjacentView())
			}
			l = free[0]
			free = free[1:]
		}
		v.placeAdjacentView(l, page)
	}

	for _, l := range free {
		if !l.objects.clip.Hidden {
			changed = true
			l.objects.clip.Hide()
			l.page = 0
			l.fullResolutionRender = renderedPage{}
			l.prefetchedRendersByPage = map[int]renderedPage{}
			l.placeObjects()
		}
	}

	if changed && v.OnAdjacentViewsChanged != nil && !v.isRunningCallback {
		v.isRunningCallback = true
		v.OnAdjacentViewsChanged()
		v.isRunningCallback = false
	}
}

// newAdjacentView creates a view for a page next to the current page. The new view is not a separate widget. Its canvas
// objects are added to v, so that v receives all input events.
func (v *PageView) newAdjacentView() *PageView {
	l := NewPageView()
	l.parent = v
	l.colorMode = v.colorMode
	l.rotation = v.rotation
	l.source = v.source
	l.page = 0

	if v.OnNewAdjacentView != nil {
		v.OnNewAdjacentView(l)
	}

	l.buildObjects()
	l.objects.clip.Hide()
	v.adjacentViews = append(v.adjacentViews, l)
	v.objects.adjacentViews.Add(l.objects.clip)

	return l
}

func (v *PageView) placeAdjacentView(adjacentView *PageView, page int) {
	fresh := adjacentView.page != page || adjacentView.objects.clip.Hidden
	if adjacentView.renderer == nil {
		adjacentView.source = v.source
		adjacentView.startRenderer()
	}

	if fresh {
		adjacentView.page = page
		adjacentView.loadErr = nil
		adjacentView.fullResolutionRender = v.cachedRender(page)
		adjacentView.prefetchedRendersByPage = map[int]renderedPage{}
		adjacentView.previewsByPage = map[int]*image.RGBA{}
		if small := v.previewsByPage[page]; small != nil {
			adjacentView.previewsByPage[page] = small
		}
	}

	adjacentView.geometry, _ = v.adjacentGeometry(page)
	render.Place(adjacentView.objects.clip, 0, 0, v.geometry.viewWidth, v.geometry.viewHeight)
	adjacentView.objects.clip.Hidden = false
	adjacentView.placeObjects()

	if adjacentView.needsRender() {
		adjacentView.scheduleRender(fresh || adjacentView.fullResolutionRender.page != page)
	}
}

// cachedRender returns an existing rendering of page, from prefetching or from another adjacent view.
func (v *PageView) cachedRender(page int) renderedPage {
	if p, ok := v.prefetchedRendersByPage[page]; ok {
		return p
	}
	return v.reusableRendersByPage[page]
}

// saveReusableRenders saves the renderings of the visible pages for reuse when the current page changes.
func (v *PageView) saveReusableRenders() {
	v.reusableRendersByPage = map[int]renderedPage{}
	for _, l := range append(v.AdjacentPageViews(), v) {
		if l.fullResolutionRender.picture() != nil && l.fullResolutionRender.page == l.page {
			v.reusableRendersByPage[l.page] = l.fullResolutionRender
		}
		if s := l.previewsByPage[l.page]; s != nil {
			v.previewsByPage[l.page] = s
		}
	}
}

// needsRender reports whether part of the visible area is not yet rendered at full quality.
func (v *PageView) needsRender() bool {
	return v.source != nil &&
		!(v.fullResolutionRender.covers(v.geometry.newRenderPlan(v.page, v.scale()), v.geometry.visiblePixels(v.scale())) &&
			v.fullResolutionRender.isBestQuality)
}

// scheduleRender requests a new rendering. If immediate is false, the request waits until the user stops moving or
// zooming the page.
func (v *PageView) scheduleRender(immediate bool) {
	if immediate {
		v.requestRender()
		return
	}
	v.requestRenderAfter(renderPause(v.isPinching))
}

// renderPause is how long the view must be unchanged before it is rendered again. Until then the GPU scales what is drawn. A pinch
// waits longer, because a slow device needs more than the usual pause for one of its frames.
func renderPause(isPinching bool) time.Duration {
	if isPinching {
		return 800 * time.Millisecond
	}
	return 120 * time.Millisecond
}

func (v *PageView) requestRenderAfter(pause time.Duration) {
	if v.renderTimer != nil {
		v.renderTimer.Stop()
	}
	v.renderTimer = time.AfterFunc(pause, v.requestRenderAsync)
}

// updateCurrentPageAfterScroll keeps the current page up to date while the user scrolls in the continuous layout. It
// requests a turn to the page that is now at the reading position.
func (v *PageView) updateCurrentPageAfterScroll() {
	if v.layout != Continuous || v.source == nil || !v.geometry.valid() || v.OnPageTurn == nil {
		return
	}

	c := v.pageOffsets()
	last := v.lastPage()
	line := float64(v.geometry.offsetY+0.4*v.geometry.viewHeight)/float64(v.geometry.width()) + c[v.page-1]
	page := v.page
	for page < last && c[page] <= line {
		page++
	}

	for page > 1 && c[page-1] > line {
		page--
	}

	if page != v.page && page != v.lastScrolledToPage {
		v.lastScrolledToPage = page
		v.OnPageTurn(page)
	}
}

// adjacentPageNumberAt returns the number of the adjacent page that is shown at position pos of the view, or 0 if there
// is none.
func (v *PageView) adjacentPageNumberAt(pos fyne.Position) int {
	within := func(g pageGeometry) bool {
		return pos.X >= -g.offsetX && pos.Y >= -g.offsetY &&
			pos.X < -g.offsetX+g.width()*(1+g.noteMarginRatio) && pos.Y < -g.offsetY+g.height()*(1+g.blankPages)
	}
	if v.source == nil || within(v.geometry) {
		return 0
	}

	for _, l := range v.AdjacentPageViews() {
		if within(l.geometry) {
			return l.page
		}
	}

	return 0
}

// closeAdjacentViews stops the adjacent views' background work and frees their images. They can be reused.
func (v *PageView) closeAdjacentViews() {
	for _, l := range v.adjacentViews {
		l.release()
		l.wholePageRender = renderedPage{}
		l.source = nil
		l.fullResolutionRender = renderedPage{}
		l.page = 0
		l.prefetchedRendersByPage = nil
		l.previewsByPage = nil
		l.objects.clip.Hide()
		l.placeObjects()
	}
}

// newAdjacentViewLayer creates the container for the adjacent views' canvas objects.
func newAdjacentViewLayer() *fyne.Container { return container.NewWithoutLayout() }
