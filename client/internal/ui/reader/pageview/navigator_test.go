package pageview

import (
	"slices"
	"testing"

	"phonghop/client/internal/platform/pointer"
)

func newTestNavigator(pages *pageArrangement) *pageNavigator {
	images := newPageImages()
	n := newPageNavigator(pages, newTestViewport(pages), &images)
	return &n
}

func TestNavigatorRequestsScrolledToPageOnce(t *testing.T) {
	n := newTestNavigator(newTestArrangement(Continuous, 1))
	var requested []int
	n.OnPageTurn = func(page int) { requested = append(requested, page) }

	for range 10 {
		n.handleGesture(pointer.Gesture{Kind: pointer.Pan, DY: -100})
	}

	if !slices.Equal(requested, []int{2}) {
		t.Errorf("requested %v, want page 2 once", requested)
	}
	if !n.keepsPosition(2) || n.keepsPosition(3) {
		t.Error("only the page that was scrolled to must keep its position")
	}

	n.onPageTurned()
	if n.keepsPosition(2) {
		t.Error("a later jump to the page must show its top")
	}
}
