package harness

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strconv"
	"time"
)

// These are a little more than the time and the distance in pixels within which the client sees a double tap.
const (
	doubleTapInterval = 750 * time.Millisecond
	doubleTapDistance = 32
)

// LastTap keeps two separate taps of a test from being a double tap. The zero value is ready to use.
type LastTap struct {
	at   image.Point
	time time.Time
}

// Record notes a tap that has just ended.
func (l *LastTap) Record(at image.Point) { *l = LastTap{at, time.Now()} }

// WaitUntilSeparate waits until a tap at a point is not the second half of a double tap.
func (l *LastTap) WaitUntilSeparate(at image.Point) {
	d := at.Sub(l.at)
	if max(d.X, -d.X, d.Y, -d.Y) < doubleTapDistance {
		time.Sleep(doubleTapInterval - time.Since(l.time))
	}
}

// DoubleClickWhileStalling double-clicks a point, and stops the client between the two clicks for the given time.
func (w *Window) DoubleClickWhileStalling(ctx context.Context, at image.Point, stall time.Duration) error {
	signal := func(name string) []string {
		return []string{"exec", "--sync", "--args", "3", "sh", "-c", fmt.Sprintf("kill -%s %d", name, w.Client.PID())}
	}

	return w.xdotool(ctx, slices.Concat(
		[]string{"mousemove", strconv.Itoa(at.X), strconv.Itoa(at.Y), "click", "1", "sleep", "0.15"},
		signal("STOP"),
		[]string{"click", "1", "sleep", fmt.Sprint(stall.Seconds())},
		signal("CONT"),
	)...)
}
