package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// goBack does what the browser's Back button does.
func (b *browserTab) goBack() {
	b.t.Helper()
	eval[int](b, `(history.back(), 0)`)
}

func (b *browserTab) waitForAddress(want string) {
	b.t.Helper()
	b.waitFor("the address is #"+strings.ReplaceAll(want, "/", " "), func() bool {
		return eval[string](b, `location.hash.slice(1)`) == want
	})
}

// watchPDFWorkerScript sets window.pdfWorkerStarted when the worker has loaded pdfium.
const watchPDFWorkerScript = `window.Worker = new Proxy(Worker, {construct(real, [url]) {
	const worker = new real(url);
	worker.addEventListener("message", e => { window.pdfWorkerStarted ||= e.data?.supported });
	return worker;
}})`

// A delegate passes the certificate warning by hand and opens a bookmark on a shared device. After closing the browser,
// the delegate returns and downloads neither the client, nor pdfium and its fonts, nor the documents again.
func TestBookmarkBackAndReturnOnSharedDevice(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	pages := h.renderReferencePages()
	profile := t.TempDir()
	agenda := "/meeting/" + h.meetingID
	document := agenda + "/item/" + string(h.item) + "/document/" + string(h.presentedPage.Document) + "/page/"

	visit := func() (b *browserTab, closeBrowser func()) {
		ctx, end := launchWithProfile(t, chromiumPath(t), profile, wasmBaselineCompilerFlags...)
		t.Cleanup(end)
		b = newTab(t, ctx, portraitTablet)
		b.addInitScript(watchPDFWorkerScript)
		_ = chromedp.Do(b.ctx, chromedp.Navigate(h.proxyURL+"/#"+document+"4")) // fails with the certificate warning
		b.waitFor("the warning or, once it was passed, the page", func() bool {
			return eval[bool](b, `document.readyState == "complete" && !!document.querySelector("#proceed-link, #boot")`)
		})
		eval[int](b, `(document.getElementById("proceed-link")?.click(), 0)`)
		b.waitForClient()
		b.signIn(h.personWithRole("delegate"))
		b.waitForPage(pages, 4)
		b.waitUntilPresentedDocumentIsCached() // which needs pdfium

		for before := -1.0; b.receivedBytes() != before; b.waitStableThreeSeconds() { // until the downloads have ended
			before = b.receivedBytes()
		}

		return b, end
	}

	b, closeBrowser := visit()
	first := h.proxy.bytesToClients.Load() // unlike the tab, the proxy also sees the worker's downloads
	b.pressKeys(kb.ArrowRight)
	b.waitForAddress(document + "5")
	b.goBack()
	b.waitForAddress(agenda)
	b.goBack()
	b.waitForAddress("")
	eval[int](b, `(location.hash = "`+document+`7", 0)`)
	b.waitForPage(pages, 7)
	b.reload()
	b.waitForPage(pages, 7)
	b.goBack()
	b.waitForAddress(agenda)
	const readable = `d => /PNG|PDF-/.test(new TextDecoder().decode(d.slice(0, 44))) || new TextDecoder().decode(d).includes("Phiên họp thường kỳ")`

	n := b.countInDB("pages", "getAll", readable) + b.countInDB("small", "getAll", readable)
	if n > 0 || b.countStoredKeys("pages", ".") == 0 {
		t.Errorf("%d stored files are readable, or none is stored", n)
	}

	b.assertNoConsoleErrors()
	closeBrowser()

	h.proxy.bytesToClients.Store(0)
	b, _ = visit()
	b.waitFor("the PDF worker has started", func() bool { return eval[bool](b, `!!window.pdfWorkerStarted`) })
	second := h.proxy.bytesToClients.Load()
	t.Logf("first visit %d bytes, return %d bytes", first, second)
	if second > first/20 {
		t.Error("the return downloads more than a twentieth of the first visit")
	}

	b.assertNoConsoleErrors()
}

// The sitting in progress, which a device opens by itself, does not replace the screen either.
func TestReloadKeepsPlaceAndMeetingTab(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))

	for _, to := range []struct{ key, address string }{
		{"agenda.people", "/meeting/" + h.meetingID + "/tab/people"},
		{"place.tasks", "/tasks"},
	} {
		b.selectButton(button(to.key))
		b.waitForAddress(to.address)
		b.reload()
		b.waitFor(to.key+" is selected again", func() bool { return b.isSelected(button(to.key)) })
		b.waitForAddress(to.address)
	}

	b.goBack()
	b.waitForControl(button("home.enter"))
	b.waitForAddress("")
	b.assertNoConsoleErrors()
}
