package widget

import (
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/theme"
)

// inertialScroll records a list that is scrolling by inertia, and the list's bounds on the canvas.
type inertialScroll struct {
	list    fyne.CanvasObject
	origin  fyne.Position
	size    fyne.Size
	stopped atomic.Bool
}

// activeInertialScroll is the one list that is currently in inertial scrolling, or nil.
var activeInertialScroll atomic.Pointer[inertialScroll]

// StartInertia starts inertial scrolling at speed, in canvas units per second.
func StartInertia(list fyne.CanvasObject, speed float32, scrollBy func(float32) bool) {
	g, ok := pointer.NewFling(speed)
	if !ok || theme.ReduceMotion() {
		return
	}

	now := &inertialScroll{list: list, origin: fyne.CurrentApp().Driver().AbsolutePositionForObject(list), size: list.Size()}
	if before := activeInertialScroll.Swap(now); before != nil {
		before.stopped.Store(true)
	}

	lasts := g.Duration()
	gone := float32(0)
	var run *fyne.Animation

	run = fyne.NewAnimation(lasts, func(part float32) {
		way := g.Distance(time.Duration(float64(part) * float64(lasts)))
		step := way - gone
		gone = way

		keepsMoving := !now.stopped.Load()
		if keepsMoving && step != 0 {
			keepsMoving = scrollBy(step)
		}
		if !keepsMoving || part == 1 {
			run.Stop()
			activeInertialScroll.CompareAndSwap(now, nil)
		}
	})

	run.Curve = fyne.AnimationLinear
	run.Start()
}

// StopInertia stops a list's inertial scrolling when its content changes or it is scrolled by other means.
func StopInertia(list fyne.CanvasObject) {
	if now := activeInertialScroll.Load(); now != nil && now.list == list {
		now.stopped.Store(true)
		activeInertialScroll.CompareAndSwap(now, nil)
	}
}

// StopInertiaAt stops the list at (x, y) on the canvas and reports whether that list was scrolling. It may be
// called from any goroutine.
func StopInertiaAt(x, y float32) bool {
	now := activeInertialScroll.Load()
	if now == nil || x < now.origin.X || y < now.origin.Y || x >= now.origin.X+now.size.Width || y >= now.origin.Y+now.size.Height {
		return false
	}
	now.stopped.Store(true)
	return activeInertialScroll.CompareAndSwap(now, nil)
}
