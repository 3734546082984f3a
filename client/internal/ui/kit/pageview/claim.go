//go:build !js

package pageview

import "fyne.io/fyne/v2"

// captureBrowserPointer reports whether the view receives the pointer's events directly from the browser instead of
// through Fyne. In this native build it always returns false.
func captureBrowserPointer(*PageView, fyne.Position) bool { return false }
