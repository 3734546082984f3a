//go:build !js

package a11y

import "fyne.io/fyne/v2"

// Start does nothing in a native client, because Fyne has no interface to the system's screen reader.
func Start(fyne.Canvas, func() Screen) {}
