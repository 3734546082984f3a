//go:build !js

package widget

// ListenToBrowserPointers does nothing outside a browser.
func ListenToBrowserPointers() {}

// pointerVelocityAtRelease returns the velocity of the finger that just left a list. It is 0 outside browsers: mobile
// drivers have their own inertial scrolling, and a mouse has none.
func pointerVelocityAtRelease() (vx, vy float32) { return 0, 0 }
