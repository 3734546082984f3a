package shell_test

import (
	"testing"

	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
)

func TestToastActionRunsInAnyWindow(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
		s.OpenAgenda("m")
		opened, before := false, s.LastDrawnObject().Size()
		s.ShowSuccessWithAction("Đã lưu.", "Mở tệp", func() { opened = true })
		if now := s.LastDrawnObject().Size(); now != before {
			t.Errorf("the screen changed from %v to %v", before, now)
		}
		if short := screentest.FindAll[*widget.ShortMessage](s); len(short) > 0 {
			short[0].Tapped(nil)
			s.TapDialogButton("Mở tệp")
		} else {
			s.Tap("Mở tệp")
		}
		if !opened || s.ShowsText("Đã lưu.") {
			t.Errorf("%v: the action must run and close the toast", size)
		}
	}
}
