package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestPageGetsMostOfTheHeight(t *testing.T) {
	uitest.SkipUnderRace(t)
	states := map[string]func(*screentest.Harness){
		"following":  func(*screentest.Harness) {},
		"presenting": func(s *screentest.Harness) { s.Fake.ReaderView = presenterView() },
		"alone and offline": func(s *screentest.Harness) {
			s.Fake.ReaderView = screentest.ViewReadingIndependently()
			s.Fake.ReaderView.Document.Title = screentest.LongTitle
			s.Fake.ReaderView.Status.ConnState = session.ConnOffline
		},
	}

	wantBySize := map[fyne.Size]float32{
		{Width: 1024, Height: 768}: 0.85, {Width: 1180, Height: 820}: 0.85, {Width: 1280, Height: 800}: 0.85,
		{Width: 768, Height: 1024}: 0.85, {Width: 820, Height: 1180}: 0.85, {Width: 800, Height: 1280}: 0.85,
		{Width: 360, Height: 640}: 0.75, {Width: 390, Height: 844}: 0.75,
	}

	for _, options := range []shell.Options{screentest.VietnameseOptions(1), screentest.EnglishOptions(theme.Light)} {
		for name, setUp := range states {
			t.Run(string(options.Preferences.Language)+" "+name, func(t *testing.T) {
				s := screentest.New(t, fakeWithSignedDocument(), options, screentest.TabletSize)
				r := newPage(screensUnderTest(s), "m")
				r.projector.projectorHintShown = true
				s.Push(r)
				setUp(s)
				s.Fake.ReaderView.Page = 1 // where the signers are shown

				for size, want := range wantBySize {
					s.Window.Resize(size)
					s.Update()
					if got := r.pageView.Size().Height / size.Height; got < want {
						t.Errorf("%v: the page gets %.1f %% of the height, want at least %.0f %%", size, 100*got, 100*want)
					}
					for _, problem := range uitest.LayoutProblems(s.Window.Canvas()) {
						t.Errorf("%v: %s", size, problem)
					}
				}
			})
		}
	}
}

func TestTapShowsWholeTitle(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingView.Items[1].Documents[0].Title = screentest.LongTitle
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.OpenReader("m")
	screentest.FindAll[*widget.BarTitle](s)[0].Tapped(nil)
	if !s.DialogShowsText(screentest.LongTitle) {
		t.Error("the dialog does not show the whole title")
	}
}

// A page that changes its size must be rendered again, which is slow.
func TestPickingUpThePenDoesNotResizeThePage(t *testing.T) {
	for _, size := range []fyne.Size{{Width: 768, Height: 1024}, {Width: 1024, Height: 768}, screentest.TabletSize} {
		for _, view := range []reader.View{screentest.ViewFollowingPresenter(), screentest.ViewReadingIndependently()} {
			f := fakeWithAnnotations(t)
			f.ReaderView = view
			s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
			s.OpenReader("m")
			page := s.TopView().(*Page).pageView
			before := page.Size()
			s.TopView().(*Page).palette.selectTool(annotations.ToolPartialEraser)
			if page.Size() != before {
				t.Errorf("%v: the page changes from %v to %v", size, before, page.Size())
			}

			for _, key := range []string{"reader.pen", "reader.eraser", "ink.rubber", "ink.undo"} {
				if !s.HasIconButton(i18n.T(key)) {
					t.Errorf("%v: the toolbar lacks %q", size, i18n.T(key))
				}
			}

			for _, problem := range uitest.LayoutProblems(s.Window.Canvas()) {
				t.Errorf("%v: %s", size, problem)
			}
		}
	}
}

func TestLostConnectionIsNamedWhileWriting(t *testing.T) {
	for _, size := range []fyne.Size{{Width: 390, Height: 844}, {Width: 1024, Height: 768}, screentest.TabletSize} {
		f := fakeWithAnnotations(t)
		f.ReaderView.Status.ConnState = session.ConnOffline
		s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
		s.OpenReader("m")
		s.TypeText("p")
		if !s.ShowsText(i18n.T("state.offline_short")) {
			t.Errorf("%v: the lost connection is not shown in words", size)
		}
	}
}
