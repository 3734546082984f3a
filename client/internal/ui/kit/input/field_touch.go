package input

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/ui/kit/widget"
)

// A finger that lands on a text field may be about to scroll. The field therefore takes the focus, and opens the
// on-screen keyboard, only when the finger lifts. TapSlop and AcceptsDrag are called by the patched Fyne.

// entryPress is the latest press on a textEntry.
type entryPress struct {
	hadFocus bool
	onLift   func() // handles the press, unless it has become a drag; nil if there is nothing to do
}

// MouseDown implements desktop.Mouseable. Browsers report a touch through it too.
func (l *textEntry) MouseDown(e *desktop.MouseEvent) {
	l.press = entryPress{hadFocus: l.hasFocus, onLift: func() {
		l.Entry.MouseDown(e)
		l.OpenKeyboard() // the entry may have kept the focus without it
	}}
	if !widget.IsTouchInput() {
		l.lift()
	}
}

// MouseUp implements desktop.Mouseable.
func (l *textEntry) MouseUp(e *desktop.MouseEvent) {
	l.lift()
	l.Entry.MouseUp(e)
}

// TouchDown implements mobile.Touchable.
func (l *textEntry) TouchDown(e *mobile.TouchEvent) {
	l.press = entryPress{hadFocus: l.hasFocus, onLift: func() { l.Entry.TouchDown(e) }}
}

// TouchUp implements mobile.Touchable.
func (l *textEntry) TouchUp(*mobile.TouchEvent) { l.lift() }

func (l *textEntry) lift() {
	if handle := l.press.onLift; handle != nil {
		l.press.onLift = nil
		handle()
	}
}

// TapSlop lets a mouse select a single letter of a field that has the focus.
func (l *textEntry) TapSlop(standard fyne.Size) fyne.Size {
	if l.hasFocus && !widget.IsTouchInput() {
		standard.Width = 3
	}
	return standard
}

// AcceptsDrag reports whether a drag selects text. Otherwise it scrolls the list that contains the field. A desktop
// reports a touch screen as a mouse, so the direction decides there.
func (l *textEntry) AcceptsDrag(by fyne.Delta) bool {
	isHorizontal := by.DX*by.DX > by.DY*by.DY
	selects := isHorizontal || (l.MultiLine && l.press.hadFocus)
	if widget.IsTouchInput() {
		selects = isHorizontal && l.press.hadFocus
	}
	if selects {
		l.lift()
	}

	l.press.onLift = nil
	return selects
}
