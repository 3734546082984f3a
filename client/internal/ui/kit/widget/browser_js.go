package widget

import (
	"sync"

	"phonghop/client/internal/platform/pointer"
)

// BrowserPointers returns the listener for the browser's pointer events. It starts listening on first use and
// continues for the lifetime of the web page.
var BrowserPointers = sync.OnceValue(func() *pointer.Browser { return pointer.ListenToBrowser(StopInertiaAt) })

// ListenToBrowserPointers starts listening to browser pointer events. Call it once at startup, so that touches work on
// buttons and lists from the beginning.
func ListenToBrowserPointers() { BrowserPointers() }

// pointerVelocityAtRelease returns the velocity of the finger that just left a list, in canvas units per second.
func pointerVelocityAtRelease() (vx, vy float32) { return BrowserPointers().FlingVelocity() }

// IsTouchInput reports whether the latest press came from a finger or a pen.
func IsTouchInput() bool { return BrowserPointers().IsTouch() }
