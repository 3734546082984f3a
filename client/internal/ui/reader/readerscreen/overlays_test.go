package readerscreen

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestNoticesLeaveThePageInPlace(t *testing.T) {
	for name, change := range map[string]func(*screentest.Fake){
		"offline": func(f *screentest.Fake) { f.ReaderView.Status.ConnState = session.ConnOffline },
		"not following": func(f *screentest.Fake) {
			f.ReaderView.IsFollowingPresenter = false
			f.ReaderView.IsAwayFromPresentedPage = true
		},
		"your turn": func(f *screentest.Fake) { f.FloorView.IsSpeaking = true },
		"announcement": func(f *screentest.Fake) {
			f.AnnouncementRows = []requests.Announcement{{ID: "n", SenderName: "Lan", Text: "Còn 5 phút"}}
		},
		"new version": func(f *screentest.Fake) { f.ReaderView.HasNewerVersion = true },
	} {
		for _, size := range uitest.ReferenceSizes {
			t.Run(fmt.Sprint(name, size), func(t *testing.T) {
				s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
				r := newPage(screensUnderTest(s), "m")
				s.Push(r)
				positionOf := fyne.CurrentApp().Driver().AbsolutePositionForObject
				bounds := func() string { return fmt.Sprint(positionOf(r.pageView), r.pageView.Size(), r.pageView.Viewport()) }
				before := bounds()
				change(s.Fake)
				s.Update()
				if bounds() != before {
					t.Errorf("the page moves from %s to %s", before, bounds())
				}

				_, height := r.documents.current().PageSize(r.position.current().Page)
				r.pageView.ScrollTo(height)

				end := positionOf(r.pageView).Y + r.pageView.ToViewPosition(0, height).Y
				for _, notice := range screentest.FindAll[*widget.Floating](s) {
					if top := positionOf(notice).Y; notice.Size().Height > 0 && end > top+1 {
						t.Errorf("the page ends at %v, under the notice at %v", end, top)
					}
				}
			})
		}
	}
}
