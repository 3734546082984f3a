package browser

import (
	"testing"
	"time"
)

// The slow link emulates an old mobile network: 50 kB/s and a 300 ms round trip.
const (
	slowLinkBytesPerSecond = 50_000
	slowLinkLatency        = 150 * time.Millisecond
)

// The client downloads the currently presented page before all other pages of the document. This includes pages that
// the presenter showed earlier and that are not downloaded yet.
func TestSlowLinkLoadsPresentedPageFirst(t *testing.T) {
	t.Parallel()
	t.Run("PDFs", func(t *testing.T) { checkSlowLink(t, "") })
	t.Run("page images", func(t *testing.T) { checkSlowLink(t, withoutPDFWorkerScript) })
}

func checkSlowLink(t *testing.T, initScript string) {
	t.Helper()
	h := startServerWithAllDocuments(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), phone.lowDPI())
	b.addInitScript(initScript)
	b.visit(h.proxyURL + "/")
	h.proxy.setBandwidth(slowLinkBytesPerSecond)
	h.proxy.setLatency(slowLinkLatency)
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)

	for _, pages := range [][]int{{9}, {3, 4, 5, 6, 10}} {
		from := time.Now()
		for _, to := range pages {
			h.presentPage(to)
		}
		b.waitForPage(all, pages[len(pages)-1])
		t.Logf("%d page turns in a row: the last page was shown after %v", len(pages), time.Since(from).Round(100*time.Millisecond))
	}

	if n := b.countStoredKeys("pages", pageImageKeyPattern); n >= 77 {
		t.Errorf("%d pages were fetched before the presented one", n)
	}

	b.saveScreenshot("slow-link")
	h.proxy.setBandwidth(0)
	h.proxy.setLatency(0)
	h.presentPage(1)
	b.waitForPage(all, 1)
	b.assertNoConsoleErrors()
}
