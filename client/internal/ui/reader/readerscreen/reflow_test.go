package readerscreen

import (
	"context"
	"image"
	"image/color"
	"image/draw"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

// fakeTextDocument is a document with the same text and table on every page. Each word is drawn as a bar.
type fakeTextDocument struct {
	screentest.FakeDocument
	isOffline atomic.Bool
}

func (p *fakeTextDocument) Text(context.Context, int) (protocol.PageText, error) {
	if p.isOffline.Load() {
		return protocol.PageText{}, &session.Error{Code: session.CodeNetwork}
	}
	return p.PageText, nil
}

func (p *fakeTextDocument) PageImage(ctx context.Context, _, width int) (*image.RGBA, error) {
	scale := float64(width) / 595
	out := image.NewRGBA(image.Rect(0, 0, width, int(842*scale)))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)

	fill := func(x0, y0, x1, y1 float64, c color.Color) {
		draw.Draw(out, image.Rect(int(x0*scale), int(y0*scale), int(x1*scale), int(y1*scale)), image.NewUniform(c), image.Point{}, draw.Src)
	}
	for _, l := range p.PageText.Lines {
		for _, w := range l.Words {
			for x := w.Box[0]; x+4 <= w.Box[2]; x += 6 {
				fill(x+1, w.Box[1]+3, x+4, w.Box[3]-4, color.Gray{70})
			}
		}
	}

	for i := range 4 {
		fill(80, 400+25*float64(i), 520, 401+25*float64(i), color.Black)
		fill(80+146.6*float64(i), 400, 81+146.6*float64(i), 476, color.Black)
	}

	return out, ctx.Err()
}

func lineAt(x, y float64, text string) (out protocol.TextLine) {
	for _, w := range strings.Fields(text) {
		end := x + 6*float64(len([]rune(w)))
		out.Words = append(out.Words, protocol.TextWord{Text: w, Box: [4]float64{x, y, end, y + 16}})
		x = end + 3
	}
	return out
}

func sampleTextDocument() *fakeTextDocument {
	heading := lineAt(120, 110, "I. TÌNH HÌNH THỰC HIỆN NĂM 2026")
	heading.Bold = true
	return &fakeTextDocument{
		FakeDocument: screentest.FakeDocument{
			ContentHash: "h1",
			PageCount:   27,
			PageText: protocol.PageText{Page: 6, Lines: []protocol.TextLine{
				lineAt(295, 30, "6"), heading,
				lineAt(120, 140, "Tổng thu ngân sách nhà nước trên địa bàn ước đạt 12.450 tỷ đồng, bằng"),
				lineAt(85, 160, "104,2% dự toán, tăng 8,1% so với cùng kỳ; thu nội địa 9.870 tỷ đồng, tăng"),
				lineAt(85, 180, "6,4%."),
				lineAt(120, 210, "- Thu từ khu vực doanh nghiệp nhà nước 1.230 tỷ đồng;"),
				lineAt(120, 230, "- Thu từ khu vực ngoài quốc doanh 3.410 tỷ đồng."),
				lineAt(90, 404, "Nội dung"), lineAt(240, 404, "Dự toán 2027"), lineAt(390, 404, "So với 2026"),
				lineAt(90, 429, "Chi đầu tư"), lineAt(240, 429, "4.200"), lineAt(390, 429, "108%"),
				lineAt(85, 500, "Ủy ban nhân dân tỉnh kính trình Hội đồng nhân dân tỉnh xem xét, quyết định."),
			}},
		},
	}
}

func newReflowHarness(t *testing.T, doc *fakeTextDocument, o shell.Options, size fyne.Size) (*screentest.Harness, *Page) {
	t.Helper()
	s := screentest.New(t, screentest.SignedInFake(), o, size)
	s.Fake.DocumentByHash = func(hash string) display.Document {
		doc.ContentHash = hash
		return doc
	}
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)

	return s, r
}

func enableReflow(s *screentest.Harness, r *Page) {
	s.T.Helper()
	r.reflow.toggle()
	for range 200 {
		if r.reflow.Load().Loaded {
			return
		}
		s.RunOneQueuedFunc(100 * time.Millisecond)
	}

	s.T.Fatal("the text did not load")
}

func TestReflowScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	none := sampleTextDocument()
	none.PageText.Lines = nil
	scan := sampleTextDocument()
	scan.PageText.Recognized = true
	tinted := screentest.VietnameseOptions(1)
	tinted.Preferences.Paper = pageview.ColorModeNight

	for _, c := range []struct {
		name    string
		paper   *fakeTextDocument
		options shell.Options
		size    fyne.Size
		then    func(*Page)
	}{
		{"text-vi-phone", sampleTextDocument(), screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{
			"text-table-vi-phone",
			sampleTextDocument(),
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(r *Page) { r.reflow.Scroll.Scrolled(scrollDown(420)) },
		},
		{"text-en-dark-phone", sampleTextDocument(), screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, nil},
		{"text-vi-phone-200", sampleTextDocument(), screentest.VietnameseOptions(2), screentest.PhoneSize, nil},
		{"text-night-vi", sampleTextDocument(), tinted, screentest.TabletSize, func(r *Page) { r.reflow.ChangeTextSize(2) }},
		{"text-scan-vi-phone", scan, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
		{"text-none-vi-phone", none, screentest.VietnameseOptions(1), screentest.PhoneSize, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, r := newReflowHarness(t, c.paper, c.options, c.size)
			enableReflow(s, r)
			s.Update()
			if c.then != nil {
				c.then(r)
			}
			s.AssertScreenshot(c.name)
		})
	}
}

func TestTextViewSaysThatHandwritingCouldNotBeRead(t *testing.T) {
	doc := sampleTextDocument()
	doc.PageText = protocol.PageText{Page: 1, Unreadable: true}
	s, r := newReflowHarness(t, doc, screentest.VietnameseOptions(1), screentest.PhoneSize)
	enableReflow(s, r)
	waitForTextLayer(s, r)
	s.Update()
	if !s.ShowsText(i18n.T("reader.text_unreadable")) {
		t.Error("the reader is not told")
	}
}

func TestTappedLinkHidesNoNoticeInTheTextView(t *testing.T) {
	s, r := newReflowHarness(t, sampleTextDocument(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.Fake.ReaderView.IsAwayFromPresentedPage = true
	waitForTextLayer(s, r)
	r.textActions.tappedURL = "https://example.org"
	enableReflow(s, r)
	s.Update()
	if r.textActions.tappedURL == "" || r.notices.build() == nil {
		t.Error("the way back to the presenter is missing")
	}
}

func TestOpenPageGetsRecognizedText(t *testing.T) {
	doc := sampleTextDocument()
	doc.PageText.Pending = true
	s, r := newReflowHarness(t, doc, screentest.VietnameseOptions(1), screentest.PhoneSize)
	enableReflow(s, r)
	waitForTextLayer(s, r)
	s.Update()
	if r.reflow.isShowing() || !s.ShowsText(i18n.T("reader.text_pending")) {
		t.Fatal("the stamp of a pending scan is shown as its text")
	}

	doc.PageText.Pending = false
	doc.PageText.Recognized = true
	doc.TextReplaced = true
	s.Update()
	waitForTextLayer(s, r)

	for i := 0; i < 200 && !r.reflow.Load().Loaded; i++ {
		s.RunOneQueuedFunc(100 * time.Millisecond)
	}

	if got, ok := r.text.pageText(); !ok || !got.Recognized || !r.reflow.Load().Loaded || !s.ShowsText(i18n.T("reader.machine_read")) {
		t.Error("the highlighter or the text view still has the pending text")
	}
}

func scrollDown(by float32) *fyne.ScrollEvent {
	return &fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -by)}
}

// Keys scroll the reflowed text and turn its pages. Selecting the pen, opening a search hit or going back shows the
// original page again.
func TestReflowFollowsPage(t *testing.T) {
	s, r := newReflowHarness(t, sampleTextDocument(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.Window.Canvas().OnTypedRune()('t')
	if !r.reflow.Enabled {
		t.Fatal("the key does not enable reflow")
	}

	r.reflow.toggle()
	enableReflow(s, r)
	if !r.reflow.isShowing() || !s.ShowsText(i18n.T("reader.text_notice")) {
		t.Fatal("no text is shown")
	}

	r.reflow.Scroll.Scrolled(scrollDown(100))
	s.Fake.ReaderView.Page = 7
	s.Fake.ReaderView.Position.Place.Page = 7
	s.Update()

	for i := 0; i < 100 && (!r.reflow.Load().Loaded); i++ {
		s.RunOneQueuedFunc(50 * time.Millisecond)
	}

	if !r.reflow.Load().Loaded || r.reflow.Scroll.Offset.Y != 0 {
		t.Errorf("shows page %d from %v", r.position.current().Page, r.reflow.Scroll.Offset)
	}

	for _, k := range []fyne.KeyName{fyne.KeyRight, fyne.KeyLeft} {
		r.TypedKey(&fyne.KeyEvent{Name: k})
	}

	if !s.HasRecordedCommand("turn +1") || !s.HasRecordedCommand("turn -1") {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}

	s.Fake.RecordedCommands = nil
	for range 40 {
		r.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
	}

	if !s.HasRecordedCommand("turn +1") {
		t.Error("Page Down at the end of the text does not turn the page")
	}
	if !r.Back() || r.reflow.Enabled {
		t.Error("Back does not return to the page")
	}

	r.reflow.toggle()
	r.palette.selectTool(annotations.ToolPen)
	if r.reflow.Enabled {
		t.Error("annotation mode does not end reflow")
	}

	r.reflow.toggle()
	if r.ink.FingerWrites() {
		t.Error("reflow does not end annotation mode")
	}

	r.openHit(0, screentest.SampleSearchResults().Hits()[0])
	if r.reflow.Enabled {
		t.Error("opening a hit does not end reflow")
	}
}

// If the text of a page cannot be loaded for reflow, the reader shows an error message and the original page. The user
// can retry the load.
func TestReflowLoadFailure(t *testing.T) {
	paper := sampleTextDocument()
	paper.isOffline.Store(true)
	s, r := newReflowHarness(t, paper, screentest.VietnameseOptions(1), screentest.PhoneSize)
	enableReflow(s, r)
	if r.reflow.Load().ErrorCode == "" || r.reflow.isShowing() {
		t.Fatalf("%+v", r.reflow.Load())
	}

	paper.isOffline.Store(false)
	s.TapIcon(i18n.T("common.retry"))
	s.Redraw()

	for i := 0; i < 100 && !r.reflow.Load().Loaded; i++ {
		s.RunOneQueuedFunc(50 * time.Millisecond)
	}

	if !r.reflow.Load().Loaded || r.reflow.Load().ErrorCode != "" {
		t.Error("the retry did not load the text")
	}

	r.Close()
}
