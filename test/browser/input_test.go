package browser

import (
	"bytes"
	"context"
	"errors"
	"image"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"phonghop/test/harness"
)

// point is a position in CSS pixels.
type point struct{ x, y float64 }

// pressKeys sends key presses.
func (b *browserTab) pressKeys(keys string) {
	b.t.Helper()
	b.runDriver("press keys", func(ctx context.Context) error { return b.driver.pressKeys(ctx, keys) })
}

// touch sends a touch event that lists all fingers that are down.
func (b *browserTab) touch(kind input.DispatchTouchEventType, at ...point) {
	b.t.Helper()
	b.runDriver("touch", func(ctx context.Context) error { return b.driver.touch(ctx, kind, at) })
}

// tap touches a position as a finger does: for harness.TapDuration, and drifting by the next of harness.TapDrifts.
func (b *browserTab) tap(x, y float64) {
	b.t.Helper()
	b.taps++
	defer b.lastTap.Record(image.Pt(int(x), int(y)))
	b.touchPath(harness.TapDuration/3, linePoints(point{x, y}, b.nextDrift(point{x, y}), 2)...)
}

func (b *browserTab) nextDrift(from point) (to point) {
	drift := harness.TapDrifts[b.taps%len(harness.TapDrifts)]
	return point{max(from.x+float64(drift.X), 0), max(from.y+float64(drift.Y), 0)}
}

// linePoints returns the points that divide a line into equal steps, including both ends.
func linePoints(from, to point, steps int) (points []point) {
	for i := range steps + 1 {
		part := float64(i) / float64(steps)
		points = append(points, point{from.x + (to.x-from.x)*part, from.y + (to.y-from.y)*part})
	}
	return points
}

// touchPath moves one finger along a path, and lifts it.
func (b *browserTab) touchPath(interval time.Duration, path ...point) {
	b.t.Helper()
	b.touchPaths(interval, path)
}

// touchPaths is like touchPath for several touches in a row. The events follow each other at the interval, because a
// real finger does not wait for a busy page to handle them.
func (b *browserTab) touchPaths(interval time.Duration, paths ...[]point) {
	b.t.Helper()
	var events []input.DispatchTouchEventParams
	var steps []map[string]any
	for _, path := range paths {
		for i, at := range append(slices.Clone(path), path[len(path)-1]) {
			e := input.DispatchTouchEventParams{
				Type:        input.DispatchTouchEventTypeTouchMove,
				TouchPoints: []*input.TouchPoint{{X: at.x, Y: at.y, ID: new(0.0)}},
			}
			switch i {
			case 0:
				e.Type = input.DispatchTouchEventTypeTouchStart
			case len(path):
				e.Type = input.DispatchTouchEventTypeTouchEnd
				e.TouchPoints = e.TouchPoints[:0]
			}

			events = append(events, e)
			steps = append(append(steps, pointerSteps(e.Type, at)...), map[string]any{"type": "pause", "duration": interval.Milliseconds()})
		}
	}

	b.runDriver("touch", func(ctx context.Context) error {
		if other, ok := b.driver.(interface {
			performGesture(context.Context, []map[string]any) error
		}); ok {
			return other.performGesture(ctx, steps)
		}
		return dispatchTouches(ctx, interval, events)
	})
}

// touchCounter counts the touch events that were written to a browser. It is the value of touchCounterKey in the browser's context.
type (
	touchCounter    struct{ atomic.Int64 }
	touchCounterKey struct{}
)

// observe is a protocol logger for chromedp.WithDebugf.
func (c *touchCounter) observe(format string, args ...any) {
	message, ok := args[0].([]byte)
	if ok && strings.HasPrefix(format, "->") && bytes.Contains(message, []byte(input.DispatchTouchEvent.Method)) {
		c.Add(1)
	}
}

// dispatchTouches sends events to Chromium without waiting for the page in between. They carry timestamps, so a
// gesture's speed does not depend on the machine's load.
func dispatchTouches(ctx context.Context, interval time.Duration, events []input.DispatchTouchEventParams) (err error) {
	results := make(chan error, len(events))
	began := time.Now()
	written, _ := ctx.Value(touchCounterKey{}).(*touchCounter)
	for i, e := range events {
		e.Timestamp = input.TimeSinceEpoch(began.Add(time.Duration(i)*interval).UnixMicro()) / 1e6
		before := written.Load()
		go func() {
			_, err := chromedp.Call(ctx, input.DispatchTouchEvent, e)
			results <- err
		}()
		time.Sleep(interval)
		for written.Load() == before && ctx.Err() == nil { // on a busy machine, the next event could otherwise be written first
			time.Sleep(time.Millisecond)
		}
	}

	for range events {
		err = errors.Join(err, <-results)
	}

	return err
}

// waitFrames waits until the client has drawn several frames, so that it has processed earlier input.
func (b *browserTab) waitFrames() {
	b.t.Helper()
	eval[int](
		b,
		`(() => { window.toDraw = 12; const drawn = () => { if (--window.toDraw > 0) requestAnimationFrame(drawn) }; requestAnimationFrame(drawn); return 0 })()`,
	)
	time.Sleep(400 * time.Millisecond)
	b.waitFor("frames are drawn", func() bool { return eval[int](b, `window.toDraw`) <= 0 })
}

// doubleTap taps twice quickly.
func (b *browserTab) doubleTap(x, y float64) {
	b.t.Helper()
	b.touchPaths(25*time.Millisecond, []point{{x, y}, {x + 3, y + 2}}, []point{{x + 5, y - 4}, {x + 2, y}})
}

// swipe swipes one finger quickly.
func (b *browserTab) swipe(from, to point) {
	b.t.Helper()
	b.touchPath(20*time.Millisecond, linePoints(from, to, 4)...)
}

// drag moves several fingers at once, one step per frame. Each element of lines holds the start and end point of one
// finger.
func (b *browserTab) drag(steps int, lines ...[2]point) {
	b.t.Helper()
	at := func(part float64) (all []point) {
		for _, l := range lines {
			all = append(all, point{l[0].x + (l[1].x-l[0].x)*part, l[0].y + (l[1].y-l[0].y)*part})
		}
		return all
	}

	b.touch(input.DispatchTouchEventTypeTouchStart, at(0)...)
	for i := 1; i <= steps; i++ {
		b.touch(input.DispatchTouchEventTypeTouchMove, at(float64(i)/float64(steps))...)
		time.Sleep(16 * time.Millisecond)
	}

	b.touch(input.DispatchTouchEventTypeTouchEnd)
}
