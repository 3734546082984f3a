package thumbgrid

import (
	"context"
	"image"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

// blankDocument has empty A4 pages. The grid uses no other method of display.Document.
type blankDocument struct {
	display.Document
	pages int
}

func (d blankDocument) Pages() int { return d.pages }

func (blankDocument) PageSize(int) (width, height float32) { return 595, 842 }

func (blankDocument) PageImage(ctx context.Context, _, width int) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, width, width*842/595)), ctx.Err()
}

// testGrid is a grid in a window of the size of the reader's panel. The test's goroutine acts as the main goroutine.
type testGrid struct {
	*Grid
	openedPages []int
	mainQueue   chan func()
}

// showGrid shows a grid whose current page is 500.
func showGrid(t testing.TB, pages int) *testGrid {
	uitest.App(theme.Options{})
	g := &testGrid{mainQueue: make(chan func(), 1<<16)}
	t.Cleanup(mainthread.ReplaceRunner(func(f func()) { g.mainQueue <- f }))

	g.Grid = New(blankDocument{pages: pages}, 500, func(page int) { g.openedPages = append(g.openedPages, page) })
	t.Cleanup(g.Close)

	w := test.NewTempWindow(t, g.GridWrap)
	w.Resize(fyne.NewSize(340, 640))
	return g
}

func (g *testGrid) runQueuedWork() {
	for len(g.mainQueue) > 0 {
		(<-g.mainQueue)()
	}
}

// Only visible cells exist, and memory stays bounded while scrolling through a long document.
func TestThumbnailsOfAThousandPages(t *testing.T) {
	g := showGrid(t, 1000)
	if g.cellsByPage[500] == nil {
		g.ScrollTo(499)
	}

	limit := 0
	for offset := float32(0); offset < 60_000; offset += 400 {
		g.ScrollToOffset(offset)
		limit = max(limit, len(g.cellsByPage))
		g.runQueuedWork()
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

		time.Sleep(time.Millisecond)
		g.runQueuedWork()
	}
}

func TestTapOnThumbnailOpensPage(t *testing.T) {
	g := showGrid(t, 1000)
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
	if !slices.Equal(g.openedPages, []int{45}) {
		t.Errorf("opened the pages %v", g.openedPages)
	}

	g.SetCurrent(900)
	if g.currentPage != 900 || g.cellsByPage[900] == nil {
		t.Errorf("the current page is %d, or is not in view", g.currentPage)
	}
}

// Only annotated pages show the annotation badge. This stays true after the annotations change and when a cell is
// reused for another page.
func TestThumbnailsMarkAnnotatedPages(t *testing.T) {
	g := showGrid(t, 1000)
	g.ScrollTo(499)
	check := func(written ...int) {
		t.Helper()
		g.SetBadges(written, nil)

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
	g := New(blankDocument{pages: 1000}, 1, func(int) {})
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
	g := showGrid(t, 1000)
	for _, key := range []fyne.KeyName{fyne.KeyRight, fyne.KeySpace, fyne.KeySpace} {
		g.TypedKey(&fyne.KeyEvent{Name: key})
	}

	if !slices.Equal(g.openedPages, []int{2, 2}) {
		t.Errorf("opened the pages %v", g.openedPages)
	}
}
