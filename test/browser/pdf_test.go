package browser

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// withoutPDFWorkerScript makes the PDF worker fail to start, as in an old browser.
const withoutPDFWorkerScript = `window.Worker = new Proxy(Worker, {construct(real, [url]) { if (url.includes("pdf-worker")) throw new Error("no worker"); return new real(url) }})`

// hangingPDFWorkerScript makes the PDF worker ignore all requests to render.
const hangingPDFWorkerScript = `const post = Worker.prototype.postMessage;
	Worker.prototype.postMessage = function (m, transfer) { if (m.op !== "render") post.call(this, m, transfer) }`

// compareScript defines compare(id, pdf, image), which checks and renders a first page in a new worker. It sets
// window.result to the worker's error, or to the number of values that differ from the server's image by more than its
// compression explains. A PNG is compared by pixels, and a JPEG by the brightness of its blocks. mapWhite(id, colors)
// sets window.result to the corner pixel of a document that is already open.
const compareScript = `(() => {
	const config = document.body.dataset, worker = new Worker(config.pdfWorker), decode = text => Uint8Array.from(atob(text), c => c.charCodeAt(0));
	const call = message => new Promise(done => {
		let pixels;
		worker.onmessage = ({data: m}) => {
			if (!m.band) return done({pixels, ...m});
			(pixels ??= new Uint8Array(4 * m.width * m.height)).set(m.band.subarray(0, 4 * m.width * m.rows), 4 * m.width * m.top);
			worker.postMessage({op: "recycle", band: m.band}, [m.band.buffer]);
		};
		worker.postMessage(message);
	});
	const started = call({op: "start", pdfium: config.pdfium, fonts: config.pdfFonts});
	window.mapWhite = async (id, colors) => {
		window.result = "";
		window.result = String((await call({op: "render", id, page: 1, pageWidth: 842, pageHeight: 595, turns: 1, x: 0, y: 0, width: 1, height: 1, colors})).pixels);
	};
	window.compare = async (id, pdf, image) => {
		window.result = "";
		await started;
		const bitmap = await createImageBitmap(new Blob([decode(image)])), {width, height} = bitmap;
		const context = new OffscreenCanvas(width, height).getContext("2d");
		context.drawImage(bitmap, 0, 0);
		const want = context.getImageData(0, 0, width, height).data;
		let reply;
		do reply = await call({op: "check", id, file: decode(pdf), page: 1, last: 1}); while (reply.awaitsFont);
		if (!reply.error) reply = await call({op: "render", id, file: decode(pdf), page: 1, pageWidth: width, pageHeight: height, turns: 0, x: 0, y: 0, width, height});
		if (reply.error) return window.result = reply.error;
		if (reply.pixels.length !== want.length) return window.result = "wrong size";
		const differences = Int16Array.from(reply.pixels, (v, i) => v - want[i]);
		if (decode(image)[0] !== 0xff) return window.result = String(differences.filter(d => Math.abs(d) > 28).length);
		const side = 16, columns = Math.ceil(width / side), sums = new Float32Array(columns * Math.ceil(height / side)), luma = [0.299, 0.587, 0.114, 0];
		differences.forEach((d, i) => { sums[Math.floor((i >> 2) / width / side) * columns + Math.floor((i >> 2) % width / side)] += d * luma[i % 4] });
		window.result = String(sums.filter(sum => Math.abs(sum) > 6 * side * side).length);
	};
	return 0;
})()`

// A line annotation without an appearance stream. pdfium repairs the missing cross-reference table.
const lineAnnotationPDF = `%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]/Annots[<</Subtype/Line/Rect[0 0 200 200]/L[10 10 190 190]/C[1 0 0]>>]>> endobj
trailer <</Root 1 0 R>>
`

// Seals, form fields and substituted fonts look the same on the device as on the server.
func TestDeviceRendersLikeServer(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInAs("secretary")
	item := h.meetingState().Agenda[0]
	b := newTab(t, startBrowser(t, h), laptop)
	b.visit(h.proxyURL + "/")
	eval[int](b, compareScript)
	var hash string
	count := 0

	compare := func(pdf []byte) (result string) {
		count++
		hash = h.attachPDF(item, "sample-"+strconv.Itoa(count), "Mẫu", pdf)
		image := h.fetchBody(h.documentPath(item, hash) + "/pages/1?width=1600")
		eval[int](b, fmt.Sprintf(`(compare(%q, %q, %q), 0)`,
			hash, base64.StdEncoding.EncodeToString(pdf), base64.StdEncoding.EncodeToString(image)))
		b.waitFor("the page is compared", func() bool {
			result = eval[string](b, `window.result`)
			return result != ""
		})
		return result
	}

	samples, err := filepath.Glob("../../server/tools/compare/samples/*.pdf")
	if err != nil || len(samples) == 0 {
		t.Fatalf("no samples: %v", err)
	}

	for _, path := range samples {
		pdf, err := os.ReadFile(path) //nolint:gosec // a sample file
		if err != nil {
			t.Fatal(err)
		}
		if got := compare(pdf); got != "0" {
			t.Errorf("%s: differing values or error: %s", filepath.Base(path), got)
		}
	}

	for colors, want := range map[string]string{
		`{invert: true, black: [24, 24, 24], white: [226, 226, 226]}`: "24,24,24,255",
		`{invert: false, black: [0, 0, 0], white: [249, 241, 222]}`:   "249,241,222,255",
	} {
		eval[int](b, fmt.Sprintf(`(mapWhite(%q, %s), 0)`, hash, colors))
		b.waitFor("white becomes "+want, func() bool { return eval[string](b, `window.result`) == want })
	}

	if got := compare([]byte(lineAnnotationPDF)); got != "Error: page 1 has markup without an appearance" {
		t.Errorf("a line that only the server can draw: %s", got)
	}

	b.assertNoConsoleErrors()
}

// documentTraffic returns the number of the tab's requests for documents, and the bytes of their responses.
func (b *browserTab) documentTraffic() (requests, bytes int64) {
	b.t.Helper()
	sizes := eval[[]int64](
		b,
		`performance.getEntriesByType("resource").filter(e => e.name.includes("/documents/")).map(e => e.encodedBodySize)`,
	)
	for _, size := range sizes {
		bytes += size
	}

	return int64(len(sizes)), bytes
}

// A tablet downloads the PDFs and their text, and after that nothing, whatever the user reads.
func TestTabletDownloadsLittleMoreThanThePDFs(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	var pdfBytes int64
	state := h.meetingState()

	delegate := h.personWithRole("delegate")
	pages := 0
	runs := 0
	for item, content := range state.Contents {
		for _, d := range content.Documents {
			if v := d.LatestVersion(); state.MaySeeItem(meeting.PersonID(delegate.ID), item) {
				pdfBytes += v.Bytes
				pages += v.Pages
				runs += countTextRuns(v.Pages)
			}
		}
	}

	b := newTab(t, startBrowser(t, h), landscapeTablet.lowDPI())
	b.addInitScript(`performance.setResourceTimingBufferSize(10000)`)
	b.visit(h.proxyURL + "/")
	b.signIn(delegate)
	b.waitFor("all page texts are cached", func() bool { return b.countStoredKeys("pages", textRunKeyPattern) >= runs })
	b.followPresenter(all, 1)
	requests, bytes := b.documentTraffic()
	t.Logf("%d requests with %d bytes for %d pages in PDFs of %d bytes", requests, bytes, pages, pdfBytes)
	if bytes > 2*pdfBytes {
		t.Errorf("downloaded %d bytes for PDFs of %d bytes", bytes, pdfBytes)
	}

	h.presentPage(9)
	b.waitForPage(all, 9)
	b.pressKeys(kb.ArrowRight)
	b.waitForPage(all, 10)
	b.saveScreenshot("device-1x")
	b.drag(10, [2]point{{540, 400}, {440, 400}}, [2]point{{640, 400}, {740, 400}})
	b.waitUntilScreenIsStable()
	b.saveScreenshot("device-3x")
	if after, _ := b.documentTraffic(); after != requests {
		t.Errorf("turning pages and zooming made %d requests", after-requests)
	}

	b.assertNoConsoleErrors()
}

func TestPageImagesReplaceFailingPDFWorker(t *testing.T) {
	t.Parallel()
	for name, script := range map[string]string{"cannot start": withoutPDFWorkerScript, "hangs": hangingPDFWorkerScript} {
		t.Run(name, func(t *testing.T) {
			h := startServer(t)
			h.signInChair()
			h.openMeeting()
			all := h.renderReferencePages()
			b := newTab(t, startBrowser(t, h), portraitTablet)
			b.addInitScript(script)
			b.visit(h.proxyURL + "/")
			b.signIn(h.personWithRole("delegate"))
			b.followPresenter(all, 1)
			b.waitFor("the page images are cached", func() bool {
				return b.countStoredKeys("pages", pageImageKeyPattern) >= referencePageCount
			})
			h.proxy.setDisconnected(true)
			b.pressKeys(kb.ArrowRight)
			b.waitForPage(all, 2)
			b.assertNoConsoleErrors()
		})
	}
}

// stallPDFWorkerScript delays the next request to render until the client gives up on the worker. No other worker can
// start, as on an offline device without a service worker.
const stallPDFWorkerScript = `(() => {
	const prototype = Worker.prototype, post = prototype.postMessage;
	let resume;
	prototype.postMessage = function (m, transfer) {
		if (m.op === "render" && !resume) resume = () => post.call(this, m, transfer);
		else post.call(this, m, transfer);
	};
	window.Worker = function () {
		if (!window.resumed) resume();
		window.resumed = true;
		throw new Error("offline");
	};
	return 0;
})()`

func TestLatePDFWorkerIsKeptWhileOffline(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.waitFor("the PDF is cached", func() bool { return b.countStoredKeys("pages", checkedPDFKeyPattern) > 0 })
	h.proxy.setDisconnected(true)
	eval[int](b, stallPDFWorkerScript)
	b.pressKeys(strings.Repeat(kb.ArrowRight, 5))
	b.waitFor("the worker is late", func() bool { return eval[bool](b, `!!window.resumed`) })
	b.waitForPage(all, 6)
}

// The highlighter is blended with the page's pixels, which the client must first read back from the GPU.
func TestHighlighterKeepsTextOfDevicePageBlack(t *testing.T) {
	t.Parallel()
	h := startServer(t)
	h.signInChair()
	h.openMeeting()
	all := h.renderReferencePages()
	b := newTab(t, startBrowser(t, h), portraitTablet)
	b.visit(h.proxyURL + "/")
	b.signIn(h.personWithRole("delegate"))
	b.followPresenter(all, 1)
	b.waitFor("the PDF is cached", func() bool { return b.countStoredKeys("pages", checkedPDFKeyPattern) > 0 })
	h.presentPage(10)
	b.waitForPage(all, 10)
	b.waitFor("the check-in's message is gone, so that only the stroke can cause a frame", func() bool {
		return !strings.Contains(eval[string](b, `document.getElementById("mirror").textContent`), label("attendance.noted", ""))
	})
	before := b.waitUntilScreenIsStable()

	points, err := ink.Pack([]ink.Point{{X: 100, Y: 100}, {X: 500, Y: 400}}, false)
	if err != nil {
		t.Fatal(err)
	}

	stroke := ink.Stroke{ID: "highlight001", Page: 10, Version: h.presentedPage.Version, Tool: ink.Highlighter, Width: 2, Ink: points}
	h.sendAsChair(meeting.AddStroke{Item: h.item, Document: h.presentedPage.Document, Stroke: stroke})
	b.waitFor("the highlight is shown", func() bool { return countHighlightPixels(b.screenshot()) > countHighlightPixels(before)+2000 })
	after := b.waitUntilScreenIsStable()
	b.saveScreenshot("device-highlight")

	lighter := 0
	for y := after.Bounds().Dy() / 10; y < after.Bounds().Dy()/2; y++ {
		for x := range after.Bounds().Dx() {
			old, _, _ := colourAt(before, x, y)
			if now, _, _ := colourAt(after, x, y); now > old+40 {
				lighter++
			}
		}
	}

	if lighter > 20 {
		t.Errorf("the highlighter made %d pixels of the text lighter", lighter)
	}

	b.assertNoConsoleErrors()
}
