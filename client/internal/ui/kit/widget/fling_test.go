package widget

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/platform/pointer"
)

// newLongList shows a scrollable list of cards in a window.
func newLongList(t *testing.T, cards int) *Scroll {
	t.Helper()
	var all []fyne.CanvasObject
	for range cards {
		all = append(all, NewCard(CardData{Title: "Báo cáo"}, func() {}))
	}
	s := NewScroll(Column(4, all...))
	w := test.NewWindow(s)
	t.Cleanup(w.Close)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(400, 300))
	return s
}

func (s *Scroll) drag(dy float32) bool {
	before := s.Offset.Y
	s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, dy)})
	return s.Offset.Y != before
}

func TestInertialScrollMovesList(t *testing.T) {
	s := newLongList(t, 60)
	startInertialScrollAtSpeed(s, -60, s.drag)
	if s.Offset.Y != 0 {
		t.Errorf("what was put down went on by %v", s.Offset.Y)
	}
	startInertialScrollAtSpeed(s, -1500, s.drag)
	g, _ := pointer.NewFling(-1500)
	if want := -g.Distance(g.Duration()); s.Offset.Y < want-1 || s.Offset.Y > want+1 {
		t.Errorf("it went on by %v, want %v", s.Offset.Y, want)
	}
	if activeInertialScroll.Load() != nil {
		t.Error("it glides on for ever")
	}
	startInertialScrollAtSpeed(s, 6000, s.drag)
	if s.Offset.Y != 0 || activeInertialScroll.Load() != nil {
		t.Errorf("thrown to its top it is at %v", s.Offset.Y)
	}
}

// A touch stops the inertial scrolling of a list only if the touch is on that list. Replacing the list's content also
// stops the scrolling.
func TestTouchStopsInertialScroll(t *testing.T) {
	s := newLongList(t, 20)
	begin := func() *inertialScroll {
		g := &inertialScroll{list: s, origin: fyne.NewPos(10, 20), size: fyne.NewSize(100, 200)}
		activeInertialScroll.Store(g)
		t.Cleanup(func() { activeInertialScroll.Store(nil) })
		return g
	}
	g := begin()
	for _, sideBySide := range []fyne.Position{{X: 5, Y: 100}, {X: 50, Y: 10}, {X: 110, Y: 100}, {X: 50, Y: 220}} {
		if stopInertialScrollAt(sideBySide.X, sideBySide.Y) || g.stopped.Load() {
			t.Errorf("a finger at %v stopped it", sideBySide)
		}
	}
	if !stopInertialScrollAt(50, 100) || !g.stopped.Load() {
		t.Error("a finger on it did not stop it")
	}
	if stopInertialScrollAt(50, 100) {
		t.Error("what rests was stopped again: the next finger would press nothing")
	}
	g = begin()
	s.SetContentAndScrollToTop(Column(0))
	if !g.stopped.Load() || stopInertialScrollAt(50, 100) {
		t.Error("another content glides on")
	}
}
