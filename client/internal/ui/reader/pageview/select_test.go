package pageview

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
)

// selectionFixture sends pointer events, in page points, to a page with three lines of four words.
type selectionFixture struct {
	*viewFixture
	eventTime time.Duration
}

func newSelectionFixture(t *testing.T) *selectionFixture {
	t.Helper()
	h := &selectionFixture{viewFixture: newViewFixture(t, &gradientSource{pages: 3, w: 600, h: 800}, fyne.NewSize(800, 800))}

	var words []PageWord
	for line := range 3 {
		for i := range 4 {
			words = append(words, PageWord{
				Rect:      PageRect{X: 100 + float32(i)*100, Y: 100 + float32(line)*100, W: 80, H: 20},
				LineIndex: line,
			})
		}
	}

	h.SetWords(1, words)
	return h
}

func (f *selectionFixture) event(kind pointer.Kind, phase pointer.EventPhase, x, y float32) {
	f.eventTime += 20 * time.Millisecond
	p := f.ToViewPosition(x, y)
	f.pageInput.handleEvents([]pointer.Event{{ID: 1, Kind: kind, Phase: phase, X: p.X, Y: p.Y, Time: f.eventTime}})
}

// hoverTo approaches a point in small steps, like a real mouse.
func (f *selectionFixture) hoverTo(x, y float32) {
	for i := range 5 {
		f.event(pointer.KindMouse, pointer.Hover, x-float32(4-i), y)
	}
}

func (f *selectionFixture) drag(kind pointer.Kind, x0, y0, x1, y1 float32) {
	f.event(kind, pointer.Down, x0, y0)
	for i := range 10 {
		f.event(kind, pointer.Move, x0+(x1-x0)*float32(i+1)/10, y0+(y1-y0)*float32(i+1)/10)
	}
	f.event(kind, pointer.Up, x1, y1)
}

func (f *selectionFixture) longPress(kind pointer.Kind, x, y float32) {
	f.event(kind, pointer.Down, x, y)
	f.eventTime += time.Second
	for _, g := range f.pageInput.recognizer.Tick(f.eventTime) {
		f.pageInput.handleGesture(g)
	}
}

func (f *selectionFixture) assertSelection(description string, first, last int) {
	f.t.Helper()
	a, b, ok := f.Selection()
	if first < 0 {
		if ok {
			f.t.Errorf("%s: words %d to %d are chosen", description, a, b)
		}
		return
	}

	if !ok || a != first || b != last {
		f.t.Errorf("%s: words %d to %d (%t), want %d to %d", description, a, b, ok, first, last)
	}
}

func TestSelectWithMouse(t *testing.T) {
	h := newSelectionFixture(t)
	told := 0
	h.OnSelectionChanged = func() { told++ }
	h.hoverTo(110, 110)
	h.drag(pointer.KindMouse, 110, 110, 250, 215)
	h.assertSelection("dragged from a word on", 0, 5)
	if told == 0 {
		t.Error("nobody is told")
	}

	before := h.viewport.geometry()
	h.hoverTo(510, 340)
	h.drag(pointer.KindMouse, 440, 310, 210, 110)
	h.assertSelection("dragged backwards", 1, 11)
	if h.viewport.offsetX != before.offsetX || h.viewport.offsetY != before.offsetY {
		t.Error("the page has moved")
	}

	h.hoverTo(300, 500)
	h.event(pointer.KindMouse, pointer.Down, 300, 500)
	h.event(pointer.KindMouse, pointer.Up, 300, 500)

	h.eventTime += time.Second
	for _, g := range h.pageInput.recognizer.Tick(h.eventTime) {
		h.pageInput.handleGesture(g)
	}

	h.assertSelection("after a tap beside", -1, -1)
	zoom := h.Zoom()
	h.hoverTo(320, 210)

	for range 2 {
		h.event(pointer.KindMouse, pointer.Down, 320, 210)
		h.event(pointer.KindMouse, pointer.Up, 320, 210)
	}

	h.assertSelection("a double click", 6, 6)
	if h.Zoom() != zoom {
		t.Error("a double click on a word changes the size")
	}
}

// A finger drag must turn, pan or zoom the page and must not select text, even if the system reports the finger as a
// mouse.
func TestFingerDragDoesNotSelect(t *testing.T) {
	h := newSelectionFixture(t)
	turned := 0
	h.OnPageTurn = func(int) { turned++ }

	for _, kind := range []pointer.Kind{pointer.KindFinger, pointer.KindMouse} {
		turned = 0
		if kind == pointer.KindMouse { // a finger's hover positions are far apart
			h.event(kind, pointer.Hover, 500, 700)
			h.event(kind, pointer.Hover, 410, 110)
		}
		h.drag(kind, 410, 110, 110, 110)
		h.assertSelection("after a swipe", -1, -1)
		if turned != 1 {
			t.Errorf("a swipe of kind %d turned %d times", kind, turned)
		}
	}

	zoom := h.Zoom()
	h.eventTime += time.Second
	for range 2 {
		h.event(pointer.KindFinger, pointer.Down, 120, 110)
		h.event(pointer.KindFinger, pointer.Up, 120, 110)
	}

	h.assertSelection("after a double tap", -1, -1)
	if h.Zoom() == zoom {
		t.Error("a double tap does not magnify any more")
	}
}

func TestSelectWithFinger(t *testing.T) {
	h := newSelectionFixture(t)
	h.longPress(pointer.KindFinger, 210, 110)
	h.assertSelection("held", 1, 1)
	h.event(pointer.KindFinger, pointer.Move, 330, 210)
	h.assertSelection("and moved on", 1, 6)
	h.event(pointer.KindFinger, pointer.Up, 330, 210)
	h.event(pointer.KindFinger, pointer.Move, 110, 110)
	h.assertSelection("let go", 1, 6)

	end := h.textSelection.selectionHandlePositions()[1]
	x, y := h.ToPageCoordinates(end)
	h.drag(pointer.KindFinger, x, y, 180+(x-380), y+100)
	h.assertSelection("the end's handle", 1, 8)
	end = h.textSelection.selectionHandlePositions()[0]
	x, y = h.ToPageCoordinates(end)
	h.drag(pointer.KindFinger, x, y, x+100, y)
	h.assertSelection("the beginning's handle", 2, 8)

	h.longPress(pointer.KindFinger, 300, 600)
	h.assertSelection("held beside words: as before", 2, 8)
	h.event(pointer.KindFinger, pointer.Up, 300, 600)
	h.SetPage(2)
	h.SetWords(2, nil)
	h.assertSelection("another page", -1, -1)
	h.longPress(pointer.KindFinger, 210, 110)
	h.assertSelection("no words", -1, -1)
}

// A cancelled press on a handle, or removing the words during a selection, ends the drag.
func TestSelectionDragEndsOnCancel(t *testing.T) {
	h := newSelectionFixture(t)
	h.longPress(pointer.KindFinger, 210, 110)
	h.SetWords(1, nil)
	h.event(pointer.KindFinger, pointer.Move, 330, 210)
	h.event(pointer.KindFinger, pointer.Up, 330, 210)
	h.assertSelection("words that are gone", -1, -1)
	if h.textSelection.drag != dragNone {
		t.Error("the finger still chooses")
	}
}
