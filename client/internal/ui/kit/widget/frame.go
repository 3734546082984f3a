package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// NewTopMiddleBottomLayout is the basic screen layout: top and bottom get the height they need and middle gets the
// rest. Top and bottom may be nil. If that leaves middle too small (large text on a small phone), first top and then
// bottom shrinks and becomes scrollable.
func NewTopMiddleBottomLayout(top, middle, bottom fyne.CanvasObject) *fyne.Container {
	l := &frameLayout{top: &frameTopOrBottom{object: top}, middle: middle, bottom: &frameTopOrBottom{object: bottom}}
	l.container = container.New(l)
	l.updateObjects()
	return l.container
}

// frameTopOrBottom is the top or bottom part of a frame.
type frameTopOrBottom struct {
	object fyne.CanvasObject // nil if absent
	scroll *Scroll           // wraps the object while it has less height than it needs
}

func (e *frameTopOrBottom) visible() bool { return e.object != nil && e.object.Visible() }

// displayedObject returns the object to put in the frame: the scroll wrapper, if any.
func (e *frameTopOrBottom) displayedObject() fyne.CanvasObject {
	if e.scroll != nil {
		return e.scroll
	}
	return e.object
}

func (e *frameTopOrBottom) height(width float32) float32 {
	if !e.visible() {
		return 0
	}
	return HeightFor(e.object, width)
}

// setScrollable wraps the object in a Scroll or unwraps it, and reports whether anything changed.
func (e *frameTopOrBottom) setScrollable(scrollable bool) bool {
	if scrollable == (e.scroll != nil) {
		return false
	}

	if !scrollable {
		e.scroll.SetContentAndScrollToTop(Column(0)) // release the object
		e.scroll = nil
		return true
	}

	e.scroll = NewScroll(e.object)
	return true
}

type frameLayout struct {
	container   *fyne.Container
	top, bottom *frameTopOrBottom
	middle      fyne.CanvasObject
}

// updateObjects rebuilds the container's object list.
func (l *frameLayout) updateObjects() {
	l.container.Objects = []fyne.CanvasObject{l.middle}
	for _, e := range []*frameTopOrBottom{l.top, l.bottom} {
		if e.object != nil {
			l.container.Objects = append(l.container.Objects, e.displayedObject())
		}
	}
}

// These heights are at 100 % scale. If the middle part would be lower than minMiddleHeight, the top part shrinks, at
// most to minTopHeight. It shrinks until the middle has preferredMiddleHeight or nearly half of the frame. The bottom
// part holds the buttons, so it shrinks only enough to give the middle minMiddleHeight.
const (
	minMiddleHeight       = 120
	preferredMiddleHeight = 260
	minTopHeight          = 100
	minNestedMiddleHeight = 80 // not scaled; in nested frames, half the height is very little
)

// topAndBottomHeights returns the heights of the top and bottom, reduced if the frame is too small.
func (l *frameLayout) topAndBottomHeights(size fyne.Size) (top, bottom float32) {
	top = l.top.height(size.Width)
	bottom = l.bottom.height(size.Width)

	tight := min(theme.Scaled(minMiddleHeight), size.Height*0.3)
	if top+bottom <= size.Height-tight {
		return top, bottom
	}

	middle := max(min(theme.Scaled(preferredMiddleHeight), size.Height*0.45), min(minNestedMiddleHeight, size.Height/2))
	top = min(top, max(size.Height-middle-bottom, min(theme.Scaled(minTopHeight), size.Height*0.3)))
	return top, min(bottom, max(size.Height-tight-top, 0))
}

func (l *frameLayout) MinSize([]fyne.CanvasObject) fyne.Size {
	m := l.middle.MinSize()
	for _, e := range []*frameTopOrBottom{l.top, l.bottom} {
		if e.visible() {
			s := e.object.MinSize()
			m = fyne.NewSize(max(m.Width, s.Width), m.Height+s.Height)
		}
	}
	return m
}

func (l *frameLayout) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	top, bottom := l.topAndBottomHeights(size)
	// Do not shrink anything before the frame has a height.
	high := size.Height > 0

	changed := l.top.setScrollable(high && top < l.top.height(size.Width)-0.5)
	if l.bottom.setScrollable(high && bottom < l.bottom.height(size.Width)-0.5) || changed {
		l.updateObjects()
	}

	if !high {
		top = l.top.height(size.Width)
		bottom = l.bottom.height(size.Width)
	}

	if l.top.object != nil {
		render.Place(l.top.displayedObject(), 0, 0, size.Width, top)
	}
	if l.bottom.object != nil {
		render.Place(l.bottom.displayedObject(), 0, size.Height-bottom, size.Width, bottom)
	}

	render.Place(l.middle, 0, top, size.Width, max(size.Height-top-bottom, 0))
}
