package browser

import (
	"errors"
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

const (
	bareCanvas subject = "a bare canvas"
	cleanPage  subject = "a clean page"
	tabAtRest  subject = "the tab before"
)

var (
	// rowsWriting are for the seconds of writingSeconds.
	rowsWriting = []*row{
		{"A frame while writing, after 0.5 s, ms (main / all)", bareCanvas, true, 2, 0},
		{"A frame while writing, after 2 s, ms (main / all)", bareCanvas, true, 2, 0},
		{"A frame while writing, after 8 s, ms (main / all)", bareCanvas, true, 2, 0},
	}
	writingSeconds = []float64{0.5, 2, 8}

	rowWritingTask   = &row{"Longest task while writing and at the lift, ms", "", true, 50, 0}
	rowPinchFew      = &row{"A frame of a pinch, 200 strokes, ms (main / all)", cleanPage, true, 1.2, 0}
	rowPinchMany     = &row{"A frame of a pinch, 2,000 strokes, ms (main / all)", cleanPage, true, 1.2, 0}
	rowOpenInkTask   = &row{"Longest task while opening a page with 2,000 strokes, ms", "", true, 50, 0}
	rowMemoryPinched = &row{"Tab memory after pinching three annotated pages, MB", tabAtRest, true, 1.5, 0}
)

// bareCanvasScript draws a pen's points, and does nothing else.
const bareCanvasScript = `(() => {
	document.head.innerHTML = '<meta name="viewport" content="width=device-width, initial-scale=1">';
	document.body.textContent = "";
	const canvas = document.body.appendChild(document.createElement("canvas"));
	canvas.style.cssText = "position:fixed;inset:0;width:100vw;height:100vh;touch-action:none";
	[canvas.width, canvas.height] = [canvas.clientWidth * devicePixelRatio, canvas.clientHeight * devicePixelRatio];
	const c = Object.assign(canvas.getContext("2d"), {lineWidth: 3, lineCap: "round", lineJoin: "round"});
	c.scale(devicePixelRatio, devicePixelRatio);
	let last;
	canvas.onpointerdown = e => { last = e };
	canvas.onpointermove = e => {
		c.beginPath();
		c.moveTo(last.clientX, last.clientY);
		for (last of e.getCoalescedEvents()) c.lineTo(last.clientX, last.clientY);
		c.stroke();
	};
})(), 0`

// The pen reports two points for each frame of 60 Hz.
const (
	penPointsPerSecond = 120
	penInterval        = time.Second / penPointsPerSecond
)

// handwritingPoint returns point i of looped lines that begin at the left of a screen.
func (b *browserTab) handwritingPoint(i int, top float64) point {
	const pointsPerLine = 360
	line := i / pointsPerLine

	along := float64(i % pointsPerLine)
	if line%2 == 1 {
		along = pointsPerLine - along
	}

	width := float64(b.width)
	return point{
		width*0.1 + width*0.55*along/pointsPerLine + 12*math.Cos(float64(i)/3),
		top + 50*float64(i)/pointsPerLine + 16*math.Sin(float64(i)/3),
	}
}

// write puts the pen down and sends points at the pen's rate, without waiting for the page. It returns when each was sent.
func (b *browserTab) write(points int, top float64) (sent []time.Time) {
	b.t.Helper()
	b.sendPenEvent(input.DispatchMouseEventTypeMousePressed, b.handwritingPoint(0, top), 0.5)

	results := make(chan error, points)
	began := time.Now()
	for i := range points {
		at := b.handwritingPoint(i+1, top)
		due := began.Add(time.Duration(i+1) * penInterval)
		time.Sleep(time.Until(due))
		started := make(chan struct{})

		go func() {
			close(started)
			_, err := chromedp.Call(b.ctx, input.DispatchMouseEvent, input.DispatchMouseEventParams{
				Type:        input.DispatchMouseEventTypeMouseMoved,
				X:           at.x,
				Y:           at.y,
				Force:       0.5 + 0.3*math.Sin(float64(i)/20),
				Button:      input.MouseButtonLeft,
				Buttons:     1,
				PointerType: input.DispatchMouseEventPointerTypePen,
				Timestamp:   input.TimeSinceEpoch(due.UnixMicro()) / 1e6,
			})

			results <- err
		}()

		<-started
		sent = append(sent, time.Now())
	}

	var err error
	for range points {
		err = errors.Join(err, <-results)
	}

	check(b.t, err)
	return sent
}

func (r *readerBench) measureWriting(top float64) {
	const points, window = 8.5 * penPointsPerSecond, penPointsPerSecond / 4 // points before and after each moment
	var sent []time.Time
	callCDP(r.browserTab, page.StopScreencast, cdp.Empty{})
	recorded := r.recordRow("write", func() {
		sent = r.write(points, top)
		r.sendPenEvent(input.DispatchMouseEventTypeMouseReleased, r.handwritingPoint(points, top), 0)
		r.settle()
	})

	for i, seconds := range writingSeconds {
		at := int(seconds * penPointsPerSecond)
		cost := recorded.cost(span{sent[at-window], sent[at+window]})
		r.report(rowsWriting[i], cost[1]/window, cost[2]/window)
	}

	if r.subject == ours {
		r.report(rowWritingTask, recorded.longestTaskMillis())
	}

	r.attach()
}

// annotate lets the chair write count short strokes on a page. Every 40th is a highlighter's.
func (srv *testServer) annotate(pageNumber, count int) {
	srv.t.Helper()
	columns := int(math.Sqrt(float64(count)))
	for i := range count {
		x := 40 + 500*float64(i%columns)/float64(columns)
		y := 40 + 740*float64(i)/float64(count)
		var points []ink.Point
		for j := range 24 {
			turn := float64(j)/2 + float64(i)
			points = append(points, ink.Point{
				X:        x + 0.7*float64(j) + 3*math.Cos(turn),
				Y:        y + 6*math.Sin(turn),
				Millis:   8 * j,
				Pressure: 0.5 + 0.2*math.Sin(turn),
			})
		}

		s := ink.Stroke{
			ID:      fmt.Sprintf("p%d-%d", pageNumber, i),
			Page:    pageNumber,
			Version: srv.presentedPage.Version,
			Tool:    ink.Pen,
			Colour:  i % 2,
		}
		if i%40 == 39 {
			s.Tool = ink.Highlighter
		}

		var err error
		s.Ink, err = ink.Pack(points, s.Tool == ink.Pen)
		check(srv.t, err)
		srv.sendAsChair(meeting.AddStroke{Item: srv.item, Document: srv.presentedPage.Document, Stroke: s})
	}
}

// measurePinch zooms in and back, and returns the cost of a frame. Each movement waits for its frame.
func (r *readerBench) measurePinch(name string) values {
	const moves = 16
	var spans []span
	x, y := float64(r.width)/2, float64(r.height)*0.45

	recorded := r.recordRow(name, func() {
		for _, gap := range [][2]float64{{0.1, 0.2}, {0.2, 0.1}} {
			fingers := func(i float64) []point {
				half := float64(r.width) * (gap[0] + (gap[1]-gap[0])*i/moves)
				return []point{{x - half, y}, {x + half, y}}
			}
			r.touch(input.DispatchTouchEventTypeTouchStart, fingers(0)...)

			for i := 1.0; i <= moves; i++ {
				from := time.Now()
				r.touch(input.DispatchTouchEventTypeTouchMove, fingers(i)...)
				if r.waitForChange(from, time.Duration(r.slowdown)*time.Second/4) {
					spans = append(spans, span{from, time.Now()})
				}
			}

			r.touch(input.DispatchTouchEventTypeTouchEnd)
			r.settle()
		}
	})

	if len(spans) < moves {
		r.t.Fatalf("only %d of %d movements changed the screen", len(spans), 2*moves)
	}

	return recorded.medianCost(spans)[1:]
}

// measureInk measures writing, and pages with the chair's strokes. Page 1 stays clean until the writing.
func measureInk(tb *tabletBench, b *testing.B, binDir string) {
	srv := startSampleForBench(b, binDir)
	name := devicesFlag.selected[0]
	for pageNumber, count := range map[int]int{2: 200, 3: 2000, 4: 200} {
		srv.annotate(pageNumber, count)
	}

	browser, end := launchBrowser(b, chromiumPath(b), chromedp.Flag("ignore-certificate-errors-spki-list", srv.spkiHash()))
	defer end()

	r := &readerBench{tabletBench: tb, subject: ours, deviceName: name, srv: srv, meter: newMeter(newTab(b, browser, benchDevices[name]))}
	r.signInByCookie()
	r.enterReader()
	r.waitUntilPresentedDocumentIsCached()
	r.attach()

	present := func(pageNumber int) { r.step(func() { srv.presentPage(pageNumber) }) }
	before := residentMB(b, r.rendererPID)
	for i, slowdown := range slowdowns() {
		r.throttle(slowdown)
		results := r.deviceTable(name, slowdown)
		clean := r.measurePinch("pinch-clean")
		present(2)
		results.set(rowPinchFew, cleanPage, clean...)
		r.report(rowPinchFew, r.measurePinch("pinch-200")...)
		r.report(rowOpenInkTask, r.recordRow("open-ink", func() { present(3) }).longestTaskMillis())
		results.set(rowPinchMany, cleanPage, clean...)
		r.report(rowPinchMany, r.measurePinch("pinch-2000")...)
		r.saveScreenshot("annotated")

		if i == 0 {
			present(4)
			r.measurePinch("pinch-200")
			results.set(rowMemoryPinched, tabAtRest, before)
			r.report(rowMemoryPinched, residentMB(b, r.rendererPID))
		}

		present(1)
	}

	for _, s := range []subject{ours, bareCanvas} {
		r.subject = s
		if s == bareCanvas {
			r.throttle(1)
			r.navigate(srv.proxyURL + "/join") // getCoalescedEvents needs a secure context
			eval[int](r.browserTab, bareCanvasScript)
			r.attach()
		}

		for i, slowdown := range slowdowns() {
			r.throttle(slowdown)
			r.measureWriting(float64(r.height) * (0.2 + 0.3*float64(i)))
		}
	}

	r.assertNoConsoleErrors()
}
