package browser

import (
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
)

// fling drags a finger upwards and lifts it while it is still moving. speed is in CSS pixels per second. The events
// carry explicit timestamps, so the speed does not depend on machine load.
func (b *browserTab) fling(from point, distance, speed float64) {
	b.t.Helper()
	const steps = 10
	began := float64(time.Now().UnixMicro()) / 1e6

	touch := func(kind input.DispatchTouchEventType, part float64, points ...point) {
		p := input.DispatchTouchEventParams{
			Type:        kind,
			TouchPoints: []*input.TouchPoint{},
			Timestamp:   input.TimeSinceEpoch(began + distance/speed*part),
		}
		for i, at := range points {
			id := float64(i)
			p.TouchPoints = append(p.TouchPoints, &input.TouchPoint{X: at.x, Y: at.y, ID: &id})
		}
		callCDP(b, input.DispatchTouchEvent, p)
	}

	touch(input.DispatchTouchEventTypeTouchStart, 0, from)
	for i := 1; i <= steps; i++ {
		part := float64(i) / steps
		touch(input.DispatchTouchEventTypeTouchMove, part, point{from.x, from.y - distance*part})
	}

	touch(input.DispatchTouchEventTypeTouchEnd, 1.02)
}

// On every device, a list keeps scrolling after a quick swipe and then stops. A touch stops the scrolling without
// pressing anything.
func TestListsScrollWithMomentum(t *testing.T) {
	h := startServer(t)
	browser := startBrowser(t, h)
	for name, d := range map[string]device{"landscape": landscapeTablet, "portrait": portraitTablet, "phone": phone} {
		t.Run(name, func(t *testing.T) {
			b := newTab(t, browser, d.lowDPI())
			b.visit(h.proxyURL + "/")
			time.Sleep(time.Second)
			b.waitUntilScreenIsStable()
			from := point{float64(b.width) / 2, float64(b.height) * 0.75}
			row := control{"button", h.personWithRole("chair").Name} // the rows look too much alike to compare pixels
			const distance = 60.0

			went := func(least float64, do func()) int {
				t.Helper()
				before := b.waitForControl(row)
				do()
				b.waitFor("the list has moved", func() bool {
					now, ok := b.findControl(row)
					return ok && before.y-now.y >= least
				})
				b.waitUntilScreenIsStable()
				return int(before.y - b.waitForControl(row).y)
			}

			slow := went(distance*0.6, func() { b.fling(from, distance, 40) })
			far := went(distance*2, func() { b.fling(from, distance, 400) })
			short := went(distance*0.6, func() { // at the speed of the fling above
				end := point{from.x, from.y - distance}
				b.touchPaths(25*time.Millisecond, linePoints(from, end, 6), linePoints(end, point{end.x + 3, end.y + 2}, 3))
			})
			stopped := short >= 0 && float64(short) <= float64(far)*0.9
			t.Logf("a finger moved %.0f px; the list scrolled %d px when dragged, %d when flung, %d when stopped",
				distance, slow, far, short)
			b.saveScreenshot("glide-" + name)
			if slow < distance*0.6 || slow > distance*1.2 {
				t.Errorf("a slow drag scrolled %d px, want about %.0f", slow, distance)
			}

			if !stopped {
				t.Errorf("a touch did not stop the fling: %d of %d px", short, far)
			}
			if open := eval[string](b, `document.getElementById("keyboard").className`); open != "" {
				t.Errorf("the finger that stopped the list pressed something: the keyboard is %s", open)
			}

			b.assertNoConsoleErrors()
		})
	}
}
