package pageview

import (
	"context"
	"image"
	"image/color"
	"slices"
	"sync/atomic"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/platform/pdfrender/pdfrendertest"
)

// deviceGradientSource renders the pages of a gradientSource as bitmaps.
type deviceGradientSource struct {
	gradientSource
	unavailable atomic.Bool
	bitmaps     []*pdfrendertest.Bitmap // guarded by mu
}

func newDeviceSource() *deviceGradientSource {
	return &deviceGradientSource{gradientSource: gradientSource{pages: 6, w: 595, h: 842}}
}

func (s *deviceGradientSource) RenderPage(_ context.Context, r pdfrender.Request) (pdfrender.Bitmap, error) {
	if s.unavailable.Load() {
		return nil, pdfrender.ErrUnavailable
	}

	turn := rotation(r.QuarterTurns)
	plan := turn.unrotatePlan(renderPlan{pageWidth: r.Size.X, pageHeight: r.Size.Y, region: r.Region})
	b := &pdfrendertest.Bitmap{RGBA: turn.rotateImage(s.render(r.Page, plan.pageWidth, plan.region))}
	s.mu.Lock()
	defer s.mu.Unlock()

	s.bitmaps = append(s.bitmaps, b)
	return b, nil
}

func (s *deviceGradientSource) countBitmaps(matches func(*pdfrendertest.Bitmap) bool) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(slices.DeleteFunc(slices.Clone(s.bitmaps), func(b *pdfrendertest.Bitmap) bool { return !matches(b) }))
}

func isOnGPU(b *pdfrendertest.Bitmap) bool { return b.Uploaded.Load() && !b.Released.Load() }

// closeAndDrain closes the view and delivers the results that were still queued.
func (f *viewFixture) closeAndDrain() {
	f.Close()
	for len(f.mainQueue) > 0 {
		(<-f.mainQueue)()
	}
}

func TestDevicePagesArePreparedAheadAndReleased(t *testing.T) {
	source := newDeviceSource()
	f := newViewFixture(t, source, fyne.NewSize(300, 300))
	for page := 2; page <= source.pages; page++ {
		f.runUntil("the next page is rendered", func() bool { return f.images.prefetchedRendersByPage[page].bitmap != nil })
		f.SetPage(page)
		if !f.isFullyRendered() {
			t.Fatalf("page %d is not sharp at once", page)
		}
		f.assertPixel(fyne.NewPos(150, 150))
		if n := source.countBitmaps(isOnGPU); n > 3 {
			t.Errorf("%d bitmaps are kept at page %d", n, page)
		}
	}

	f.closeAndDrain()
	if n := source.countBitmaps(func(b *pdfrendertest.Bitmap) bool { return !b.Released.Load() }); n != 0 {
		t.Errorf("%d bitmaps were never released", n)
	}

	n := source.countBitmaps(func(b *pdfrendertest.Bitmap) bool { return b.Uploaded.Load() && b.Copied.Load() })
	if n != 0 || len(source.requestCounts) != 0 {
		t.Errorf("%d pages were copied to the Go heap; requests for images: %v", n, source.requestCounts)
	}
}

func TestVisibleBitmapsAreNeverReleased(t *testing.T) {
	for _, layout := range []PageLayout{Continuous, TwoPages} {
		source := newDeviceSource()
		f := newViewFixture(t, source, fyne.NewSize(200, 500))
		f.SetLayout(layout)

		for _, page := range []int{1, 2, 3, 6, 5, 1} {
			f.SetPage(page)
			f.runUntil("all pages are rendered", func() bool {
				done := true
				for _, v := range append(f.AdjacentPageViews(), f.PageView) {
					b, ok := v.pageCanvas.fullResolutionImage.Image.(*pdfrendertest.Bitmap)
					if ok && b.Released.Load() {
						t.Fatalf("layout %d: page %d shows a released bitmap", layout, v.Page())
					}
					done = done && ok
				}
				return done
			})
		}

		f.closeAndDrain()
		if n := source.countBitmaps(func(b *pdfrendertest.Bitmap) bool { return !b.Released.Load() }); n != 0 {
			t.Errorf("layout %d: %d bitmaps were never released", layout, n)
		}
	}
}

func TestZoomStretchesBitmapAndThenRendersRegion(t *testing.T) {
	source := newDeviceSource()
	source.w, source.h = 2000, 2000
	f := newViewFixture(t, source, fyne.NewSize(300, 300))
	f.runUntil("the page is rendered", f.isFullyRendered)
	whole := f.images.fullResolutionRender.bitmap
	f.ZoomBy(30)
	if f.pageCanvas.preview.Image != image.Image(whole) {
		t.Error("the previous bitmap is not stretched")
	}

	f.runUntil("the region is rendered", f.isFullyRendered)
	f.assertPixel(fyne.NewPos(100, 200))
	if size := f.images.fullResolutionRender.bitmap.Bounds().Size(); size.X > 600 || size.Y > 600 {
		t.Errorf("rendered %v pixels for a view of 300 x 300", size)
	}
}

func TestPageImagesAreUsedUntilDeviceCanRender(t *testing.T) {
	source := newDeviceSource()
	source.unavailable.Store(true)
	f := newViewFixture(t, source, fyne.NewSize(300, 300))
	f.runUntil("the page is made from an image", func() bool { return f.isFullyRendered() && f.images.fullResolutionRender.img != nil })
	source.unavailable.Store(false)
	f.SetPage(5)
	f.runUntil("the page is rendered on the device", func() bool {
		return f.isFullyRendered() && f.images.fullResolutionRender.bitmap != nil
	})
}

func TestOverlayReadsUnrotatedPartOfPage(t *testing.T) {
	for _, onDevice := range []bool{true, false} {
		source := newDeviceSource()
		source.unavailable.Store(!onDevice)

		f := newViewFixture(t, source, fyne.NewSize(300, 300))
		for turns := range 4 {
			f.SetRotation(turns)
			f.runUntil("the page is rendered", f.isFullyRendered)
			pixels := f.placement(true, 1).Pixels
			area := image.Rect(10, 150, 60, 220)
			whole := pixels.Read(image.Rect(-9, -9, 999, 999))

			part := pixels.Read(area)
			if part.Rect != area || part.RGBAAt(20, 200) != whole.RGBAAt(20, 200) || pixels.Read(area.Add(image.Pt(999, 0))) != nil {
				t.Errorf("%d turns: got the area %v with the pixel %v, want %v",
					turns, part.Rect, part.RGBAAt(20, 200), whole.RGBAAt(20, 200))
			}

			if got, want := part.RGBAAt(20, 200), source.render(1, whole.Rect.Dx(), whole.Rect).RGBAAt(20, 200); onDevice && got != want {
				t.Errorf("%d turns: pixel %v, want %v", turns, got, want)
			}
		}
	}
}

func TestBackgroundIsNotPaintedUnderBitmap(t *testing.T) {
	f := newViewFixture(t, newDeviceSource(), fyne.NewSize(300, 300))
	f.runUntil("the page is rendered", f.isFullyRendered)
	background := f.pageCanvas.background

	border := f.pageCanvas.border[0]
	if background.FillColor != color.Transparent || background.StrokeWidth != 0 || border.Hidden {
		t.Error("a rendered page must have a border and no background")
	}

	f.SetPage(5)
	if background.FillColor == color.Transparent || !border.Hidden {
		t.Error("a page that is still loading must have a background")
	}
}
