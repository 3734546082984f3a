package pageview

import (
	"image"
	"maps"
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
	pageGap              = 0.02 // between two pages, as a fraction of the page width
	maxAdjacentPageViews = 6    // other pages shown at the same time as the current one
)

// pageArrangement computes where the pages of a document lie relative to the current page.
type pageArrangement struct {
	source              Source
	page                int
	layout              PageLayout
	rotation            rotation
	space               WritingSpace
	maxPageNumberToShow int // last page to show, 0 for no limit

	cachedPageOffsets []float64
	textRanges        textRangesByPageSize
}

func newPageArrangement() pageArrangement { return pageArrangement{page: 1} }

func (a *pageArrangement) setSource(source Source) { a.source = source }
func (a *pageArrangement) currentSource() Source   { return a.source }
func (a *pageArrangement) hasSource() bool         { return a.source != nil }

// clearMeasurements forgets what was computed from the pages' sizes and images.
func (a *pageArrangement) clearMeasurements() {
	a.cachedPageOffsets = nil
	a.textRanges = nil
}

// Page returns the current page number, starting at 1.
func (a *pageArrangement) Page() int { return a.page }

func (a *pageArrangement) setPage(page int) { a.page = page }

// Pages returns the document's page count, or 0 if there is no document.
func (a *pageArrangement) Pages() int {
	if a.source == nil {
		return 0
	}
	return a.source.Pages()
}

func (a *pageArrangement) hasPage(page int) bool { return page >= 1 && page <= a.Pages() }

func (a *pageArrangement) clampPage(page int) int { return min(max(page, 1), a.source.Pages()) }

// Layout returns the page layout.
func (a *pageArrangement) Layout() PageLayout { return a.layout }

func (a *pageArrangement) setLayout(l PageLayout) { a.layout = l }

// Rotation returns the rotation in clockwise quarter turns.
func (a *pageArrangement) Rotation() int { return int(a.rotation) }

func (a *pageArrangement) pageRotation() rotation   { return a.rotation }
func (a *pageArrangement) setRotation(rot rotation) { a.rotation = rot }

// setWritingSpace sets the writing space and reports whether it has changed.
func (a *pageArrangement) setWritingSpace(s WritingSpace) bool {
	if s.MarginRatio == a.space.MarginRatio && maps.Equal(s.BlankPages, a.space.BlankPages) {
		return false
	}

	a.space = s
	a.cachedPageOffsets = nil
	return true
}

// setLastPage sets the last page that may be shown, 0 for no limit, and reports whether it has changed.
func (a *pageArrangement) setLastPage(page int) bool {
	changed := a.maxPageNumberToShow != page
	a.maxPageNumberToShow = page
	return changed
}

// lastPage returns the last page that may be shown.
func (a *pageArrangement) lastPage() int {
	n := a.source.Pages()
	if a.maxPageNumberToShow > 0 && a.maxPageNumberToShow < n {
		return max(a.maxPageNumberToShow, a.page)
	}
	return n
}

// facingPagesOf returns the two pages that are shown side by side when page is current. right is 0 for a page shown
// alone.
func (a *pageArrangement) facingPagesOf(page int) (left, right int) {
	left = page
	switch {
	case a.layout == TwoPages && page%2 == 0, a.layout == TwoPagesCover && page%2 == 1 && page > 1:
		left = page - 1
	case a.layout == TwoPagesCover && page == 1:
		return 1, 0
	}

	if left+1 > a.lastPage() {
		return left, 0
	}

	return left, left + 1
}

// facingPage returns the page that is shown beside page, or 0.
func (a *pageArrangement) facingPage(page int) int {
	if !a.layout.isTwoPage() {
		return 0
	}
	left, right := a.facingPagesOf(page)
	if page == left {
		return right
	}
	return left
}

// PageNumberAfterStep returns the page reached by one step forward or back. Two pages shown side by side count as one
// step.
func (a *pageArrangement) PageNumberAfterStep(step int) int {
	if a.source == nil || !a.layout.isTwoPage() {
		return a.page + step
	}

	left, right := a.facingPagesOf(a.page)
	if step < 0 {
		before, _ := a.facingPagesOf(max(left-1, 1))
		if left == 1 {
			return left
		}
		return before
	}

	return max(left, right) + 1
}

// FacingPages returns the first and last of the pages that are currently shown side by side.
func (a *pageArrangement) FacingPages() (first, last int) {
	if a.source == nil || !a.layout.isTwoPage() {
		return a.page, a.page
	}
	first, last = a.facingPagesOf(a.page)
	return first, max(first, last)
}

// geometryFor returns g after turning to page: scrolled to the top, at the current zoom.
func (a *pageArrangement) geometryFor(g pageGeometry, page int) pageGeometry {
	g = a.withPageSize(g, page)
	g.scrollToTop()
	return g
}

// withPageSize returns a copy of g that is updated for the given page. It sets the size of that page and how far the
// adjacent pages extend around it.
func (a *pageArrangement) withPageSize(g pageGeometry, page int) pageGeometry {
	g.pageWidth, g.pageHeight = a.pageSize(page)
	g.adjacentPagesWidthLeft = 0
	g.adjacentPagesWidthRight = 0
	g.adjacentPagesHeightAbove = 0
	g.adjacentPagesHeightBelow = 0
	g.noteMarginRatio = a.space.MarginRatio
	g.blankPages = float32(a.space.BlankPages[page])
	g.textHorizontalRange = a.textRanges.forPageSize(g.pageWidth, g.pageHeight)

	switch {
	case a.layout == Continuous:
		c := a.pageOffsets()
		g.adjacentPagesHeightAbove = g.pageWidth * float32(c[page-1])
		g.adjacentPagesHeightBelow = g.pageWidth * float32(c[max(a.lastPage(), page)]-c[page])
	case a.layout.isTwoPage():
		other := a.facingPage(page)
		if other == 0 {
			break
		}

		w, h := a.pageSize(other)
		if other > page {
			g.adjacentPagesWidthRight = pageGap*g.pageWidth + w*(1+g.noteMarginRatio)
		} else {
			g.adjacentPagesWidthLeft = w * (1 + pageGap + g.noteMarginRatio)
		}

		g.adjacentPagesHeightBelow = max(h*float32(1+a.space.BlankPages[other])-g.pageHeight*(1+g.blankPages), 0)
	}

	g.adjacentPagesWidthRight += g.pageWidth * g.noteMarginRatio
	g.adjacentPagesHeightBelow += g.pageHeight * g.blankPages
	return g
}

// pageOffsets returns the vertical position of each page in the continuous layout, assuming that every page has a width
// of 1. Entry n-1 is the top of page n, and entry n is where that page ends.
func (a *pageArrangement) pageOffsets() []float64 {
	if len(a.cachedPageOffsets) == a.source.Pages()+1 {
		return a.cachedPageOffsets
	}

	a.cachedPageOffsets = make([]float64, a.source.Pages()+1)
	for n := 1; n < len(a.cachedPageOffsets); n++ {
		w, h := a.pageSize(n)
		a.cachedPageOffsets[n] = a.cachedPageOffsets[n-1] + float64(h/w)*float64(1+a.space.BlankPages[n]) + pageGap
	}

	return a.cachedPageOffsets
}

// pageSize returns a page's size in points after rotation.
func (a *pageArrangement) pageSize(page int) (w, h float32) {
	w, h = a.source.PageSize(page)
	if a.rotation.swapsAxes() {
		return h, w
	}
	return w, h
}

// adjacentGeometry returns a geometry in which the given page is the current page and every page stays at its present
// screen position. ok is false if the layout does not show the given page together with the current page.
func (a *pageArrangement) adjacentGeometry(current pageGeometry, page int) (g pageGeometry, ok bool) {
	switch {
	case !current.valid() || current.zoom <= 0:
		return g, false
	case a.layout == Continuous:
		g = a.withPageSize(current, page)
		g.zoom = current.width() / g.pageWidth
		g.offsetY -= current.width() * float32(a.pageOffsets()[page-1]-a.pageOffsets()[a.page-1])
		return g, true
	case a.facingPage(a.page) == page && page > 0:
		g = a.withPageSize(current, page)
		if page > a.page {
			g.offsetX -= (current.pageWidth * (1 + pageGap + g.noteMarginRatio)) * g.zoom
		} else {
			g.offsetX += current.adjacentPagesWidthLeft * g.zoom
		}
		return g, true
	}

	return g, false
}

// adjacentPageNumbers returns the pages to show next to the current one: the visible ones first, then those about to
// become visible.
func (a *pageArrangement) adjacentPageNumbers(g pageGeometry) []int {
	if a.source == nil || !g.valid() || g.zoom <= 0 {
		return nil
	}
	if other := a.facingPage(a.page); other > 0 {
		return []int{other}
	}
	if a.layout != Continuous {
		return nil
	}

	var out []int
	c := a.pageOffsets()

	last := a.lastPage()
	top := func(n int) float32 { return g.width()*float32(c[n-1]-c[a.page-1]) - g.offsetY }
	down := a.page + 1
	up := a.page - 1
	for before := -1; len(out) != before && len(out) < maxAdjacentPageViews; { // alternate between the sides, so that neither stays blank
		before = len(out)
		if down <= last && top(down) < g.viewHeight {
			out = append(out, down)
			down++
		}
		if up >= 1 && top(up+1) > 0 {
			out = append(out, up)
			up--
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

// pageAtReadingPosition returns the page of the continuous layout that is a little above the middle of the view.
func (a *pageArrangement) pageAtReadingPosition(g pageGeometry) int {
	c := a.pageOffsets()
	last := a.lastPage()
	line := float64(g.offsetY+0.4*g.viewHeight)/float64(g.width()) + c[a.page-1]

	page := a.page
	for page < last && c[page] <= line {
		page++
	}

	for page > 1 && c[page-1] > line {
		page--
	}

	return page
}

// measureText measures the text extent of a page from its small image. It reports whether that has widened the range for
// pages of this size.
func (a *pageArrangement) measureText(page int, preview *image.RGBA) bool {
	if !a.hasPage(page) {
		return false
	}

	w, h := a.pageSize(page)
	found := findNonBlankRange(preview, w)

	before := a.textRanges.forPageSize(w, h)
	if found.to <= found.from || (found.from >= before.from && found.to <= before.to) {
		return false
	}
	if before.to > before.from {
		found = horizontalRange{min(found.from, before.from), max(found.to, before.to)}
	}
	if a.textRanges == nil {
		a.textRanges = textRangesByPageSize{}
	}

	a.textRanges[[2]float32{w, h}] = found
	return true
}
