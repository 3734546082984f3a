//go:build !js

package pageview

import "fyne.io/fyne/v2"

// claimPointer reports whether the view receives this pointer's events directly instead of through Fyne, which happens
// only in browsers.
func claimPointer(*PageView, fyne.Position) bool { return false }
