//go:build !js

package widget

import "fyne.io/fyne/v2"

// releaseVelocity returns the velocity of the finger that just left a list. It is 0 outside browsers: mobile drivers
// have their own inertial scrolling, and a mouse has none.
func releaseVelocity() (vx, vy float32) { return 0, 0 }

// claimPointer reports whether the view receives this pointer's events directly instead of through Fyne, which happens
// only in browsers.
func claimPointer(*PageView, fyne.Position) bool { return false }
