package pageview

import (
	"image"
	"image/color"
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
		if !f.isFullyRendered() || f.images.previewsByPage[2] == nil {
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

// palettedSource has white pages with a black left half.
type palettedSource struct{ cachingGradientSource }

func (s *palettedSource) PalettedImage(_, width int) *image.Paletted {
	img := image.NewPaletted(image.Rect(0, 0, width, width/8), color.Palette{color.Black, color.White})
	for i := range img.Pix {
		if i%width >= width/2 {
			img.Pix[i] = 1
		}
	}
	return img
}

func TestPalettedPagesAreShownInTheColorModeWithoutAnRGBACopy(t *testing.T) {
	source := &palettedSource{cachingGradientSource{gradientSource{pages: 2, w: 800, h: 100}, 2400}}
	f := newViewFixture(t, source, fyne.NewSize(2000, 400))
	f.SetColorMode(ColorModeNight)
	f.runUntil("both pages are rendered", func() bool { return f.isFullyRendered() && f.areAdjacentPagesPrefetched() })

	for _, img := range []*image.RGBA{f.images.fullResolutionRender.img, f.images.previewsByPage[1]} {
		w, lastRow := img.Rect.Dx(), img.Rect.Dy()-1
		if left, right := img.RGBAAt(w/4, lastRow).R, img.RGBAAt(w*3/4, 0).R; left != nightWhiteLevel || right != nightBlackLevel {
			t.Errorf("the image of width %d has the levels %d and %d", w, left, right)
		}
	}

	f.Close()
	if len(source.requestCounts) > 0 {
		t.Errorf("requested %v", source.requestCounts)
	}
}
