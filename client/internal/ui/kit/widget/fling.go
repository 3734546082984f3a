package widget

import (
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/theme"
)

// flingState is a list in inertial scrolling and its bounds on the canvas.
type flingState struct {
	list    fyne.CanvasObject
	origin  fyne.Position
	size    fyne.Size
	stopped atomic.Bool
}

// activeFling is the one list that is currently in inertial scrolling, or nil.
var activeFling atomic.Pointer[flingState]

// Fling starts inertial scrolling with the velocity of the finger that just left the list. scrollBy scrolls the list
// (positive canvas units move it down) and reports whether it moved; scrolling ends when it did not. A touch on the
// list stops it without pressing anything.
func Fling(list fyne.CanvasObject, scrollBy func(float32) bool) {
	_, v := releaseVelocity()
	startFling(list, v, scrollBy)
}

// startFling starts inertial scrolling at speed, in canvas units per second.
func startFling(list fyne.CanvasObject, speed float32, scrollBy func(float32) bool) {
	g, ok := pointer.NewFling(speed)
	if !ok || theme.ReduceMotion() {
		return
	}
	now := &flingState{list: list, origin: fyne.CurrentApp().Driver().AbsolutePositionForObject(list), size: list.Size()}
	if before := activeFling.Swap(now); before != nil {
		before.stopped.Store(true)
	}
	lasts, gone := g.Duration(), float32(0)
	var run *fyne.Animation
	run = fyne.NewAnimation(lasts, func(part float32) {
		way := g.Distance(time.Duration(float64(part) * float64(lasts)))
		step := way - gone
		gone = way
		if now.stopped.Load() || step != 0 && !scrollBy(step) || part == 1 {
			run.Stop()
			activeFling.CompareAndSwap(now, nil)
		}
	})
	run.Curve = fyne.AnimationLinear
	run.Start()
}

// stopFling stops a list's inertial scrolling when its content changes or it is scrolled by other means.
func stopFling(list fyne.CanvasObject) {
	if now := activeFling.Load(); now != nil && now.list == list {
		now.stopped.Store(true)
		activeFling.CompareAndSwap(now, nil)
	}
}

// stopFlingAt stops inertial scrolling at a canvas position and reports whether there was any. It may be called from
// any goroutine.
func stopFlingAt(x, y float32) bool {
	now := activeFling.Load()
	if now == nil || x < now.origin.X || y < now.origin.Y || x >= now.origin.X+now.size.Width || y >= now.origin.Y+now.size.Height {
		return false
	}
	now.stopped.Store(true)
	return activeFling.CompareAndSwap(now, nil)
}
