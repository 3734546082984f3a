//go:build !inspect

package main

import "fyne.io/fyne/v2"

// serveUIInspector does nothing in release builds. See inspect_on.go.
func serveUIInspector(fyne.Window) (stop func()) { return func() {} }
