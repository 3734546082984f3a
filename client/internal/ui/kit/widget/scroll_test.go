package widget

import (
	"math"
	"runtime"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/theme"
)

func TestWheelNotchScrollsThreeRows(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(theme.New(theme.Options{Mouse: true}))
	for _, c := range []struct {
		goos           string
		reported, want float32
	}{
		{"linux", -25, -3 * 34}, {"windows", 2.5, 10.2}, {"windows", 12 * 125 * 25, 12 * 3 * 34},
		{"js", -200, -100}, {"js", 0.8, 4}, {"js", 10, 5}, {"darwin", 7, 7},
	} {
		if got := WheelDistance(c.goos, c.reported); math.Abs(float64(got-c.want)) > 0.01 {
			t.Errorf("%s reports %v: scrolled by %v, want %v", c.goos, c.reported, got, c.want)
		}
	}

	content := canvas.NewRectangle(nil)
	content.SetMinSize(fyne.NewSize(100, 5000))
	s := NewScroll(content)
	test.NewTempWindow(t, s).Resize(fyne.NewSize(300, 300))
	s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -25)})
	s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -25), PointEvent: fyne.PointEvent{AbsolutePosition: fyne.NewPos(9, 9)}})
	if want := 25 + WheelDistance(runtime.GOOS, 25); s.Offset.Y != want {
		t.Errorf("the program and then the wheel scrolled to %v, want %v", s.Offset.Y, want)
	}
}
