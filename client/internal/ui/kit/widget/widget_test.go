package widget

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/theme"
)

func showInWindow(t *testing.T, o fyne.CanvasObject, size fyne.Size) fyne.Window {
	t.Helper()
	app := test.NewTempApp(t)
	theme.Apply(app, theme.Options{Mode: theme.Light})
	w := test.NewTempWindow(t, o)
	w.SetPadded(false)
	w.Resize(size)
	return w
}

func TestGuardedButtonIgnoresPressAfterLabelChange(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{})
	synctest.Test(t, func(t *testing.T) {
		pressed := 0
		b := NewButton("Bắt đầu biểu quyết", ButtonFilled, func() { pressed++ }).WithDoubleTapGuard()
		b.Tapped(nil)
		b.SetLabel("Kết thúc biểu quyết")
		b.Tapped(nil)
		time.Sleep(DoubleTapGuardDelay - time.Millisecond)
		b.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		if pressed != 1 {
			t.Errorf("pressed %d times within the dead time", pressed)
		}

		time.Sleep(time.Millisecond)
		b.Tapped(nil)
		b.SetEnabled(false)
		b.Tapped(nil)
		if pressed != 2 {
			t.Errorf("pressed %d times", pressed)
		}
	})
}

func TestDialogBlocksInputBehindIt(t *testing.T) {
	below := 0
	yes := 0
	gone := 0
	w := showInWindow(t, NewButton("dưới", ButtonTinted, func() { below++ }), fyne.NewSize(800, 600))
	s := NewConfirmDialog(Confirmation{Title: "Bế mạc?", YesLabel: "Bế mạc", NoLabel: "Hủy"}, func() { yes++ })
	s.OnDismissed = func() { gone++ }
	s.ShowOn(w.Canvas())
	test.TapCanvas(w.Canvas(), fyne.NewPos(400, 300)) // on the panel
	if !s.IsShown() || below != 0 {
		t.Errorf("shown %v, pressed below %d", s.IsShown(), below)
	}

	test.TapCanvas(w.Canvas(), fyne.NewPos(10, 10)) // on the scrim
	if s.IsShown() || gone != 1 || below != 0 || yes != 0 {
		t.Errorf("shown %v, dismissed %d, below %d, yes %d", s.IsShown(), gone, below, yes)
	}

	s.ShowOn(w.Canvas())
	w.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	if s.IsShown() || gone != 2 {
		t.Error("Escape does not leave the sheet")
	}
}

// Wrapping keeps every character, and no line exceeds the width.
func TestWrapKeepsAllCharacters(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{})
	const text = "Quyết định số 1234567/QĐ-UBND-rất-dài-không-có-chỗ-ngắt-nào-cả ngày 23 tháng 11"
	for width := float32(30); width < 600; width += 17 {
		total := 0
		for _, line := range wrap(text, StyleBody, width) {
			if w := StyleBody.Measure(line).Width; w > width+1 {
				t.Errorf("at %v a line of %v: %q", width, w, line)
			}
			for _, r := range line {
				if r != ' ' {
					total++
				}
			}
		}

		want := 0
		for _, r := range text {
			if r != ' ' {
				want++
			}
		}

		if total != want {
			t.Errorf("at %v %d letters of %d", width, total, want)
		}
	}
}

func TestScrollContentReportsWrappedHeight(t *testing.T) {
	long := NewText("một hai ba bốn năm sáu bảy tám chín mười mười một mười hai", StyleBody)
	s := NewScroll(Column(0, long, NewButton("cuối", ButtonFilled, nil)))
	showInWindow(t, s, fyne.NewSize(120, 100))

	want := long.HeightFor(120) + ButtonHeightNormal
	if got := s.Content.Size().Height; max(got-want, want-got) > 1 {
		t.Errorf("scrolled height %v, want %v", got, want)
	}

	s.Dragged(&fyne.DragEvent{Dragged: fyne.NewDelta(0, -40)})
	if s.Offset.Y != 40 {
		t.Errorf("dragged to %v", s.Offset.Y)
	}
}
