// Package layer defines the stacking order (z-order) in a window. It is the only package that changes a canvas's overlays.
//
// A higher Level covers a lower one, whichever was shown first. Within a level, the later layer is on top. Only the top
// layer gets the pointer, the keys, the on-screen keyboard and the screen reader. Use the package only on the main goroutine.
package layer

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/mobile"
)

// Level is a position in the order of layers.
type Level int

// The levels, from bottom to top. Page and Message are parts of the window's content, and Lock replaces that content.
const (
	Page    Level = iota // the screens, with their side panels
	Message              // bars, notices, toasts and tooltips; the page stays usable
	Dialog               // dialogs, the note box, menus and drop-downs
	Ballot               // the ballot, and what it opens; see OpenFrom
	Lock                 // the lock and sign-in screens; see CloseBelow
)

// Layer is a modal object that covers a canvas.
type Layer struct {
	Level Level
	// Object must have the canvas's size. Its Hide method must call Remove.
	Object fyne.CanvasObject
	// OnKey and OnRune receive what the focused control does not handle. The device's back key arrives as Escape.
	// OnRune may be nil.
	OnKey  func(*fyne.KeyEvent)
	OnRune func(rune)
	// IsMenu closes the layer when a higher level covers it, because its actions may be outdated afterwards.
	IsMenu bool
}

// stack is the state of a canvas that has layers.
type stack struct {
	layers     []Layer // from bottom to top
	pageOnKey  func(*fyne.KeyEvent)
	pageOnRune func(rune)
}

var (
	stacks = map[fyne.Canvas]*stack{}
	// openerLevel is the lowest level of a new layer; see OpenFrom.
	openerLevel Level
)

// keyboardOwner is a text entry, over which a browser lays an HTML input.
type keyboardOwner interface {
	OpenKeyboard()
	CloseKeyboard()
}

// Show puts l above the layers of its own and lower levels. A covered layer keeps its content and its focused control.
func Show(c fyne.Canvas, l Layer) {
	l.Level = max(l.Level, openerLevel)
	closeFyneOverlays(c)
	for _, other := range slices.Backward(layersOf(c)) {
		if other.IsMenu && other.Level < l.Level {
			other.Object.Hide()
		}
	}

	// The page goes on changing below a ballot, so its focused control may be gone or mean something else afterwards.
	if l.Level >= Ballot && Top(c) == Page {
		c.Unfocus()
	}

	s := stacks[c]
	if s == nil {
		s = &stack{pageOnKey: c.OnTypedKey(), pageOnRune: c.OnTypedRune()}
		stacks[c] = s
		c.SetOnTypedKey(s.typedKey)
		c.SetOnTypedRune(s.typedRune)
	}

	at := slices.IndexFunc(s.layers, func(other Layer) bool { return other.Level > l.Level })
	if at >= 0 {
		withoutLayers(c, s.layers[at:], func() { c.Overlays().Add(l.Object) })
		s.layers = slices.Insert(s.layers, at, l)
		return
	}

	if field, ok := c.Focused().(keyboardOwner); ok {
		field.CloseKeyboard()
	}

	s.layers = append(s.layers, l)
	c.Overlays().Add(l.Object)
}

// OpenFrom calls open, and raises the layers that it shows to the given level. A ballot opens its own dialogs with it.
func OpenFrom(level Level, open func()) {
	previous := openerLevel
	openerLevel = level
	defer func() { openerLevel = previous }()

	open()
}

// KeepLevel returns open bound to the level of the surrounding OpenFrom, for a dialog that opens after a wait.
func KeepLevel(open func()) func() {
	level := openerLevel
	return func() { OpenFrom(level, open) }
}

// Remove takes away the layer of object, and closes the later layers of its level, which were opened from it. It does
// nothing if object is not shown.
func Remove(c fyne.Canvas, object fyne.CanvasObject) {
	layers := layersOf(c)
	at := slices.IndexFunc(layers, func(l Layer) bool { return l.Object == object })
	if at < 0 {
		return
	}

	closeFyneOverlays(c)
	for _, later := range slices.Backward(layers[at+1:]) {
		if later.Level == layers[at].Level {
			later.Object.Hide()
		}
	}

	s := stacks[c]
	s.layers = slices.Delete(s.layers, at, at+1)
	isTop := at == len(s.layers)
	withoutLayers(c, s.layers[at:], func() {
		c.Unfocus() // releases the HTML input of a browser
		c.Overlays().Remove(object)
	})

	if len(s.layers) == 0 {
		delete(stacks, c)
		c.SetOnTypedKey(s.pageOnKey)
		c.SetOnTypedRune(s.pageOnRune)
	}

	if field, ok := c.Focused().(keyboardOwner); ok && isTop {
		field.OpenKeyboard()
	}
}

// CloseBelow closes all layers below a level.
func CloseBelow(c fyne.Canvas, level Level) {
	closeFyneOverlays(c)
	for _, l := range slices.Backward(layersOf(c)) {
		if l.Level < level {
			l.Object.Hide()
		}
	}
}

// Top returns the level of the top layer, or Page if there is none.
func Top(c fyne.Canvas) Level {
	if s := stacks[c]; s != nil {
		return s.top().Level
	}
	if TopObject(c) != nil {
		return Dialog // one of Fyne's
	}
	return Page
}

// TopObject returns the object that gets all input, or nil if that is the window's content.
func TopObject(c fyne.Canvas) fyne.CanvasObject { return c.Overlays().Top() }

// Back goes one step back in the top layer, as Escape does, and reports whether there is a layer.
func Back(c fyne.Canvas) bool {
	if closeFyneOverlays(c) {
		return true
	}

	s := stacks[c]
	if s != nil {
		s.typedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
	}

	return s != nil
}

func (s *stack) top() Layer { return s.layers[len(s.layers)-1] }

func (s *stack) typedKey(e *fyne.KeyEvent) {
	if e.Name == mobile.KeyBack {
		e = &fyne.KeyEvent{Name: fyne.KeyEscape}
	}
	s.top().OnKey(e)
}

func (s *stack) typedRune(r rune) {
	if onRune := s.top().OnRune; onRune != nil {
		onRune(r)
	}
}

// layersOf returns a copy, which stays valid while layers close.
func layersOf(c fyne.Canvas) []Layer {
	if s := stacks[c]; s != nil {
		return slices.Clone(s.layers)
	}
	return nil
}

// withoutLayers calls change while the upper layers are off the canvas, because Fyne can only change its top overlay.
// Fyne forgets the focus of a removed overlay, so it is restored.
func withoutLayers(c fyne.Canvas, upper []Layer, change func()) {
	focused := make([]fyne.Focusable, len(upper))
	for i, l := range slices.Backward(upper) {
		focused[i] = c.Focused()
		c.Overlays().Remove(l.Object)
	}

	change()

	for i, l := range upper {
		c.Overlays().Add(l.Object)
		if focused[i] != nil {
			c.Focus(focused[i])
		}
	}
}

// closeFyneOverlays closes the overlays that Fyne has opened itself, such as the menu of a text entry, and reports
// whether there were any. They are always above all layers.
func closeFyneOverlays(c fyne.Canvas) bool {
	overlays := c.Overlays().List()
	foreign := slices.Clone(overlays[min(len(layersOf(c)), len(overlays)):])
	for _, o := range slices.Backward(foreign) {
		o.Hide()
		c.Overlays().Remove(o)
	}
	return len(foreign) > 0
}
