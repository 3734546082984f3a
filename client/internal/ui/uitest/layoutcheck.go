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

	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/widget"
)

// Minimum usable sizes, independent of the text scale.
const (
	minTouchTarget    = 40 // width and height of anything pressable
	minViewportHeight = 60 // visible height of a scroll container whose content is taller
)

// LayoutProblems lists what the user could not read or press on c:
//   - text that does not fit its bounds, its button or the window, or overlaps other text
//   - controls that are too small, outside the window or partly covered
//   - scroll containers with too small a viewport
//   - a screen wider than the window
//
// Scrolled content may extend in its scroll direction. If there is an overlay, only it is checked. Call it on the UI
// goroutine.
func LayoutProblems(c fyne.Canvas) []string {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}
	l := &layoutChecker{window: rect{to: fyne.NewPos(c.Size().Width, c.Size().Height)}}
	if m := root.MinSize(); m.Width > c.Size().Width+0.5 {
		l.report("the screen asks for a width of %.0f", m.Width)
	}
	l.walk(root, fyne.Position{}, walkContext{clip: l.window})
	l.checkOverlaps()
	return l.problems
}

// layoutChecker holds the state of one LayoutProblems run.
type layoutChecker struct {
	window   rect
	problems []string
	texts    []paintedItem // visible lines of text, in paint order
	controls []paintedItem // visible pressable controls
	covers   []paintedItem // opaque backgrounds
	order    int
}

// paintedItem is a visible object with its paint order.
type paintedItem struct {
	name           string
	bounds         rect
	order          int
	lastChildOrder int // paint order of its last descendant
}

// walkContext describes an object's ancestors.
type walkContext struct {
	clip               rect // area not clipped by scrolling
	scrollsX, scrollsY bool // whether an ancestor scrolls in that direction
	button             *paintedItem
	inEntry            bool // inside a text entry, which scrolls its own text
}

func (l *layoutChecker) report(format string, args ...any) {
	l.problems = append(l.problems, fmt.Sprintf(format, args...))
}

func rectOf(at fyne.Position, size fyne.Size) rect {
	return rect{from: at, to: at.AddXY(size.Width, size.Height)}
}

func (r rect) String() string {
	return fmt.Sprintf("(%.0f,%.0f)-(%.0f,%.0f)", r.from.X, r.from.Y, r.to.X, r.to.Y)
}

func (r rect) intersect(o rect) rect {
	return r.clipTo(o.from, fyne.NewSize(o.to.X-o.from.X, o.to.Y-o.from.Y))
}

// contains reports whether o lies inside r, within a tolerance of slack.
func (r rect) contains(o rect, slack float32) bool {
	return o.from.X >= r.from.X-slack && o.from.Y >= r.from.Y-slack && o.to.X <= r.to.X+slack && o.to.Y <= r.to.Y+slack
}

func (l *layoutChecker) walk(o fyne.CanvasObject, at fyne.Position, in walkContext) {
	if o == nil || !o.Visible() {
		return
	}
	at = at.Add(o.Position())
	box := rectOf(at, o.Size())
	l.order++
	switch o := o.(type) {
	case *canvas.Text:
		l.checkText(o, box, in)
	case *canvas.Rectangle:
		if isOpaque(o.FillColor) {
			l.covers = append(l.covers, paintedItem{bounds: box.intersect(in.clip), order: l.order})
		}
	case *fyne.Container:
		for _, child := range o.Objects {
			l.walk(child, at, in)
		}
	case fyne.Widget:
		l.checkWidget(o, at, box, in)
	}
}

func isOpaque(c color.Color) bool {
	if c == nil {
		return false
	}
	_, _, _, a := c.RGBA()
	return a == 0xffff
}

func (l *layoutChecker) checkWidget(o fyne.Widget, at fyne.Position, box rect, in walkContext) {
	switch o := o.(type) {
	case *pageview.PageView: // a page can be panned, and covers what is below it
		l.covers = append(l.covers, paintedItem{bounds: box.intersect(in.clip), order: l.order})
		return
	case *widget.Scroll:
		l.checkScroll(&o.Scroll, box, &in)
	case *container.Scroll:
		l.checkScroll(o, box, &in)
	case *container.Clip: // clipping is intentional
		in.clip, in.scrollsX, in.scrollsY = in.clip.intersect(box), true, true
	case *fynewidget.Entry:
		in.inEntry = true
	default:
		if strings.HasSuffix(fmt.Sprintf("%T", o), ".textEntry") {
			in.inEntry = true
		}
	}
	var pressed *paintedItem
	if _, ok := o.(fyne.Tappable); ok && !l.isExempt(o) && !in.inEntry {
		pressed = l.checkControl(o, box, in)
		in.button = pressed
	}
	for _, child := range test.WidgetRenderer(o).Objects() {
		l.walk(child, at, in)
	}
	if pressed != nil && !pressed.bounds.intersect(in.clip).empty() {
		seen := *pressed
		seen.bounds, seen.lastChildOrder = seen.bounds.intersect(in.clip), l.order
		l.controls = append(l.controls, seen)
	}
}

// isExempt reports whether o is not checked as a control: a dialog's scrim or one of Fyne's internal widgets.
func (l *layoutChecker) isExempt(o fyne.Widget) bool {
	if _, ok := o.(*widget.Dialog); ok {
		return true
	}
	return strings.HasPrefix(fmt.Sprintf("%T", o), "*internal") || strings.HasPrefix(fmt.Sprintf("%T", o), "*widget.scroll")
}

func (l *layoutChecker) checkScroll(s *container.Scroll, box rect, in *walkContext) {
	if s.Content == nil {
		return
	}
	hidden := s.Content.MinSize().Height > box.to.Y-box.from.Y+0.5
	if seen := box.intersect(l.window); !in.scrollsY && hidden && s.Direction != container.ScrollHorizontalOnly && seen.to.Y-seen.from.Y < minViewportHeight {
		l.report("a scrolled column of %.0f has %.0f to be seen in", s.Content.MinSize().Height, seen.to.Y-seen.from.Y)
	}
	if !in.scrollsY && box.to.Y > l.window.to.Y+0.5 && hidden {
		l.report("a scrolled column ends at %.0f, below the window's %.0f", box.to.Y, l.window.to.Y)
	}
	in.clip = in.clip.intersect(box)
	in.scrollsX = in.scrollsX || s.Direction == container.ScrollHorizontalOnly || s.Direction == container.ScrollBoth
	in.scrollsY = in.scrollsY || s.Direction != container.ScrollHorizontalOnly
}

func (l *layoutChecker) checkText(t *canvas.Text, box rect, in walkContext) {
	if strings.TrimSpace(t.Text) == "" || in.inEntry {
		return
	}
	wide := t.MinSize().Width
	what := fmt.Sprintf("%q", t.Text)
	ink := box
	switch spare := box.to.X - box.from.X - wide; t.Alignment {
	case fyne.TextAlignCenter:
		ink.from.X, ink.to.X = box.from.X+spare/2, box.to.X-spare/2
	case fyne.TextAlignTrailing:
		ink.from.X = box.from.X + spare
	default:
		ink.to.X = box.to.X - spare
	}
	if box.to.X-box.from.X+1 < wide {
		l.report("%s needs %.0f and has %.0f", what, wide, box.to.X-box.from.X)
	}
	// A line's box has empty space above and below the glyphs.
	rim := (box.to.Y - box.from.Y) * 0.2
	letters := rect{from: ink.from.AddXY(0, rim), to: ink.to.AddXY(0, -rim)}
	switch {
	case in.button != nil && !in.button.bounds.contains(letters, 1):
		l.report("%s at %v is not within %s at %v", what, letters, in.button.name, in.button.bounds)
	case !in.scrollsX && (letters.from.X < -0.5 || letters.to.X > l.window.to.X+0.5):
		l.report("%s at %v is out of the window's %.0f", what, letters, l.window.to.X)
	case !in.scrollsY && (letters.from.Y < -0.5 || letters.to.Y > l.window.to.Y+0.5):
		l.report("%s at %v is out of the window's height %.0f", what, letters, l.window.to.Y)
	}
	if seen := letters.intersect(in.clip); !seen.empty() {
		l.texts = append(l.texts, paintedItem{name: what, bounds: seen, order: l.order})
	}
}

// checkControl checks the size and position of a pressable widget.
func (l *layoutChecker) checkControl(o fyne.Widget, box rect, in walkContext) *paintedItem {
	p := &paintedItem{name: describeControl(o), bounds: box, order: l.order}
	w, h := box.to.X-box.from.X, box.to.Y-box.from.Y
	switch {
	case w < minTouchTarget-0.5 || h < minTouchTarget-0.5:
		l.report("%s is only %.0f x %.0f at %v", p.name, w, h, box)
	case !in.scrollsX && (box.from.X < -0.5 || box.to.X > l.window.to.X+0.5):
		l.report("%s at %v is out of the window's %.0f", p.name, box, l.window.to.X)
	case !in.scrollsY && (box.from.Y < -0.5 || box.to.Y > l.window.to.Y+0.5):
		l.report("%s at %v is out of the window's height %.0f", p.name, box, l.window.to.Y)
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
		if !l.isCovered(a, b.order, both) {
			l.report("%s lies over %s at %v", b.name, a.name, both)
		}
	})
	forEachOverlap(l.controls, 4, func(a, b paintedItem, both rect) {
		if b.order > a.lastChildOrder && !l.isCovered(a, b.order, both) || a.order < b.order && b.order <= a.lastChildOrder && !a.bounds.contains(both, 1) {
			l.report("%s lies over %s at %v", b.name, a.name, both)
		}
	})
}

// forEachOverlap calls f for each pair that overlaps by more than slack, in paint order.
func forEachOverlap(all []paintedItem, slack float32, f func(a, b paintedItem, both rect)) {
	for i, a := range all {
		for _, b := range all[i+1:] {
			first, second := a, b
			if second.order < first.order {
				first, second = second, first
			}
			both := first.bounds.intersect(second.bounds)
			if both.to.X-both.from.X > slack && both.to.Y-both.from.Y > slack {
				f(first, second, both)
			}
		}
	}
}

// isCovered reports whether an opaque background painted after a, and before the given order, hides that part of a.
func (l *layoutChecker) isCovered(a paintedItem, before int, part rect) bool {
	for _, c := range l.covers {
		if c.order > max(a.order, a.lastChildOrder) && c.order < before && c.bounds.contains(part, 1) {
			return true
		}
	}
	return false
}
