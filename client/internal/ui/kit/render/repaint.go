package render

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Repaint repaints the window that contains o. Fyne forgets the canvas of an object that was not refreshed for a
// minute and ignores its refreshes until the next paint, so an idle window would not show the change. In that case all
// windows (usually one) are repainted.
func Repaint(o fyne.CanvasObject) {
	d := fyne.CurrentApp().Driver()
	if d.CanvasForObject(o) != nil {
		canvas.Refresh(o)
		return
	}
	for _, w := range d.AllWindows() {
		w.Canvas().Refresh(o)
	}
}
