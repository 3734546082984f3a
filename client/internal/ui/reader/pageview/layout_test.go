package pageview

import (
	"context"
	"fmt"
	"image"
	"math"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"pgregory.net/rapid"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
)

// mixedSizeSource is a Source with pages of different sizes.
type mixedSizeSource struct {
	gradientSource
	sizes [][2]float32
}

func (m *mixedSizeSource) PageSize(page int) (w, h float32) {
	s := m.sizes[(page-1)%len(m.sizes)]
	return s[0], s[1]
}

func (m *mixedSizeSource) PageImage(context.Context, int, int) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, 8, 8)), nil
}

func (m *mixedSizeSource) Tile(context.Context, int, int, int, int) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, TileSize, TileSize)), nil
}

// blockingMixedSource is a Source whose images never arrive.
type blockingMixedSource struct{ mixedSizeSource }

func (*blockingMixedSource) PageImage(ctx context.Context, _, _ int) (*image.RGBA, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

// pagePositions returns the screen rectangle of each page shown.
func pagePositions(v *PageView) map[int]string {
	at := func(g pageGeometry) string {
		return fmt.Sprintf("%.0f %.0f %.0fx%.0f", -g.offsetX, -g.offsetY, g.width(), g.height())
	}
	out := map[int]string{v.Page(): at(v.viewport.geometry())}
	for _, l := range v.AdjacentPageViews() {
		out[l.Page()] = at(l.viewport.geometry())
	}
	return out
}

// positionsWithin reports whether two positions differ by at most tolerance pixels, to allow for rounding.
func positionsWithin(a, b string, tolerance float64) bool {
	var p, q [4]float64
	for i, of := range []string{a, b} {
		to := []*[4]float64{&p, &q}[i]
		if n, err := fmt.Sscanf(of, "%g %g %gx%g", &to[0], &to[1], &to[2], &to[3]); n != 4 || err != nil {
			return false
		}
	}

	for i := range p {
		if math.Abs(p[i]-q[i]) > tolerance {
			return false
		}
	}

	return true
}

// The test covers layouts with and without a cover page, and even and odd page counts.
func TestTwoPageLayoutsTurnTwoPagesAtOnce(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 6, w: 600, h: 800}, fyne.NewSize(1200, 700))
	turned := 0
	d.OnPageTurn = func(page int) {
		turned = page
		d.SetPage(page)
	}

	walk := func() (out []string) {
		d.SetPage(1)
		for {
			left, right := d.FacingPages()
			out = append(out, fmt.Sprint(left, right))
			before := d.Page()
			turned = 0
			d.TypedKey(&fyne.KeyEvent{Name: fyne.KeyRight})
			if turned == 0 || d.Page() == before {
				return out
			}
		}
	}

	d.SetLayout(TwoPages)
	if got := walk(); !slices.Equal(got, []string{"1 2", "3 4", "5 6"}) {
		t.Errorf("turned %q", got)
	}

	d.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
	if d.Page() != 3 {
		t.Errorf("back to %d", d.Page())
	}

	d.SetLayout(TwoPagesCover)
	if got := walk(); !slices.Equal(got, []string{"1 1", "2 3", "4 5", "6 6"}) {
		t.Errorf("turned %q", got)
	}

	d.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
	d.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
	d.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
	if d.Page() != 1 {
		t.Errorf("back to %d", d.Page())
	}
}

// If the presenter switches between two pages that are shown side by side, nothing on the followers' screens may move.
func TestSwitchingBetweenFacingPagesMovesNothing(t *testing.T) {
	d := newViewFixture(
		t,
		&mixedSizeSource{gradientSource: gradientSource{pages: 6}, sizes: [][2]float32{{600, 800}, {842, 595}, {300, 900}}},
		fyne.NewSize(1200, 700),
	)

	d.SetLayout(TwoPages)
	for range 2 {
		for _, zoom := range []float32{1, 1.7, 2.5} {
			d.SetFitMode(FitPage)
			d.ZoomBy(zoom)
			d.viewport.pan(-90, -120)
			d.viewport.commit(true)

			before := pagePositions(d.PageView)
			if len(before) != 2 {
				t.Fatalf("shown: %v", before)
			}

			other := d.pageArrangement.facingPage(d.Page())
			d.SetPage(other)
			if after := pagePositions(d.PageView); d.Page() != other || fmt.Sprint(after) != fmt.Sprint(before) {
				t.Errorf("from %v to %v", before, after)
			}
		}

		d.SetPage(3)
	}

	d.SetLastPage(3)
	if got := pagePositions(d.PageView); len(got) != 1 {
		t.Errorf("beyond the last page: %v", got)
	}
}

// These rules must hold after any scrolling, zooming and page turning. The pages are stacked without overlap, and the
// current page is visible. When scrolling makes another page the current page, that change moves nothing on the screen.
func TestContinuousLayoutInvariants(t *testing.T) {
	restore := mainthread.ReplaceRunner(func(func()) {}) // positions do not depend on images
	defer restore()

	rapid.Check(t, func(rt *rapid.T) {
		side := rapid.Float32Range(28, 3000)
		var sizes [][2]float32
		for range rapid.IntRange(1, 5).Draw(rt, "sizes") {
			sizes = append(sizes, [2]float32{side.Draw(rt, "w"), side.Draw(rt, "h")})
		}

		v := NewPageView()
		v.buildObjects()
		defer v.Close()

		pages := rapid.IntRange(1, 40).Draw(rt, "pages")
		v.viewport.viewWidth = 900
		v.viewport.viewHeight = 700
		v.SetLayout(Continuous)
		v.SetSource(&blockingMixedSource{mixedSizeSource{gradientSource: gradientSource{pages: pages}, sizes: sizes}}, 1)
		var wish int
		v.OnPageTurn = func(page int) { wish = page }

		for range rapid.IntRange(1, 30).Draw(rt, "n") {
			switch rapid.IntRange(0, 3).Draw(rt, "what") {
			case 0:
				v.ZoomBy(rapid.Float32Range(0.5, 2).Draw(rt, "zoom"))
			case 1:
				v.SetPage(rapid.IntRange(1, pages).Draw(rt, "page"))
			default:
				v.viewport.pan(0, rapid.Float32Range(-1500, 1500).Draw(rt, "dy"))
				wish = 0
				v.pageNavigator.onUserPannedOrZoomed()
				if wish == 0 {
					break
				}

				before := pagePositions(v)
				at := before[wish]
				zoom := v.viewport.width()
				v.SetPage(wish)
				if v.Page() != wish {
					rt.Fatalf("at %d, wished for %d", v.Page(), wish)
				}

				after := pagePositions(v)
				if at != "" && !positionsWithin(at, after[wish], 1) && math.Abs(float64(v.viewport.width()-zoom)) < 0.01 {
					rt.Fatalf("page %d moved from %s to %s", wish, at, after[wish])
				}
			}

			checkContinuousLayout(rt, v)
		}
	})
}

func checkContinuousLayout(t *rapid.T, v *PageView) {
	all := append(v.AdjacentPageViews(), v)
	slices.SortFunc(all, func(a, b *PageView) int { return a.Page() - b.Page() })
	if len(all) > maxAdjacentPageViews+1 {
		t.Fatalf("%d pages are shown", len(all))
	}

	for i := 1; i < len(all); i++ {
		a := all[i-1].viewport.geometry()
		b := all[i].viewport.geometry()
		gap := (-b.offsetY) - (-a.offsetY + a.height())
		if b.pageWidth > 0 && all[i].Page() == all[i-1].Page()+1 && (gap < 0 || gap > 0.05*a.width()+1) {
			t.Fatalf("between page %d and %d are %.1f", all[i-1].Page(), all[i].Page(), gap)
		}
	}
}

func TestContinuousLayoutStopsAtLastPage(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 30, w: 600, h: 800}, fyne.NewSize(600, 400))
	d.OnPageTurn = func(page int) { d.SetPage(page) }
	d.SetLayout(Continuous)
	d.SetLastPage(3)

	for range 60 {
		d.viewport.pan(0, -300)
		d.pageNavigator.onUserPannedOrZoomed()
		for _, l := range d.AdjacentPageViews() {
			if l.Page() > 3 {
				t.Fatalf("page %d is shown", l.Page())
			}
		}
	}

	if d.Page() != 3 {
		t.Errorf("scrolled to %d", d.Page())
	}

	d.SetLastPage(0)
	for range 200 {
		d.viewport.pan(0, -300)
		d.pageNavigator.onUserPannedOrZoomed()
	}

	if d.Page() != 30 {
		t.Errorf("scrolled to %d", d.Page())
	}
}

// At any zoom, visible pages above and below the current one are shown.
func TestContinuousLayoutShowsAllVisiblePages(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 30, w: 960, h: 540}, fyne.NewSize(360, 520))
	d.OnPageTurn = func(page int) { d.SetPage(page) }
	d.SetLayout(Continuous)
	d.SetPage(12)
	d.ZoomBy(0.1)

	for range 40 {
		d.viewport.pan(0, -29)
		d.pageNavigator.onUserPannedOrZoomed()

		shown := []int{d.Page()}
		for _, l := range d.AdjacentPageViews() {
			shown = append(shown, l.Page())
		}

		c := d.pageArrangement.pageOffsets()
		for n := 1; n <= 30; n++ {
			top := d.viewport.width()*float32(c[n-1]-c[d.Page()-1]) - d.viewport.offsetY
			if top < 520 && top+d.viewport.height() > 0 && !slices.Contains(shown, n) {
				t.Fatalf("page %d is in view and not among %v", n, shown)
			}
		}
	}
}

// Fyne discards the renderer of a widget that was not drawn for a minute, and creates another when it is shown again.
func TestSecondRendererShowsLinksAndAdjacentPages(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 30, w: 960, h: 540}, fyne.NewSize(360, 520))
	d.SetLayout(Continuous)
	d.SetLinks(1, []PageRect{{}})

	renderer := d.CreateRenderer()
	renderer.Layout(d.Size())

	shown := map[fyne.CanvasObject]bool{}
	var visit func(objects ...fyne.CanvasObject)
	visit = func(objects ...fyne.CanvasObject) {
		for _, o := range objects {
			shown[o] = true
			switch o := o.(type) {
			case *fyne.Container:
				visit(o.Objects...)
			case *container.Clip:
				visit(o.Content)
			}
		}
	}
	visit(renderer.Objects()...)

	if !shown[d.pageLinks.underlines[0]] {
		t.Error("the link's underline is missing")
	}
	if !shown[d.AdjacentPageViews()[0].pageCanvas.clip] {
		t.Error("the next page is missing")
	}
}

func TestLayoutChangeReleasesAdjacentViews(t *testing.T) {
	d := newViewFixture(t, blankSource{80}, fyne.NewSize(320, 200))
	d.OnPageTurn = func(page int) { d.SetPage(page) }
	d.SetLayout(Continuous)
	d.readPages(1, 5)
	if len(d.AdjacentPageViews()) == 0 {
		t.Fatal("no pages roll")
	}

	d.SetLayout(OnePage)
	for _, l := range d.adjacentPages.views {
		if l.scheduler.renderer != nil ||
			l.images.fullResolutionRender.img != nil ||
			len(l.images.prefetchedRendersByPage) > 0 ||
			len(l.images.previewsByPage) > 0 {
			t.Errorf("the view of page %d keeps what it had", l.Page())
		}
	}

	d.SetLayout(Continuous)
	d.viewport.pan(0, 100)
	d.viewport.commit(true)
	d.runUntil("the page before is seen again", func() bool {
		return slices.ContainsFunc(d.AdjacentPageViews(), func(l *PageView) bool {
			return l.Page() == d.Page()-1 && l.images.fullResolutionRender.img != nil
		})
	})
}

// fakeDrawingOverlay is an overlay that counts strokes.
type fakeDrawingOverlay struct {
	recordingOverlay
	pointer.InkRouter
	strokeCount int
}

func (*fakeDrawingOverlay) InterruptGesture() {}

func (p *fakeDrawingOverlay) HandlePointer(e pointer.Event) []pointer.Event {
	ink, page := p.RouteEvent(e)
	for _, i := range ink {
		if i.Phase == pointer.Down {
			p.strokeCount++
		}
	}
	return page
}

// Touching an adjacent page with the pen turns to that page and keeps the stroke. A resting palm does not turn the page.
// After a pen has been used, a finger touch does not turn the page either.
func TestDrawingOnAdjacentPageTurnsToThatPageFirst(t *testing.T) {
	const here, there = 300, 900
	at := func(kind pointer.Kind, id int, phase pointer.EventPhase, x float32, ms int) pointer.Event {
		return pointer.Event{Kind: kind, ID: id, Phase: phase, X: x, Y: 300, Time: time.Duration(ms) * time.Millisecond}
	}
	pen, finger := pointer.KindPen, pointer.KindFinger
	for _, c := range []struct {
		name    string
		events  []pointer.Event
		turns   []int
		strokes int
	}{
		{
			"a pen",
			[]pointer.Event{at(pen, 1, pointer.Down, there, 0), at(pen, 1, pointer.Move, there, 10), at(pen, 1, pointer.Up, there, 20)},
			[]int{2},
			1,
		},
		{
			"and then again",
			[]pointer.Event{at(pen, 1, pointer.Down, there, 0), at(pen, 1, pointer.Up, there, 20), at(pen, 1, pointer.Down, there, 40)},
			[]int{2},
			2,
		},
		{
			"two fingers",
			[]pointer.Event{
				at(finger, 1, pointer.Down, there, 0),
				at(finger, 2, pointer.Down, there, 10),
				at(finger, 1, pointer.Up, there, 20),
				at(finger, 2, pointer.Up, there, 30),
			},
			[]int{2},
			1,
		},
		{
			"the hand beside the pen",
			[]pointer.Event{at(pen, 1, pointer.Down, here, 0), at(finger, 2, pointer.Down, there, 10), at(pen, 1, pointer.Move, here+9, 20),
				at(finger, 2, pointer.Up, there, 30), at(pen, 1, pointer.Up, here+9, 40)},
			nil,
			1,
		},
		{"a finger once there is a pen", []pointer.Event{at(pen, 1, pointer.Down, here, 0), at(pen, 1, pointer.Up, here, 9),
			at(finger, 2, pointer.Down, there, 900), at(finger, 2, pointer.Up, there, 950)}, nil, 1},
		{
			"a second finger",
			[]pointer.Event{
				at(finger, 1, pointer.Down, here, 0),
				at(finger, 2, pointer.Down, there, 10),
				at(finger, 1, pointer.Up, here, 20),
				at(finger, 2, pointer.Up, there, 30),
			},
			nil,
			1,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := &fakeDrawingOverlay{}
			p.FingerWrites = true
			d := newViewFixture(t, blankSource{6}, fyne.NewSize(1200, 700))
			d.SetOverlay(p)
			d.SetLayout(TwoPages)
			var turns []int
			d.OnPageTurn = func(page int) {
				turns = append(turns, page)
				d.SetPage(page)
			}
			d.pageInput.handleEvents(c.events)
			if !slices.Equal(turns, c.turns) || p.strokeCount != c.strokes || (p.IsWriting() && len(c.events) != 3) {
				t.Errorf("turned to %v, %d strokes, one under way %t", turns, p.strokeCount, p.IsWriting())
			}
		})
	}
}
