package readerscreen

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// waitForTextLayer waits until the text of the current page has loaded.
func waitForTextLayer(s *screentest.Harness, r *Page) {
	s.T.Helper()
	for range 200 {
		s.Update()
		if r.text.loaded {
			return
		}
		s.RunOneQueuedFunc(50 * time.Millisecond)
	}

	s.T.Fatal("the text layer did not load")
}

// selectWords drags the mouse from the centre of one word to another, given by index.
func selectWords(s *screentest.Harness, r *Page, from, to int) {
	place := func(n int) fyne.Position {
		p := r.text.words[n].Rect
		return r.pageView.ToViewPosition(p.X+p.W/2, p.Y+p.H/2)
	}

	a, b := place(from), place(to)
	move := func(p fyne.Position) {
		r.pageView.MouseMoved(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: p}})
	}
	for i := range 5 {
		move(a.SubtractXY(float32(4-i), 0))
	}

	r.pageView.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: a}, Button: desktop.MouseButtonPrimary})
	for i := range 8 {
		f := float32(i+1) / 8
		r.pageView.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(a.X+(b.X-a.X)*f, a.Y+(b.Y-a.Y)*f)}})
	}

	r.pageView.MouseUp(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: b}, Button: desktop.MouseButtonPrimary})
}

func TestCopyFromThePage(t *testing.T) {
	uitest.RequireDesktop(t)
	s, r := newReflowHarness(t, sampleTextDocument(), screentest.VietnameseOptions(1), screentest.TabletSize)
	waitForTextLayer(s, r)
	selectWords(s, r, 9, 12)
	if first, last, ok := r.pageView.Selection(); !ok || first != 9 || last != 12 {
		t.Fatalf("selection = %d to %d, %t", first, last, ok)
	}

	s.Window.Canvas().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutCopy{})
	if got := fyne.CurrentApp().Clipboard().Content(); got != "Tổng thu ngân sách" && !strings.Contains(got, "thu ngân sách") {
		t.Errorf("copied %q", got)
	}
	if _, _, ok := r.pageView.Selection(); ok {
		t.Error("the selection remains after copying")
	}

	selectWords(s, r, 9, 12)
	if !r.Back() || s.TopView() != shell.View(r) {
		t.Error("Back does not handle the selection")
	}
	if _, _, ok := r.pageView.Selection(); ok {
		t.Error("the selection remains after Back")
	}

	r.palette.selectTool(annotations.ToolPen)
	s.Redraw()
	selectWords(s, r, 9, 12)
	if _, _, ok := r.pageView.Selection(); ok {
		t.Error("words can be selected in annotation mode")
	}
}

func TestNothingIsCopiedFromALockedDocument(t *testing.T) {
	paper := sampleTextDocument()
	paper.CopyForbidden = true
	s, r := newReflowHarness(t, paper, screentest.VietnameseOptions(1), screentest.TabletSize)
	waitForTextLayer(s, r)
	fyne.CurrentApp().Clipboard().SetContent("before")
	selectWords(s, r, 9, 12)
	r.CopySelection()
	s.Window.Canvas().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutCopy{})
	if got := fyne.CurrentApp().Clipboard().Content(); got != "before" {
		t.Errorf("copied %q", got)
	}
}

func documentWithLinks() *fakeTextDocument {
	p := sampleTextDocument()
	p.PageText.Links = []protocol.PageLink{
		{Box: [4]float64{120, 210, 400, 226}, Page: 14},
		{Box: [4]float64{120, 230, 400, 246}, URI: "https://congbao.chinhphu.vn/van-ban/luat-72-2025-qh15"},
	}
	return p
}

func TestButtonBackFromALinkGivesWayToOtherBars(t *testing.T) {
	uitest.RequireDesktop(t)
	s, r := newReflowHarness(t, documentWithLinks(), screentest.VietnameseOptions(1), screentest.TabletSize)
	waitForTextLayer(s, r)
	r.textActions.linkSourcePage = 2
	r.textActions.linkTargetPage = s.Fake.ReaderView.Page
	s.Redraw()

	backFromLink := i18n.T("reader.back_from_link", 2)
	if !s.ShowsText(backFromLink) {
		t.Fatalf("%q is missing", backFromLink)
	}

	selectWords(s, r, 0, 1)
	if s.ShowsText(backFromLink) || !s.HasIconButton(i18n.T("reader.find")) {
		t.Error("selected text has no bar")
	}

	r.pageView.ClearSelection()
	s.Fake.ReaderView.IsAwayFromPresentedPage = true
	s.Update()
	if backToPresenter, _ := r.notices.backToPresenterLabels(); s.ShowsText(backFromLink) || !s.ShowsText(backToPresenter) {
		t.Error("the button back to the presenter is not alone")
	}
}

func TestTappingLinksInDocument(t *testing.T) {
	s, r := newReflowHarness(t, documentWithLinks(), screentest.VietnameseOptions(1), screentest.TabletSize)
	waitForTextLayer(s, r)
	if r.textActions.handleTap(130, 600) {
		t.Error("a tap outside any link is handled as a link")
	}
	if !r.textActions.handleTap(130, 215) || !s.HasRecordedCommand("page 14") {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}

	s.Fake.ReaderView.Page = 14
	s.Fake.ReaderView.Position.Place.Page = 14
	s.Update()
	if r.textActions.actionBar() == nil || r.textActions.linkSourcePage != 6 {
		t.Errorf("no back button after following a link; source page %d", r.textActions.linkSourcePage)
	}

	s.Fake.ReaderView.Page = 15
	s.Fake.ReaderView.Position.Place.Page = 15
	s.Update()
	if r.textActions.linkSourcePage != 0 {
		t.Error("the back button remains after a page turn")
	}

	s.Fake.ReaderView.Page = 6
	s.Fake.ReaderView.Position.Place.Page = 6
	waitForTextLayer(s, r)
	if !r.textActions.handleTap(130, 240) || r.textActions.tappedURL == "" || r.textActions.actionBar() == nil {
		t.Errorf("the address is not shown")
	}

	r.palette.selectTool(annotations.ToolPen)
	if r.textActions.handleTap(130, 215) {
		t.Error("a link is followed in annotation mode")
	}
}

func TestTruncateURL(t *testing.T) {
	long := "https://example.vn/" + strings.Repeat("ủ", 2000)
	if got := []rune(display.TruncateURL(long)); len(got) != 161 || got[160] != '…' {
		t.Errorf("%d runes", len(got))
	}
	if got := display.TruncateURL("https://a.vn"); got != "https://a.vn" {
		t.Errorf("got %q", got)
	}
}

func TestTextSelectionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	locked := sampleTextDocument()
	locked.CopyForbidden = true
	scan := sampleTextDocument()
	scan.PageText.Recognized = true

	for _, c := range []struct {
		name    string
		paper   *fakeTextDocument
		options shell.Options
		size    fyne.Size
		then    func(*screentest.Harness, *Page)
	}{
		{
			"choose-vi-phone",
			sampleTextDocument(),
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness, r *Page) { selectWords(s, r, 9, 30) },
		},
		{
			"choose-scan-vi-phone-200",
			scan,
			screentest.VietnameseOptions(2),
			screentest.PhoneSize,
			func(s *screentest.Harness, r *Page) { selectWords(s, r, 9, 30) },
		},
		{
			"choose-locked-en-dark",
			locked,
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			func(s *screentest.Harness, r *Page) { selectWords(s, r, 9, 30) },
		},
		{
			"choose-vi-phone-200",
			sampleTextDocument(),
			screentest.VietnameseOptions(2),
			screentest.PhoneSize,
			func(s *screentest.Harness, r *Page) { selectWords(s, r, 9, 30) },
		},
		{
			"link-vi",
			documentWithLinks(),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(_ *screentest.Harness, r *Page) { r.textActions.handleTap(130, 240) },
		},
		{
			"link-followed-vi-phone",
			documentWithLinks(),
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness, r *Page) {
				r.textActions.handleTap(130, 215)
				s.Fake.ReaderView.Page = 14
				s.Fake.ReaderView.Position.Place.Page = 14
				s.Update()
				waitForTextLayer(s, r)
			},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, r := newReflowHarness(t, c.paper, c.options, c.size)
			waitForTextLayer(s, r)
			c.then(s, r)
			s.AssertScreenshot(c.name)
		})
	}
}

// Selecting text pauses following, and the button that resumes it has the same place as the selection's bar.
func TestSelectionBarIsNotCoveredByTheButtonBackToThePresenter(t *testing.T) {
	uitest.RequireDesktop(t)
	s, r := newReflowHarness(t, sampleTextDocument(), screentest.VietnameseOptions(1), screentest.TabletSize)
	waitForTextLayer(s, r)
	s.Fake.ReaderView.IsAwayFromPresentedPage = true
	s.Update()

	back, _ := r.notices.backToPresenterLabels()
	if !s.ShowsText(back) {
		t.Fatalf("without a selection, %q is missing", back)
	}

	selectWords(s, r, 9, 12)
	if s.ShowsText(back) || !s.HasIconButton(i18n.T("reader.highlighter")) {
		t.Error("with a selection, its bar must be alone")
	}

	r.pageView.ClearSelection()
	s.Update()
	if !s.ShowsText(back) {
		t.Errorf("after the selection, %q is missing", back)
	}
}

func TestSelectionOffersHighlightNoteAndSearch(t *testing.T) {
	uitest.RequireDesktop(t)
	s, r := newReflowHarness(t, sampleTextDocument(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.InkView = fakeWithAnnotations(t).InkView
	waitForTextLayer(s, r)
	lastStroke := func() ink.Stroke {
		all := s.Fake.InkView.Private.StrokesOnPage(6)
		return all[len(all)-1]
	}

	selectWords(s, r, 9, 30)
	first := r.text.words[9]
	lines := r.text.words[30].LineIndex - r.text.words[9].LineIndex + 1
	s.TapIcon(i18n.T("reader.highlighter"))

	corners, _ := ink.Unpack(lastStroke().Ink)
	if lastStroke().Tool != ink.TextHighlight || len(corners) != 2*lines || math.Abs(corners[0].X-float64(first.Rect.X)) > 1 {
		t.Errorf("got %v with corners %v, want a highlight of %d lines from %v", lastStroke(), corners, lines, first.Rect)
	}

	selectWords(s, r, 9, 12)
	s.TapIcon(i18n.T("reader.add_note"))
	s.TypeText("Hỏi lại số liệu")
	s.TapDialogButton(i18n.T("common.save"))
	if got := lastStroke(); got.Text != "Hỏi lại số liệu" || got.AttachedTo == "" || !got.Bounds().Contains(700, float64(first.Rect.Y)) {
		t.Errorf("got note %q at %v, want it in the margin beside %v", got.Text, got.Bounds(), first.Rect)
	}

	uitest.DropRenderers(s.Window.Canvas()) // looking for a button has given the page view a second renderer
	s.AssertScreenshot("note-on-selection-vi")

	selectWords(s, r, 9, 12)
	want := r.text.selectedText()
	s.TapIcon(i18n.T("reader.find"))

	if r.panels.current() != searchPanel ||
		!slices.ContainsFunc(s.Fake.RecordedCommands, func(c string) bool { return strings.Contains(c, want) }) {
		t.Errorf("no search for %q; commands: %q", want, s.Fake.RecordedCommands)
	}
}

func TestCommentsButtonAppearsWhenTheTextOfItsPageArrives(t *testing.T) { // [H22e]
	f := screentest.SignedInFake()
	f.Doc.CommentList = []protocol.Comment{{Page: 1, Text: "Không thống nhất"}}
	f.Doc.PageText.Comments = f.Doc.CommentList
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	waitForTextLayer(s, r)
	if !s.ShowsText(i18n.T("comments.open", 1)) {
		t.Error("nothing shows that the page has a comment")
	}
}

func TestTapOnAStickyNoteShowsItsWords(t *testing.T) { // [H22e]
	const words = "Sở Tài chính: Không thống nhất"
	f := screentest.SignedInFake()
	f.Doc.CommentList = []protocol.Comment{{Page: 1, Box: [4]float64{500, 20, 520, 40}, Author: "Sở Tài chính", Text: "Không thống nhất"}}
	f.Doc.PageText.Comments = f.Doc.CommentList
	f.ReaderView.IsAwayFromPresentedPage = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	waitForTextLayer(s, r)
	if r.handleTapAt(480, 30) || s.ShowsText(words) || r.notices.build() == nil {
		t.Error("a tap beside the note opens it")
	}
	if !r.handleTapAt(510, 30) || !s.ShowsText(words) || r.notices.build() != nil {
		t.Error("a tap on the note does not show its words, or a notice covers them")
	}

	f.ReaderView.Page = 2
	f.ReaderView.Position.Place.Page = 2
	s.Update()
	if s.ShowsText(words) {
		t.Error("the note stays on another page")
	}
}
