package readerscreen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

func TestReaderCommands(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView = screentest.ViewReadingIndependently()
	f.ReaderView.CanTakePresenterRole = true
	f.ReaderView.CanReturnAllToPresenter = true
	f.ReaderView.CanPresentCurrentPage = true
	f.ReaderView.HasNewerVersion = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	s.Tap(i18n.T("reader.back_to_presenter", 6))
	s.Fake.ReaderView.IsAwayFromPresentedPage = false // only one line is shown, and the back button has priority
	s.Redraw()
	s.Tap(i18n.T("reader.open_new"))
	s.ExpectCommands("back to presenter", "newest")
	s.PressKey(fyne.KeyRight)
	s.PressKey(fyne.KeyHome)
	r.bars.turner.turnPages(-1)
	s.ExpectCommands("page 5", "page 1", "turn -1")
	f.ReaderView.CurrentItem = "i2"
	s.Shell.Redraw()

	for key, did := range map[string]any{"presenter.present_page": "present this", "presenter.take": "take",
		"presenter.bring_back": meeting.RecallFollowers{Item: "i2"}, "presenter.ask": meeting.RequestPresenter{Item: "i2"}} {
		r.panels.toggle(presentPanel)
		s.Tap(i18n.T(key))
		s.ExpectCommands(did)
	}

	f.CommandErr = device.NewError("not_allowed")
	r.bars.turner.turnPages(1)
	if !s.ShowsText(i18n.Refusal("not_allowed")) {
		t.Error("a refusal is not shown")
	}
}

func TestTapKeepsBars(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView = screentest.ViewReadingIndependently()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.pageView.OnTapped()
	if !s.ShowsText(i18n.T("reader.page_short", 4, 27)) {
		t.Error("a tap, which may come from a resting hand, hides the bars")
	}

	s.PressKey(fyne.KeyEscape)
	if len(s.Views()) != 1 {
		t.Error("Escape does not leave the reader")
	}
}

func TestDocumentThatFailedToLoadAppearsByItself(t *testing.T) {
	f := screentest.SignedInFake()
	f.Doc = nil
	f.DocumentLoadErr = device.NewError("network")
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	frozen := clock.Now
	defer func() { clock.Now = frozen }()

	clock.Now = func() time.Time { return frozen().Add(display.LoadRetryDelay) }
	f.DocumentLoadErr = nil
	s.Update()
	if !s.ShowsText(i18n.Refusal("network")) {
		t.Error("the error disappears while the next attempt runs")
	}

	f.Doc = &screentest.FakeDocument{PageCount: 27}
	s.Update()
	if s.ShowsText(i18n.Refusal("network")) {
		t.Error("the reader waits for a tap")
	}
}

func TestUnavailableDocument(t *testing.T) {
	f := screentest.SignedInFake()
	f.Doc = nil
	f.DocumentLoadErr = device.NewError("network")
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	if !s.ShowsText(i18n.Refusal("network")) {
		t.Fatal("the load error is not shown")
	}

	f.Doc = &screentest.FakeDocument{PageCount: 27}
	s.Update()
	s.Tap(i18n.T("common.retry"))
	if s.ShowsText(i18n.Refusal("network")) {
		t.Error("retrying does not show the page")
	}
}

func TestPresenterSendsViewport(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView = presenterView()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.layout.setFit(pageview.FitWidth)
	if len(f.RecordedCommands) == 0 || !strings.HasPrefix(f.RecordedCommands[len(f.RecordedCommands)-1], "part 0.00 0.") {
		t.Errorf("commands: %q", f.RecordedCommands)
	}

	f.RecordedCommands = nil
	f.ReaderView = screentest.ViewFollowingPresenter()
	s.Update()
	r.layout.setFit(pageview.FitPage)
	s.ExpectCommands()
}

func TestFollowersScrollWithPresenter(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.layout.setFit(pageview.FitWidth)
	f.ReaderView.Viewport = &session.Viewport{Page: f.ReaderView.Position.Place, Top: 0.4, Height: 0.3}
	s.Update()
	if y := r.pageView.VisibleRect().Y; y < 300 || y > 370 {
		t.Errorf("the page begins at %.0f of 842 points, want about 337", y)
	}
}

// After the user scrolls by hand, the reader no longer scrolls together with the presenter. It shows a button that
// jumps to the presenter's position instead. After the next page turn, the reader scrolls with the presenter again.
func TestJumpToPresenterIsOfferedAfterManualScroll(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), shell.Options{}, fyne.NewSize(1280, 800))
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)

	for s.RunOneQueuedFunc(100 * time.Millisecond) {
	}

	part := func(top float64) {
		s.Fake.ReaderView.Viewport = &session.Viewport{Page: s.Fake.ReaderView.Position.Place, Top: top, Height: 0.2}
		s.Update()
	}
	part(0.3)
	if y := r.pageView.VisibleRect().Y; y < 200 {
		t.Fatalf("the reader does not follow the presenter's viewport: y = %v", y)
	}

	r.pageView.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, 2000)})
	was := r.pageView.VisibleRect()
	part(0.7)
	if now := r.pageView.VisibleRect(); now != was || r.indicators.actions.list() == nil {
		t.Errorf("moved from %v to %v, offered %t", was, now, r.indicators.actions.list() != nil)
	}

	r.pageView.ZoomBy(1.5)
	zoom := r.pageView.Zoom()
	r.follower.jumpToPresenter()
	if r.pageView.Zoom() != zoom || r.pageView.VisibleRect().Y < 400 || r.indicators.actions.list() != nil {
		t.Errorf("at %v, zoom %v", r.pageView.VisibleRect(), r.pageView.Zoom())
	}

	r.follower.scrolledByUser = true
	r.follower.showsJumpToPresenterButton = true
	s.Fake.ReaderView.Page = 7
	s.Fake.ReaderView.Position.Place.Page = 7
	s.Fake.ReaderView.Viewport = nil
	s.Update()
	if r.follower.scrolledByUser || r.follower.showsJumpToPresenterButton {
		t.Error("a page turn does not resume following")
	}
}

func TestReaderBookmarksAndHistory(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView.CanGoBack = true
	f.ReaderView.CanGoForward = true

	f.BookmarkRows = []reader.Bookmark{
		{
			Position:   agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d7", Version: 2, Page: 9}},
			ItemNumber: "1",
			Title:      "Báo cáo",
		},
	}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	f.LastPageRead = 12
	screensUnderTest(s).OpenDocument("m", agenda.DocumentRow{Item: "i2", ID: "d2"})
	if !s.HasRecordedCommand("document i2 d2 0 12") {
		t.Errorf("the document did not open at the last page read; commands: %v", f.RecordedCommands)
	}

	r, ok := s.TopView().(*Page)
	if !ok {
		t.Fatalf("top view = %T", s.TopView())
	}

	s.PressShortcut(fyne.KeyLeft, fyne.KeyModifierAlt)
	s.PressShortcut(fyne.KeyRight, fyne.KeyModifierAlt)
	r.TypedRune('B')

	for _, did := range []string{"go back", "go forward", "bookmark"} {
		if !s.HasRecordedCommand(did) {
			t.Errorf("missing command %q in %v", did, f.RecordedCommands)
		}
	}

	r.TypedRune('g')
	r.pages.tab = bookmarksTab
	s.Redraw()
	s.Tap("Báo cáo")
	if !s.HasRecordedCommand("document i1 d7 2 9") {
		t.Errorf("the bookmark does not open its page; commands: %v", f.RecordedCommands)
	}

	f.ReaderView.CanGoBack = false
	f.ReaderView.CanGoForward = false
	s.Update()
	s.PressShortcut(fyne.KeyLeft, fyne.KeyModifierAlt)
	if r.panels.current() != noPanel {
		t.Error("with an empty history, Alt+Left does not go back")
	}

	before := r.pageView.FitMode()
	r.TypedRune('w')
	if r.pageView.FitMode() == before {
		t.Error("the key does not change the fit")
	}
}

func TestSingleVersionOffersNoComparison(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.VersionRows = screentest.SampleVersions()[:1]
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	if r.versions.hasVersions() {
		t.Error("a document with one version has a compare button")
	}

	s.Fake.VersionRows = screentest.SampleVersions()
	if !r.versions.hasVersions() {
		t.Error("a document with three versions has no compare button")
	}
}

func TestClosingPagesPanelReleasesThumbnails(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.panels.toggle(pagesPanel)
	if r.pages.grid == nil {
		t.Fatal("the pages panel has no thumbnails")
	}

	r.panels.toggle(noPanel)
	if r.pages.grid != nil {
		t.Error("the thumbnails remain after their panel is closed")
	}
}

func TestUnreadVersionOpensWithItsChanges(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.VersionRows = screentest.SampleVersions()
	s.Fake.ReaderView.Position.Place.Version = 3
	d := s.Fake.ReaderView.Document
	d.Version = 3
	d.LastReadVersion = 1
	d.LastReadPage = 2
	screensUnderTest(s).OpenDocument("m", d)
	if !s.ShowsText(i18n.T("changes.loading")) {
		t.Error("the list of changes is not open")
	}
}

func TestPresentedOldVersionIsNotCalledNew(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.ReaderView.HasNewerVersion = true
	d := s.Fake.ReaderView.Document
	d.Version = 2
	d.LastReadVersion = 1
	d.LastReadPage = 2
	d.PresentedPage = 6
	screensUnderTest(s).OpenDocument("m", d)
	if s.ShowsText(i18n.T("reading_list.opened_new", 2)) {
		t.Error("the old version is announced as the new one")
	}
}
