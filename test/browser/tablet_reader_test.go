package browser

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/fixtures"
)

// readerBench measures one subject on one device.
type readerBench struct {
	*tabletBench
	*meter
	subject    subject
	deviceName string
	srv        *testServer // nil for pdf.js
	position   int         // the page that key presses have reached
	backwards  bool        // the direction of the next page turn
}

var typedDocument, scannedDocument = fixtures.Pack[0], fixtures.Pack[1]

func (r *readerBench) report(row *row, v ...float64) {
	r.deviceTable(r.deviceName, r.slowdown).set(row, r.subject, v...)
}

// open shows the first page in a new browser, waits until the pack is downloaded, and returns the requests for it.
func (r *readerBench) open(b *testing.B) []documentRequest {
	size, _, _ := r.files.totals()
	if r.srv == nil {
		browser, end := launchBrowser(b, chromiumPath(b))
		b.Cleanup(end)
		r.meter = newMeter(newTab(b, browser, benchDevices[r.deviceName]))
		r.navigate(servePDFJS(b, r.files))
		r.waitFor("pdf.js has started", func() bool { return eval[bool](r.browserTab, `!!window.currentPage`) })
		r.attach()
		r.showAndSettle(typedDocument, 1)
		r.reportPack(float64(size), len(r.files))
		return nil
	}

	r.show(typedDocument, 1)
	r.meter = newMeter(newTab(b, startFullBrowser(b, r.srv), benchDevices[r.deviceName]))
	if *noMirrorFlag {
		r.addInitScript(`Object.defineProperty(window, "phonghopMirror", {get() {}, set() {}})`)
	}

	r.signInByCookie()
	requests := r.waitForPack(fixtures.Pack)
	r.enterReader()
	r.attach()
	r.reportPack(r.srv.responseBytes(requests), len(requests))

	return requests
}

func (r *readerBench) reportPack(size float64, requests int) {
	r.saveScreenshot(r.deviceName + "-" + string(r.subject))
	if rowsFlag.has("pack") {
		r.report(rowPackBytes, size/1e6)
		r.report(rowPackRequests, float64(requests))
	}
}

// signInByCookie starts the client with a delegate's session on a personal device.
func (r *readerBench) signInByCookie() {
	r.setSessionCookie(r.srv.personWithRole("delegate"))
	r.visit(r.srv.proxyURL + "/")
}

func (r *readerBench) setSessionCookie(p person) {
	body, err := json.Marshal(protocol.SignInRequest{Person: p.ID, PIN: p.PIN, Device: protocol.Device{ID: r.deviceName}})
	check(r.t, err)
	req, err := http.NewRequestWithContext(r.t.Context(), http.MethodPost, r.srv.url+"/v1/sessions", bytes.NewReader(body))
	check(r.t, err)
	req.Header = http.Header{"Content-Type": {"application/json"}, "X-Phonghop-Cookie": {"1"}}
	resp, err := r.srv.http.Do(req)
	check(r.t, err)
	check(r.t, resp.Body.Close())
	if len(resp.Cookies()) == 0 {
		r.t.Fatalf("sign in: %s without a cookie", resp.Status)
	}

	for _, c := range resp.Cookies() {
		callCDP(r.browserTab, network.SetCookie, network.SetCookieParams{
			Name:   c.Name,
			Value:  c.Value,
			URL:    r.srv.proxyURL,
			Path:   c.Path,
			Secure: new(true),
		})
	}
}

// enterReader finds the button by its colour, because with -no-mirror there is no accessibility mirror.
func (r *readerBench) enterReader() {
	first := referencePages{1: newIntegralImage(r.srv.renderPage(1, 200))}
	var tapped point // each screen's button is tapped once
	r.waitFor("the primary button opens the page", func() bool {
		if n, _ := r.visiblePage(first); n == 1 {
			return true
		}
		if at, ok := r.findPrimaryButton(r.screenshot()); ok && at != tapped {
			tapped = at
			r.tap(at.x, at.y)
			r.waitFrames()
		}
		return false
	})
}

const packQuietPeriod = 2 * time.Second

// waitForPack waits until the client has requested the text of every page, which it does after the PDFs, and then has
// made no request for packQuietPeriod.
func (r *readerBench) waitForPack(documents []fixtures.PackDocument) []documentRequest {
	count := 0
	runs := 0
	lastRequest := time.Now()

	for _, d := range documents {
		runs += countTextRuns(d.Pages)
	}

	for time.Since(lastRequest) < waitTimeout {
		time.Sleep(200 * time.Millisecond)
		requests, pending := r.traffic()
		if len(requests) > count {
			if len(requests)/200 > count/200 {
				progress(
					"%s has made %d requests, the last for %s",
					r.subject.title(),
					len(requests),
					path.Base(requests[len(requests)-1].path),
				)
			}
			count = len(requests)
			lastRequest = time.Now()
		}

		texts := 0
		for _, request := range requests {
			if strings.Contains(request.path, "/texts") {
				texts++
			}
		}

		if texts >= runs && pending == 0 && time.Since(lastRequest) > packQuietPeriod {
			return requests
		}
	}

	r.saveScreenshot("stopped")
	r.t.Fatalf("the download stopped after %d requests; console: %q", count, r.takeConsoleOutput())
	return nil
}

// show jumps to a page. Our clients jump because they follow the chair, so they must not have turned a page before.
func (r *readerBench) show(d fixtures.PackDocument, pageNumber int) {
	r.position = pageNumber
	if r.srv == nil {
		eval[int](r.browserTab, fmt.Sprintf(`(show(%q, %d), 0)`, d.ID, pageNumber))
		return
	}
	r.srv.presentedPage.Document = meeting.DocumentID(d.ID)
	r.srv.presentPage(pageNumber)
}

func (r *readerBench) showAndSettle(d fixtures.PackDocument, pageNumber int) {
	r.step(func() { r.show(d, pageNumber) })
}

// act calls do and waits until the screen changes.
func (r *readerBench) act(do func()) (from time.Time) {
	from = time.Now()
	do()
	if !r.waitForChange(from, waitTimeout) {
		r.saveScreenshot("unchanged")
		r.t.Fatalf("the screen did not change; console: %q", r.takeConsoleOutput())
	}
	return from
}

// step calls do, and returns the spans until the last change of the screen and until the tab is idle.
func (r *readerBench) step(do func()) (untilSharp, untilIdle span) {
	from := r.act(do)
	r.settle()
	return span{from, r.changedAt()}, span{from, time.Now()}
}

// recordRow is like record, and saves a CPU profile if that was requested.
func (r *readerBench) recordRow(name string, do func()) recording {
	if *profileFlag {
		return r.record(func() { r.saveProfile(fmt.Sprintf("%s-%s-%s-%vx", r.deviceName, r.subject, name, r.slowdown), do) })
	}
	return r.record(do)
}

// measureSteps returns the median costs of the steps, until the page is sharp and until the tab is idle.
func (r *readerBench) measureSteps(name string, do func(i int)) (untilSharp, untilIdle values) {
	sharp := make([]span, *stepsFlag)
	idle := make([]span, *stepsFlag)
	recorded := r.recordRow(name, func() {
		for i := range sharp {
			sharp[i], idle[i] = r.step(func() { do(i) })
		}
	})
	return recorded.medianCost(sharp), recorded.medianCost(idle)[1:]
}

// measureRows runs the selected measurements. Those that follow the chair come first, and those that reload come last.
func (r *readerBench) measureRows() {
	atEachSpeed := func(name string, measure func()) {
		for _, slowdown := range slowdowns() {
			if rowsFlag.has(name) {
				r.throttle(slowdown)
				measure()
				r.throttle(1)
			}
		}
	}

	if rowsFlag.has("rest") {
		r.measureOpenMemory()
	}

	atEachSpeed("jump", r.measureJumps)
	if rowsFlag.has("scan") {
		r.showAndSettle(scannedDocument, 1)
		atEachSpeed("scan", r.measureScanJumps)
		r.showAndSettle(typedDocument, 1)
	}

	atEachSpeed("turn", r.measureTurns)
	if r.srv != nil {
		atEachSpeed("pen", r.measurePen)
	}

	r.measureMemoryAndIdle()
	atEachSpeed("reload", r.measureReload)
	if r.srv != nil && rowsFlag.has("scroll") {
		r.reloadWithContinuousLayout()
	}

	atEachSpeed("scroll", r.measureScrolling)
	r.assertNoConsoleErrors()
}

// jumpAhead jumps to a distant page. The strides of its callers share no factor with the page counts, so a page repeats
// only after all others.
func (r *readerBench) jumpAhead(d fixtures.PackDocument, stride int) {
	r.show(d, (r.position-1+stride)%d.Pages+1)
}

func (r *readerBench) measureJumps() {
	sharp, idle := r.measureSteps("jump", func(int) { r.jumpAhead(typedDocument, 41) })
	r.report(rowJump, sharp...)
	r.report(rowJumpTotal, idle...)
}

func (r *readerBench) measureScanJumps() {
	sharp, _ := r.measureSteps("scan", func(int) { r.jumpAhead(scannedDocument, 7) })
	r.report(rowScan, sharp...)
}

// nextKey returns the key that turns the page, forwards until the end of the document and then backwards.
func nextKey(position *int, backwards *bool) string {
	*backwards = *position == typedDocument.Pages || (*backwards && *position > 1)
	if *backwards {
		*position--
		return kb.ArrowLeft
	}
	*position++
	return kb.ArrowRight
}

func (r *readerBench) turn() { r.pressKeys(nextKey(&r.position, &r.backwards)) }

// measureTurns turns forwards, except for the last step.
func (r *readerBench) measureTurns() {
	r.backwards = false
	r.step(r.turn) // the first turn also ends following the chair
	before, _ := r.traffic()
	sharp, idle := r.measureSteps("turn", func(i int) {
		r.backwards = i == *stepsFlag-1
		r.turn()
	})
	after, _ := r.traffic()
	r.report(rowTurnRequests, float64(len(after)-len(before))/float64(*stepsFlag))
	r.report(rowTurn, sharp...)
	r.report(rowTurnTotal, idle...)
}

// measurePen measures from the key that enables annotating until the tab is idle.
func (r *readerBench) measurePen() {
	spans := make([]span, 4)
	recorded := r.recordRow("pen", func() {
		for i := range spans {
			from := time.Now()
			r.pressKeys("p")
			r.settle()
			spans[i] = span{from, time.Now().Add(-settlePeriod)}
			r.pressKeys("p")
			r.settle()
		}
	})
	if r.slowdown == slowdowns()[0] {
		r.report(rowFirstPen, recorded.cost(spans[0])...)
	}

	r.report(rowPen, recorded.medianCost(spans[1:])...)
}

// Idle time is measured after a pause. The two together exceed the 30 s after which the programs free their caches.
const (
	idlePause  = 3 * time.Second
	idlePeriod = 30 * time.Second
)

// turnQuickly turns each page as soon as the screen has changed. At this rate a few turns cause no new frame in the screencast.
func (r *readerBench) turnQuickly(count int) {
	unseen := 0
	for range count {
		from := time.Now()
		r.turn()
		if !r.waitForChange(from, 3*time.Second) {
			unseen++
		}
		if unseen > 1+count/50 {
			r.t.Fatalf("%d turns did not change the screen; console: %q", unseen, r.takeConsoleOutput())
		}
	}

	r.settle()
}

func (r *readerBench) measureMemoryAndIdle() {
	withMemory := rowsFlag.has("memory")
	if withMemory {
		r.turnQuickly(*pagesFlag)
		r.report(rowMemory, residentMB(r.t, r.rendererPID))
		r.report(rowGPUMemory, residentMB(r.t, r.gpuPID))
	}

	if !withMemory && !rowsFlag.has("idle") {
		return
	}

	callCDP(r.browserTab, page.StopScreencast, cdp.Empty{})
	time.Sleep(idlePause)
	var idle span
	recorded := r.recordRow("idle", func() {
		idle.from = time.Now()
		r.do("wait", chromedp.Sleep(idlePeriod))
		idle.to = time.Now()
	})

	cost := recorded.cost(idle)
	perMinute := float64(time.Minute) / float64(idlePeriod)
	r.report(rowIdle, cost[1]*perMinute, cost[2]*perMinute)
	r.report(rowIdleTimers, float64(recorded.timers)*perMinute)

	if withMemory {
		callCDP(r.browserTab, heapprofiler.CollectGarbage, cdp.Empty{})
		time.Sleep(time.Second) // freed memory is returned in the background
		r.report(rowMemoryAtRest, residentMB(r.t, r.rendererPID))
	}

	r.attach()
}

// reloadWithContinuousLayout stores the preference for stacked pages, and restarts the client on the first page.
func (r *readerBench) reloadWithContinuousLayout() {
	r.show(typedDocument, 1)
	r.addInitScript(`localStorage.setItem("fyne-preferences.json", JSON.stringify({...JSON.parse(localStorage.getItem("fyne-preferences.json")), "page-layout": 3}))`)
	eval[int](r.browserTab, `(history.replaceState(null, "", "/"), 0)`)
	r.reload()
	r.enterReader()
	r.attach()
}

// measureScrolling drags five pages past the screen. Each movement waits for its frame, so that all programs draw the
// same number of frames, however fast they are.
func (r *readerBench) measureScrolling() {
	if r.srv == nil {
		r.show(typedDocument, 20*int(r.slowdown)) // pages that are not cached
		r.settle()
	}

	const movesPerDrag = 10
	x := float64(r.width) / 2
	bottom := float64(r.height) * 0.72
	move := float64(r.height) * 0.055
	drags := int(math.Round(5 * float64(r.width) * math.Sqrt2 / (movesPerDrag * move)))
	var scrolling span
	frames := 0

	recorded := r.recordRow("scroll", func() {
		scrolling.from = time.Now()
		for range drags {
			// Waiting for a busy page to confirm the touch would turn it into a long press.
			pressed := make(chan error, 1)
			go func() { pressed <- r.driver.touch(r.ctx, input.DispatchTouchEventTypeTouchStart, []point{{x, bottom}}) }()
			select {
			case err := <-pressed:
				check(r.t, err)
			case <-time.After(100 * time.Millisecond):
			}

			for i := 1.0; i <= movesPerDrag; i++ {
				from := time.Now()
				r.touch(input.DispatchTouchEventTypeTouchMove, point{x, bottom - i*move})
				timeout := 20 * time.Second
				if i == 1 { // it may only begin the gesture
					timeout = time.Duration(r.slowdown) * time.Second
				}
				if r.waitForChange(from, timeout) {
					frames++
				}
			}

			time.Sleep(150 * time.Millisecond) // the finger rests, so the page does not glide on
			r.touch(input.DispatchTouchEventTypeTouchEnd)
		}

		r.settle()
		scrolling.to = time.Now().Add(-settlePeriod)
	})

	r.saveScreenshot(fmt.Sprintf("%s-%s-scrolled-%vx", r.deviceName, r.subject, r.slowdown))
	if frames < drags*movesPerDrag*2/3 {
		r.t.Fatalf("only %d of %d movements changed the screen", frames, drags*movesPerDrag)
	}

	r.report(rowScroll, recorded.cost(scrolling)...)
	r.report(rowScrollTask, recorded.longestTaskMillis())
}
