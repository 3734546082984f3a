package widget

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Pressable is the base of widgets that can be pressed by touch, mouse, or Enter or Space while focused. A widget
// embeds it, sets OnPress and calls ExtendBaseWidget with itself.
type Pressable struct {
	fynewidget.BaseWidget
	OnPress  func() // if nil, the widget cannot be pressed and has no focus ring
	HasFocus bool   // set by Pressable; embedding widgets must only read it
	disabled bool
	hovered  bool
	onFocus  func()
	repeats  bool
}

// OnFocus sets the callback for when the widget gains focus.
func (p *Pressable) OnFocus(f func()) { p.onFocus = f }

var (
	_ fyne.Tappable      = (*Pressable)(nil)
	_ fyne.Focusable     = (*Pressable)(nil)
	_ desktop.Hoverable  = (*Pressable)(nil)
	_ desktop.Cursorable = (*Pressable)(nil)
	_ fyne.Disableable   = (*Pressable)(nil)
)

func (p *Pressable) canBePressed() bool { return p.OnPress != nil && !p.disabled }

// lastTap is the latest tap on any Pressable, at which ShowMenu opens. Only the main goroutine uses it.
var lastTap struct {
	at   fyne.Position
	time time.Time
}

// Tapped implements fyne.Tappable. e is nil for a key. A tap that was meant for something else does not get here; see
// package taps.
func (p *Pressable) Tapped(e *fyne.PointEvent) {
	render.NoteInput()
	HideTooltip()
	if e != nil && !e.AbsolutePosition.IsZero() {
		lastTap.at = e.AbsolutePosition
		lastTap.time = time.Now()
	}

	if p.canBePressed() {
		p.OnPress()
	}
}

// RepeatsTaps implements taps.Repeater.
func (p *Pressable) RepeatsTaps() bool { return p.repeats }

// FocusGained implements fyne.Focusable.
func (p *Pressable) FocusGained() {
	p.HasFocus = true
	p.Refresh()
	render.CallIfSet(p.onFocus)
}

// FocusLost implements fyne.Focusable.
func (p *Pressable) FocusLost() {
	p.HasFocus = false
	p.Refresh()
}

// TypedRune implements fyne.Focusable.
func (p *Pressable) TypedRune(rune) {}

// TypedKey implements fyne.Focusable. Enter and Space press the widget; other keys are forwarded to the canvas.
func (p *Pressable) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		p.Tapped(nil)
	default:
		ForwardKey(p, e)
	}
}

// Holds reports whether x is this Pressable. ForwardKey uses it to find the canvas of the embedding widget.
func (p *Pressable) Holds(x any) bool { return p == x }

// ForwardKey sends a key that the focused widget does not handle to its canvas, which Fyne does not do.
func ForwardKey(focused any, e *fyne.KeyEvent) {
	if c := canvasOf(focused); c != nil {
		if typed := c.OnTypedKey(); typed != nil {
			typed(e)
		}
	}
}

// ForwardShortcut sends a shortcut that the focused widget does not handle to its canvas.
func ForwardShortcut(focused any, s fyne.Shortcut) {
	if c, ok := canvasOf(focused).(fyne.Shortcutable); ok {
		c.TypedShortcut(s)
	}
}

// canvasOf returns the canvas whose focused widget is or embeds object.
func canvasOf(object any) fyne.Canvas {
	for _, w := range fyne.CurrentApp().Driver().AllWindows() {
		if f, ok := w.Canvas().Focused().(interface{ Holds(any) bool }); ok && f.Holds(object) {
			return w.Canvas()
		}
	}
	return nil
}

// MouseIn implements desktop.Hoverable.
func (p *Pressable) MouseIn(*desktop.MouseEvent) {
	p.hovered = !IsTouchInput() // a browser reports a finger as a mouse that may never leave
	p.Refresh()
}

// MouseMoved implements desktop.Hoverable.
func (p *Pressable) MouseMoved(*desktop.MouseEvent) {}

// MouseOut implements desktop.Hoverable.
func (p *Pressable) MouseOut() {
	p.hovered = false
	HideTooltip()
	p.Refresh()
}

// Cursor implements desktop.Cursorable.
func (p *Pressable) Cursor() desktop.Cursor {
	if p.canBePressed() {
		return desktop.PointerCursor
	}
	return desktop.DefaultCursor
}

// SetEnabled enables or disables the widget. A disabled widget has a flat background and grey but readable text.
func (p *Pressable) SetEnabled(enabled bool) {
	if p.disabled == !enabled {
		return
	}
	p.disabled = !enabled
	p.Refresh()
}

// Enabled reports whether the widget is enabled.
func (p *Pressable) Enabled() bool { return !p.disabled }

// Enable implements fyne.Disableable.
func (p *Pressable) Enable() { p.SetEnabled(true) }

// Disable implements fyne.Disableable.
func (p *Pressable) Disable() { p.SetEnabled(false) }

// Disabled implements fyne.Disableable, so that Tab skips widgets that cannot be pressed.
func (p *Pressable) Disabled() bool { return !p.canBePressed() }

// PaintFocusRing shows or hides the focus ring.
func (p *Pressable) PaintFocusRing(ring *canvas.Rectangle, radius float32) {
	if p.HasFocus && p.canBePressed() {
		render.StyleRect(ring, "", theme.AccentColor, 3, radius)
		ring.Show()
		return
	}
	ring.Hide()
}

// PlaceFocusRing positions the focus ring just outside an object of the given size.
func PlaceFocusRing(ring *canvas.Rectangle, size fyne.Size) {
	const out = 3
	render.Place(ring, -out, -out, size.Width+2*out, size.Height+2*out)
}

// IsHovered reports whether the mouse is over the widget.
func (p *Pressable) IsHovered() bool { return p.hovered }
