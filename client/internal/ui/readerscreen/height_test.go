package readerscreen

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// openAllTabs opens as many documents of the current item as there can be tabs. All have long titles.
func openAllTabs(s *screentest.Harness) {
	f := s.Fake
	item := &f.MeetingView.Items[1]
	for n := len(item.Documents); n < maxTabs; n++ {
		item.Documents = append(item.Documents, agenda.DocumentRow{Item: item.ID, ID: meeting.DocumentID(fmt.Sprint("extra", n))})
	}
	for i := range item.Documents {
		item.Documents[i].Title = fmt.Sprint(i+1, ". ", screentest.LongTitle)
	}
	for _, d := range item.Documents {
		f.ReaderView = secondDocumentView()
		f.ReaderView.Document, f.ReaderView.Position.Place.Document, f.ReaderView.Presenting.DocumentTitle = d, d.ID, screentest.LongTitle
		s.Update()
	}
}

func TestPageGetsMostOfTheHeight(t *testing.T) {
	uitest.SkipUnderRace(t)
	states := map[string]func(*screentest.Harness){
		"following":  func(*screentest.Harness) {},
		"presenting": func(s *screentest.Harness) { s.Fake.ReaderView = presenterView() },
		"all tabs":   openAllTabs,
		"alone and offline": func(s *screentest.Harness) {
			s.Fake.ReaderView = screentest.ViewReadingIndependently()
			s.Fake.ReaderView.Document.Title, s.Fake.ReaderView.Status.ConnState = screentest.LongTitle, session.ConnOffline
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
				r.projectorHintShown = true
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
	f.ReaderView.Document.Title = screentest.LongTitle
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.OpenReader("m")
	screentest.FindAll[*bar.Title](s)[0].Tapped(nil)
	if !s.DialogShowsText(screentest.LongTitle) {
		t.Error("the dialog does not show the whole title")
	}
}

func TestTabsThatDoNotFitAreInThePanel(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), fyne.NewSize(1024, 768))
	s.OpenReader("m")
	openAllTabs(s)
	s.AssertScreenshot("tabs-full-vi")
	shown := screentest.FindAll[*bar.Title](s)
	if len(shown) >= maxTabs || !shown[len(shown)-1].Selected() {
		t.Fatalf("%d tabs are shown; want fewer than %d, ending with the current one", len(shown), maxTabs)
	}
	s.Tap(fmt.Sprint("+", maxTabs-len(shown)))
	s.Tap("2. " + screentest.LongTitle)
	if !s.HasRecordedCommand("document i2 d2 1 3") {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}
}

func TestPenToolsFormAGrid(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	s.TypeText("p")
	s.TapIcon(i18n.T("common.more"))
	cells := test.WidgetRenderer(screentest.FindAll[*bar.Grid](s)[0]).Objects()
	for i, cell := range cells {
		if cell.Size() != cells[0].Size() || cell.Position().X != cells[i%4].Position().X {
			t.Errorf("tool %d is at %v with size %v, outside a grid of four columns", i, cell.Position(), cell.Size())
		}
	}
}

// A page that changes its size must be rendered again, which is slow.
func TestPickingUpThePenDoesNotResizeThePage(t *testing.T) {
	for _, size := range []fyne.Size{{Width: 768, Height: 1024}, {Width: 1024, Height: 768}, screentest.TabletSize} {
		for _, view := range []reader.View{screentest.ViewFollowingPresenter(), screentest.ViewReadingIndependently()} {
			f := fakeWithAnnotations(t)
			f.ReaderView, f.InkView.Pen.Tool = view, annotations.ToolPartialEraser
			s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
			s.OpenReader("m")
			page := s.TopView().(*Page).pageView
			before := page.Size()
			s.TypeText("p")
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
