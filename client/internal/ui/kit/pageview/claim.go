//go:build !js

package pageview

import "fyne.io/fyne/v2"

// captureBrowserPointer reports whether the view receives this pointer's events directly instead of through Fyne,
// which happens only in browsers.
func captureBrowserPointer(*PageView, fyne.Position) bool { return false }
