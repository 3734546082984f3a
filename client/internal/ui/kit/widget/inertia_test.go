package widget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// newLongList shows a scrollable list of cards in a window.
func newLongList(t *testing.T, cards int) *widget.Scroll {
	t.Helper()
	uitest.App(theme.Options{})

	var all []fyne.CanvasObject
	for range cards {
		all = append(all, widget.NewCard(widget.CardData{Title: "Báo cáo"}, func() {}))
	}

	s := widget.NewScroll(widget.Column(4, all...))
	w := test.NewWindow(s)
	t.Cleanup(w.Close)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(400, 300))

	return s
}

func dragOf(s *widget.Scroll) func(float32) bool {
	return func(dy float32) bool {
		before := s.Offset.Y
		s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, dy)})
		return s.Offset.Y != before
	}
}

func TestInertialScrollMovesList(t *testing.T) {
	s := newLongList(t, 60)
	widget.StartInertia(s, -60, dragOf(s))
	if s.Offset.Y != 0 {
		t.Errorf("what was put down went on by %v", s.Offset.Y)
	}

	widget.StartInertia(s, -1500, dragOf(s))
	g, _ := pointer.NewFling(-1500)
	if want := -g.Distance(g.Duration()); s.Offset.Y < want-1 || s.Offset.Y > want+1 {
		t.Errorf("it went on by %v, want %v", s.Offset.Y, want)
	}
	if widget.StopInertiaAt(50, 100) {
		t.Error("it glides on for ever")
	}

	widget.StartInertia(s, 6000, dragOf(s))
	if s.Offset.Y != 0 || widget.StopInertiaAt(50, 100) {
		t.Errorf("thrown to its top it is at %v", s.Offset.Y)
	}
}

// A touch stops the inertial scrolling of a list only if the touch is on that list. Replacing the list's content also
// stops the scrolling.
func TestTouchStopsInertialScroll(t *testing.T) {
	s := newLongList(t, 20)
	begin := func() func() bool {
		return widget.StartWithoutAnimation(s, fyne.NewPos(10, 20), fyne.NewSize(100, 200))
	}

	isStopped := begin()
	for _, sideBySide := range []fyne.Position{{X: 5, Y: 100}, {X: 50, Y: 10}, {X: 110, Y: 100}, {X: 50, Y: 220}} {
		if widget.StopInertiaAt(sideBySide.X, sideBySide.Y) || isStopped() {
			t.Errorf("a finger at %v stopped it", sideBySide)
		}
	}

	if !widget.StopInertiaAt(50, 100) || !isStopped() {
		t.Error("a finger on it did not stop it")
	}
	if widget.StopInertiaAt(50, 100) {
		t.Error("what rests was stopped again: the next finger would press nothing")
	}

	isStopped = begin()
	s.SetContentAndScrollToTop(widget.Column(0))
	if !isStopped() || widget.StopInertiaAt(50, 100) {
		t.Error("another content glides on")
	}
}
