package speakscreen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestSpeakingNoteStaysInViewAndKeepsItsPosition(t *testing.T) {
	for name, size := range map[string]fyne.Size{"tablet": screentest.TabletSize, "phone": screentest.PhoneSize} {
		t.Run(name, func(t *testing.T) {
			f := fakeDelegate(viewOfCurrentSpeaker(3 * time.Minute))
			f.FloorView.SpeakingNote = strings.Repeat("Đề nghị bố trí thêm vốn sửa chữa 12 trạm y tế xã.\n", 20)
			s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
			s.OpenReader("m")
			s.AssertScreenshot("speaking-note-" + name)
			screentest.FindAll[*noteView](s)[0].scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -200)})
			f.FloorView.Speaker.SpeechClock = screentest.SpeechWith(2 * time.Minute)
			s.Update()
			if y := screentest.FindAll[*noteView](s)[0].scroll.Offset.Y; y != 200 {
				t.Errorf("the note has moved to %v", y)
			}

			s.Tap(i18n.T("summary.speaking_fold"))
			if s.ShowsText("12 trạm") || !s.ShowsText(i18n.T("floor.done")) {
				t.Error("folding must hide only the note")
			}
		})
	}
}
