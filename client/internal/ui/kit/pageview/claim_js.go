package pageview

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
)

// captureBrowserPointer routes the browser's events for the pointer that just went down directly to the view.
func captureBrowserPointer(v *PageView, pos fyne.Position) bool {
	return widget.BrowserPointers().AttachReceiver(pos.X, pos.Y, func(e pointer.Event) {
		mainthread.Do(func() {
			e = v.toViewCoords(e)
			if e.Phase == pointer.Down {
				v.input.startTime = v.input.startTime.Add(v.input.now() - e.Time)
			}
			v.input.handleEvents([]pointer.Event{e})
		})
	})
}

// toViewCoords converts an event from canvas coordinates to view coordinates.
func (v *PageView) toViewCoords(e pointer.Event) pointer.Event {
	at := fyne.CurrentApp().Driver().AbsolutePositionForObject(v)
	e.X, e.Y = e.X-at.X, e.Y-at.Y
	return e
}

// WasPenUsedLast reports whether the last tap anywhere in the window was made with a pen.
func WasPenUsedLast() bool { return widget.BrowserPointers().IsPen() }
