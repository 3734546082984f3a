package pageview

import (
	"image"
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"pgregory.net/rapid"

	"phonghop/client/internal/platform/pointer"
)

// An image, a renderPlan and a point must all rotate in the same way. Undoing the rotation must give the original
// value.
func TestRotationRoundTrips(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		q := rotation(rapid.IntRange(0, 3).Draw(t, "q"))
		w := rapid.IntRange(1, 9).Draw(t, "w")
		h := rapid.IntRange(1, 9).Draw(t, "h")
		x := rapid.IntRange(0, w-1).Draw(t, "x")
		y := rapid.IntRange(0, h-1).Draw(t, "y")
		img := image.NewRGBA(image.Rect(0, 0, w, h))
		img.SetRGBA(x, y, color.RGBA{1, 2, 3, 255})
		out := q.rotateImage(img)

		u, v := q.rotatePoint(float32(x)+0.5, float32(y)+0.5, float32(w), float32(h))
		if out.RGBAAt(int(u), int(v)) != (color.RGBA{1, 2, 3, 255}) {
			t.Fatalf("%d: the pixel is not at %v %v of %v", q, u, v, out.Rect)
		}
		if bx, by := q.unrotatePoint(u, v, float32(w), float32(h)); bx != float32(x)+0.5 || by != float32(y)+0.5 {
			t.Fatalf("%d: back at %v %v", q, bx, by)
		}

		plan := renderPlan{
			page:       1,
			pageWidth:  out.Rect.Dx(),
			pageHeight: out.Rect.Dy(),
			region:     image.Rect(int(u), int(v), int(u)+1, int(v)+1),
		}

		plain := q.unrotatePlan(plan)
		if plain.pageWidth != w || plain.pageHeight != h || plain.region != image.Rect(x, y, x+1, y+1) {
			t.Fatalf("%d: %v is of the page %v, want %d %d", q, plan, plain, x, y)
		}
		if q.rotatePlan(plain) != plan {
			t.Fatalf("%d: there is no way back from %v", q, plan)
		}
	})
}

// In every rotation, screen pixels, highlights and the overlay's placement match the document.
func TestRotatedPages(t *testing.T) {
	for turn := range 4 {
		src := &gradientSource{pages: 3, w: 600, h: 800}
		d := newViewFixture(t, src, fyne.NewSize(700, 500))
		over := &recordingOverlay{}
		d.SetOverlay(over)
		d.SetRotation(turn)
		d.runUntil("it is sharp", d.isFullyRendered)
		if d.Rotation() != turn || d.Page() != 1 {
			t.Fatalf("turned %d, page %d", d.Rotation(), d.Page())
		}

		for _, zoom := range []float32{1, 3, 4} {
			d.ZoomBy(zoom)
			d.runUntil("it is sharp", d.isFullyRendered)
			d.ScrollIntoView(PageRect{X: 450, Y: 100, W: 40, H: 10})
			d.runUntil("it is sharp", d.isFullyRendered)

			at := d.ToViewPosition(470, 105)
			if at.X < 0 || at.Y < 0 || at.X > 700 || at.Y > 500 {
				t.Fatalf("turn %d, zoom %v: what was revealed is at %v", turn, zoom, at)
			}
			if x, y := d.ToPageCoordinates(at); abs32(x-470) > 0.1 || abs32(y-105) > 0.1 {
				t.Errorf("turn %d: %v is %v %v", turn, at, x, y)
			}

			seen := d.VisibleRect()
			if seen.X > 470 || seen.X+seen.W < 470 || seen.Y > 105 || seen.Y+seen.H < 105 {
				t.Errorf("turn %d: in view is %v", turn, seen)
			}

			p := over.placement
			if got := p.ToView(470, 105); abs32(got.X-at.X) > 1 || abs32(got.Y-at.Y) > 1 {
				t.Errorf("turn %d: the overlay has it at %v, the view at %v", turn, got, at)
			}
			if x, y := p.ToPage(p.ToView(123, 456)); x < 122.9 || x > 123.1 || y < 455.9 || y > 456.1 {
				t.Errorf("turn %d: there is no way back: %v %v", turn, x, y)
			}

			d.checkPixels(t, src, turn)
		}
	}
}

// recordingOverlay is an overlay that records its last placement.
type recordingOverlay struct {
	placement Placement
}

func (*recordingOverlay) Object() fyne.CanvasObject                     { return &fyne.Container{} }
func (p *recordingOverlay) SetPlacement(placement Placement)            { p.placement = placement }
func (*recordingOverlay) HandlePointer(e pointer.Event) []pointer.Event { return []pointer.Event{e} }

// checkPixels compares the rendered pixels with the source.
func (f *viewFixture) checkPixels(t *testing.T, src *gradientSource, quarterTurns int) {
	t.Helper()
	s := f.images.fullResolutionRender
	if s.img == nil {
		t.Fatalf("turn %d: nothing is painted", quarterTurns)
	}

	img := f.pageCanvas.fullResolutionImage
	for _, share := range []float32{0.2, 0.5, 0.8} {
		px := int(share * float32(s.img.Rect.Dx()))
		py := int(share * float32(s.img.Rect.Dy()))
		at := img.Position().AddXY((float32(px)+0.5)/f.scale(), (float32(py)+0.5)/f.scale())
		x, y := f.ToPageCoordinates(at)
		got := s.img.RGBAAt(s.img.Rect.Min.X+px, s.img.Rect.Min.Y+py)
		if want := src.colorAt(1, float64(x/600), float64(y/800)); !colorsClose(got, want) {
			t.Errorf("turn %d: at %v %v of the page is %v, want %v", quarterTurns, x, y, got, want)
		}
	}
}

func colorsClose(a, b color.RGBA) bool {
	near := func(x, y uint8) bool { return max(x, y)-min(x, y) <= 6 }
	return near(a.R, b.R) && near(a.G, b.G) && near(a.B, b.B)
}

// The tapped column fills the view. Spaces between words do not end a column, and a blank page has none.
func TestZoomToColumn(t *testing.T) {
	img := image.NewRGBA(image.Rect(0, 0, 800, 1130))
	for i := range img.Pix {
		img.Pix[i] = 255
	}

	line := func(x0, x1, y int) {
		for x := x0; x < x1; x++ {
			if x%40 < 30 { // dark runs that imitate words
				for dy := range 8 {
					img.SetRGBA(x, y+dy, color.RGBA{A: 255})
				}
			}
		}
	}

	for y := 300; y < 1000; y += 20 {
		line(80, 380, y)
		line(430, 720, y)
	}

	line(80, 720, 100)
	for _, c := range []struct {
		name        string
		x, y        float32
		left, right float32
		ok          bool
	}{
		{"left", 0.3, 0.6, 0.1, 0.475, true}, {"right", 0.7, 0.6, 0.54, 0.89, true}, {"title", 0.5, 0.09, 0.1, 0.89, true},
		{"below all", 0.5, 0.99, 0, 0, false},
	} {
		left, right, ok := textColumnAt(img, c.x, c.y)
		if ok != c.ok || (ok && (abs32(left-c.left) > 0.02 || abs32(right-c.right) > 0.02)) {
			t.Errorf("%s: %.3f to %.3f, %t", c.name, left, right, ok)
		}
	}

	if _, _, ok := textColumnAt(nil, 0.5, 0.5); ok {
		t.Error("no picture has a column")
	}
}

// Pages of any size can be shown whole, at full width and at 600 %, within the memory limit.
func TestExtremePageSizes(t *testing.T) {
	const mm = 72 / 25.4
	for name, size := range map[string][2]float32{
		"10 x 10 mm": {10 * mm, 10 * mm}, "A4": {595, 842}, "A0": {2384, 3370}, "5 x 5 m": {5000 * mm, 5000 * mm},
		"10 mm x 5 m": {10 * mm, 5000 * mm}, "5 m x 10 mm": {5000 * mm, 10 * mm},
	} {
		for _, layout := range []PageLayout{OnePage, TwoPages, Continuous} {
			d := newViewFixture(
				t,
				&mixedSizeSource{gradientSource: gradientSource{pages: 3}, sizes: [][2]float32{size}},
				fyne.NewSize(1280, 800),
			)

			d.SetLayout(layout)
			for _, do := range []func(){
				func() { d.SetFitMode(FitPage) },
				func() { d.SetFitMode(FitWidth) },
				func() { d.ZoomBy(1000) },
				func() { d.ZoomBy(0.0001) },
				func() { d.ZoomBy(40) },
			} {
				do()
				seen := d.VisibleRect()
				plan := d.viewport.newRenderPlan(1, 2)
				if layout == OnePage && (seen.W <= 0 || seen.H <= 0) {
					t.Errorf("%s, layout %d: nothing is in view", name, layout)
				}
				if px := plan.region.Dx() * plan.region.Dy(); px > 1280*800*4*3 {
					t.Errorf("%s, layout %d: %d pixels are painted at once", name, layout, px)
				}
				if d.viewport.fitMode == FitFree && d.viewport.zoom > maxZoom+0.01 {
					t.Errorf("%s: zoom %v", name, d.viewport.zoom)
				}
			}

			d.viewport.pan(-1e9, -1e9) // the offset is clamped
			if d.viewport.offsetX > d.viewport.facingPagesWidth() ||
				d.viewport.offsetY > d.viewport.height()+d.viewport.adjacentPagesHeightBelow*d.viewport.zoom {
				t.Errorf("%s: pushed out to %v %v", name, d.viewport.offsetX, d.viewport.offsetY)
			}
		}
	}
}
