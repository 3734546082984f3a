package widget

import (
	"sync"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
)

// browser starts listening on first use and continues for the lifetime of the web page.
var browser = sync.OnceValue(func() *pointer.Browser { return pointer.ListenToBrowser(stopFlingAt) })

// ListenToBrowserPointers starts listening to browser pointer events. Call it once at startup, so that touches work on
// buttons and lists from the beginning.
func ListenToBrowserPointers() { browser() }

// releaseVelocity returns the velocity of the finger that just left a list, in canvas units per second.
func releaseVelocity() (vx, vy float32) { return browser().FlingVelocity() }

// claimPointer routes the browser's events for the pointer that just went down directly to the view.
func claimPointer(v *PageView, at fyne.Position) bool {
	return browser().Claim(at.X, at.Y, func(e pointer.Event) {
		mainthread.Do(func() {
			e = v.toViewCoords(e)
			if e.Phase == pointer.Down {
				v.input.startTime = v.input.startTime.Add(v.input.now() - e.At)
			}
			v.input.feed([]pointer.Event{e})
		})
	})
}

// toViewCoords converts an event from canvas coordinates to view coordinates.
func (v *PageView) toViewCoords(e pointer.Event) pointer.Event {
	at := fyne.CurrentApp().Driver().AbsolutePositionForObject(v)
	e.X, e.Y = e.X-at.X, e.Y-at.Y
	return e
}
