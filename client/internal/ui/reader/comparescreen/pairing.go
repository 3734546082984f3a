package comparescreen

import (
	"slices"
)

// pagePair holds the two page numbers shown side by side in a comparison. 0 means that the version has no matching
// page.
type pagePair struct{ olderPage, newerPage int }

// pairByContent pairs the pages that have the same text. pageMapping maps each page of the older version to a page of
// the newer one, or to 0 if it was removed. Removed pages are paired with their replacements. Every page of both
// versions appears in the result.
func pairByContent(pageMapping []int, newerPageCount int) []pagePair {
	first := make([]int, newerPageCount+1) // indexed by newer page
	for i, to := range slices.Backward(pageMapping) {
		if to >= 1 && to <= newerPageCount {
			first[to] = i + 1
		}
	}

	behind := map[int][]pagePair{}
	at := 0 // removed and merged pages, keyed by the preceding older page
	for i, to := range pageMapping {
		if to >= 1 && to <= newerPageCount && first[to] == i+1 {
			at = i + 1
			continue
		}
		behind[at] = append(behind[at], pagePair{i + 1, min(to, newerPageCount)})
	}

	rows := behind[0]
	for n := 1; n <= newerPageCount; n++ {
		rows = append(rows, pagePair{first[n], n})
		if first[n] > 0 {
			rows = append(rows, behind[first[n]]...)
		}
	}

	return pairRemovedWithAddedPages(rows)
}

// pairRemovedWithAddedPages shows replaced pages side by side. Where pages removed from the older version are followed
// by pages added in the newer version, it combines them into pairs.
func pairRemovedWithAddedPages(rows []pagePair) (out []pagePair) {
	free := 0 // index of the first row that still lacks a newer page
	for _, p := range rows {
		if p.olderPage == 0 && free < len(out) {
			out[free].newerPage = p.newerPage
			free++
			continue
		}
		out = append(out, p)
		if p.newerPage > 0 {
			free = len(out)
		}
	}

	return out
}

// pairByOffset pairs page n of the newer version with page n+shift of the older one.
func pairByOffset(olderPageCount, newerPageCount, shift int) []pagePair {
	out := []pagePair{}
	for n := min(1, 1-shift); n <= max(newerPageCount, olderPageCount-shift); n++ {
		p := pagePair{n + shift, n}
		if p.olderPage > olderPageCount {
			p.olderPage = 0
		}
		if p.newerPage > newerPageCount {
			p.newerPage = 0
		}
		out = append(out, pagePair{max(p.olderPage, 0), max(p.newerPage, 0)})
	}

	return out
}

// recomputePagePairs recomputes which pages of the two versions are shown together, and keeps the current pages on
// screen. Pages are paired by matching text, unless the user has set a page offset by hand.
func (c *comparePage) recomputePagePairs() {
	was := c.currentPair()
	rows := pairByOffset(c.older.PageCount, c.newer.PageCount, c.manualPageOffset)
	if !c.pairsPagesByOffset {
		pages, known := c.env.Reader.PageMapping(c.meetingID, c.item, c.documentID, c.older.Number, c.newer.Number)
		if known && len(pages) == c.older.PageCount {
			rows = pairByContent(pages, c.newer.PageCount)
		}
	}

	if !slices.Equal(rows, c.pagePairs) {
		c.pagePairs = rows
		c.currentPairIndex = c.indexOfPair(was)
	}
}

// indexOfPair returns the index of the page pair that contains p.newerPage. If there is none, it returns the index of
// the pair that contains p.olderPage, or else 0.
func (c *comparePage) indexOfPair(p pagePair) int {
	at := slices.IndexFunc(c.pagePairs, func(r pagePair) bool { return r.newerPage == p.newerPage && p.newerPage > 0 })
	if at < 0 {
		at = slices.IndexFunc(c.pagePairs, func(r pagePair) bool { return r.olderPage == p.olderPage && p.olderPage > 0 })
	}
	return max(at, 0)
}

func (c *comparePage) currentPair() pagePair {
	if c.currentPairIndex >= len(c.pagePairs) {
		return pagePair{}
	}
	return c.pagePairs[c.currentPairIndex]
}

// currentPairWithNearestPages returns the pair of pages that is on screen. If one version has no page in this pair, the
// result uses that version's last page before the pair.
func (c *comparePage) currentPairWithNearestPages() pagePair {
	p := c.currentPair()
	for i := c.currentPairIndex; i >= 0 && i < len(c.pagePairs); i-- {
		if p.olderPage != 0 && p.newerPage != 0 {
			break
		}
		if p.olderPage == 0 {
			p.olderPage = c.pagePairs[i].olderPage
		}
		if p.newerPage == 0 {
			p.newerPage = c.pagePairs[i].newerPage
		}
	}

	return p
}

// turnPages moves forward or backward by the given number of pairs.
func (c *comparePage) turnPages(delta int) { c.showPairAtIndex(c.currentPairIndex + delta) }

func (c *comparePage) showPairAtIndex(rowIndex int) {
	rowIndex = max(min(rowIndex, len(c.pagePairs)-1), 0)
	var err error
	if rowIndex > c.currentPairIndex {
		err = c.views[1].CheckReadingAhead(c.pagePairs[rowIndex].newerPage)
	}
	if err == nil {
		c.currentPairIndex = rowIndex
	}

	c.env.Shell.ShowCommandResult(err)
}

// shiftOlderVersionPages offsets the pages of the older version by delta, relative to the newer version. From then on,
// pages are paired by this offset and not by matching text.
func (c *comparePage) shiftOlderVersionPages(delta int) {
	p := c.currentPairWithNearestPages()
	if to := p.olderPage + delta; to >= 1 && to <= c.older.PageCount {
		c.pairsPagesByOffset = true
		c.manualPageOffset = to - p.newerPage
		c.recomputePagePairs()
		c.currentPairIndex = c.indexOfPair(pagePair{to, p.newerPage})
		c.env.Shell.Redraw()
	}
}
