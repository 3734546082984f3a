package uitest

import (
	"fmt"
	"image/color"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// Minimum usable sizes, independent of the text scale.
const (
	minTouchTargetSize  = 40 // width and height of anything pressable
	minTargetSizeInText = 24 // of a control between the paragraphs of the editor, with a mouse (WCAG 2.2, 2.5.8)
	minViewportHeight   = 60 // visible height of a scroll container whose content is taller
)

// LayoutProblems lists what the user could not read or press on c:
//   - text that does not fit its bounds, its button or the window, or overlaps other text
//   - controls that are too small, outside the window or partly covered
//   - scroll containers with too small a viewport
//   - a second filled button
//   - a screen wider than the window
//
// Scrolled content may extend in its scroll direction. If there is an overlay, only it is checked. Call it on the UI
// goroutine.
func LayoutProblems(c fyne.Canvas) []string {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}

	l := &layoutChecker{window: rect{bottomRight: fyne.NewPos(c.Size().Width, c.Size().Height)}}
	if m := root.MinSize(); m.Width > c.Size().Width+0.5 {
		l.report("the screen asks for a width of %.0f", m.Width)
	}

	l.walk(root, fyne.Position{}, ancestorLayoutContext{clip: l.window})
	l.checkOverlaps()
	if len(l.filledButtons) > 1 {
		l.report("more than one filled button: %q", l.filledButtons)
	}

	return l.problems
}

// layoutChecker holds the state of one LayoutProblems run.
type layoutChecker struct {
	skipsMessages     bool // lists them in messages instead
	messages          []rect
	window            rect
	problems          []string
	filledButtons     []string      // their labels
	texts             []paintedItem // visible lines of text, in paint order
	controls          []paintedItem // visible pressable controls
	opaqueBackgrounds []paintedItem // opaque backgrounds
	paintOrder        int
}

// paintedItem is a visible object with its paint order.
type paintedItem struct {
	name                     string
	bounds                   rect
	paintOrder               int
	lastDescendantPaintOrder int // paint order of its last descendant
}

// ancestorLayoutContext holds what the walk of the object tree knows about the ancestors of the current object.
type ancestorLayoutContext struct {
	clip               rect // area not clipped by scrolling
	scrollsX, scrollsY bool // whether an ancestor scrolls in that direction
	button             *paintedItem
	isInsideEditor     bool // inside a textedit.Editor
	isInsideTextEntry  bool // inside a text entry, which scrolls its own text
}

func (l *layoutChecker) report(format string, args ...any) {
	l.problems = append(l.problems, fmt.Sprintf(format, args...))
}

func rectOf(pos fyne.Position, size fyne.Size) rect {
	return rect{topLeft: pos, bottomRight: pos.AddXY(size.Width, size.Height)}
}

func (r rect) String() string {
	return fmt.Sprintf("(%.0f,%.0f)-(%.0f,%.0f)", r.topLeft.X, r.topLeft.Y, r.bottomRight.X, r.bottomRight.Y)
}

func (r rect) intersect(o rect) rect {
	return r.clipTo(o.topLeft, fyne.NewSize(o.bottomRight.X-o.topLeft.X, o.bottomRight.Y-o.topLeft.Y))
}

// contains reports whether o lies inside r, within the given tolerance.
func (r rect) contains(o rect, tolerance float32) bool {
	return o.topLeft.X >= r.topLeft.X-tolerance &&
		o.topLeft.Y >= r.topLeft.Y-tolerance &&
		o.bottomRight.X <= r.bottomRight.X+tolerance &&
		o.bottomRight.Y <= r.bottomRight.Y+tolerance
}

func (l *layoutChecker) walk(o fyne.CanvasObject, pos fyne.Position, parent ancestorLayoutContext) {
	if !a11y.IsReachable(o) {
		return
	}

	pos = pos.Add(o.Position())
	box := rectOf(pos, o.Size())
	l.paintOrder++

	switch o := o.(type) {
	case *canvas.Text:
		l.checkText(o, box, parent)
	case *canvas.Rectangle:
		if isOpaque(o.FillColor) {
			l.opaqueBackgrounds = append(l.opaqueBackgrounds, paintedItem{bounds: box.intersect(parent.clip), paintOrder: l.paintOrder})
		}
	case *fyne.Container:
		for _, child := range o.Objects {
			l.walk(child, pos, parent)
		}
	case fyne.Widget:
		l.checkWidget(o, pos, box, parent)
	}
}

func isOpaque(c color.Color) bool {
	if c == nil {
		return false
	}
	_, _, _, a := c.RGBA()
	return a == 0xffff
}

func (l *layoutChecker) checkWidget(o fyne.Widget, pos fyne.Position, box rect, parent ancestorLayoutContext) {
	if l.skipsMessages && isMessage(o) {
		l.messages = append(l.messages, box)
		return
	}

	switch o := o.(type) {
	case *pageview.PageView: // a page can be panned, and covers what is below it
		l.opaqueBackgrounds = append(l.opaqueBackgrounds, paintedItem{bounds: box.intersect(parent.clip), paintOrder: l.paintOrder})
		return
	case *widget.Button:
		if o.Kind() == widget.ButtonFilled && o.Enabled() {
			l.filledButtons = append(l.filledButtons, o.Label())
		}
	case *widget.Floating, *widget.NoticeSummary: // it takes the taps on what it covers
		l.opaqueBackgrounds = append(l.opaqueBackgrounds, paintedItem{bounds: box, paintOrder: l.paintOrder})
	case *widget.Scroll:
		l.checkScroll(&o.Scroll, box, &parent)
	case *container.Scroll:
		l.checkScroll(o, box, &parent)
	case *container.Clip: // clipping is intentional
		parent.clip = parent.clip.intersect(box)
		parent.scrollsX = true
		parent.scrollsY = true
	case *fynewidget.Entry:
		parent.isInsideTextEntry = true
	default: // by name, because the tests of these widgets import this package
		parent.isInsideEditor = parent.isInsideEditor || fmt.Sprintf("%T", o) == "*textedit.Editor"
		if strings.HasSuffix(fmt.Sprintf("%T", o), ".textEntry") {
			parent.isInsideTextEntry = true
		}
	}

	var pressed *paintedItem
	if _, ok := o.(fyne.Tappable); ok && !l.isExemptFromChecks(o) && !parent.isInsideTextEntry {
		pressed = l.checkControl(o, box, parent)
		parent.button = pressed
	}

	for _, child := range test.WidgetRenderer(o).Objects() {
		l.walk(child, pos, parent)
	}

	if pressed != nil && !pressed.bounds.intersect(parent.clip).empty() {
		seen := *pressed
		seen.bounds = seen.bounds.intersect(parent.clip)
		seen.lastDescendantPaintOrder = l.paintOrder
		l.controls = append(l.controls, seen)
	}
}

// isExemptFromChecks reports whether the checks for controls skip o. They skip the backdrop of a dialog or menu, and
// Fyne's internal widgets.
func (l *layoutChecker) isExemptFromChecks(o fyne.Widget) bool {
	if _, ok := o.(*widget.Dialog); ok {
		return true
	}
	return fmt.Sprintf("%T", o) == "*widget.Popover" ||
		strings.HasPrefix(fmt.Sprintf("%T", o), "*internal") ||
		strings.HasPrefix(fmt.Sprintf("%T", o), "*widget.scroll")
}

func (l *layoutChecker) checkScroll(s *container.Scroll, box rect, parent *ancestorLayoutContext) {
	if s.Content == nil {
		return
	}

	hidden := s.Content.MinSize().Height > box.bottomRight.Y-box.topLeft.Y+0.5
	seen := box.intersect(l.window)
	if !parent.scrollsY &&
		hidden &&
		s.Direction != container.ScrollHorizontalOnly &&
		seen.bottomRight.Y-seen.topLeft.Y < minViewportHeight {
		l.report("a scrolled column of %.0f has %.0f to be seen in", s.Content.MinSize().Height, seen.bottomRight.Y-seen.topLeft.Y)
	}

	if !parent.scrollsY && box.bottomRight.Y > l.window.bottomRight.Y+0.5 && hidden {
		l.report("a scrolled column ends at %.0f, below the window's %.0f", box.bottomRight.Y, l.window.bottomRight.Y)
	}

	if parent.isInsideEditor {
		parent.button = nil // the editor can be pressed, but has more text than it shows
	}

	parent.clip = parent.clip.intersect(box)
	parent.scrollsX = parent.scrollsX || s.Direction == container.ScrollHorizontalOnly || s.Direction == container.ScrollBoth
	parent.scrollsY = parent.scrollsY || s.Direction != container.ScrollHorizontalOnly
}

func (l *layoutChecker) checkText(t *canvas.Text, box rect, parent ancestorLayoutContext) {
	if strings.TrimSpace(t.Text) == "" || parent.isInsideTextEntry {
		return
	}

	wide := t.MinSize().Width
	what := fmt.Sprintf("%q", t.Text)

	ink := box
	switch spare := box.bottomRight.X - box.topLeft.X - wide; t.Alignment {
	case fyne.TextAlignCenter:
		ink.topLeft.X = box.topLeft.X + spare/2
		ink.bottomRight.X = box.bottomRight.X - spare/2
	case fyne.TextAlignTrailing:
		ink.topLeft.X = box.topLeft.X + spare
	default:
		ink.bottomRight.X = box.bottomRight.X - spare
	}

	if box.bottomRight.X-box.topLeft.X+1 < wide {
		l.report("%s needs %.0f and has %.0f", what, wide, box.bottomRight.X-box.topLeft.X)
	}

	// A line's box has empty space above and below the glyphs.
	rim := (box.bottomRight.Y - box.topLeft.Y) * 0.2
	letters := rect{topLeft: ink.topLeft.AddXY(0, rim), bottomRight: ink.bottomRight.AddXY(0, -rim)}
	switch {
	case parent.button != nil && !parent.button.bounds.contains(letters, 1):
		l.report("%s at %v is not within %s at %v", what, letters, parent.button.name, parent.button.bounds)
	case !parent.scrollsX && (letters.topLeft.X < -0.5 || letters.bottomRight.X > l.window.bottomRight.X+0.5):
		l.report("%s at %v is out of the window's %.0f", what, letters, l.window.bottomRight.X)
	case !parent.scrollsY && (letters.topLeft.Y < -0.5 || letters.bottomRight.Y > l.window.bottomRight.Y+0.5):
		l.report("%s at %v is out of the window's height %.0f", what, letters, l.window.bottomRight.Y)
	}

	if seen := letters.intersect(parent.clip); !seen.empty() {
		l.texts = append(l.texts, paintedItem{name: what, bounds: seen, paintOrder: l.paintOrder})
	}
}

// checkControl checks the size and position of a pressable widget.
func (l *layoutChecker) checkControl(o fyne.Widget, box rect, parent ancestorLayoutContext) *paintedItem {
	p := &paintedItem{name: describeControl(o), bounds: box, paintOrder: l.paintOrder}
	w := box.bottomRight.X - box.topLeft.X
	h := box.bottomRight.Y - box.topLeft.Y
	least := min(minTouchTargetSize, theme.ControlSize())
	if parent.isInsideEditor && theme.HasMouseDensity() {
		least = minTargetSizeInText
	}

	switch {
	case min(w, h) < least-0.5:
		l.report("%s is only %.0f x %.0f at %v", p.name, w, h, box)
	case !parent.scrollsX && (box.topLeft.X < -0.5 || box.bottomRight.X > l.window.bottomRight.X+0.5):
		l.report("%s at %v is out of the window's %.0f", p.name, box, l.window.bottomRight.X)
	case !parent.scrollsY && (box.topLeft.Y < -0.5 || box.bottomRight.Y > l.window.bottomRight.Y+0.5):
		l.report("%s at %v is out of the window's height %.0f", p.name, box, l.window.bottomRight.Y)
	}

	return p
}

// describeControl returns the widget's type and text.
func describeControl(o fyne.Widget) string {
	var all []string
	var collect func(o fyne.CanvasObject)
	collect = func(o fyne.CanvasObject) {
		switch o := o.(type) {
		case *canvas.Text:
			all = append(all, o.Text)
		case *fyne.Container:
			for _, child := range o.Objects {
				collect(child)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				collect(child)
			}
		}
	}

	collect(o)
	text := []rune(strings.Join(all, " "))
	if len(text) > 60 {
		text = append(text[:60], '…')
	}

	return fmt.Sprintf("%s %q", strings.TrimPrefix(fmt.Sprintf("%T", o), "*"), string(text))
}

// checkOverlaps reports overlapping text and overlapping controls.
func (l *layoutChecker) checkOverlaps() {
	forEachOverlap(l.texts, 2, func(a, b paintedItem, both rect) {
		if !l.isHiddenByOpaqueBackground(a, b.paintOrder, both) {
			l.report("%s lies over %s at %v", b.name, a.name, both)
		}
	})

	forEachOverlap(l.controls, 4, func(a, b paintedItem, both rect) {
		if strings.HasPrefix(a.name, "table.rowView") && strings.HasPrefix(b.name, "table.rowView") {
			return // rows scroll under their table's header
		}

		isDescendant := a.paintOrder < b.paintOrder && b.paintOrder <= a.lastDescendantPaintOrder
		sticksOut := isDescendant && !a.bounds.contains(both, 1)
		covers := b.paintOrder > a.lastDescendantPaintOrder && !l.isHiddenByOpaqueBackground(a, b.paintOrder, both)
		if covers || sticksOut {
			l.report("%s lies over %s at %v", b.name, a.name, both)
		}
	})
}

// forEachOverlap calls f, in paint order, for each pair of items that overlap by more than tolerance.
func forEachOverlap(items []paintedItem, tolerance float32, f func(a, b paintedItem, overlap rect)) {
	for i, a := range items {
		for _, b := range items[i+1:] {
			first := a
			second := b
			if second.paintOrder < first.paintOrder {
				first, second = second, first
			}
			both := first.bounds.intersect(second.bounds)
			if both.bottomRight.X-both.topLeft.X > tolerance && both.bottomRight.Y-both.topLeft.Y > tolerance {
				f(first, second, both)
			}
		}
	}
}

// isHiddenByOpaqueBackground reports whether an opaque background hides the given part of item a. It considers only
// backgrounds that are painted after a and whose paint order is less than the "before" argument.
func (l *layoutChecker) isHiddenByOpaqueBackground(a paintedItem, before int, part rect) bool {
	for _, c := range l.opaqueBackgrounds {
		if c.paintOrder > max(a.paintOrder, a.lastDescendantPaintOrder) && c.paintOrder < before && c.bounds.contains(part, 1) {
			return true
		}
	}
	return false
}
