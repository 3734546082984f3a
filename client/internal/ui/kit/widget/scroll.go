package widget

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Scroll scrolls content vertically, giving it the full width and the height it needs. It can be dragged by touch or
// mouse on every device; Fyne alone allows that only on mobile.
type Scroll struct {
	container.Scroll
	column   fyne.CanvasObject
	reserved float32 // see reserveAtEnd
	// objectToKeepVisible is the object that the Scroll keeps in view while trackedFocus has the focus.
	objectToKeepVisible fyne.CanvasObject
	trackedFocus        fyne.Focusable
}

// NewScroll creates a Scroll. The content is usually a Column.
func NewScroll(content fyne.CanvasObject) *Scroll {
	s := &Scroll{column: content}
	s.Direction = container.ScrollVerticalOnly
	s.Content = container.New(&scrollContentLayout{scroll: s}, content)
	s.ExtendBaseWidget(s)
	return s
}

// SetContentAndScrollToTop replaces the content and scrolls to the top.
func (s *Scroll) SetContentAndScrollToTop(content fyne.CanvasObject) {
	StopInertia(s)
	s.column = content
	s.Content = container.New(&scrollContentLayout{scroll: s, width: s.Size().Width}, content)
	s.Offset = fyne.NewPos(0, 0)
	s.Refresh()
}

// reserveAtEnd adds space after the content for a notice that covers the viewport's lower part. The space stays when the
// notice goes, because a list that is scrolled to its end would move.
func (s *Scroll) reserveAtEnd(height float32) {
	height = min(height, s.Size().Height-theme.ControlSize())
	if height > s.reserved {
		s.reserved = height
		s.Refresh()
	}
}

// Reset scrolls to the top, and gives up the space that earlier notices needed.
func (s *Scroll) Reset() {
	s.reserved = 0
	s.SetContentAndScrollToTop(s.column)
}

// ScrollIntoView scrolls the minimum distance that makes o visible, with a small margin.
func (s *Scroll) ScrollIntoView(o fyne.CanvasObject) {
	StopInertia(s)
	above, below := s.distanceOutsideViewport(o)
	switch {
	case above > 0:
		s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, above)})
	case below > 0:
		s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -min(below, -above))})
	}
}

// distanceOutsideViewport returns how far o, with its margin, extends above and below the viewport.
func (s *Scroll) distanceOutsideViewport(o fyne.CanvasObject) (above, below float32) {
	d := fyne.CurrentApp().Driver()
	available := theme.Scaled(theme.Gap)
	above = d.AbsolutePositionForObject(s).Y - d.AbsolutePositionForObject(o).Y + available
	return above, o.Size().Height + 2*available - above - s.Size().Height + s.reserved
}

// KeepVisible scrolls to o, which just gained focus. It keeps o visible if the viewport then shrinks, for example when
// the on-screen keyboard opens.
func (s *Scroll) KeepVisible(o fyne.CanvasObject) {
	s.objectToKeepVisible = o
	s.trackedFocus = nil
	if c := fyne.CurrentApp().Driver().CanvasForObject(s); c != nil {
		s.trackedFocus = c.Focused()
	}
	s.ScrollIntoView(o)
}

// isKeepingObjectVisible reports whether objectToKeepVisible still has the focus and the user has not scrolled it out
// of view.
func (s *Scroll) isKeepingObjectVisible() bool {
	if s.trackedFocus == nil {
		return false
	}
	if c := fyne.CurrentApp().Driver().CanvasForObject(s); c == nil || c.Focused() != s.trackedFocus {
		return false
	}

	above, below := s.distanceOutsideViewport(s.objectToKeepVisible)
	high := s.objectToKeepVisible.Size().Height
	return above < high && below < high
}

// Resize implements fyne.CanvasObject.
func (s *Scroll) Resize(size fyne.Size) {
	reveal := size.Height < s.Size().Height && s.isKeepingObjectVisible()
	if c, ok := s.Content.(*fyne.Container); ok {
		if l, ok := c.Layout.(*scrollContentLayout); ok {
			l.width = size.Width
		}
	}

	s.Scroll.Resize(size)
	if reveal {
		s.ScrollIntoView(s.objectToKeepVisible)
	}
}

// Scrolled implements fyne.Scrollable. An event without a position comes from the program, and scrolls by exactly its distance.
func (s *Scroll) Scrolled(e *fyne.ScrollEvent) {
	render.NoteInput()
	if !e.AbsolutePosition.IsZero() {
		HideTooltip()
		e = &fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, WheelDistance(runtime.GOOS, e.Scrolled.DY))}
	}
	s.Scroll.Scrolled(e)
}

// Dragged implements fyne.Draggable.
func (s *Scroll) Dragged(e *fyne.DragEvent) {
	render.NoteInput()
	if fyne.CurrentDevice().IsMobile() {
		s.Scroll.Dragged(e)
		return
	}
	s.Scrolled(&fyne.ScrollEvent{Scrolled: e.Dragged})
}

// DragEnd implements fyne.Draggable and starts inertial scrolling.
func (s *Scroll) DragEnd() {
	StartInertialScroll(s, func(by float32) bool {
		before := s.Offset.Y
		s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, by)})
		return s.Offset.Y != before
	})
}

// MinSize implements fyne.CanvasObject. A Scroll may be much smaller than its content.
func (s *Scroll) MinSize() fyne.Size {
	return fyne.NewSize(min(s.column.MinSize().Width, MinWrapWidth), 64)
}

// scrollContentLayout reports the height that its only object needs at the Scroll's width, before the object is
// resized.
type scrollContentLayout struct {
	scroll *Scroll
	width  float32
}

func (l *scrollContentLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	if l.width <= 0 {
		return objects[0].MinSize()
	}
	// The content is never wider than the viewport, because there is no horizontal scrolling.
	return fyne.NewSize(min(MinWrapWidth, l.width), HeightFor(objects[0], l.width)+l.scroll.reserved)
}

func (l *scrollContentLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	render.Place(objects[0], 0, 0, size.Width, max(size.Height, HeightFor(objects[0], size.Width)))
}

// StartInertialScroll starts inertial scrolling with the velocity of the finger that just left the list. scrollBy
// scrolls the list (positive canvas units move it down) and reports whether it moved; scrolling ends when it did not.
// A touch on the list stops it without pressing anything.
func StartInertialScroll(list fyne.CanvasObject, scrollBy func(float32) bool) {
	_, v := pointerVelocityAtRelease()
	StartInertia(list, v, scrollBy)
}
