//go:build !js

// Package jsyield lets long computations yield to the browser's event loop.
package jsyield

// Yield does nothing on native platforms, where other threads handle input and rendering.
func Yield() {}
