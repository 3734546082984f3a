//go:build !js

package pageview

import "fyne.io/fyne/v2"

// captureBrowserPointer reports whether the view receives the pointer's events directly from the browser instead of
// through Fyne. In this native build it always returns false.
func (*pageInput) captureBrowserPointer(fyne.CanvasObject, fyne.Position) bool { return false }

// WasPenUsedLast reports whether the last tap anywhere in the window was made with a pen. Only browsers can tell.
func WasPenUsedLast() bool { return false }
