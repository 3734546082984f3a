package render

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Repaint repaints the window that contains o. If o was not refreshed for a minute, Fyne forgets which window contains
// o and ignores refreshes of o until the next paint. An idle window would then never show the change. In that case
// Repaint repaints all windows (usually there is only one).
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

// WithoutLayout calls change, which may move, resize, show and hide parts of o but must not change any minimum size.
// The next frame then does not measure the whole window again. This needs packaging/patches/fyne/minsize.patch; without
// the patch, change is simply called.
func WithoutLayout(o fyne.CanvasObject, change func()) {
	if c, ok := fyne.CurrentApp().Driver().CanvasForObject(o).(interface{ WithoutLayout(change func()) }); ok {
		c.WithoutLayout(change)
		return
	}
	change()
}
