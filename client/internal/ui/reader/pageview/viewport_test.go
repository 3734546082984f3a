package pageview

import (
	"testing"

	"fyne.io/fyne/v2"
)

// newTestViewport returns a viewport of 600 x 400 that shows the top of the current page at one unit per point.
func newTestViewport(pages *pageArrangement) *viewport {
	p := newViewport(pages, 0, func(bool) {})
	p.setViewSize(fyne.NewSize(600, 400))
	p.adaptToLayout()
	p.RestoreViewport(ViewportState{Page: pages.Page(), Fit: FitFree, Zoom: 1})
	return &p
}

func TestViewportScrollsIntoViewOnceItHasASize(t *testing.T) {
	changes := 0
	p := newViewport(newTestArrangement(OnePage, 1), 0, func(bool) { changes++ })
	p.scrollToPageTop()
	p.SetFitMode(FitWidth)

	changes = 0
	p.ScrollIntoView(PageRect{X: 10, Y: 700, W: 10, H: 10})
	p.setViewSize(fyne.NewSize(600, 400))
	p.commit(true)

	if seen := p.VisibleRect(); seen.Y+seen.H < 710 || changes != 1 {
		t.Errorf("visible %v after %d changes, want the area after one", seen, changes)
	}
}

func TestViewportTurnsWithOrWithoutMoving(t *testing.T) {
	for keepPosition, want := range map[bool]float32{true: 112, false: 0} {
		p := newTestViewport(newTestArrangement(Continuous, 1))
		p.ScrollTo(700) // page 2 begins at 812
		p.turnTo(2, keepPosition)

		if top := p.ToViewPosition(0, 0).Y; !p.isOnPage(2) || abs32(top-want) > 0.1 {
			t.Errorf("keepPosition %t: page 2 begins at %v, want %v", keepPosition, top, want)
		}
	}
}
