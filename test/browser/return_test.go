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
	b.waitFor("the address is #"+strings.ReplaceAll(want, "/", " "), func() bool { return eval[string](b, `location.hash.slice(1)`) == want })
}

// A delegate passes the certificate warning by hand and opens a bookmark on a shared device. After closing the browser,
// the delegate returns and downloads neither the client nor the documents again.
func TestBookmarkBackAndReturnOnSharedDevice(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	pages, profile := h.renderReferencePages(), t.TempDir()
	agenda := "/meeting/" + h.meetingID
	document := agenda + "/item/" + string(h.item) + "/document/" + string(h.presentedPage.Document) + "/page/"
	visit := func() (b *browserTab, closeBrowser func()) {
		ctx, end := launchWithProfile(t, chromiumPath(t), profile, wasmBaselineCompilerFlags...)
		t.Cleanup(end)
		b = newTab(t, ctx, portraitTablet)
		_ = chromedp.Do(b.ctx, chromedp.Navigate(h.proxyURL+"/#"+document+"4")) // fails with the certificate warning
		b.waitFor("the warning is passed", func() bool {
			return eval[bool](b, `(document.getElementById("proceed-link")?.click(), !!document.getElementById("boot"))`)
		})
		b.waitForClient()
		b.signIn(h.personWithRole("delegate"))
		b.waitForPage(pages, 4)
		for before := -1.0; b.receivedBytes() != before; b.waitStableThreeSeconds() { // until the downloads have ended
			before = b.receivedBytes()
		}
		return b, end
	}

	b, closeBrowser := visit()
	first := b.receivedBytes()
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
	if n := b.countInDB("pages", "getAll", readable) + b.countInDB("small", "getAll", readable); n > 0 || b.countStoredKeys("pages", ".") == 0 {
		t.Errorf("%d stored files are readable, or none is stored", n)
	}
	b.assertNoConsoleErrors()
	closeBrowser()

	b, _ = visit()
	t.Logf("first visit %.2f MB, return %.2f MB", first/1e6, b.receivedBytes()/1e6)
	if b.receivedBytes() > first/20 {
		t.Error("the return downloads more than a twentieth of the first visit")
	}
	b.assertNoConsoleErrors()
}
