package readerscreen

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
)

// The page keeps its height: the bar is in the header, or in a corner while the bars are hidden.
func TestChairSeesWhatWaitsWhileReading(t *testing.T) {
	uitest.SkipUnderRace(t)
	states := map[string]func(*Page){
		"following":   func(*Page) {},
		"bars hidden": func(r *Page) { r.barsHidden = true },
		"writing":     func(r *Page) { r.annotator.toggleDrawing() },
		"panel":       func(r *Page) { r.togglePanel(pagesPanel) },
	}
	for name, setUp := range states {
		for _, scale := range []float32{1, 2} {
			t.Run(fmt.Sprint(name, " ", scale), func(t *testing.T) {
				s := screentest.New(t, fakeWithAnnotations(t), screentest.VietnameseOptions(scale), screentest.TabletSize)
				area := screensUnderTest(s)
				area.ShowChairConsole = func(string) {}
				r := newPage(area, "m")
				s.Push(r)
				setUp(r)
				for _, size := range []fyne.Size{{Width: 1024, Height: 768}, {Width: 800, Height: 1280}, {Width: 360, Height: 640}} {
					s.Fake.ReaderView.Waiting.Meeting, s.Fake.AnnouncementRows = "", nil
					s.Window.Resize(size)
					s.Update()
					height := r.pageView.Size().Height
					s.Fake.ReaderView.Waiting = screentest.SampleWaiting()
					s.Update()
					if got := r.pageView.Size().Height; got != height {
						t.Errorf("%v: the page's height changes from %v to %v", size, height, got)
					}
					s.Fake.AnnouncementRows = []requests.Announcement{{ID: "n", SenderName: "Lan", Text: "Còn 5 phút"}}
					s.Update()
					screentest.AssertWaitingIsVisible(t, s.Window.Canvas())
					for _, problem := range uitest.LayoutProblems(s.Window.Canvas()) {
						t.Errorf("%v: %s", size, problem)
					}
					if scale == 1 && size.Height < 1000 && name != "panel" {
						s.AssertScreenshot(fmt.Sprintf("waiting-%s-%.0f", name[:4], size.Width))
					}
				}
			})
		}
	}
}
