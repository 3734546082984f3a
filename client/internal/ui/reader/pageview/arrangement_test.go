package pageview

import (
	"slices"
	"testing"
)

// newTestArrangement returns an arrangement of ten pages of 600 x 800 points.
func newTestArrangement(layout PageLayout, page int) *pageArrangement {
	a := newPageArrangement()
	a.setSource(&gradientSource{pages: 10, w: 600, h: 800})
	a.setLayout(layout)
	a.setPage(page)
	return &a
}

func TestArrangementPairsPages(t *testing.T) {
	for _, c := range []struct {
		layout         PageLayout
		page, lastPage int
		want           [4]int // the facing pages, then one step back and forward
	}{
		{OnePage, 4, 0, [4]int{4, 4, 3, 5}},
		{TwoPages, 4, 0, [4]int{3, 4, 1, 5}},
		{TwoPages, 3, 3, [4]int{3, 3, 1, 4}},
		{TwoPagesCover, 1, 0, [4]int{1, 1, 1, 2}},
		{TwoPagesCover, 4, 0, [4]int{4, 5, 2, 6}},
	} {
		a := newTestArrangement(c.layout, c.page)
		a.setLastPage(c.lastPage)

		first, last := a.FacingPages()
		if got := [4]int{first, last, a.PageNumberAfterStep(-1), a.PageNumberAfterStep(1)}; got != c.want {
			t.Errorf("layout %d, page %d: got %v, want %v", c.layout, c.page, got, c.want)
		}
	}
}

func TestArrangementFindsPagesAroundScrollPosition(t *testing.T) {
	a := newTestArrangement(Continuous, 5)
	g := a.withPageSize(pageGeometry{viewWidth: 600, viewHeight: 400, zoom: 1, offsetY: 700}, 5)

	if got := a.adjacentPageNumbers(g); !slices.Equal(got, []int{6, 7, 4}) {
		t.Errorf("adjacent pages %v, want the visible page 6 and then 7 and 4", got)
	}
	if got := a.pageAtReadingPosition(g); got != 6 {
		t.Errorf("page %d is at the reading position, want 6", got)
	}
}
