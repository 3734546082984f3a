package pageview

import (
	"context"
	"errors"
	"image"
	"image/color"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
)

// gradientSource is a Source whose pixel colours encode the page number and position.
type gradientSource struct {
	pages        int
	w, h         float32
	failRequests atomic.Bool
	unblockFetch chan struct{} // if not nil, each fetch blocks until it can receive or its context ends

	mu            sync.Mutex
	requestCounts map[imageKey]int
}

func (s *gradientSource) Pages() int                           { return s.pages }
func (s *gradientSource) PageSize(int) (width, height float32) { return s.w, s.h }

func (s *gradientSource) wait(ctx context.Context, k imageKey) error {
	s.mu.Lock()
	if s.requestCounts == nil {
		s.requestCounts = map[imageKey]int{}
	}

	s.requestCounts[k]++
	s.mu.Unlock()
	if s.failRequests.Load() {
		return errors.New("no network")
	}

	if s.unblockFetch != nil {
		select {
		case <-s.unblockFetch:
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	return nil
}

func (s *gradientSource) PageImage(ctx context.Context, page, width int) (*image.RGBA, error) {
	if err := s.wait(ctx, imageKey{page: page, width: width}); err != nil {
		return nil, err
	}
	return s.render(page, width, image.Rect(0, 0, width, s.height(width))), nil
}

func (s *gradientSource) Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	if err := s.wait(ctx, imageKey{page, width, x, y}); err != nil {
		return nil, err
	}
	r := image.Rect(x*TileSize, y*TileSize, (x+1)*TileSize, (y+1)*TileSize).Intersect(image.Rect(0, 0, width, s.height(width)))
	return s.render(page, width, r), nil
}

func (s *gradientSource) height(width int) int { return round(float32(width) * s.h / s.w) }

func (s *gradientSource) render(page, width int, r image.Rectangle) *image.RGBA {
	img := image.NewRGBA(image.Rect(0, 0, r.Dx(), r.Dy()))
	for y := range r.Dy() {
		for x := range r.Dx() {
			img.SetRGBA(x, y, s.colorAt(page, float64(r.Min.X+x)/float64(width), float64(r.Min.Y+y)/float64(s.height(width))))
		}
	}
	return img
}

// colorAt returns the colour at a position given as fractions of the page size.
func (s *gradientSource) colorAt(page int, fx, fy float64) color.RGBA {
	return color.RGBA{R: uint8(fx * 250), G: uint8(fy * 250), B: uint8(page * 40), A: 255}
}

func (s *gradientSource) requestCount(k imageKey) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requestCounts[k]
}

// viewFixture is a PageView in a window. The test's goroutine acts as the main goroutine.
type viewFixture struct {
	*PageView
	t         testing.TB
	mainQueue chan func()
	window    fyne.Window
}

func newViewFixture(t testing.TB, source Source, size fyne.Size) *viewFixture {
	t.Helper()
	app := test.NewApp()
	theme.Apply(app, theme.Options{Mode: theme.Light})
	d := &viewFixture{t: t, mainQueue: make(chan func(), 1024)}
	restore := mainthread.ReplaceRunner(func(f func()) { d.mainQueue <- f })
	d.PageView = NewPageView()
	d.window = test.NewWindow(d.PageView)
	d.window.SetPadded(false)
	d.window.Resize(size)

	t.Cleanup(func() {
		d.Close()
		d.window.Close()
		restore()
		app.Quit()
	})

	d.SetSource(source, 1)
	return d
}

// runUntil runs queued main-goroutine work until done returns true.
func (f *viewFixture) runUntil(description string, done func() bool) {
	f.t.Helper()
	deadline := time.After(20 * time.Second)
	for !done() {
		select {
		case f := <-f.mainQueue:
			f()
		case <-deadline:
			f.t.Fatalf("waited in vain until %s", description)
		}
	}
}

func (f *viewFixture) isFullyRendered() bool {
	s := f.images.fullResolutionRender
	return s.isBestQuality &&
		s.covers(f.viewport.newRenderPlan(f.Page(), f.scale()), f.viewport.visiblePixels(f.scale())) &&
		!f.pageCanvas.fullResolutionImage.Hidden
}

func (f *viewFixture) areAdjacentPagesPrefetched() bool {
	want := 0
	for _, n := range []int{f.Page() - 1, f.Page() + 1} {
		if n >= 1 && n <= f.Pages() {
			want++
			if f.images.prefetchedRendersByPage[n].img == nil {
				return false
			}
		}
	}

	return want > 0
}

// assertPixel checks that the canvas shows the page's colour at a view position.
func (f *viewFixture) assertPixel(pos fyne.Position) {
	f.t.Helper()
	x, y := f.ToPageCoordinates(pos)
	w, h := f.pageArrangement.source.PageSize(f.Page())
	want := new(gradientSource).colorAt(f.Page(), float64(x/w), float64(y/h))
	r, g, b, _ := f.window.Canvas().Capture().At(int(pos.X), int(pos.Y)).RGBA()

	near := func(a uint32, b uint8) bool {
		d := int(a>>8) - int(b)
		return d >= -4 && d <= 4
	}
	if !near(r, want.R) || !near(g, want.G) || !near(b, want.B) {
		f.t.Errorf("at %v of page %d: %d %d %d, want %v", pos, f.Page(), r>>8, g>>8, b>>8, want)
	}
}

func TestPageIsSharpAtEveryZoom(t *testing.T) {
	s := &gradientSource{pages: 3, w: 595, h: 842}
	d := newViewFixture(t, s, fyne.NewSize(700, 500))
	d.runUntil("the page is sharp", d.isFullyRendered)
	d.assertPixel(fyne.NewPos(350, 250))
	if s.requestCount(imageKey{page: 1, width: ImageWidthLarge}) != 0 {
		t.Error("the large picture was fetched for a page that is 340 wide")
	}

	d.SetFitMode(FitWidth)
	d.runUntil("the width is sharp", d.isFullyRendered)
	d.assertPixel(fyne.NewPos(100, 400))

	for _, zoom := range []float32{2, 3, 5} {
		d.ZoomBy(zoom / d.Zoom())
		d.runUntil("the zoomed page is sharp", d.isFullyRendered)
		if got := d.images.fullResolutionRender.img.Bounds().Size(); got != d.images.fullResolutionRender.region.Size() {
			t.Errorf("picture of %v for %v", got, d.images.fullResolutionRender.region)
		}
		d.assertPixel(fyne.NewPos(350, 250))
		d.assertPixel(fyne.NewPos(30, 30))
	}

	if d.images.fullResolutionRender.sourceWidth != TiledWidthLargest {
		t.Errorf("at 500 %% painted from %d", d.images.fullResolutionRender.sourceWidth)
	}
	if part := d.VisibleRect(); part.W > 110 || part.W < 100 {
		t.Errorf("visible %v", part)
	}

	d.ZoomBy(100)
	if z := d.Zoom(); z < 5.99 || z > 6.01 {
		t.Errorf("zoom %v, the bound is 6", z)
	}
}

func TestPreviewIsShownFirst(t *testing.T) {
	s := &gradientSource{pages: 1, w: 595, h: 842, unblockFetch: make(chan struct{})}
	d := newViewFixture(t, s, fyne.NewSize(1400, 900))
	d.SetFitMode(FitWidth)
	if d.pageCanvas.loadingText.Hidden || !d.pageCanvas.fullResolutionImage.Hidden {
		t.Error("an empty sheet has to say that it is loading")
	}

	s.unblockFetch <- struct{}{}
	d.runUntil("something is shown", func() bool { return d.pageCanvas.loadingText.Hidden && d.images.fullResolutionRender.img != nil })
	if d.isFullyRendered() || d.images.fullResolutionRender.sourceWidth != ImageWidthSmall {
		t.Errorf("first came %d", d.images.fullResolutionRender.sourceWidth)
	}

	s.unblockFetch <- struct{}{}
	d.runUntil("the page is sharp", d.isFullyRendered)
	d.assertPixel(fyne.NewPos(700, 450))
}

func TestPageTurnShowsPrefetchedPageAtOnce(t *testing.T) {
	s := &gradientSource{pages: 5, w: 595, h: 842}
	d := newViewFixture(t, s, fyne.NewSize(900, 700))
	d.runUntil("the neighbours are ready", func() bool { return d.isFullyRendered() && d.areAdjacentPagesPrefetched() })
	d.SetPage(2)
	if !d.isFullyRendered() {
		t.Fatal("page 2 was ready and is not there")
	}

	d.assertPixel(fyne.NewPos(450, 350))
	d.SetPage(1)
	if !d.isFullyRendered() {
		t.Error("the page one came from is not there")
	}

	d.SetPage(99)
	if d.Page() != 5 {
		t.Errorf("page %d", d.Page())
	}

	d.runUntil("the last page is sharp", d.isFullyRendered)
	d.assertPixel(fyne.NewPos(450, 350))
}

func TestFailureIsReportedAndRetried(t *testing.T) {
	s := &gradientSource{pages: 2, w: 595, h: 842}
	s.failRequests.Store(true)
	d := newViewFixture(t, s, fyne.NewSize(700, 500))
	failed := 0

	d.OnLoadFailed = func(page int, err error) {
		if page != 1 || err == nil {
			t.Errorf("page %d: %v", page, err)
		}
		failed++
	}

	d.runUntil("the failure is shown", func() bool { return !d.pageCanvas.errorPanel.Hidden })
	if failed != 1 {
		t.Errorf("told %d times", failed)
	}
	if sheet := d.pageCanvas.background; !sheet.Visible() || sheet.FillColor != color.Transparent || sheet.StrokeWidth != 0 {
		t.Error("the sheet is seen, or hidden so that the window forgets it and is not told when the page comes")
	}

	s.failRequests.Store(false)
	d.Retry()
	d.runUntil("the page is sharp", d.isFullyRendered)
	if !d.pageCanvas.errorPanel.Hidden {
		t.Error("the failure is still shown")
	}
}

func TestFailedPageLoadsWithoutUserAction(t *testing.T) {
	defer func(delay time.Duration) { failedPageRetryDelay = delay }(failedPageRetryDelay)

	failedPageRetryDelay = time.Millisecond
	s := &gradientSource{pages: 2, w: 595, h: 842}
	s.failRequests.Store(true)
	d := newViewFixture(t, s, fyne.NewSize(700, 500))
	failures := 0
	d.OnLoadFailed = func(int, error) { failures++ }
	d.runUntil("several attempts have failed", func() bool { return failures >= 5 })
	s.failRequests.Store(false)
	d.runUntil("the page replaces the error", func() bool { return d.isFullyRendered() && d.pageCanvas.errorPanel.Hidden })
}

func TestCloseStopsRenderer(t *testing.T) {
	s := &gradientSource{pages: 2, w: 595, h: 842, unblockFetch: make(chan struct{})}
	d := newViewFixture(t, s, fyne.NewSize(700, 500))
	painter := d.scheduler.renderer
	ended := make(chan struct{})
	go func() {
		painter.close()
		close(ended)
	}()

	select {
	case <-ended:
	case <-time.After(5 * time.Second):
		t.Fatal("the painter waits for a picture that does not come")
	}
}

// A drag past the top or bottom edge turns the page, unless it has scrolled.
func TestOverscrollTurnsPage(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 5, w: 595, h: 842}, fyne.NewSize(700, 500))
	var requested []int
	d.OnPageTurn = func(page int) {
		requested = append(requested, page)
		d.SetPage(page)
	}

	swipe := func(by float32) {
		for range 10 {
			d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.Pan, DY: by / 10})
		}
		d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.PanEnd, IsLifted: true})
	}

	swipe(-200) // the whole page is in view
	swipe(200)
	swipe(-20) // too short to turn the page
	d.SetFitMode(FitWidth)
	swipe(-2000) // scrolls to the end
	if want := []int{2, 1}; !slices.Equal(requested, want) {
		t.Fatalf("wishes %v, want %v", requested, want)
	}

	swipe(-100)
	if want := []int{2, 1, 2}; !slices.Equal(requested, want) {
		t.Errorf("wishes %v, want %v", requested, want)
	}
}

func TestGesturesAndKeysNavigate(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 5, w: 595, h: 842}, fyne.NewSize(700, 500))
	var requested []int
	taps, moves := 0, 0
	d.OnPageTurn = func(page int) {
		requested = append(requested, page)
		d.SetPage(page)
	}
	d.OnTapped = func() { taps++ }
	d.OnViewportMoved = func(PageRect) { moves++ }
	key := func(n fyne.KeyName) { d.TypedKey(&fyne.KeyEvent{Name: n}) }
	key(fyne.KeyLeft) // there is no page before the first
	key(fyne.KeyRight)
	key(fyne.KeyEnd)
	key(fyne.KeyPageDown)
	key(fyne.KeyPageUp)
	key(fyne.KeyHome)
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.Pan, DX: -300, DY: 40})
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.PanEnd, SwipeDirection: pointer.Left, IsLifted: true})
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.Pan, DX: 300})
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.PanEnd, SwipeDirection: pointer.Right, IsLifted: true})
	if want := []int{2, 5, 4, 1, 2, 1}; len(requested) != len(want) {
		t.Fatalf("wishes %v, want %v", requested, want)
	}

	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.Tap, X: 350, Y: 250})
	if taps != 1 {
		t.Errorf("%d taps", taps)
	}

	d.TypedRune('0')
	moves = 0
	x, y := d.ToPageCoordinates(fyne.NewPos(400, 200))
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.DoubleTap, X: 400, Y: 200})
	if nx, ny := d.ToPageCoordinates(fyne.NewPos(400, 200)); abs32(nx-x) > 1 || abs32(ny-y) > 1 || d.FitMode() != FitFree || moves == 0 {
		t.Errorf("double tap at %v,%v went to %v,%v, %d moves", x, y, nx, ny, moves)
	}

	requested = nil
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.PanEnd, SwipeDirection: pointer.Left, VX: -900})
	if len(requested) != 0 {
		t.Error("a swipe turned a page that can be moved sideways")
	}

	before := d.VisibleRect()
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.Pinch, X: 350, Y: 250, Scale: 1.5, DX: 10})
	if d.VisibleRect().W >= before.W {
		t.Errorf("pinching out shows %v after %v", d.VisibleRect(), before)
	}
}

func TestWheelScrollsThenTurnsPage(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 3, w: 595, h: 842}, fyne.NewSize(700, 500))
	var requested []int
	d.OnPageTurn = func(page int) {
		requested = append(requested, page)
		d.SetPage(page)
	}
	d.SetFitMode(FitWidth)

	for range 40 {
		d.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -20)})
		if len(requested) > 0 {
			break
		}
	}

	if len(requested) != 1 || requested[0] != 2 || d.VisibleRect().Y > 1 {
		t.Errorf("wishes %v, top %v", requested, d.VisibleRect().Y)
	}

	for range 5 {
		d.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, 20)})
	}

	if len(requested) != 1 {
		t.Error("turned twice within the pause")
	}

	x, _ := d.ToPageCoordinates(fyne.NewPos(200, 100))
	before := d.Zoom()
	d.pageNavigator.handleWheel(pointer.WheelEvent{X: 200, Y: 100, DY: 50, IsZoom: true})
	if nx, _ := d.ToPageCoordinates(fyne.NewPos(200, 100)); abs32(nx-x) > 0.5 || d.Zoom() <= before {
		t.Errorf("zoom %v after %v, the point below the cursor went from %v to %v", d.Zoom(), before, x, nx)
	}
}

func TestShowRectRoundTrips(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 1, w: 595, h: 842}, fyne.NewSize(800, 600))
	d.SetMargin(0)
	d.ShowRect(PageRect{X: 100, Y: 300, W: 200, H: 150})
	if got := d.VisibleRect(); abs32(got.X-100) > 1 || abs32(got.Y-300) > 1 || abs32(got.W-200) > 1 || abs32(got.H-150) > 1 {
		t.Errorf("visible %v", got)
	}

	d.SetFitMode(FitWidth)
	d.ScrollTo(200)
	if got := d.VisibleRect(); abs32(got.Y-200) > 1 || abs32(got.W-595) > 1 {
		t.Errorf("visible %v", got)
	}

	d.ScrollTo(5000)
	if got := d.VisibleRect(); abs32(got.Y+got.H-842) > 1 {
		t.Errorf("scrolled out of the page: %v", got)
	}
}

func abs32(v float32) float32 { return max(v, -v) }

func TestRerendersOnScaleChange(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 1, w: 595, h: 842}, fyne.NewSize(700, 500))
	d.runUntil("the page is sharp", d.isFullyRendered)
	before := d.images.fullResolutionRender.pageWidth

	canvas, ok := d.window.Canvas().(test.WindowlessCanvas)
	if !ok {
		t.Skip("this canvas has one scale only")
	}

	canvas.SetScale(2)
	d.Refresh()
	d.runUntil("the page is sharp again", d.isFullyRendered)
	if got := d.images.fullResolutionRender.pageWidth; got < 2*before-1 || got > 2*before+1 {
		t.Errorf("%d pixels wide after %d", got, before)
	}
}

// BenchmarkNextPage measures the time from requesting a cached next page until its image is on the canvas, and until a
// frame is painted in software (slower than a GPU). The target is 50 ms. Waiting for the neighbours stays inside the timer,
// which would otherwise ask for hours of iterations, so the result is ms/turn.
func BenchmarkNextPage(b *testing.B) {
	for name, paint := range map[string]bool{"canvas": false, "frame": true} {
		b.Run(name, func(b *testing.B) {
			d := newViewFixture(b, &gradientSource{pages: 60, w: 595, h: 842}, fyne.NewSize(1280, 800))
			d.SetFitMode(FitWidth)

			var turning time.Duration
			for b.Loop() {
				if d.Page() == 60 {
					d.SetPage(1)
				}

				d.runUntil("the neighbours are ready", func() bool { return d.isFullyRendered() && d.areAdjacentPagesPrefetched() })
				start := time.Now()
				d.SetPage(d.Page() + 1)
				if !d.isFullyRendered() {
					b.Fatal("the next page is not in the canvas")
				}
				if paint {
					d.window.Canvas().Capture()
				}

				turning += time.Since(start)
			}

			perTurn := turning.Seconds() * 1000 / float64(b.N)
			b.ReportMetric(perTurn, "ms/turn")
			b.ReportMetric(perTurn/50, "of-limit")
		})
	}
}
