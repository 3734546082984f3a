package input

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

func TestChoiceStacksOptionsThatDoNotFit(t *testing.T) {
	app := test.NewTempApp(t)
	for _, scale := range []float32{1, 2} {
		theme.Apply(app, theme.Options{Mode: theme.Light, Scale: scale})
		c := NewChoice([]string{"Theo thiết bị", "Sáng", "Tối"}, 0, nil)
		w := test.NewTempWindow(t, c)
		w.SetPadded(false)

		for _, width := range []float32{320, 700} {
			c.Resize(fyne.NewSize(width, c.HeightFor(width)))
			for _, p := range c.segments {
				need := p.style().Measure(p.label).Width
				at := p.Position().Add(p.Size())
				if p.Size().Width < need || at.X > width+0.5 || at.Y > c.Size().Height+0.5 {
					t.Errorf("at %.0f %% in %.0f: %q needs %.0f, has %v at %v", 100*scale, width, p.label, need, p.Size(), p.Position())
				}
			}
		}

		if m := c.MinSize().Width; m > 320 {
			t.Errorf("asks for %.0f", m)
		}
	}
}

func TestWheelOverFieldScrollsForm(t *testing.T) {
	test.NewTempApp(t)
	f := NewTextField("Tên", "")
	s := widget.NewScroll(widget.Column(0, f, widget.NewPanel(widget.Column(
		900,
		widget.NewText("1", widget.StyleBody),
		widget.NewText("2", widget.StyleBody),
	))))

	f.OnWheel(s.Scrolled)
	w := test.NewTempWindow(t, s)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(400, 300))
	test.Scroll(w.Canvas(), fyne.NewPos(100, 50), 0, -40)
	if s.Offset.Y != 40 {
		t.Errorf("scrolled to %.0f", s.Offset.Y)
	}
}
