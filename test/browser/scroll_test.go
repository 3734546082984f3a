package browser

import (
	"image"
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
		p := input.DispatchTouchEventParams{Type: kind, TouchPoints: []*input.TouchPoint{}, Timestamp: input.TimeSinceEpoch(began + distance/speed*part)}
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

// rowBrightness returns the brightness of a vertical strip for each row of CSS pixels.
func (b *browserTab) rowBrightness(img image.Image, left, right float64) (brightness []float64) {
	l := newIntegralImage(img)
	for y := range int(b.height) {
		x, half := (left+right)/2*b.scale, (right-left)/2*b.scale
		top, below := int(float64(y)*b.scale), int(float64(y+1)*b.scale)
		at := func(x, y int) float64 { return l.sum[y*(l.w+1)+x] }
		x0, x1 := int(x-half), int(x+half)
		brightness = append(brightness, (at(x1, below)-at(x0, below)-at(x1, top)+at(x0, top))/float64((x1-x0)*(below-top)))
	}
	return brightness
}

// scrollOffset returns how far a list scrolled up between two screenshots, given the brightness of their pixel rows. It
// compares only the rows in the range given by top and bottom. It returns -1 if the screenshots have no content in
// common.
func scrollOffset(before, after []float64, top, bottom int) int {
	best, least := -1, 6.0
	for by := 0; by < (bottom-top)*3/4; by++ {
		sum, n := 0.0, 0
		for y := top; y+by < bottom; y++ {
			d := before[y+by] - after[y]
			sum += max(d, -d)
			n++
		}
		if mean := sum / float64(n); mean < least {
			best, least = by, mean
		}
	}
	return best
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
			left, right, top, below := float64(b.width)*0.1, float64(b.width)*0.9, int(b.height)*45/100, int(b.height)*95/100
			const distance = 60.0
			went := func(least float64, do func()) int {
				t.Helper()
				before := b.rowBrightness(b.screenshot(), left, right)
				do()
				b.waitFor("the list has moved", func() bool {
					return float64(scrollOffset(before, b.rowBrightness(b.screenshot(), left, right), top, below)) >= least
				})
				return scrollOffset(before, b.rowBrightness(b.waitUntilScreenIsStable(), left, right), top, below)
			}
			slow := went(distance*0.6, func() { b.fling(from, distance, 40) })
			far := went(distance*2, func() { b.fling(from, distance, 400) })
			short := went(distance*0.6, func() { // at the speed of the fling above
				end := point{from.x, from.y - distance}
				b.touchPaths(25*time.Millisecond, linePoints(from, end, 6), linePoints(end, point{end.x + 3, end.y + 2}, 3))
			})
			stopped := short >= 0 && float64(short) <= float64(far)*0.9
			t.Logf("a finger moved %.0f px; the list scrolled %d px when dragged, %d when flung, %d when stopped", distance, slow, far, short)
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
