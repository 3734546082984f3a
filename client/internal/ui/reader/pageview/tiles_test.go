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

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"pgregory.net/rapid"

	"phonghop/shared/protocol"
)

// stripedSource is a Source whose tiles have one-pixel stripes, so that tests can detect scaling.
type stripedSource struct {
	w, h           float32
	maxTileWidth   atomic.Int32                          // maximum tiled width; 0 means protocol.MaxTileWidth
	tilesAvailable atomic.Bool                           // if false, placeholders are returned
	beforeTile     func(context.Context, imageKey) error // blocks a tile until it returns

	mu            sync.Mutex
	requestCounts map[imageKey]int
}

func newStripedSource(w, h float32) *stripedSource {
	l := &stripedSource{w: w, h: h, requestCounts: map[imageKey]int{}}
	l.tilesAvailable.Store(true)
	return l
}

func (s *stripedSource) Pages() int                           { return 1 }
func (s *stripedSource) PageSize(int) (width, height float32) { return s.w, s.h }
func (s *stripedSource) height(width int) int                 { return max(round(float32(width)*s.h/s.w), 1) }
func (s *stripedSource) PageImage(_ context.Context, _, width int) (*image.RGBA, error) {
	return image.NewRGBA(image.Rect(0, 0, width, s.height(width))), nil
}

func (s *stripedSource) MaxTileWidth(int) int {
	finest := protocol.MaxTileWidth(float64(s.w), float64(s.h))
	if known := int(s.maxTileWidth.Load()); known > 0 && known < finest && s.hasRefusedTile() {
		return known
	}
	return finest
}

// hasRefusedTile reports whether the source has refused a tile because its resolution was too high. A client learns
// the limit only from such a refusal.
func (s *stripedSource) hasRefusedTile() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for k := range s.requestCounts {
		if k.width > int(s.maxTileWidth.Load()) {
			return true
		}
	}
	return false
}

var errTileUnavailable = errors.New("not now")

func (s *stripedSource) Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	if s.beforeTile != nil {
		if err := s.beforeTile(ctx, imageKey{page, width, x, y}); err != nil {
			return nil, err
		}
	}

	s.mu.Lock()
	s.requestCounts[imageKey{page, width, x, y}]++
	s.mu.Unlock()
	if known := int(s.maxTileWidth.Load()); known > 0 && width > known {
		return nil, errors.New("too fine")
	}

	r := image.Rect(x*TileSize, y*TileSize, (x+1)*TileSize, (y+1)*TileSize).Intersect(image.Rect(0, 0, width, s.height(width)))
	img := image.NewRGBA(image.Rect(0, 0, r.Dx(), r.Dy()))
	if !s.tilesAvailable.Load() {
		return img, errTileUnavailable
	}

	for y := range r.Dy() {
		for x := range r.Dx() {
			img.SetRGBA(x, y, stripeColor(r.Min.X+x, r.Min.Y+y))
		}
	}

	return img, nil
}

// stripeColor returns black for every second column and for some rows.
func stripeColor(x, y int) color.RGBA {
	v := uint8(255)
	if x%2 == 0 || y%64 == 5 {
		v = 0
	}
	return color.RGBA{v, v, v, 255}
}

// maxRequestsForAnyTile returns the highest request count of any tile.
func (s *stripedSource) maxRequestsForAnyTile() (count int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, n := range s.requestCounts {
		count = max(count, n)
	}
	return count
}

func (f *viewFixture) setScale(scale float32) {
	if c, ok := f.window.Canvas().(test.WindowlessCanvas); ok {
		c.SetScale(scale)
	}
	f.Refresh()
}

// The resolution of the chosen tiles must be at most 5 % below the screen's, unless no finer tiles exist. It must never
// be higher than needed. This holds for any page size, view size, pixel density and zoom up to 600 %.
func TestTileResolutionMatchesScreen(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		side := rapid.Float32Range(28, 14400)
		l := &stripedSource{w: side.Draw(t, "w"), h: side.Draw(t, "h")}
		g := pageGeometry{
			viewWidth:  rapid.Float32Range(200, 2600).Draw(t, "vw"),
			viewHeight: rapid.Float32Range(200, 1600).Draw(t, "vh"),
			pageWidth:  l.w,
			pageHeight: l.h,
			fitMode:    FitFree,
			zoom:       maxZoom * rapid.Float32Range(0, 1).Draw(t, "zoom"),
		}

		g.clampZoomAndOffset()
		density := rapid.Float32Range(1, 3).Draw(t, "density")
		plan := g.newRenderPlan(1, density)
		p := &pageRenderer{source: l}
		if plan.pageWidth <= ImageWidthLarge {
			return // whole-page images are used instead of tiles
		}

		got := p.pageWidthForTiles(plan)
		finest := l.MaxTileWidth(1)
		if float64(got) < float64(plan.pageWidth)/1.05-1 && got < finest {
			t.Fatalf("tiles of %d for %d pixels; there are some of %d", got, plan.pageWidth, finest)
		}
		if got > TiledWidthLarge && isWideEnough(plan.pageWidth, got/2) {
			t.Fatalf("tiles of %d for %d pixels", got, plan.pageWidth)
		}

		if float64(plan.pageWidth)/float64(l.w) <= protocol.TileDensity &&
			finest < protocol.TileWidthFinest &&
			got < plan.pageWidth*100/106 &&
			float64(finest*2)*float64(l.h)/float64(l.w) <= protocol.MaxTiledSidePixels {
			t.Fatalf("a page of %v x %v has tiles up to %d and is %d wide", l.w, l.h, finest, plan.pageWidth)
		}
	})
}

// At 600 % on a high-density screen, one tile pixel is one screen pixel. After panning, the area that stays visible is
// not fetched or rendered again, and there is no seam between it and the new area.
func TestLargeDrawingStaysSharpWhilePanning(t *testing.T) {
	const w, h = 800, 600 // 12,800 pixels wide at 600 % zoom and scale 2, which matches the finer tiles exactly
	l := newStripedSource(w, h)
	d := newViewFixture(t, l, fyne.NewSize(400, 300))
	d.setScale(2)
	d.SetMargin(0)
	d.viewport.fitMode = FitFree
	d.viewport.zoom = maxZoom
	d.viewport.offsetX = 1000
	d.viewport.offsetY = 900
	d.viewport.commit(true)
	d.runUntil("it is sharp", d.isFullyRendered)

	check := func() {
		t.Helper()
		s := d.images.fullResolutionRender
		if s.sourceWidth != protocol.TileWidthFine || s.pageWidth != protocol.TileWidthFine {
			t.Fatalf("%d pixels made of tiles of %d", s.pageWidth, s.sourceWidth)
		}

		for y := range s.region.Dy() {
			for x := range s.region.Dx() {
				if got, want := s.img.RGBAAt(x, y), stripeColor(s.region.Min.X+x, s.region.Min.Y+y); got != want {
					t.Fatalf("at %d,%d of %v: %v, want %v", x, y, s.region, got, want)
				}
			}
		}
	}

	check()
	for range 6 {
		d.viewport.pan(-140, 90)
		d.viewport.commit(true)
		d.runUntil("it is sharp again", d.isFullyRendered)
		check()
	}

	if limit := l.maxRequestsForAnyTile(); limit > 1 {
		t.Errorf("a tile was fetched %d times", limit)
	}
}

// If the server refuses finer tiles, the page is rendered from coarser ones without an error.
func TestUsesLowerResolutionTilesIfFinerOnesAreRefused(t *testing.T) {
	l := newStripedSource(800, 600)
	l.maxTileWidth.Store(TiledWidthLargest)
	d := newViewFixture(t, l, fyne.NewSize(400, 300))
	d.setScale(2)
	d.OnLoadFailed = func(_ int, err error) { t.Errorf("failed: %v", err) }
	d.viewport.fitMode = FitFree
	d.viewport.zoom = maxZoom
	d.viewport.offsetX = 1000
	d.viewport.offsetY = 900
	d.viewport.commit(true)
	d.runUntil("it is as sharp as it can be", d.isFullyRendered)
	if got := d.images.fullResolutionRender.sourceWidth; got != TiledWidthLargest {
		t.Errorf("painted from %d", got)
	}
}

// A placeholder is shown and then replaced once the real tile is available.
func TestPlaceholderTilesAreNotCached(t *testing.T) {
	l := newStripedSource(800, 600)
	l.tilesAvailable.Store(false)
	d := newViewFixture(t, l, fyne.NewSize(400, 300))
	d.setScale(2)
	d.viewport.fitMode = FitFree
	d.viewport.zoom = maxZoom
	d.viewport.offsetX = 1000
	d.viewport.offsetY = 900
	d.viewport.commit(true)
	d.runUntil("something stands in", func() bool { return d.images.fullResolutionRender.sourceWidth == protocol.TileWidthFine })
	if d.images.fullResolutionRender.isBestQuality || d.loadErr != nil {
		t.Errorf("taken for the best; failure %v", d.loadErr)
	}

	l.tilesAvailable.Store(true)
	d.viewport.pan(1, 1)
	d.viewport.commit(true)
	d.runUntil("the tiles are there", d.isFullyRendered)
	if s := d.images.fullResolutionRender; s.img.RGBAAt(0, 0) != stripeColor(s.region.Min.X, s.region.Min.Y) {
		t.Error("not the page's own pixels")
	}
}

// Slow tiles are shown as they arrive, and the central ones are requested first.
func TestTilesAreShownProgressively(t *testing.T) {
	l := newStripedSource(800, 600)
	d := newViewFixture(t, l, fyne.NewSize(400, 300))
	d.setScale(2)
	d.viewport.fitMode = FitFree
	d.viewport.zoom = maxZoom
	d.viewport.offsetX = 1000
	d.viewport.offsetY = 900
	seen := d.viewport.newRenderPlan(1, d.scale()).visible
	middle := seen.Min.Add(seen.Max).Div(2)
	first := imageKey{page: 1, width: protocol.TileWidthFine, x: middle.X / TileSize, y: middle.Y / TileSize}
	rest := make(chan struct{})
	asked := make(chan imageKey, maxTiles)

	l.beforeTile = func(ctx context.Context, tile imageKey) error {
		asked <- tile
		if tile == first {
			return nil
		}
		select {
		case <-rest:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	d.viewport.commit(true)
	d.runUntil("a part is shown", func() bool {
		s := d.images.fullResolutionRender
		return s.img != nil && s.sourceWidth == protocol.TileWidthFine
	})

	s := d.images.fullResolutionRender
	if s.isBestQuality {
		t.Error("taken for all")
	}

	at := middle.Sub(s.region.Min)
	if got, want := s.img.RGBAAt(at.X, at.Y), stripeColor(middle.X, middle.Y); got != want {
		t.Errorf("in the middle %v, want %v", got, want)
	}

	early := []imageKey{<-asked, <-asked, <-asked, <-asked}
	if len(early) != maxConcurrentTileFetches || !slices.Contains(early, first) {
		t.Errorf("%v is not among %v", first, early)
	}

	close(rest)
	d.runUntil("all is there", d.isFullyRendered)
}
