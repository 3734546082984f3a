package main

import (
	"sync/atomic"

	"fyne.io/fyne/v2"
)

// windowSize holds the last known size of the window in pixels, for goroutines that may not use Fyne.
type windowSize struct{ width, height atomic.Int64 }

// update records the size of window. It must run on the main goroutine.
func (s *windowSize) update(window fyne.Window) {
	size := window.Canvas().Size()
	width, height := window.Canvas().PixelCoordinateForPosition(fyne.NewPos(size.Width, size.Height))
	s.width.Store(int64(width))
	s.height.Store(int64(height))
}

func (s *windowSize) get() (width, height int) { return int(s.width.Load()), int(s.height.Load()) }
