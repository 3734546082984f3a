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
	pageGap           = 0.02 // between two pages, as a fraction of the page width
	maxSubviews       = 6    // other pages shown at the same time as the current one
	subviewCacheBytes = 24 << 20
)

// Subviews returns the views of the other pages shown next to the current one. They receive no input.
func (v *PageView) Subviews() []*PageView {
	return slices.DeleteFunc(slices.Clone(v.subviews), func(l *PageView) bool { return l.parts.clip.Hidden })
}

// SetLayout changes the page layout and keeps the current page.
func (v *PageView) SetLayout(l PageLayout) {
	if v.layout == l {
		return
	}
	v.layout = l
	v.closeSubviews() // the new layout needs different subviews, or none
	v.geo.continuous = l == Continuous
	if v.geo.continuous && v.geo.fit == FitPage {
		v.geo.fit = FitWidth
	}
	if v.source != nil {
		v.geo = v.geometryFor(v.page)
	}
	v.geometryChanged(true)
}

// Layout returns the page layout.
func (v *PageView) Layout() PageLayout { return v.layout }

// SetLastPage sets the last page that can be shown next to the current one or scrolled to. 0 means no limit.
func (v *PageView) SetLastPage(page int) {
	if v.last == page {
		return
	}
	v.last = page
	if v.source != nil {
		v.geo = v.withPageSize(v.geo, v.page)
		v.geometryChanged(true)
	}
}

// lastPage returns the last page that may be shown.
func (v *PageView) lastPage() int {
	n := v.source.Pages()
	if v.last > 0 && v.last < n {
		return max(v.last, v.page)
	}
	return n
}

// pair returns the two-page spread that contains page; right is 0 for a page shown alone.
func (v *PageView) pair(page int) (left, right int) {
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

// partner returns the other page of the spread, or 0.
func (v *PageView) partner(page int) int {
	if !v.layout.isTwoPage() {
		return 0
	}
	left, right := v.pair(page)
	if page == left {
		return right
	}
	return left
}

// pageAfter returns the page reached by one step forward or back. A spread counts as one step.
func (v *PageView) pageAfter(step int) int {
	if v.source == nil || !v.layout.isTwoPage() {
		return v.page + step
	}
	left, right := v.pair(v.page)
	if step < 0 {
		before, _ := v.pair(max(left-1, 1))
		if left == 1 {
			return left
		}
		return before
	}
	return max(left, right) + 1
}

// PageAfter returns the page reached by one step forward or back. A spread counts as one step.
func (v *PageView) PageAfter(step int) int { return v.pageAfter(step) }

// Spread returns the first and last page of the current spread.
func (v *PageView) Spread() (first, last int) {
	if v.source == nil || !v.layout.isTwoPage() {
		return v.page, v.page
	}
	first, last = v.pair(v.page)
	return first, max(first, last)
}

// geometryFor returns the geometry after turning to page: scrolled to the top, at the current zoom.
func (v *PageView) geometryFor(page int) pageGeometry {
	g := v.withPageSize(v.geo, page)
	g.scrollToTop()
	return g
}

// withPageSize returns g with the size of page and the extent of its adjacent pages.
func (v *PageView) withPageSize(g pageGeometry, page int) pageGeometry {
	g.pageW, g.pageH = v.pageSize(page)
	g.left, g.right, g.above, g.below = 0, 0, 0, 0
	g.text = v.spans.of(g.pageW, g.pageH)
	switch {
	case v.layout == Continuous:
		c := v.pageOffsets()
		g.above = g.pageW * float32(c[page-1])
		g.below = g.pageW * float32(c[max(v.lastPage(), page)]-c[page])
	case v.layout.isTwoPage():
		other := v.partner(page)
		if other == 0 {
			break
		}
		w, h := v.pageSize(other)
		gap := pageGap * g.pageW
		if other > page {
			g.right = gap + w
		} else {
			gap = pageGap * w
			g.left = gap + w
		}
		g.below = max(h-g.pageH, 0)
	}
	return g
}

// pageOffsets returns the vertical page offsets in the continuous layout, for a page width of 1. Page n lies between
// entries n-1 and n.
func (v *PageView) pageOffsets() []float64 {
	if len(v.offsets) == v.source.Pages()+1 {
		return v.offsets
	}
	v.offsets = make([]float64, v.source.Pages()+1)
	for n := 1; n < len(v.offsets); n++ {
		w, h := v.pageSize(n)
		v.offsets[n] = v.offsets[n-1] + float64(h/w) + pageGap
	}
	return v.offsets
}

// pageSize returns a page's size in points after rotation.
func (v *PageView) pageSize(page int) (w, h float32) {
	w, h = v.source.PageSize(page)
	if v.rotation.swapsAxes() {
		return h, w
	}
	return w, h
}

// adjacentGeometry returns the geometry that makes page current without moving anything on screen. ok is false if page
// is not laid out together with the current page.
func (v *PageView) adjacentGeometry(page int) (g pageGeometry, ok bool) {
	switch {
	case !v.geo.valid() || v.geo.zoom <= 0:
		return g, false
	case v.layout == Continuous:
		g = v.withPageSize(v.geo, page)
		g.zoom = v.geo.width() / g.pageW
		g.y -= v.geo.width() * float32(v.pageOffsets()[page-1]-v.pageOffsets()[v.page-1])
		return g, true
	case v.partner(v.page) == page && page > 0:
		g = v.withPageSize(v.geo, page)
		if page > v.page {
			g.x -= (v.geo.pageW * (1 + pageGap)) * g.zoom
		} else {
			g.x += v.geo.left * g.zoom
		}
		return g, true
	}
	return g, false
}

// subviewPages returns the pages to show next to the current one: the visible ones first, then those about to become
// visible.
func (v *PageView) subviewPages() []int {
	if v.source == nil || !v.geo.valid() || v.geo.zoom <= 0 {
		return nil
	}
	if other := v.partner(v.page); other > 0 {
		return []int{other}
	}
	if v.layout != Continuous {
		return nil
	}
	var out []int
	c, last := v.pageOffsets(), v.lastPage()
	top := func(n int) float32 { return v.geo.width()*float32(c[n-1]-c[v.page-1]) - v.geo.y }
	down, up := v.page+1, v.page-1
	for before := -1; len(out) != before && len(out) < maxSubviews; { // alternate between the sides, so that neither stays blank
		before = len(out)
		if down <= last && top(down) < v.geo.viewH {
			out, down = append(out, down), down+1
		}
		if up >= 1 && top(up+1) > 0 {
			out, up = append(out, up), up-1
		}
	}
	if down <= last {
		out = append(out, down)
	}
	if up >= 1 {
		out = append(out, up)
	}
	return out[:min(len(out), maxSubviews)]
}

// placeSubviews assigns and positions the subviews for the other pages.
func (v *PageView) placeSubviews() {
	if v.host != nil || !v.parts.built {
		return
	}
	pages := v.subviewPages()
	changed := false
	var free []*PageView
	at := map[int]*PageView{}
	for _, l := range v.subviews {
		if slices.Contains(pages, l.page) && !l.parts.clip.Hidden {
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
				free = append(free, v.newSubview())
			}
			l, free = free[0], free[1:]
		}
		v.placeSubview(l, page)
	}
	for _, l := range free {
		if !l.parts.clip.Hidden {
			changed = true
			l.parts.clip.Hide()
			l.page = 0
			l.placeObjects()
		}
	}
	if changed && v.OnSubviewsChanged != nil && !v.notifying {
		v.notifying = true
		v.OnSubviewsChanged()
		v.notifying = false
	}
}

// newSubview creates a view for another page. Its canvas objects are added to the host rather than as a separate
// widget, so that the host receives all events.
func (v *PageView) newSubview() *PageView {
	l := NewPageView()
	l.host, l.colorMode, l.rotation, l.source = v, v.colorMode, v.rotation, v.source
	l.page = 0
	if v.OnNewSubview != nil {
		v.OnNewSubview(l)
	}
	l.buildObjects()
	l.parts.clip.Hide()
	v.subviews = append(v.subviews, l)
	v.parts.subviews.Add(l.parts.clip)
	return l
}

func (v *PageView) placeSubview(l *PageView, page int) {
	fresh := l.page != page || l.parts.clip.Hidden
	if l.renderer == nil {
		l.source = v.source
		l.startRenderer()
	}
	if fresh {
		l.page, l.failed, l.sharp = page, nil, v.cachedRender(page)
		l.prefetched, l.previews = map[int]renderedPage{}, map[int]*image.RGBA{}
		if small := v.previews[page]; small != nil {
			l.previews[page] = small
		}
	}
	l.geo, _ = v.adjacentGeometry(page)
	render.Place(l.parts.clip, 0, 0, v.geo.viewW, v.geo.viewH)
	l.parts.clip.Hidden = false
	l.placeObjects()
	if l.needsRender() {
		l.scheduleRender(fresh || l.sharp.page != page)
	}
}

// cachedRender returns an existing rendering of page, from prefetching or from another subview.
func (v *PageView) cachedRender(page int) renderedPage {
	if p, ok := v.prefetched[page]; ok {
		return p
	}
	return v.handover[page]
}

// saveHandover saves the renderings of the visible pages for reuse when the current page changes.
func (v *PageView) saveHandover() {
	v.handover = map[int]renderedPage{}
	for _, l := range append(v.Subviews(), v) {
		if l.sharp.img != nil && l.sharp.page == l.page {
			v.handover[l.page] = l.sharp
		}
		if s := l.previews[l.page]; s != nil {
			v.previews[l.page] = s
		}
	}
}

// needsRender reports whether part of the visible area is not yet rendered at full quality.
func (v *PageView) needsRender() bool {
	return v.source != nil && !(v.sharp.covers(v.geo.plan(v.page, v.scale()), v.geo.visiblePixels(v.scale())) && v.sharp.final)
}

// scheduleRender requests rendering immediately, or once the user pauses.
func (v *PageView) scheduleRender(now bool) {
	if now {
		v.requestRender()
		return
	}
	const pause = 120 * time.Millisecond
	if v.renderTimer != nil {
		v.renderTimer.Stop()
	}
	v.renderTimer = time.AfterFunc(pause, v.requestRenderAsync)
}

// trackScrolledPage requests the page at the reading position while the user scrolls the continuous layout.
func (v *PageView) trackScrolledPage() {
	if v.layout != Continuous || v.source == nil || !v.geo.valid() || v.OnTurn == nil {
		return
	}
	c, last := v.pageOffsets(), v.lastPage()
	line := float64(v.geo.y+0.4*v.geo.viewH)/float64(v.geo.width()) + c[v.page-1]
	page := v.page
	for page < last && c[page] <= line {
		page++
	}
	for page > 1 && c[page-1] > line {
		page--
	}
	if page != v.page && page != v.scrolledPage {
		v.scrolledPage = page
		v.OnTurn(page)
	}
}

// subviewPageAt returns the page of the subview at a view position, or 0.
func (v *PageView) subviewPageAt(at fyne.Position) int {
	within := func(g pageGeometry) bool {
		return at.X >= -g.x && at.Y >= -g.y && at.X < -g.x+g.width() && at.Y < -g.y+g.height()
	}
	if v.source == nil || within(v.geo) {
		return 0
	}
	for _, l := range v.Subviews() {
		if within(l.geo) {
			return l.page
		}
	}
	return 0
}

// closeSubviews stops the subviews' background work and frees their images. The subviews can be reused.
func (v *PageView) closeSubviews() {
	for _, l := range v.subviews {
		l.release()
		l.source, l.sharp, l.page, l.prefetched, l.previews = nil, renderedPage{}, 0, nil, nil
		l.parts.clip.Hide()
		l.placeObjects()
	}
}

// newSubviewLayer creates the container for the subviews' canvas objects.
func newSubviewLayer() *fyne.Container { return container.NewWithoutLayout() }
