package readerscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// secondDocumentView returns the view of a user who reads the item's second document instead of following the
// presenter.
func secondDocumentView() reader.View {
	v := screentest.ViewFollowingPresenter()
	v.Position.Place = meeting.PageRef{Document: "d2", Version: 1, Page: 3}
	v.Document = v.ItemRow.Documents[1]
	v.DocumentHash = "h2"
	v.Page = 3
	v.PageCount = 12
	v.IsFollowingPresenter = false
	v.IsAwayFromPresentedPage = true
	v.IsInPresentedDocument = false

	return v
}

func TestRecentDocumentKeepsItsZoomAndItsMenuEntry(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.UseSeparateDocumentPerHash()
	open := func(v reader.View) *Page {
		s.Fake.ReaderView = v
		s.OpenReader("m")
		return s.TopView().(*Page)
	}

	r := open(secondDocumentView())
	r.pageView.ZoomBy(2)
	zoom := r.pageView.Zoom()
	s.Pop()
	r = open(screentest.ViewFollowingPresenter())

	menu := r.bars.topBar.documentMenu.items("another item")
	if len(menu) != 1 {
		t.Fatalf("recent documents: %+v", menu)
	}

	s.Fake.ReaderView = secondDocumentView()
	menu[0].Run()
	if s.TopView() != r || r.pageView.Zoom() != zoom {
		t.Errorf("restored zoom = %v, want %v", r.pageView.Zoom(), zoom)
	}

	s.Fake.MeetingView.Items[1].Documents[0].IsErased = true
	menu = r.bars.topBar.documentMenu.items("another item")
	if len(menu) != 1 {
		t.Errorf("after the erasure of one of two: %+v", menu)
	}

	s.Fake.CurrentSignInStage = device.StageSignIn
	s.Update()
	if screensUnderTest(s).recent.byMeeting != nil {
		t.Error("the list survives a sign-out")
	}
}

func TestLastPageLeadsToTheNextDocument(t *testing.T) {
	for _, v := range []reader.View{screentest.ViewReadingIndependently(), presenterView()} {
		s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
		v.HasNextPage = false
		s.Fake.ReaderView = v
		s.OpenReader("m")
		s.TopView().(*Page).bars.turner.turnPages(1)
		if s.HasRecordedCommand("document i2 d2 0 1") == v.CanTurnPageForAll {
			t.Errorf("presenting %t: commands %q", v.CanTurnPageForAll, s.Fake.RecordedCommands)
		}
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

	s.Fake.ReaderView.DocumentHash = ""
	s.Fake.ReaderView.Document.WithheldCode = "recalled"
	s.Update()
	if isDrawn() {
		t.Error("the recalled document is still drawn")
	}
}
