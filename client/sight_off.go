//go:build !sight

package main

import "fyne.io/fyne/v2"

// serveUIInspector does nothing in release builds. See sight_on.go.
func serveUIInspector(fyne.Window) (stop func()) { return func() {} }
