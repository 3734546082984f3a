package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestFollowerOffersAJumpInsteadOfScrolling(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	core.pageView.Resize(fyne.NewSize(1200, 400))
	core.pageView.SetFitMode(pageview.FitWidth)
	core.pageView.SetSource(core.documents.current(), core.position.current().Page)
	f := &viewportFollower{readerCore: core}
	f.onUserScrolledOrZoomed()

	s.Fake.ReaderView.Viewport = &session.Viewport{Top: 0.6, Height: 0.2}
	core.position.load()
	f.follow()
	if !f.offersJump() || f.isPresenterViewportVisible() {
		t.Fatalf("jump offered: %t, at %v", f.offersJump(), core.pageView.VisibleRect())
	}

	f.jumpToPresenter()
	if f.offersJump() || !f.isPresenterViewportVisible() {
		t.Errorf("jump offered: %t, at %v", f.offersJump(), core.pageView.VisibleRect())
	}
}
