package readerscreen

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/reader/pageview"
)

// viewportFollower scrolls the page with the presenter, until the user scrolls by hand.
type viewportFollower struct {
	*readerCore

	viewport       session.Viewport // the presenter's viewport that was handled last
	scrolledByUser bool
	// showsJumpToPresenterButton is true while the reader shows the button that jumps to the area the presenter is viewing.
	showsJumpToPresenterButton bool
}

// follow scrolls to the page area that the presenter is viewing, when the page is fitted to the
// window's width. If the user has scrolled or zoomed by hand, it does not scroll and instead shows a button that jumps
// to that area.
func (f *viewportFollower) follow() {
	p := f.position.current().Viewport
	if p == nil || *p == f.viewport || f.documents.current() == nil || f.position.current().Presenting.UserIsPresenter {
		return
	}

	f.viewport = *p
	if f.scrolledByUser || f.pageView.FitMode() == pageview.FitFree {
		f.showsJumpToPresenterButton = !f.isPresenterViewportVisible()
		return
	}

	if f.pageView.FitMode() == pageview.FitWidth {
		_, h := f.documents.current().PageSize(f.position.current().Page)
		f.pageView.ScrollTo(float32(p.Top) * h)
	}
}

// onUserScrolledOrZoomed handles a manual scroll or zoom. The reader then stops scrolling with the presenter and shows
// a button that jumps to the presenter's position.
func (f *viewportFollower) onUserScrolledOrZoomed() {
	if f.position.current().Presenting.UserIsPresenter || !f.position.current().IsFollowingPresenter {
		return
	}

	was := f.showsJumpToPresenterButton
	f.scrolledByUser = true

	f.showsJumpToPresenterButton = !f.isPresenterViewportVisible()
	if was != f.showsJumpToPresenterButton {
		f.shell.Refresh()
	}
}

// resume scrolls with the presenter again.
func (f *viewportFollower) resume() {
	f.scrolledByUser = false
	f.showsJumpToPresenterButton = false
}

// offersJump reports whether the user has scrolled away from the area that the presenter is viewing.
func (f *viewportFollower) offersJump() bool { return f.showsJumpToPresenterButton }

// jumpToPresenter scrolls to the presenter's viewport at the current zoom and resumes following it.
func (f *viewportFollower) jumpToPresenter() {
	f.resume()

	f.viewport = session.Viewport{}
	if p := f.position.current().Viewport; p != nil && f.documents.current() != nil {
		_, h := f.documents.current().PageSize(f.position.current().Page)
		f.pageView.ScrollTo(float32(p.Top) * h)
		f.viewport = *p
	}

	f.shell.Refresh()
}

// isPresenterViewportVisible reports whether this user can see enough of the page area that the presenter is viewing.
func (f *viewportFollower) isPresenterViewportVisible() bool {
	p := f.position.current().Viewport
	if p == nil || f.documents.current() == nil {
		return true
	}
	_, h := f.documents.current().PageSize(f.position.current().Page)
	seen := f.pageView.VisibleRect()
	top := float32(p.Top) * h
	return top >= seen.Y-0.05*h && top+min(float32(p.Height), 0.2)*h <= seen.Y+seen.H+0.05*h
}
