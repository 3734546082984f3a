package readerscreen

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// secondDocumentView returns the view of a user who reads the item's second document instead of following the
// presenter.
func secondDocumentView() reader.View {
	v := screentest.ViewFollowingPresenter()
	v.Position.Place, v.Document, v.DocumentHash, v.Page, v.PageCount = meeting.PageRef{Document: "d2", Version: 1, Page: 3}, v.ItemRow.Documents[1], "h2", 3, 12
	v.IsFollowingPresenter, v.IsAwayFromPresentedPage, v.IsInPresentedDocument = false, true, false
	return v
}

func TestTabsPersistUntilClosed(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.UseSeparateDocumentPerHash()
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	if r.tabs.buildStrip() != nil {
		t.Error("a single document has a tab strip")
	}
	s.Fake.ReaderView = secondDocumentView()
	s.Update()
	r.pageView.ZoomBy(2)
	zoom := r.pageView.Zoom()
	if len(r.tabs.shownTabs) != 2 || !r.tabs.shownTabs[1].IsCurrent || !r.tabs.shownTabs[0].IsBeingPresented || r.tabs.buildStrip() == nil {
		t.Fatalf("tabs %+v", r.tabs.shownTabs)
	}
	r.tabs.selectTab(r.tabs.shownTabs[0])
	if !s.HasRecordedCommand("back to presenter") {
		t.Errorf("commands after selecting the presented tab: %v", s.Fake.RecordedCommands)
	}
	s.Fake.ReaderView = screentest.ViewFollowingPresenter()
	s.Update()
	s.Pop()
	r = newPage(screensUnderTest(s), "m")
	s.Push(r)
	if len(r.tabs.shownTabs) != 2 {
		t.Fatalf("after leaving the reader: %+v", r.tabs.shownTabs)
	}
	r.tabs.selectTab(r.tabs.shownTabs[1])
	if !s.HasRecordedCommand("document i2 d2 1 3") {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}
	s.Fake.ReaderView = secondDocumentView()
	s.Update()
	if got := r.pageView.Zoom(); got < zoom*0.99 || got > zoom*1.01 {
		t.Errorf("restored zoom = %v, want %v", got, zoom)
	}
	s.Fake.RecordedCommands = nil
	r.tabs.closeTab(r.tabs.shownTabs[1])
	if !s.HasRecordedCommand("back to presenter") {
		t.Errorf("commands after closing the current tab: %v", s.Fake.RecordedCommands)
	}
	s.Fake.ReaderView = screentest.ViewFollowingPresenter()
	s.Update()
	if len(r.tabs.shownTabs) != 0 || r.tabs.openTabs.find(secondDocumentView().Position) >= 0 {
		t.Errorf("the closed tab remains: %+v", r.tabs.openTabs.tabs)
	}
	s.Fake.CurrentSignInStage = device.StageSignIn
	s.Update()
	if screensUnderTest(s).tabsByMeeting != nil {
		t.Error("the tabs survive a sign-out")
	}
}

func TestTabCountIsLimited(t *testing.T) {
	var tabs openTabs
	at := func(n int) agenda.Position {
		return agenda.Position{Item: "i", Place: meeting.PageRef{Document: meeting.DocumentID(fmt.Sprint(n)), Version: 1, Page: 1}}
	}
	for n := range maxTabs {
		tabs.recordVisit(at(n))
	}
	tabs.recordVisit(agenda.Position{})
	tabs.recordVisit(at(0))
	tabs.recordVisit(at(99))
	if len(tabs.tabs) != maxTabs || tabs.find(at(0)) < 0 || tabs.find(at(1)) >= 0 {
		t.Errorf("open tabs: %+v", tabs.tabs)
	}
	tabs.keepOnly(func(s agenda.Position) bool { return s != at(99) })
	if tabs.find(at(99)) >= 0 || len(tabs.tabs) != maxTabs-1 {
		t.Errorf("a removed document keeps its tab: %+v", tabs.tabs)
	}
	tabs.saveViewState(at(0), pageview.ViewportState{})
	tabs.saveViewState(at(77), pageview.ViewportState{})
}

func TestTabScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, c := range []struct {
		name    string
		options shell.Options
		size    fyne.Size
		panel   sidePanelKind
	}{
		{"tabs-vi", screentest.VietnameseOptions(1), screentest.TabletSize, noPanel},
		{"tabs-en-dark-phone", screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, morePanel},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := screentest.New(t, screentest.SignedInFake(), c.options, c.size)
			r := newPage(screensUnderTest(s), "m")
			s.Push(r)
			s.Fake.ReaderView = secondDocumentView()
			s.Update()
			if c.panel != noPanel {
				r.togglePanel(c.panel)
			}
			s.AssertScreenshot(c.name)
		})
	}
}

func TestWithdrawnDocumentLosesItsTab(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	s.Fake.ReaderView = secondDocumentView()
	if s.Update(); len(r.tabs.shownTabs) != 2 {
		t.Fatalf("tabs %+v", r.tabs.shownTabs)
	}
	s.Fake.MeetingView.Items[1].Documents[0].IsErased = true
	if s.Update(); len(r.tabs.shownTabs) != 0 {
		t.Errorf("tabs after the erasure: %+v", r.tabs.shownTabs)
	}
}

type emptyPanel struct{ shell.PanelView }

func (emptyPanel) Model() any              { return 0 }
func (emptyPanel) Title() string           { return "" }
func (emptyPanel) Draw() fyne.CanvasObject { return &fyne.Container{} }

func TestWithdrawnDocumentDisappearsBelowAPanel(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	s.Push(emptyPanel{})
	isDrawn := func() bool {
		return slices.Contains(test.LaidOutObjects(s.Host.Stack.Object()), fyne.CanvasObject(r.pageView))
	}
	if !isDrawn() {
		t.Fatal("the panel hides the document")
	}
	s.Fake.ReaderView.DocumentHash, s.Fake.ReaderView.Document.BlockedCode = "", "recalled"
	if s.Update(); isDrawn() {
		t.Error("the recalled document is still drawn")
	}
}
