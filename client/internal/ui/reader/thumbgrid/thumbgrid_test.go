package thumbgrid

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func openReaderWithLongDocument(t *testing.T, pages int) (*screentest.Harness, *Grid) {
	f := screentest.SignedInFake()
	f.Doc.PageCount = pages
	f.ReaderView.PageCount = pages
	f.ReaderView.Page = 500
	f.ReaderView.Position.Place.Page = 500
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	return s, openGrid(t, s)
}

// openGrid opens the reader's pages panel and returns its grid.
func openGrid(t testing.TB, s *screentest.Harness) *Grid {
	s.OpenReader("m")
	s.TypeText("g")
	cells := screentest.FindAll[*thumbnailCell](s)
	if len(cells) == 0 {
		t.Fatal("the pages panel has no thumbnails")
	}
	return cells[0].grid
}

// Only visible cells exist, and memory stays bounded while scrolling through a long document.
func TestThumbnailsOfAThousandPages(t *testing.T) {
	s, g := openReaderWithLongDocument(t, 1000)
	if g.cellsByPage[500] == nil {
		g.ScrollTo(499)
	}

	limit := 0
	for offset := float32(0); offset < 60_000; offset += 400 {
		g.ScrollToOffset(offset)
		limit = max(limit, len(g.cellsByPage))
		s.RunQueuedWork()
		if len(g.imagesByPage) > maxCachedThumbnails || len(g.recentlyUsedPages) > maxCachedThumbnails {
			t.Fatalf("%d thumbnails are cached", len(g.imagesByPage))
		}
	}

	if limit > maxTrackedCells+1 {
		t.Errorf("%d cells are bound", limit)
	}

	g.mu.Lock()
	waiting := len(g.fetchQueue)
	g.mu.Unlock()
	if waiting > maxQueuedThumbnails {
		t.Errorf("%d thumbnails are queued", waiting)
	}

	// Once scrolling stops, the visible thumbnails load. Cells out of view keep their old page.
	clear(g.cellsByPage)
	g.Refresh()
	if len(g.cellsByPage) < 6 {
		t.Fatalf("%d cells are in view", len(g.cellsByPage))
	}

	for deadline := time.Now().Add(20 * time.Second); ; {
		missing := 0
		for page, place := range g.cellsByPage {
			if place.page == page && g.imagesByPage[page] == nil {
				missing++
			}
		}

		if missing == 0 {
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("%d visible thumbnails never loaded", missing)
		}

		s.RunOneQueuedFunc(30 * time.Millisecond)
	}
}

func TestTapOnThumbnailOpensPage(t *testing.T) {
	s, g := openReaderWithLongDocument(t, 1000)
	g.ScrollTo(41)

	place := g.cellsByPage[42]
	if place == nil {
		t.Fatal("page 42 is not in view")
	}

	before := g.GetScrollOffset()
	place.Dragged(&fyne.DragEvent{Dragged: fyne.NewDelta(0, -120)})
	if got := g.GetScrollOffset(); got != before+120 {
		t.Errorf("dragged from %v to %v", before, got)
	}

	place = g.cellsByPage[45]
	place.Tapped(nil)
	if !s.HasRecordedCommand("page 45") {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}

	s.Fake.ReaderView.Page = 900
	s.Update()
	if g.currentPage != 900 || g.cellsByPage[900] == nil {
		t.Errorf("the current page is %d, or is not in view", g.currentPage)
	}
}

// Only annotated pages show the annotation badge. This stays true after the annotations change and when a cell is
// reused for another page.
func TestThumbnailsMarkAnnotatedPages(t *testing.T) {
	s, g := openReaderWithLongDocument(t, 1000)
	g.ScrollTo(499)
	check := func(written ...int) {
		t.Helper()
		s.Fake.InkView.AnnotatedPages = written
		s.Update()

		seen := 0
		for page, place := range g.cellsByPage {
			if place.page != page {
				continue
			}
			want := slices.Contains(written, page)
			if place.annotatedIcon.Hidden == want || place.annotatedIconBackground.Hidden == want {
				t.Errorf("annotated pages %v: page %d has a badge = %t", written, page, !place.annotatedIcon.Hidden)
			}
			if want {
				seen++
			}
		}

		if len(written) > 0 && seen == 0 {
			t.Errorf("none of the pages %v is in view", written)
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
	uitest.App(theme.Options{})
	b.Cleanup(mainthread.ReplaceRunner(func(func()) {}))
	doc := &screentest.FakeDocument{PageCount: 1000}
	g := New(doc, 1, func(int) {})
	b.Cleanup(g.Close)
	w := test.NewWindow(g.GridWrap)
	w.Resize(fyne.NewSize(340, 640))

	offset := float32(0)
	for b.Loop() {
		offset += 55
		if offset > 50_000 {
			offset = 0
		}
		g.ScrollToOffset(offset)
	}

	b.ReportMetric(float64(len(g.cellsByPage)), "places")
}

func TestSpaceOpensTheFocusedThumbnail(t *testing.T) {
	_, g := openReaderWithLongDocument(t, 1000)
	var opened []int
	g.goToPage = func(page int) { opened = append(opened, page) }

	for _, key := range []fyne.KeyName{fyne.KeyRight, fyne.KeySpace, fyne.KeySpace} {
		g.TypedKey(&fyne.KeyEvent{Name: key})
	}

	if !slices.Equal(opened, []int{2, 2}) {
		t.Errorf("opened the pages %v", opened)
	}
}
