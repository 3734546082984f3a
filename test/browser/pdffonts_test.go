package browser

import (
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
)

// unembeddedFontsPDF needs two substitute fonts: Times New Roman Bold for its text, and Arial for a stamp.
// pdfium reads the second only while it draws.
const unembeddedFontsPDF = `%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Annots[<</Subtype/Stamp/Rect[60 200 560 400]/AP<</N 5 0 R>>>>]
/Resources<</Font<</A<</Type/Font/Subtype/TrueType/BaseFont/TimesNewRoman,Bold/Encoding/WinAnsiEncoding>>>>>>>> endobj
4 0 obj <</Length 35>> stream
BT /A 150 Tf 60 620 Td (UBND) Tj ET
endstream endobj
5 0 obj <</Subtype/Form/BBox[0 0 500 200]/Resources<</Font<</B<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>/Length 33>> stream
BT /B 150 Tf 0 40 Td (KHAN) Tj ET
endstream endobj
trailer <</Root 1 0 R>>
`

// allNeededPDFFiles is what a device stores for the sample and unembeddedFontsPDF.
const allNeededPDFFiles = "Arial-Regular.ttf Times-New-Roman-Bold.ttf pdf-fonts.json pdfium.wasm"

// storedPDFFiles returns the sorted names of the copies of pdfium and its fonts in all caches. It leaves out those that
// makePDFFilesOutdated has renamed.
func (b *browserTab) storedPDFFiles() string {
	b.t.Helper()
	eval[int](b, `(window.stored = null, caches.keys().then(async names => {
		const keys = await Promise.all(names.map(async name => (await caches.open(name)).keys()));
		window.stored = keys.flat().map(key => key.url.split("/").pop()).filter(name => /pdfium|pdf-fonts|ttf$/.test(name) && !/-0{16}/.test(name))
			.map(name => name.replace(/-[0-9a-f]{16}/, "")).sort().join(" ");
	}), 0)`)
	b.waitFor("the caches are listed", func() bool { return eval[bool](b, `window.stored !== null`) })
	return eval[string](b, `window.stored`)
}

// makePDFFilesOutdated gives the stored files another hash, as if an earlier version of the server had sent them.
func (b *browserTab) makePDFFilesOutdated() {
	b.t.Helper()
	eval[int](b, `(caches.open("phonghop-pdf").then(async cache => {
		for (const key of await cache.keys()) {
			await cache.delete(key);
			await cache.put(key.url.replace(/-[0-9a-f]{16}/, "-" + "0".repeat(16)), new Response("old"));
		}
		window.renamed = true;
	}), 0)`)

	b.waitFor("the files are renamed", func() bool { return eval[bool](b, `!!window.renamed`) })
}

func TestPDFiumIsFetchedAfterSignInAndFontsWhenNeeded(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInAs("secretary")
	secretaryToken := h.sessionToken
	h.clientID += "-chair"
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.waitUntilReadyForOffline()
	b.waitStableThreeSeconds()

	// Only the proxy sees the requests of workers. pdfium has over 2 MB.
	if extra := h.proxy.bytesToClients.Load() - eval[int64](b, `+document.body.dataset.wire`); extra > 500e3 || b.storedPDFFiles() != "" {
		t.Errorf("before the sign-in: %d bytes besides the program; stored: %s", extra, b.storedPDFFiles())
	}

	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(h.renderReferencePages(), 1)
	b.waitFor("the texts, which come last, are cached", func() bool { return b.countStoredKeys("pages", textRunKeyPattern) > 0 })
	if got := b.storedPDFFiles(); got != "pdf-fonts.json pdfium.wasm" {
		t.Errorf("for documents that embed their fonts, the device stores %s", got)
	}

	checked := b.countStoredKeys("pages", checkedPDFKeyPattern)
	h.sessionToken = secretaryToken
	h.attachPDF(h.item, "fonts", "Công văn", []byte(unembeddedFontsPDF))
	b.waitFor("the new PDF is checked", func() bool { return b.countStoredKeys("pages", checkedPDFKeyPattern) > checked })
	if got := b.storedPDFFiles(); got != allNeededPDFFiles {
		t.Errorf("the device stores %s, want %s", got, allNeededPDFFiles)
	}

	b.waitStableThreeSeconds() // the meeting is saved after a delay
	b.makePDFFilesOutdated()
	b.reload()
	b.waitFor("the PDF worker has updated the files", func() bool { return b.storedPDFFiles() == allNeededPDFFiles })

	h.presentedPage.Document = "fonts"
	page := referencePages{1: newIntegralImage(h.renderPage(1, 200))}
	h.proxy.setDisconnected(true)
	callCDP(b, network.ClearBrowserCache, cdp.Empty{})
	b.reload()
	eval[int](b, `(location.hash = "/meeting/`+h.meetingID+"/item/"+string(h.item)+`/document/fonts/page/1", 0)`)
	b.waitForPage(page, 1)

	h.proxy.setDisconnected(false)
	b.makePDFFilesOutdated()
	eval[int](b, `(navigator.serviceWorker.register(document.body.dataset.worker + "?upgrade", {scope: "/"}), 0)`)
	b.waitFor("a new service worker has updated the files", func() bool { return b.storedPDFFiles() == allNeededPDFFiles })
	b.assertNoConsoleErrors()
}

// lateFontScript answers the first 120 calls to the PDF worker as it does during the download of a font. That takes longer
// than any timeout of the client.
const lateFontScript = `const send = Worker.prototype.postMessage;
	let lateCalls = 0;
	Worker.prototype.postMessage = function (m, transfer) {
		if (m.op === "check" && lateCalls++ < 120) setTimeout(() => this.onmessage({data: {error: "late", awaitsFont: true}}));
		else send.call(this, m, transfer);
	}`

func TestLateFontDoesNotFailThePDF(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.addInitScript(lateFontScript)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.waitFor("the texts, which come last, are cached", func() bool { return b.countStoredKeys("pages", textRunKeyPattern) > 0 })

	images := b.countStoredKeys("pages", pageImageKeyPattern)
	if images >= referencePageCount || b.countStoredKeys("pages", checkedPDFKeyPattern) == 0 {
		t.Errorf("the device fetched %d page images instead of the PDF", images)
	}

	b.assertNoConsoleErrors()
}
