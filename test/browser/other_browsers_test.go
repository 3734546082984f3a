package browser

import "testing"

// A delegate signs in, follows the presenter, turns pages and reloads in browsers other than Chromium. Lifting two
// fingers together must leave no stale touch.
//
// The test is not parallel: these browsers do not accept event timestamps, so under load a swipe is too slow to count.
func TestOtherBrowsers(t *testing.T) {
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	t.Run("Firefox", func(t *testing.T) {
		h.t = t
		b := newFirefoxTab(t, h, portraitTablet)
		b.joinMeeting(h, all)
		at := b.swipeToPage(all, 2)
		b.checkPinchZoom(h, b.swipeUntilPage(all, at, 8))
		b.resetZoom(all, 8)
		b.swipeToPage(all, 9)
		b.reloadAndResume(all)
	})
	t.Run("WebKitGTK", func(t *testing.T) {
		h.t = t
		b := newWebKitTab(t, laptop)
		b.joinMeeting(h, all)
		b.turnPageByKey(all, 2)
		b.reloadAndResume(all)
	})
}

func (b *browserTab) joinMeeting(srv *testServer, refPages referencePages) {
	b.t.Helper()
	b.visit(srv.proxyURL + "/")
	b.signIn(srv.personWithRole("delegate"))
	b.tapPrimaryButtonUntilPage(refPages, 1)
	b.saveScreenshot("other-browser")
}

func (b *browserTab) swipeUntilPage(refPages referencePages, at rect, last int) rect {
	b.t.Helper()
	for n := 3; n <= last; n++ {
		at = b.swipeToPage(refPages, n)
	}
	return at
}

func (b *browserTab) reloadAndResume(refPages referencePages) {
	b.t.Helper()
	b.reload()
	b.tapPrimaryButtonUntilPage(refPages, 1)
	b.assertNoConsoleErrors()
}
