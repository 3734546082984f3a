package pageview

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
)

// captureBrowserPointer routes the browser's events for the pointer that just went down directly to the view.
func (in *pageInput) captureBrowserPointer(view fyne.CanvasObject, pos fyne.Position) bool {
	var origin fyne.Position
	var size fyne.Size
	return widget.BrowserPointers().AttachReceiver(pos.X, pos.Y, func(e pointer.Event) {
		mainthread.Do(func() {
			if e.Phase == pointer.Down {
				in.startTime = in.startTime.Add(in.now() - e.Time)
			}
			if e.Phase == pointer.Down || view.Size() != size { // finding the position traverses all widgets
				origin = fyne.CurrentApp().Driver().AbsolutePositionForObject(view)
				size = view.Size()
			}
			e.X, e.Y = e.X-origin.X, e.Y-origin.Y
			in.handleEvents([]pointer.Event{e})
		})
	})
}

// WasPenUsedLast reports whether the last tap anywhere in the window was made with a pen.
func WasPenUsedLast() bool { return widget.BrowserPointers().IsPen() }
