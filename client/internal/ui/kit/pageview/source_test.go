package pageview

import (
	"testing"

	"fyne.io/fyne/v2"
)

// cachingGradientSource has every page on the device in one width.
type cachingGradientSource struct {
	gradientSource
	width int
}

func (s *cachingGradientSource) CachedImageWidth(int) int { return s.width }

func TestPageTurnsUseOnlyTheCachedWidth(t *testing.T) {
	for viewWidth, cached := range map[float32]int{1000: ImageWidthLarge, 2800: 2400} {
		source := &cachingGradientSource{gradientSource{pages: 2, w: 800, h: 100}, cached}
		f := newViewFixture(t, source, fyne.NewSize(viewWidth, 400))
		f.runUntil("both pages are rendered", func() bool { return f.isFullyRendered() && f.areAdjacentPagesPrefetched() })
		f.SetPage(2)
		if !f.isFullyRendered() || f.previewsByPage[2] == nil {
			t.Errorf("view width %v: the next page is not sharp at once, or has no preview", viewWidth)
		}
		f.Close()
		for k := range source.requestCounts {
			if k.width != cached {
				t.Errorf("view width %v: requested %+v", viewWidth, k)
			}
		}
	}
}
