package pageview

import (
	"context"
	"image"
	"runtime"
	"testing"

	"fyne.io/fyne/v2"
)

// blankSource is a Source whose images use real memory but take no time to render.
type blankSource struct{ pages int }

func (b blankSource) Pages() int                           { return b.pages }
func (b blankSource) PageSize(int) (width, height float32) { return 595, 842 }
func (b blankSource) PageImage(_ context.Context, _, width int) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, width, width*842/595)), nil
}

func (b blankSource) Tile(context.Context, int, int, int, int) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, TileSize, TileSize)), nil
}

// heapMiB returns the heap size after garbage collection.
func heapMiB() float64 {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc) / (1 << 20)
}

// readPages turns or scrolls through a range of pages. It waits until each page is rendered at full resolution.
func (f *viewFixture) readPages(from, to int) {
	for page := from; page <= to; page++ {
		if f.Layout() == Continuous {
			for f.Page() < page {
				f.viewport.pan(0, -200)
				f.pageNavigator.onUserPannedOrZoomed()
			}
		} else {
			f.SetPage(page)
		}
		f.viewport.commit(true)
		f.runUntil("it is sharp", f.isFullyRendered)
	}
}

// BenchmarkMemoryWhileReading compares memory use after 300 pages with that after the first 60; a ratio near 1 means
// no growth. It also reports the image cache limit.
func BenchmarkMemoryWhileReading(b *testing.B) {
	for name, layout := range map[string]PageLayout{"page": OnePage, "pairs": TwoPages, "rolling": Continuous} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				d := newViewFixture(b, blankSource{400}, fyne.NewSize(500, 350))
				d.OnPageTurn = func(page int) { d.SetPage(page) }
				d.SetLayout(layout)
				before := heapMiB()
				d.readPages(1, 60)
				first := heapMiB() - before
				d.readPages(61, 300)
				last := heapMiB() - before
				b.ReportMetric(first, "MB-after-60")
				b.ReportMetric(last, "MB-after-300")
				b.ReportMetric(last/first, "after-300/after-60")
				b.ReportMetric(last/(float64(defaultCacheLimitBytes+maxAdjacentPageViews*adjacentViewCacheBytes)/(1<<20)), "share-of-bound")
				d.Close()
			}
		})
	}
}

func TestCachedPagesStayBounded(t *testing.T) {
	for _, layout := range []PageLayout{OnePage, TwoPages, Continuous} {
		d := newViewFixture(t, blankSource{80}, fyne.NewSize(160, 100))
		d.OnPageTurn = func(page int) { d.SetPage(page) }
		d.SetLayout(layout)
		d.readPages(1, 9)

		views := len(d.adjacentPages.views)
		prefetched := len(d.images.prefetchedRendersByPage)
		previews := len(d.images.previewsByPage)
		reusable := len(d.images.reusableRendersByPage)
		if views > maxAdjacentPageViews || prefetched > 3 || previews > 3 || reusable > 0 {
			t.Errorf("layout %d: %d views, %d ready, %d small, %d handed on", layout, views, prefetched, previews, reusable)
		}

		leaves := d.adjacentPages.views
		d.Close()
		for _, l := range append(leaves, d.PageView) {
			if l.scheduler.renderer != nil {
				t.Error("a painter goes on")
			}
		}
	}
}
