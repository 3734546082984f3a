package inkview

import (
	"image"
	"image/draw"
	"math"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// countingSurface records the work of the last redraw.
type countingSurface struct{ pixels, corners int }

func (*countingSurface) reset(ink.Stroke, pageview.Placement) {}
func (*countingSurface) remove()                              {}

func (s *countingSurface) redraw(area image.Rectangle, outlinesIn func(image.Rectangle) []ink.Polygon) {
	s.pixels, s.corners = area.Dx()*area.Dy(), 0
	for _, outline := range outlinesIn(area) {
		s.corners += len(outline)
	}
}

// loopPoint returns point i of lines of looped handwriting.
func loopPoint(i int) ink.Point {
	turn := float64(i%800) / 5
	return ink.Point{
		X:        60 + 2.5*turn + 6*math.Cos(turn),
		Y:        60 + 40*float64(i/800) + 9*math.Sin(turn),
		Pressure: 0.5 + 0.3*math.Sin(turn/3),
	}
}

func TestCostOfAPointDoesNotGrowWithTheStroke(t *testing.T) {
	f := newFixture(t, fyne.NewSize(600, 800))
	work := &countingSurface{}
	w := newLiveStroke(ink.Stroke{Tool: ink.Pen, Width: 1}, work, f.placement)
	var most [2]countingSurface
	for i := range 3800 {
		w.addPoints(loopPoint(i))
		if part := &most[i/1900]; i%800 > 2 { // not on the way to the next line
			part.pixels = max(part.pixels, work.pixels)
			part.corners = max(part.corners, work.corners)
		}
	}

	if first, second := most[0], most[1]; first.pixels > 400 || second.pixels > 400 || second.corners > first.corners*5/4 {
		t.Errorf("the most work for a point: %+v in the first half, %+v in the second", first, second)
	}
}

// waitForPagePixels waits until the page is rendered, which may take longer than waitUntilIdle waits.
func (f *fixture) waitForPagePixels() {
	f.t.Helper()
	f.waitUntilIdle()
	f.runUntil("the page's pixels", func() bool { return f.placement.Pixels.Read(f.placement.VisiblePixels()) != nil })
}

// changeAtLift returns how many pixels the saved stroke covers, and how many pixels clearly differ from the live stroke on a surface.
func (f *fixture) changeAtLift(on *tileSurface, lift func() ink.Stroke) (inked, different int) {
	view := f.placement.VisiblePixels()
	live := image.NewRGBA(view)
	saved := image.NewRGBA(view)

	for _, tl := range on.tiles {
		draw.Draw(live, tl.pixels.Rect, tl.pixels, tl.pixels.Rect.Min, draw.Src)
	}

	page := f.placement.Pixels.Read(view)
	paper, _ := saved.SubImage(pageBoundsInPixels(f.placement)).(*image.RGBA)
	new(brush).draw(paper, pixelsPerPoint(f.placement), lift(), page)

	for y := view.Min.Y; y < view.Max.Y; y++ {
		for x := view.Min.X; x < view.Max.X; x++ {
			if saved.RGBAAt(x, y).A > 0 {
				inked++
			}
			if colorDistance(blendedPixelAt(page, live, x, y), blendedPixelAt(page, saved, x, y)) > 96 {
				different++
			}
		}
	}

	return inked, different
}

func TestLiveStrokeLooksLikeTheSavedOne(t *testing.T) {
	f := newFixture(t, fyne.NewSize(1200, 800))
	f.page.SetFitMode(pageview.FitWidth)
	f.waitForPagePixels()

	for _, tool := range []ink.Tool{ink.Pen, ink.Highlighter, ink.Line, ink.Arrow, ink.Rect, ink.Ellipse} {
		s := ink.Stroke{Tool: tool, Width: 1}
		on := newTileSurface(f.View)

		w := newLiveStroke(s, on, f.placement)
		for i := range 1000 {
			if p := loopPoint(i); tool.IsCurved() {
				w.addPoints(p)
			} else {
				p.Pressure = 0
				if i%111 == 0 {
					w.setPoints([]ink.Point{{X: 300, Y: 300}, p})
				}
			}
		}

		s.Ink, _ = ink.Pack(w.points, tool.IsCurved())
		inked, different := f.changeAtLift(on, func() ink.Stroke { return s })
		on.remove()
		if inked == 0 || different > inked/200 {
			t.Errorf("%s: %d of %d pixels differ", tool, different, inked)
		}
	}
}

// Each hand returns its point i, relative to where the pen is put down.
var hands = map[string]func(i int) (x, y float64, millis int){
	"fast loops": func(i int) (float64, float64, int) {
		return 0.3*float64(i) + 4*math.Sin(float64(i)/3), 5 * math.Cos(float64(i)/3), 8 * i
	},
	"small zigzags": func(i int) (float64, float64, int) {
		return 0.2 * float64(i), 3 * math.Sin(float64(i)/3), 8 * i
	},
	"a slow trembling line": func(i int) (float64, float64, int) {
		return 0.15 * float64(i), 0.5 * math.Sin(float64(i)/2), 8 * i
	},
	"batches with one timestamp": func(i int) (float64, float64, int) {
		return 0.3*float64(i) + 4*math.Sin(float64(i)/3), 5 * math.Cos(float64(i)/3), 48 * (i / 6)
	},
	"swapped events": func(i int) (float64, float64, int) {
		i ^= 1
		return 0.3*float64(i) + 4*math.Sin(float64(i)/3), 5 * math.Cos(float64(i)/3), 8 * i
	},
	"a slip off the page": func(i int) (float64, float64, int) {
		return -2.5 * float64(min(i, 240-i)), 0.1 * float64(i), 8 * i
	},
}

func TestHandwritingDoesNotChangeAtTheLift(t *testing.T) {
	f := newFixture(t, fyne.NewSize(1200, 800))
	for _, zoom := range []float32{1, 3, 2} { // the factors multiply
		f.page.ZoomBy(zoom)
		f.waitForPagePixels()
		for name, hand := range hands {
			at := func(i int) ink.Point {
				x, y, millis := hand(i)
				return ink.Point{X: clampToPage(270+x, 595), Y: 420 + y, Millis: millis, Pressure: 0.5 + 0.3*math.Sin(float64(i)/20)}
			}
			g := newFreehandGesture(f.View, f.model.Target, at(0))
			for i := range 240 {
				g.move(at(i + 1))
			}

			on, _ := g.liveStroke.surface.(*tileSurface)
			inked, different := f.changeAtLift(on, func() ink.Stroke {
				g.end(at(240))
				return f.savedStrokes[len(f.savedStrokes)-1]
			})
			if inked == 0 || different > inked/100 { // the tip advances
				t.Errorf("%s at %.1f pixels per point: %d of %d pixels differ", name, pixelsPerPoint(f.placement), different, inked)
			}
		}
	}
}

func TestReplacedTilesAreFreed(t *testing.T) {
	f := newFixture(t, fyne.NewSize(600, 800))
	f.draw(pointer.KindPen, [2]float64{280, 400}, [2]float64{320, 440})
	f.waitUntilIdle()

	var old []*tile
	for _, tl := range f.tiles.tiles {
		if tl.canvasImage != nil {
			old = append(old, tl)
		}
	}

	f.page.ZoomBy(2)
	f.runUntil("the tiles have the new scale", func() bool { return f.tiles.scale == pixelsPerPoint(f.placement) })
	if len(old) == 0 || old[0].canvasImage.Image != nil || old[0].pixels != nil {
		t.Errorf("one of %d replaced tiles keeps its pixels", len(old))
	}
}

func TestDotGrowsWithThePressureOfAPenThatStandsStill(t *testing.T) {
	f := newFixture(t, fyne.NewSize(600, 800))
	g := newFreehandGesture(f.View, f.model.Target, ink.Point{X: 50, Y: 60, Pressure: 0.1})
	g.move(ink.Point{X: 50, Y: 60, Pressure: 0.9})
	g.move(ink.Point{X: 50, Y: 60, Pressure: 0.2})
	g.cancel()
	if len(g.liveStroke.points) != 2 || g.liveStroke.points[1].Pressure != 0.9 {
		t.Errorf("points: %v", g.liveStroke.points)
	}
}

func TestStrokeEndsWhereThePenLifts(t *testing.T) {
	f := newFixture(t, fyne.NewSize(600, 800))
	for _, step := range []float64{0.5, 5, 30} { // points between samples at 120 Hz
		f.draw(pointer.KindPen, [2]float64{50, 300}, [2]float64{50 + step, 300}, [2]float64{50 + 2*step, 300})
		points, err := ink.Unpack(f.savedStrokes[len(f.savedStrokes)-1].Ink)
		if err != nil || points[0].X != 50 || points[len(points)-1].X != 50+2*step {
			t.Errorf("steps of %v: %v, %v", step, points, err)
		}
	}
}
