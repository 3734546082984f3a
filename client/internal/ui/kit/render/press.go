package render

import (
	"time"

	"fyne.io/fyne/v2/driver/desktop"
)

// maxPressDuration limits a press, because Fyne does not report a release outside the widget.
const maxPressDuration = 700 * time.Millisecond

var pressedAt time.Time // zero after a release

// IsWidgetPressed reports whether a finger or the mouse is down on a widget that embeds PressTracker. The screen should
// then not change under the finger. Call it on the main goroutine.
func IsWidgetPressed() bool { return !pressedAt.IsZero() && time.Since(pressedAt) < maxPressDuration }

// PressTracker is embedded in tappable widgets for IsWidgetPressed. Fyne's mobile driver does not use it, and taps
// the widget that the finger touched.
type PressTracker struct{}

// MouseDown implements desktop.Mouseable.
func (PressTracker) MouseDown(*desktop.MouseEvent) { pressedAt = time.Now() }

// MouseUp implements desktop.Mouseable.
func (PressTracker) MouseUp(*desktop.MouseEvent) { pressedAt = time.Time{} }
