//go:build !js

package widget

import "phonghop/client/internal/ui/kit/render"

// ListenToBrowserPointers does nothing outside a browser.
func ListenToBrowserPointers() {}

// pointerVelocityAtRelease returns the velocity of the finger that just left a list. It is 0 outside browsers: mobile
// drivers have their own inertial scrolling, and a mouse has none.
func pointerVelocityAtRelease() (vx, vy float32) { return 0, 0 }

// IsTouchInput reports whether the latest press came from a finger or a pen. A desktop cannot tell, and reports false.
func IsTouchInput() bool { return render.IsMobileDriver() }
