package screen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

// waitForTextLayer waits until the text of the current page has loaded.
func (s *harness) waitForTextLayer(r *readerPage) {
	s.t.Helper()
	for range 200 {
		if s.Update(); r.textLayer.loaded {
			return
		}
		s.runPending(50 * time.Millisecond)
	}
	s.t.Fatal("the words do not come")
}

// selectWords drags the mouse from the centre of one word to another, given by index.
func (s *harness) selectWords(r *readerPage, from, to int) {
	place := func(n int) fyne.Position {
		p := r.textLayer.words[n].Rect
		return r.page.ViewPoint(p.X+p.W/2, p.Y+p.H/2)
	}
	a, b := place(from), place(to)
	move := func(p fyne.Position) {
		r.page.MouseMoved(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: p}})
	}
	for i := range 5 {
		move(a.SubtractXY(float32(4-i), 0))
	}
	r.page.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: a}, Button: desktop.MouseButtonPrimary})
	for i := range 8 {
		f := float32(i+1) / 8
		r.page.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(a.X+(b.X-a.X)*f, a.Y+(b.Y-a.Y)*f)}})
	}
	r.page.MouseUp(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: b}, Button: desktop.MouseButtonPrimary})
}

func TestCopyFromThePage(t *testing.T) {
	uitest.RequireDesktop(t)
	s, r := newReflowHarness(t, sampleTextDocument(), viOptions(1), tablet)
	s.waitForTextLayer(r)
	s.selectWords(r, 9, 12)
	if first, last, ok := r.page.Selection(); !ok || first != 9 || last != 12 {
		t.Fatalf("chosen %d to %d, %t", first, last, ok)
	}
	s.window.Canvas().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutCopy{})
	if got := fyne.CurrentApp().Clipboard().Content(); got != "Tổng thu ngân sách" && !strings.Contains(got, "thu ngân sách") {
		t.Errorf("copied %q", got)
	}
	if _, _, ok := r.page.Selection(); ok {
		t.Error("what was copied stays chosen")
	}
	s.selectWords(r, 9, 12)
	if !r.back() || s.top() != view(r) {
		t.Error("back does not take the choice back")
	}
	if _, _, ok := r.page.Selection(); ok {
		t.Error("the choice stays")
	}
	r.annotator.setEnabled(true)
	s.redraw()
	s.selectWords(r, 9, 12)
	if _, _, ok := r.page.Selection(); ok {
		t.Error("the pen chooses words")
	}
}

func TestNothingIsCopiedFromALockedDocument(t *testing.T) {
	paper := sampleTextDocument()
	paper.locked = true
	s, r := newReflowHarness(t, paper, viOptions(1), tablet)
	s.waitForTextLayer(r)
	fyne.CurrentApp().Clipboard().SetContent("before")
	s.selectWords(r, 9, 12)
	r.textLayer.copy()
	s.window.Canvas().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutCopy{})
	if got := fyne.CurrentApp().Clipboard().Content(); got != "before" {
		t.Errorf("copied %q", got)
	}
}

func documentWithLinks() *fakeTextDocument {
	p := sampleTextDocument()
	p.text.Links = []protocol.PageLink{{Box: [4]float64{120, 210, 400, 226}, Page: 14}, {Box: [4]float64{120, 230, 400, 246}, URI: "https://congbao.chinhphu.vn/van-ban/luat-72-2025-qh15"}}
	return p
}

func TestLinks(t *testing.T) {
	s, r := newReflowHarness(t, documentWithLinks(), viOptions(1), tablet)
	s.waitForTextLayer(r)
	if r.textLayer.tapped(130, 600) {
		t.Error("a link where none is")
	}
	if !r.textLayer.tapped(130, 215) || !s.hasCommand("page 14") {
		t.Errorf("did %v", s.fake.commands)
	}
	s.fake.reader.Page, s.fake.reader.Position.Place.Page = 14, 14
	s.Update()
	if r.textLayer.actionBar() == nil || r.textLayer.from != 6 {
		t.Errorf("no way back from the link: %d", r.textLayer.from)
	}
	s.fake.reader.Page, s.fake.reader.Position.Place.Page = 15, 15
	s.Update()
	if r.textLayer.from != 0 {
		t.Error("the way back stays after turning on")
	}
	s.fake.reader.Page, s.fake.reader.Position.Place.Page = 6, 6
	s.waitForTextLayer(r)
	if !r.textLayer.tapped(130, 240) || r.textLayer.link == "" || r.textLayer.actionBar() == nil {
		t.Errorf("the address is not shown")
	}
	r.annotator.setEnabled(true)
	if r.textLayer.tapped(130, 215) {
		t.Error("the pen follows a link")
	}
}

func TestTruncateURL(t *testing.T) {
	long := "https://example.vn/" + strings.Repeat("ủ", 2000)
	if got := []rune(truncateURL(long)); len(got) != 161 || got[160] != '…' {
		t.Errorf("%d runes", len(got))
	}
	if got := truncateURL("https://a.vn"); got != "https://a.vn" {
		t.Errorf("got %q", got)
	}
}

func TestTextSelectionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	locked := sampleTextDocument()
	locked.locked = true
	for _, c := range []struct {
		name    string
		paper   *fakeTextDocument
		options Options
		size    fyne.Size
		then    func(*harness, *readerPage)
	}{
		{"choose-vi-phone", sampleTextDocument(), viOptions(1), phone, func(s *harness, r *readerPage) { s.selectWords(r, 9, 30) }},
		{"choose-locked-en-dark", locked, enOptions(theme.Dark), phone, func(s *harness, r *readerPage) { s.selectWords(r, 9, 30) }},
		{"choose-vi-phone-200", sampleTextDocument(), viOptions(2), phone, func(s *harness, r *readerPage) { s.selectWords(r, 9, 30) }},
		{"link-vi", documentWithLinks(), viOptions(1), tablet, func(_ *harness, r *readerPage) { r.textLayer.tapped(130, 240) }},
		{"link-followed-vi-phone", documentWithLinks(), viOptions(1), phone, func(s *harness, r *readerPage) {
			r.textLayer.tapped(130, 215)
			s.fake.reader.Page, s.fake.reader.Position.Place.Page = 14, 14
			s.Update()
			s.waitForTextLayer(r)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, r := newReflowHarness(t, c.paper, c.options, c.size)
			s.waitForTextLayer(r)
			c.then(s, r)
			s.assertScreenshot(c.name)
		})
	}
}
