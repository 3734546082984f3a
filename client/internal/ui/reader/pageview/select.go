package pageview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// PageWord is a selectable word: its bounds on the page and its line number.
type PageWord struct {
	Rect      PageRect
	LineIndex int
}

// textSelection is the word selection on a page. It is made by a long press, a mouse drag from a word or a double
// click, and adjusted with handles. Words are in reading order; firstWordIndex to lastWordIndex are selected.
type textSelection struct {
	// OnSelectionChanged is called when the text selection changes or is cleared.
	OnSelectionChanged func()

	viewport *viewport
	redraw   func()
	focus    func() // gives the keyboard focus to the view

	page                          int
	words                         []PageWord
	firstWordIndex, lastWordIndex int // both -1 if nothing is selected
	startWordIndex                int // the word where the selection started
	drag                          selectionDrag
	pointerID                     int // the pointer that drags a handle or continues after a long press

	mouseDetector mouseDetector
	layer         *fyne.Container
	boxes         []*canvas.Rectangle
	handles       [2]*canvas.Circle
}

func newTextSelection(viewport *viewport, redraw, focus func()) textSelection {
	c := textSelection{viewport: viewport, redraw: redraw, focus: focus}
	c.clear()
	return c
}

// selectionDrag is the kind of drag that is extending the selection.
type selectionDrag int

const (
	dragNone              selectionDrag = iota
	dragBySelectionHandle               // a pointer held after a long press, or on a handle
	dragByMouse                         // a mouse drag that started on a word
)

// mouseDetector distinguishes a real mouse from a finger touch that the system reports as a mouse. A real mouse sends
// many small hover movements before a press, but a finger appears directly at the pressed position.
type mouseDetector struct {
	hoverMoveCount int
	x, y           float32
	hasPosition    bool
	clicked        bool // a mouse clicked and has not moved since
}

const minMouseHoverMoveCount = 3

// observe must be called with every pointer event.
func (h *mouseDetector) observe(e pointer.Event) {
	switch e.Phase {
	case pointer.Hover:
		const nearby = 80
		dx, dy := e.X-h.x, e.Y-h.y
		switch {
		case !h.hasPosition || dx*dx+dy*dy > nearby*nearby:
			h.hoverMoveCount = 1
		case dx != 0 || dy != 0:
			h.hoverMoveCount++
		}

		if dx != 0 || dy != 0 {
			h.clicked = false
		}

		h.x = e.X
		h.y = e.Y
		h.hasPosition = true
	case pointer.Up, pointer.Cancel:
		h.clicked = h.isMouse()
		h.hoverMoveCount = 0
	}
}

func (h *mouseDetector) isMouse() bool { return h.hoverMoveCount >= minMouseHoverMoveCount }

// SetWords replaces the selectable words of a page, in reading order. nil means none.
func (c *textSelection) SetWords(page int, words []PageWord) {
	isSameSlice := len(c.words) == len(words) && (len(words) == 0 || &c.words[0] == &words[0])
	if c.page == page && isSameSlice {
		return
	}

	had := c.active()
	c.page = page
	c.words = words
	c.clear()

	if had {
		c.selectionChanged()
	}
}

// Selection returns the indexes of the first and last selected word; ok is false if nothing is selected.
func (c *textSelection) Selection() (first, last int, ok bool) {
	return c.firstWordIndex, c.lastWordIndex, c.active()
}

// ClearSelection deselects all words.
func (c *textSelection) ClearSelection() {
	if c.active() {
		c.clear()
		c.selectionChanged()
	}
}

func (c *textSelection) active() bool {
	return c.firstWordIndex >= 0 && c.lastWordIndex < len(c.words) && len(c.words) > 0
}

func (c *textSelection) clear() {
	c.firstWordIndex = -1
	c.lastWordIndex = -1
	c.startWordIndex = -1
	c.drag = dragNone
	c.pointerID = noPointerID
}

func (c *textSelection) selectionChanged() {
	c.redraw()
	render.CallIfSet(c.OnSelectionChanged)
}

// canSelect reports whether the current page has selectable words.
func (c *textSelection) canSelect() bool { return c.viewport.isOnPage(c.page) && len(c.words) > 0 }

// wordIndexAt returns the word nearest to a view position, or -1 if none is within maxDistance canvas units. A
// negative maxDistance means no limit.
func (c *textSelection) wordIndexAt(x, y, maxDistance float32) int {
	px, py := c.viewport.ToPageCoordinates(fyne.NewPos(x, y))
	best := float32(-1)
	at := -1
	for i, w := range c.words {
		dx := max(w.Rect.X-px, px-w.Rect.X-w.Rect.W, 0)
		dy := max(w.Rect.Y-py, py-w.Rect.Y-w.Rect.H, 0)
		d := dx*dx + 16*dy*dy // prefer the same line over a closer word on another line
		if maxDistance >= 0 && max(dx, dy)*c.viewport.unitsPerPoint() > maxDistance {
			continue
		}
		if at < 0 || d < best {
			best = d
			at = i
		}
	}

	return at
}

// extendSelection selects all words from the word where the selection started to the word at wordIndex.
func (c *textSelection) extendSelection(wordIndex int) {
	if wordIndex < 0 || c.startWordIndex < 0 {
		return
	}

	first := min(c.startWordIndex, wordIndex)
	last := max(c.startWordIndex, wordIndex)
	if first == c.firstWordIndex && last == c.lastWordIndex {
		return
	}

	c.firstWordIndex = first
	c.lastWordIndex = last
	c.selectionChanged()
}

func (c *textSelection) startSelection(wordIndex int) {
	c.startWordIndex = wordIndex
	c.firstWordIndex = -1
	c.lastWordIndex = -1
	c.extendSelection(wordIndex)
}

// wordHitTolerance is how far from a word a press still hits it, in canvas units.
const wordHitTolerance = 6

// handleGesture reports whether it consumed the gesture for text selection.
func (c *textSelection) handleGesture(g pointer.Gesture) bool {
	if c.drag == dragByMouse {
		if g.Kind == pointer.Pan {
			c.extendSelection(c.wordIndexAt(g.X, g.Y, -1))
			return true
		}
		c.drag = dragNone
		return g.Kind == pointer.PanEnd
	}

	if !c.canSelect() {
		return false
	}

	mouse := g.PointerKind == pointer.KindMouse && c.mouseDetector.isMouse()
	switch g.Kind {
	case pointer.Tap:
		had := c.active()
		c.ClearSelection()
		return had
	case pointer.LongPress:
		return c.selectOnLongPress(g)
	case pointer.DoubleTap:
		at := c.wordIndexAt(g.X, g.Y, wordHitTolerance)
		if (!mouse && !c.mouseDetector.clicked) || at < 0 {
			return false
		}
		c.startSelection(at)
		c.focus()
		return true
	case pointer.PanStart:
		at := c.wordIndexAt(g.X, g.Y, wordHitTolerance)
		if !mouse || at < 0 {
			return false
		}
		c.startSelection(at)
		c.focus()
		c.drag = dragByMouse
		return true
	}

	return false
}

// selectOnLongPress starts a selection under a long press and lets that pointer extend it.
func (c *textSelection) selectOnLongPress(g pointer.Gesture) bool {
	const fingertip = 16
	at := c.wordIndexAt(g.X, g.Y, fingertip)
	if at < 0 {
		return false
	}

	c.startSelection(at)
	c.drag = dragBySelectionHandle
	c.pointerID = noPointerID
	return true
}

// handleDrag handles a pointer that moves one end of the selection. It returns false if the gesture
// recogniser should get the event.
func (c *textSelection) handleDrag(e pointer.Event) bool {
	c.mouseDetector.observe(e)
	if !c.canSelect() {
		c.drag = dragNone
		return false
	}

	switch e.Phase {
	case pointer.Down:
		if c.drag != dragNone || !c.active() {
			return false
		}
		if !c.beginSelectionHandleDrag(e.X, e.Y) {
			return false
		}
		c.drag = dragBySelectionHandle
		c.pointerID = e.ID
		return true
	case pointer.Move:
		if c.drag != dragBySelectionHandle {
			return false
		}
		c.extendSelection(c.wordIndexAt(e.X, e.Y-c.selectionHandleOffset(e), -1))
		return c.pointerID == e.ID
	case pointer.Up, pointer.Cancel:
		if c.drag != dragBySelectionHandle {
			return false
		}
		mine := c.pointerID == e.ID
		c.drag = dragNone
		c.pointerID = noPointerID
		return mine
	}

	return false
}

// noPointerID is an ID that no real pointer has. While the selection tracks this ID, it consumes no events, so the
// gesture recogniser receives the remaining events of a long press.
const noPointerID = -1 << 31

// selectionHandleOffset returns the vertical distance from a dragged handle up to its word.
func (c *textSelection) selectionHandleOffset(e pointer.Event) float32 {
	if c.pointerID != e.ID || len(c.words) == 0 {
		return 0
	}
	return theme.Scaled(selectionHandleSize)/2 + c.words[c.firstWordIndex].Rect.H*c.viewport.unitsPerPoint()/2
}

const selectionHandleSize = 20 // at 100 % scale

// beginSelectionHandleDrag starts dragging the handle at a view position and reports whether there is one.
func (c *textSelection) beginSelectionHandleDrag(x, y float32) bool {
	reach := theme.Scaled(24)
	ends := c.selectionHandlePositions()
	for i, end := range ends {
		if dx, dy := x-end.X, y-end.Y; dx*dx+dy*dy <= reach*reach {
			c.startWordIndex = c.lastWordIndex
			if i == 1 {
				c.startWordIndex = c.firstWordIndex
			}
			return true
		}
	}

	return false
}

// selectionHandlePositions returns the handle centres in the view: below the start of the first word and below the end
// of the last.
func (c *textSelection) selectionHandlePositions() [2]fyne.Position {
	a := c.words[c.firstWordIndex].Rect
	b := c.words[c.lastWordIndex].Rect
	half := theme.Scaled(selectionHandleSize) / 2
	from := c.viewport.ToViewPosition(a.X, a.Y+a.H)
	to := c.viewport.ToViewPosition(b.X+b.W, b.Y+b.H)
	return [2]fyne.Position{fyne.NewPos(from.X-half/2, from.Y+half), fyne.NewPos(to.X+half/2, to.Y+half)}
}

// selectedRects returns one rectangle per line of the selection.
func (c *textSelection) selectedRects() (out []PageRect) {
	if !c.active() {
		return nil
	}

	line := -1
	for _, w := range c.words[c.firstWordIndex : c.lastWordIndex+1] {
		if w.LineIndex != line {
			out = append(out, w.Rect)
			line = w.LineIndex
			continue
		}
		p := &out[len(out)-1]
		right := max(p.X+p.W, w.Rect.X+w.Rect.W)
		bottom := max(p.Y+p.H, w.Rect.Y+w.Rect.H)
		p.X, p.Y = min(p.X, w.Rect.X), min(p.Y, w.Rect.Y)
		p.W, p.H = right-p.X, bottom-p.Y
	}

	return out
}

var selectionColor = color.NRGBA{R: 0x2B, G: 0x7A, B: 0xD1, A: 0x50}

func (c *textSelection) buildLayer() fyne.CanvasObject {
	c.layer = container.NewWithoutLayout()
	return c.layer
}

// place positions the selection and its handles on the page.
func (c *textSelection) place(pageShown bool) {
	var parts []PageRect
	if pageShown && c.viewport.isOnPage(c.page) {
		parts = c.selectedRects()
	}

	for len(c.boxes) < len(parts) {
		box := canvas.NewRectangle(selectionColor)
		c.boxes = append(c.boxes, box)
		c.layer.Objects = append([]fyne.CanvasObject{box}, c.layer.Objects...)
	}

	for i, box := range c.boxes {
		box.Hidden = i >= len(parts)
		if box.Hidden {
			continue
		}
		at, size := c.viewport.viewRect(parts[i], 0)
		box.Move(at)
		box.Resize(size)
	}

	for i := range c.handles {
		if c.handles[i] == nil {
			c.handles[i] = canvas.NewCircle(theme.Color(theme.AccentColor))
			c.layer.Objects = append(c.layer.Objects, c.handles[i])
		}

		h := c.handles[i]
		h.Hidden = len(parts) == 0
		if !h.Hidden {
			h.FillColor = theme.Color(theme.AccentColor)
			h.StrokeColor = color.White
			h.StrokeWidth = 2
			at := c.selectionHandlePositions()[i]
			side := theme.Scaled(selectionHandleSize)
			h.Move(at.SubtractXY(side/2, side/2))
			h.Resize(fyne.NewSquareSize(side))
		}
	}
}
