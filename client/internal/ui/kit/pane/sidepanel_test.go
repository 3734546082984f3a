package pane

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

func TestSidePanelKeepsInputFromThePageBelow(t *testing.T) {
	s := NewStack()
	s.OnTappedOutside = func() { s.Back() }
	w := test.NewTempWindow(t, s.Object())
	w.SetPadded(false)
	w.Resize(fyne.NewSize(1180, 820))
	below := widget.NewButton("below", widget.ButtonTinted, func() { t.Error("the page below got a tap") })
	s.OpenScreen(placedPage{&Page{Object: below}, FullWindow})
	inPanel := widget.NewButton("panel", widget.ButtonTinted, func() {})
	s.Push(&Page{Object: widget.Column(0, inPanel)})
	s.Refresh()
	if below.Size().Width != 1180 || inPanel.Size().Width >= 1180 {
		t.Errorf("sizes: page %v, panel %v", below.Size(), inPanel.Size())
	}

	c := w.Canvas()
	for i, move := range []func(){c.FocusNext, c.FocusNext, c.FocusPrevious} {
		move()
		if c.Focused() != inPanel {
			t.Errorf("move %d focuses %T outside the panel", i, c.Focused())
		}
	}

	test.TapCanvas(c, fyne.NewPos(1100, 700))
	if s.Depth() != 1 {
		t.Error("a tap on the panel closes it")
	}

	test.TapCanvas(c, fyne.NewPos(100, 700))
	if s.Depth() != 0 {
		t.Error("a tap beside the panel does not close it")
	}

	inPanel.OnTapped = func() { s.Back() }
	s.Push(&Page{Object: inPanel})
	screen := uitest.NewTouchscreen(c)
	at := screen.CentreOfText("panel")
	made := time.Now()
	screen.Handle(at, made)
	screen.Draw()
	screen.Handle(at, made) // the second half of a double tap
	if s.Depth() != 0 {
		t.Error("the panel's button got no tap")
	}
}
