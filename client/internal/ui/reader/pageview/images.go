package pageview

import "image"

// pageImages keeps the rendered images of the current page and its neighbours.
type pageImages struct {
	fullResolutionRender    renderedPage         // rendering of the current page; empty until it is ready
	wholePageRender         renderedPage         // last bitmap of the whole current page, stretched while zooming
	prefetchedRendersByPage map[int]renderedPage // neighbouring pages, best quality only
	previewsByPage          map[int]*image.RGBA  // small images of the current page and its neighbours
	reusableRendersByPage   map[int]renderedPage // the visible pages, only during a page turn
}

func newPageImages() pageImages {
	return pageImages{prefetchedRendersByPage: map[int]renderedPage{}, previewsByPage: map[int]*image.RGBA{}}
}

// isNear reports whether page is the current page or one of its neighbours.
func isNear(page, current int) bool { return page >= current-1 && page <= current+1 }

func (m *pageImages) current() renderedPage     { return m.fullResolutionRender }
func (m *pageImages) setCurrent(r renderedPage) { m.fullResolutionRender = r }

func (m *pageImages) preview(page int) *image.RGBA         { return m.previewsByPage[page] }
func (m *pageImages) setPreview(page int, img *image.RGBA) { m.previewsByPage[page] = img }

// addPrefetched keeps the rendering of a neighbouring page, unless its quality is too low.
func (m *pageImages) addPrefetched(r renderedPage) {
	if r.isBestQuality || r.sourceWidth >= ImageWidthLarge {
		m.prefetchedRendersByPage[r.page] = r
	}
}

// isPrefetched reports whether a region of a neighbouring page is rendered at the size of plan.
func (m *pageImages) isPrefetched(page int, plan renderPlan, region image.Rectangle) bool {
	r, ok := m.prefetchedRendersByPage[page]
	return ok && r.covers(plan, region)
}

// hasRenderOf reports whether the current rendering belongs to page.
func (m *pageImages) hasRenderOf(page int) bool { return m.fullResolutionRender.page == page }

// updateWholePage remembers the current rendering if it is a bitmap of all of page, and forgets that of any other page.
func (m *pageImages) updateWholePage(page int) {
	if r := m.fullResolutionRender; r.bitmap != nil && r.region.Size() == r.size() {
		m.wholePageRender = r
	}
	if m.wholePageRender.page != page {
		m.wholePageRender = renderedPage{}
	}
}

// wholePagePicture returns the last bitmap of the whole current page, or nil.
func (m *pageImages) wholePagePicture() image.Image { return m.wholePageRender.picture() }

// previewPicture returns the best image of the whole current page to stretch, or nil.
func (m *pageImages) previewPicture(page int) image.Image {
	switch r := m.fullResolutionRender; {
	case m.wholePageRender.bitmap != nil:
		return m.wholePageRender.bitmap
	case m.previewsByPage[page] != nil:
		return m.previewsByPage[page]
	case r.page == page && r.region.Size() == r.size():
		return r.picture()
	}

	return nil
}

// beginTurn saves the rendering of the page that is being left. Follow it with saveForReuse for each visible page, then
// turnTo, and call endTurn when the adjacent views have taken their images.
func (m *pageImages) beginTurn(page int) {
	if m.fullResolutionRender.isBestQuality && m.hasRenderOf(page) {
		m.prefetchedRendersByPage[page] = m.fullResolutionRender
	}
	m.reusableRendersByPage = map[int]renderedPage{}
}

// saveForReuse saves the images that a view has of its page, because another view may show that page after the turn.
func (m *pageImages) saveForReuse(from *pageImages, page int) {
	if from.fullResolutionRender.picture() != nil && from.hasRenderOf(page) {
		m.reusableRendersByPage[page] = from.fullResolutionRender
	}
	if small := from.previewsByPage[page]; small != nil {
		m.previewsByPage[page] = small
	}
}

// turnTo makes page the current page, and drops the images of pages that are not adjacent to it.
func (m *pageImages) turnTo(page int) {
	m.fullResolutionRender = m.cachedRender(page)

	for n := range m.prefetchedRendersByPage {
		if !isNear(n, page) {
			delete(m.prefetchedRendersByPage, n)
		}
	}

	for n := range m.previewsByPage {
		if !isNear(n, page) {
			delete(m.previewsByPage, n)
		}
	}
}

func (m *pageImages) endTurn() { m.reusableRendersByPage = nil }

// copyPage makes page the current page, with only the images that another view has of it.
func (m *pageImages) copyPage(from *pageImages, page int) {
	m.fullResolutionRender = from.cachedRender(page)
	clear(m.prefetchedRendersByPage)
	clear(m.previewsByPage)
	if small := from.previewsByPage[page]; small != nil {
		m.previewsByPage[page] = small
	}
}

// cachedRender returns an existing rendering of page, from prefetching or from another adjacent view.
func (m *pageImages) cachedRender(page int) renderedPage {
	if p, ok := m.prefetchedRendersByPage[page]; ok {
		return p
	}
	return m.reusableRendersByPage[page]
}

// dropRenders drops everything but the previews.
func (m *pageImages) dropRenders() {
	m.fullResolutionRender = renderedPage{}
	m.wholePageRender = renderedPage{}
	m.reusableRendersByPage = nil
	clear(m.prefetchedRendersByPage)
}

func (m *pageImages) dropAll() {
	m.dropRenders()
	clear(m.previewsByPage)
}

// markBitmaps adds the bitmaps that can still be shown to used.
func (m *pageImages) markBitmaps(used map[image.Image]bool) {
	used[m.fullResolutionRender.bitmap] = true
	used[m.wholePageRender.bitmap] = true
	for _, r := range m.prefetchedRendersByPage {
		used[r.bitmap] = true
	}
}
