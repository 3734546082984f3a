package browser

import "testing"

// A delegate signs in, follows the presenter, turns pages offline and reloads in browsers other than Chromium. After
// two simultaneous touch-end events, the client must track no active pointer.
//
// The test is not parallel: these browsers do not accept event timestamps, so under load a double tap is too slow.
func TestOtherBrowsers(t *testing.T) {
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()

	t.Run("Firefox", func(t *testing.T) {
		h.t = t
		b := newFirefoxTab(t, h, portraitTablet)
		b.joinMeeting(h, all)
		h.proxy.setDisconnected(true)
		at := b.swipeToPage(all, 2)
		b.checkPinchZoom(h, b.swipeThroughPages(all, at, 8))
		h.proxy.setDisconnected(false)
		b.resetZoom(all, 8)
		b.swipeToPage(all, 9)
		b.reloadAndResume(all)
	})

	t.Run("WebKitGTK", func(t *testing.T) {
		h.t = t
		b := newWebKitTab(t, laptop)
		b.joinMeeting(h, all)
		h.proxy.setDisconnected(true)
		for page := 2; page <= 4; page++ { // beyond the pages that are prepared ahead
			b.turnPageByKey(all, page)
		}
		b.saveScreenshot("webkit-offline")
		h.proxy.setDisconnected(false)
		b.reloadAndResume(all)
	})
}

func (b *browserTab) joinMeeting(srv *testServer, refPages referencePages) {
	b.t.Helper()
	b.visit(srv.proxyURL + "/")
	b.signIn(srv.personWithRole("delegate"))
	b.followPresenter(refPages, 1)
	b.waitUntilPresentedDocumentIsCached()
	b.saveScreenshot("other-browser")

	// A browser that can run pdfium must use it, and any other must fall back to page images.
	canRender := eval[bool](
		b,
		`WebAssembly.validate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 10, 8, 1, 6, 0, 31, 64, 0, 11, 11]))`,
	)
	b.t.Logf("supports try_table, which pdfium needs: %v", canRender)
	if renders := b.countStoredKeys("pages", checkedPDFKeyPattern) > 0; renders != canRender {
		b.t.Errorf("renders PDFs: got %v, want %v; console: %q", renders, canRender, b.takeConsoleOutput())
	}
}

func (b *browserTab) swipeThroughPages(refPages referencePages, at rect, last int) rect {
	b.t.Helper()
	for n := 3; n <= last; n++ {
		at = b.swipeToPage(refPages, n)
	}
	return at
}

func (b *browserTab) reloadAndResume(refPages referencePages) {
	b.t.Helper()
	b.reload()
	b.followPresenter(refPages, 1)
	b.assertNoConsoleErrors()
}
