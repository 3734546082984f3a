package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/theme"
)

// pressable is the base of widgets that can be pressed by touch, mouse, or Enter or Space while focused. A widget
// embeds it, sets press and calls ExtendBaseWidget with itself.
type pressable struct {
	fynewidget.BaseWidget
	press    func() // if nil, the widget cannot be pressed and has no focus ring
	disabled bool
	focused  bool
	hovered  bool
	onFocus  func()
}

// OnFocus sets the callback for when the widget gains focus.
func (p *pressable) OnFocus(f func()) { p.onFocus = f }

var (
	_ fyne.Tappable      = (*pressable)(nil)
	_ fyne.Focusable     = (*pressable)(nil)
	_ desktop.Hoverable  = (*pressable)(nil)
	_ desktop.Cursorable = (*pressable)(nil)
	_ fyne.Disableable   = (*pressable)(nil)
)

func (p *pressable) active() bool { return p.press != nil && !p.disabled }

// Tapped implements fyne.Tappable.
func (p *pressable) Tapped(*fyne.PointEvent) {
	if p.active() {
		p.press()
	}
}

// FocusGained implements fyne.Focusable.
func (p *pressable) FocusGained() {
	p.focused = true
	p.Refresh()
	callIfSet(p.onFocus)
}

// FocusLost implements fyne.Focusable.
func (p *pressable) FocusLost() {
	p.focused = false
	p.Refresh()
}

// TypedRune implements fyne.Focusable.
func (p *pressable) TypedRune(rune) {}

// TypedKey implements fyne.Focusable. Enter and Space press the widget; other keys are forwarded to the canvas.
func (p *pressable) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		p.Tapped(nil)
	default:
		forwardKey(p, e)
	}
}

func (p *pressable) holds(x any) bool { return p == x }

// forwardKey sends a key that the focused widget does not handle to its canvas, which Fyne does not do.
func forwardKey(focused any, e *fyne.KeyEvent) {
	if c := canvasOf(focused); c != nil {
		if typed := c.OnTypedKey(); typed != nil {
			typed(e)
		}
	}
}

// forwardShortcut is forwardKey for shortcuts.
func forwardShortcut(focused any, s fyne.Shortcut) {
	if c, ok := canvasOf(focused).(fyne.Shortcutable); ok {
		c.TypedShortcut(s)
	}
}

// canvasOf returns the canvas whose focused widget is or embeds part.
func canvasOf(part any) fyne.Canvas {
	for _, w := range fyne.CurrentApp().Driver().AllWindows() {
		if f, ok := w.Canvas().Focused().(interface{ holds(any) bool }); ok && f.holds(part) {
			return w.Canvas()
		}
	}
	return nil
}

// MouseIn implements desktop.Hoverable.
func (p *pressable) MouseIn(*desktop.MouseEvent) {
	p.hovered = true
	p.Refresh()
}

// MouseMoved implements desktop.Hoverable.
func (p *pressable) MouseMoved(*desktop.MouseEvent) {}

// MouseOut implements desktop.Hoverable.
func (p *pressable) MouseOut() {
	p.hovered = false
	p.Refresh()
}

// Cursor implements desktop.Cursorable.
func (p *pressable) Cursor() desktop.Cursor {
	if p.active() {
		return desktop.PointerCursor
	}
	return desktop.DefaultCursor
}

// SetEnabled enables or disables the widget. A disabled widget has a flat background and grey but readable text.
func (p *pressable) SetEnabled(on bool) {
	if p.disabled == !on {
		return
	}
	p.disabled = !on
	p.Refresh()
}

// Enabled reports whether the widget is enabled.
func (p *pressable) Enabled() bool { return !p.disabled }

// Enable implements fyne.Disableable.
func (p *pressable) Enable() { p.SetEnabled(true) }

// Disable implements fyne.Disableable.
func (p *pressable) Disable() { p.SetEnabled(false) }

// Disabled implements fyne.Disableable, so that Tab skips widgets that cannot be pressed.
func (p *pressable) Disabled() bool { return !p.active() }

// paintFocus shows or hides the focus ring.
func (p *pressable) paintFocus(ring *canvas.Rectangle, radius float32) {
	if p.focused && p.active() {
		styleRect(ring, "", theme.Accent, 3, radius)
		ring.Show()
		return
	}
	ring.Hide()
}

// placeRing positions the focus ring just outside an object of the given size.
func placeRing(ring *canvas.Rectangle, size fyne.Size) {
	const out = 3
	place(ring, -out, -out, size.Width+2*out, size.Height+2*out)
}
