package screen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/shared/domain/meeting"
)

func longReader(t *testing.T, pages int) (*harness, *readerPage) {
	f := signedInFake()
	f.doc.pages, f.reader.Pages, f.reader.Page, f.reader.Position.Place.Page = pages, pages, 500, 500
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.togglePanel(pagesPanel)
	return s, r
}

// Only visible cells exist, and memory stays bounded while scrolling through a long document.
func TestThumbsOfAThousandPages(t *testing.T) {
	s, r := longReader(t, 1000)
	g := r.pages.grid
	if g == nil {
		t.Fatal("no small pictures")
	}
	if g.bound[500] == nil {
		g.ScrollTo(499)
	}
	limit := 0
	for offset := float32(0); offset < 60_000; offset += 400 {
		g.ScrollToOffset(offset)
		limit = max(limit, len(g.bound))
		for s.runPending(0) {
		}
		if len(g.cache) > maxCachedThumbs || len(g.recent) > maxCachedThumbs {
			t.Fatalf("%d pictures are kept", len(g.cache))
		}
	}
	if limit > maxBoundCells+1 {
		t.Errorf("%d places for what is in view", limit)
	}
	g.mu.Lock()
	waiting := len(g.queue)
	g.mu.Unlock()
	if waiting > maxQueuedThumbs {
		t.Errorf("%d pictures are waited for", waiting)
	}
	// Once scrolling stops, the visible thumbnails load. Cells out of view keep their old page.
	clear(g.bound)
	g.Refresh()
	if len(g.bound) < 6 {
		t.Fatalf("%d places are in view", len(g.bound))
	}
	for deadline := time.Now().Add(20 * time.Second); ; {
		missing := 0
		for page, place := range g.bound {
			if place.page == page && g.cache[page] == nil {
				missing++
			}
		}
		if missing == 0 {
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("%d pictures in view never came", missing)
		}
		s.runPending(30 * time.Millisecond)
	}
	r.togglePanel(noPanel)
	if r.pages.grid != nil {
		t.Error("the small pictures stay when their panel is closed")
	}
}

func TestThumbsLeadToPages(t *testing.T) {
	s, r := longReader(t, 1000)
	g := r.pages.grid
	g.ScrollTo(41)
	place := g.bound[42]
	if place == nil {
		t.Fatal("page 42 is not in view")
	}
	before := g.GetScrollOffset()
	place.Dragged(&fyne.DragEvent{Dragged: fyne.NewDelta(0, -120)})
	if got := g.GetScrollOffset(); got != before+120 {
		t.Errorf("dragged from %v to %v", before, got)
	}
	place = g.bound[45]
	place.Tapped(nil)
	if !s.hasCommand("page 45") {
		t.Errorf("did %v", s.fake.commands)
	}
	s.fake.reader.Page = 900
	s.Update()
	if g.current != 900 || g.bound[900] == nil {
		t.Errorf("the page at hand is %d and not in view", g.current)
	}
}

// Only annotated pages have the badge, also after a change and in reused cells.
func TestThumbsMarkAnnotatedPages(t *testing.T) {
	s, r := longReader(t, 1000)
	g := r.pages.grid
	g.ScrollTo(499)
	check := func(written ...int) {
		t.Helper()
		s.fake.ink.AnnotatedPages = written
		s.Update()
		seen := 0
		for page, place := range g.bound {
			if place.page != page {
				continue
			}
			want := slices.Contains(written, page)
			if place.pencil.Hidden == want || place.pencilBackground.Hidden == want {
				t.Errorf("with notes on %v: page %d has a mark: %t", written, page, !place.pencil.Hidden)
			}
			if want {
				seen++
			}
		}
		if len(written) > 0 && seen == 0 {
			t.Errorf("of %v no page is in view", written)
		}
	}
	check()
	check(499, 501)
	check(500, 501)
	g.ScrollTo(41)
	check(42, 500)
	check()
}

// BenchmarkThumbs scrolls through 1,000 thumbnails, a third of a row at a time.
func BenchmarkThumbs(b *testing.B) {
	app := test.NewApp()
	b.Cleanup(app.Quit)
	b.Cleanup(mainthread.Replace(func(func()) {}))
	doc := &fakeDocument{pages: 1000}
	g := newThumbGrid(doc, 1, func(int) {})
	b.Cleanup(g.close)
	w := test.NewWindow(g.GridWrap)
	w.Resize(fyne.NewSize(340, 640))
	offset := float32(0)
	for b.Loop() {
		if offset += 55; offset > 50_000 {
			offset = 0
		}
		g.ScrollToOffset(offset)
	}
	b.ReportMetric(float64(len(g.bound)), "places")
}

func TestReaderBookmarksAndHistory(t *testing.T) {
	f := signedInFake()
	f.reader.CanGoBack, f.reader.CanGoForward = true, true
	f.marks = []reader.Bookmark{{Position: agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d7", Version: 2, Page: 9}}, Number: "1", Title: "Báo cáo"}}
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	f.last = 12
	s.openDocument("m", agenda.DocumentRow{Item: "i2", ID: "d2"})
	if !s.hasCommand("document i2 d2 0 12") {
		t.Errorf("not opened where it was read last: %v", f.commands)
	}
	r, ok := s.top().(*readerPage)
	if !ok {
		t.Fatalf("shows %T", s.top())
	}
	s.navigateHistory((*readerPage).goBack, s.goBack)
	s.navigateHistory((*readerPage).goForward, nil)
	r.typedRune('B')
	for _, did := range []string{"go back", "go forward", "bookmark"} {
		if !s.hasCommand(did) {
			t.Errorf("not %q: %v", did, f.commands)
		}
	}
	r.typedRune('g')
	r.pages.tab = bookmarksTab
	s.redraw()
	s.tap("Báo cáo")
	if !s.hasCommand("document i1 d7 2 9") {
		t.Errorf("the bookmark leads nowhere: %v", f.commands)
	}
	f.reader.CanGoBack, f.reader.CanGoForward = false, false
	s.Update()
	s.navigateHistory((*readerPage).goBack, s.goBack)
	if r.panel != noPanel {
		t.Error("without places to go back to, the key does not lead back")
	}
	before := r.page.Fit()
	r.typedRune('w')
	if r.page.Fit() == before {
		t.Error("the key does not change the fit")
	}
}

func TestHelp(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	s.window.Canvas().OnTypedRune()('?')
	h, ok := s.top().(*helpPage)
	if !ok {
		t.Fatalf("shows %T", s.top())
	}
	if got := h.roles(); len(got) != 5 {
		t.Errorf("roles %v", got)
	}
	s.window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyF1})
	s.pop()
	if _, twice := s.top().(*helpPage); twice {
		t.Error("the help lies over itself")
	}
	f.meetings.Me.Desk = false
	f.meetings.Running, f.meetings.Coming = nil, nil
	if got := (&helpPage{shell: s.Shell}).roles(); len(got) != 2 {
		t.Errorf("a delegate's roles: %v", got)
	}
}
