//go:build !js

package widget

// ListenToBrowserPointers does nothing outside a browser.
func ListenToBrowserPointers() {}
