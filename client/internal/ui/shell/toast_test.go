package shell_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
)

func TestToastCoversNothing(t *testing.T) {
	for _, scale := range []float32{1, 2} {
		s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(scale), screentest.PhoneSize)
		s.OpenAgenda("m")
		opened := false
		s.ShowSuccessWithAction("Đã lưu.", "Mở tệp", func() { opened = true })
		banners := screentest.FindAll[*widget.Banner](s)
		toast := banners[len(banners)-1]
		top := fyne.CurrentApp().Driver().AbsolutePositionForObject(toast).Y
		if bottom := s.LastDrawnObject().Size().Height; bottom > top || top+60 > screentest.PhoneSize.Height || bottom < 0.75*screentest.PhoneSize.Height {
			t.Errorf("scale %v: the screen ends at %.0f, and the toast starts at %.0f", scale, bottom, top)
		}
		if problems := uitest.LayoutProblems(s.Window.Canvas()); len(problems) > 0 {
			t.Errorf("scale %v: %q", scale, problems)
		}
		s.Tap("Mở tệp")
		if !opened || slices.Contains(screentest.FindAll[*widget.Banner](s), toast) || s.LastDrawnObject().Size() != screentest.PhoneSize {
			t.Errorf("scale %v: the action must run, close the toast and give its space back", scale)
		}
	}
}
