package pageview

import (
	"cmp"
	"context"
	"fmt"
	"image"
	"maps"
	"slices"
	"sync"
	"time"

	ximage "golang.org/x/image/draw"

	"phonghop/client/internal/ui/kit/resample"
)

// Limits for rendering from tiles.
const (
	maxTiles       = 96 // per rendering; above this, only the visible area is rendered
	maxTileFetches = 4  // concurrent fetches
	// Partial results are shown after firstProgressDelay and then every progressInterval.
	firstProgressDelay = 120 * time.Millisecond
	progressInterval   = 400 * time.Millisecond
)

// matches reports whether p has the same page and size as plan.
func (p renderedPage) matches(plan renderPlan) bool {
	return p.img != nil && p.page == plan.page && p.w == plan.w && p.h == plan.h
}

// tileWidth returns the smallest tiled width that is sharp enough for plan, or the largest available.
func (p *pageRenderer) tileWidth(plan renderPlan) int {
	width, finest := TiledWidthLarge, TiledWidthLargest
	if f, ok := p.source.(HighResSource); ok {
		finest = max(f.MaxTileWidth(plan.page), TiledWidthLargest)
	}
	for !isWideEnough(plan.w, width) && width*2 <= finest {
		width *= 2
	}
	return width
}

// renderFromTiles renders plan from tiles: at once if they are cached, otherwise progressively.
func (p *pageRenderer) renderFromTiles(plan renderPlan) error {
	for {
		width := p.tileWidth(plan)
		err := p.newTileJob(plan, width).run()
		if err == nil || p.tileWidth(plan) >= width || p.superseded() {
			return err
		}
		// The source has lowered its maximum width; retry with coarser tiles.
	}
}

// tileJob renders one plan from tiles.
type tileJob struct {
	p               *pageRenderer
	plan            renderPlan
	source          tileRows
	parts           []image.Rectangle // regions of the plan still to render
	dst             *image.RGBA
	dstFilled       bool          // all parts of dst have been filled at least once
	missing         []image.Point // tiles to fetch, visible ones first
	hasPlaceholders bool
}

func (p *pageRenderer) newTileJob(plan renderPlan, width int) *tileJob {
	pw, ph := p.source.PageSize(plan.page)
	j := &tileJob{p: p, plan: plan, source: tileRows{w: width, h: max(round(float32(width)*ph/pw), 1), colorMode: p.colorMode, tiles: map[image.Point]*pageTile{}}}
	if g := j.source.tilesFor(plan, plan.region); g.Dx()*g.Dy() > maxTiles && !plan.visible.Empty() {
		j.plan.region = plan.visible
	}
	j.reuse()
	for _, part := range j.parts {
		g := j.source.tilesFor(plan, part)
		for y := g.Min.Y; y < g.Max.Y; y++ {
			for x := g.Min.X; x < g.Max.X; x++ {
				j.requireTile(image.Pt(x, y))
			}
		}
	}
	middle := plan.visible.Min.Add(plan.visible.Max).Div(2)
	far := func(at image.Point) int {
		r := j.source.tileBounds(plan, at)
		d := r.Min.Add(r.Max).Div(2).Sub(middle)
		return d.X*d.X + d.Y*d.Y
	}
	slices.SortFunc(j.missing, func(a, b image.Point) int { return cmp.Compare(far(a), far(b)) })
	return j
}

// reuse copies the overlap with the previous rendering and lists the remaining regions.
func (j *tileJob) reuse() {
	r := j.plan.region
	j.dst = image.NewRGBA(image.Rect(0, 0, r.Dx(), r.Dy()))
	last := j.p.last
	same := image.Rectangle{}
	if last.matches(j.plan) && last.sourceWidth == j.source.w {
		same = last.region.Intersect(r)
	}
	if same.Empty() {
		j.parts = []image.Rectangle{r}
		return
	}
	ximage.Draw(j.dst, same.Sub(r.Min), last.img, same.Min.Sub(last.region.Min), ximage.Src)
	for _, part := range []image.Rectangle{
		image.Rect(r.Min.X, r.Min.Y, r.Max.X, same.Min.Y), image.Rect(r.Min.X, same.Max.Y, r.Max.X, r.Max.Y),
		image.Rect(r.Min.X, same.Min.Y, same.Min.X, same.Max.Y), image.Rect(same.Max.X, same.Min.Y, r.Max.X, same.Max.Y),
	} {
		if !part.Empty() {
			j.parts = append(j.parts, part)
		}
	}
}

func (j *tileJob) key(at image.Point) imageKey {
	return imageKey{page: j.plan.page, width: j.source.w, x: at.X, y: at.Y}
}

// requireTile takes a tile from the cache or queues it for fetching.
func (j *tileJob) requireTile(at image.Point) {
	if j.source.tiles[at] != nil || slices.Contains(j.missing, at) {
		return
	}
	if t, ok := j.p.images.getTile(j.key(at)); ok {
		j.source.tiles[at] = t
		return
	}
	j.missing = append(j.missing, at)
}

func (j *tileJob) run() error {
	if err := j.fetch(); err != nil || j.p.superseded() {
		return err
	}
	for _, part := range j.parts {
		if !resample.Region(j.source, j.plan.size(), part, j.dst, j.plan.region.Min, j.continueFunc) {
			return nil
		}
	}
	out := j.result(j.dst)
	out.final = !j.hasPlaceholders
	j.p.last = renderedPage{}
	if out.final {
		j.p.last = out
	}
	j.p.onRendered(out)
	return nil
}

func (j *tileJob) result(img *image.RGBA) renderedPage {
	out := j.p.preview(j.plan)
	out.sourceWidth, out.img = j.source.w, img
	return out
}

// tileResult is the result of fetching one tile.
type tileResult struct {
	at  image.Point
	img *image.RGBA
	err error
}

// fetch fetches the missing tiles concurrently and shows partial results. It stops early if the request is superseded.
func (j *tileJob) fetch() error {
	if len(j.missing) == 0 {
		return nil
	}
	ctx, cancel := context.WithCancel(j.p.ctx)
	defer cancel()
	if !j.p.beginFetch(j.plan.page, cancel) {
		return context.Canceled
	}
	defer j.p.endFetch()
	todo, results := make(chan image.Point), make(chan tileResult, len(j.missing))
	var all sync.WaitGroup
	for range min(maxTileFetches, len(j.missing)) {
		all.Go(func() {
			for at := range todo {
				img, err := j.p.source.Tile(ctx, j.plan.page, j.source.w, at.X, at.Y)
				results <- tileResult{at, img, err}
			}
		})
	}
	err := j.gather(todo, results)
	if err != nil {
		cancel()
	}
	close(todo)
	all.Wait()
	close(results)
	for a := range results { // tiles that were in flight may be useful for the next request
		_ = j.addTile(a)
	}
	return err
}

// gather dispatches fetches and collects results until all have arrived or the request is superseded.
func (j *tileJob) gather(todo chan<- image.Point, results <-chan tileResult) error {
	show := time.NewTimer(firstProgressDelay)
	defer show.Stop()
	var fresh []image.Point
	for next, missing := 0, len(j.missing); missing > 0 && !j.p.superseded(); {
		var give chan<- image.Point
		var at image.Point
		if next < len(j.missing) {
			give, at = todo, j.missing[next]
		}
		select {
		case give <- at:
			next++
		case a := <-results:
			missing--
			if err := j.addTile(a); err != nil {
				return err
			}
			fresh = append(fresh, a.at)
		case <-show.C:
			if len(fresh) > 0 && missing > 0 {
				j.showProgress(fresh)
				fresh = nil
			}
			show.Reset(progressInterval)
		}
	}
	return nil
}

func (j *tileJob) addTile(a tileResult) error {
	if a.img == nil || a.img.Bounds().Empty() {
		if a.err == nil {
			a.err = errNoImage
		}
		return fmt.Errorf("page %d at %d: %w", j.plan.page, j.source.w, a.err)
	}
	t := newPageTile(a.img)
	j.source.tiles[a.at] = t
	j.hasPlaceholders = j.hasPlaceholders || a.err != nil
	if a.err == nil {
		j.p.images.putTile(j.key(a.at), t)
	}
	return nil
}

// showProgress shows the tiles received so far and fills the gaps from the whole-page image.
func (j *tileJob) showProgress(fresh []image.Point) {
	base, ok := j.p.images.get(imageKey{page: j.plan.page, width: ImageWidthLarge})
	if !ok {
		base, ok = j.p.images.get(imageKey{page: j.plan.page, width: ImageWidthSmall})
	}
	if !ok {
		return
	}
	if !j.dstFilled {
		j.dstFilled = true
		fresh = slices.Collect(maps.Keys(j.source.tiles))
		for _, at := range j.missing {
			if j.source.tiles[at] == nil && !j.renderTile(resample.ImageRows{Image: base}, at) {
				return
			}
		}
	}
	for _, at := range fresh {
		if !j.renderTile(j.source, at) {
			return
		}
	}
	now := image.NewRGBA(j.dst.Rect)
	copy(now.Pix, j.dst.Pix)
	j.p.onRendered(j.result(now))
}

// renderTile renders the area of one tile. It returns false if another page has been requested.
func (j *tileJob) renderTile(from resample.Source, at image.Point) bool {
	for _, part := range j.parts {
		if !resample.Region(from, j.plan.size(), j.source.tileBounds(j.plan, at).Intersect(part), j.dst, j.plan.region.Min, j.continueFunc) {
			return false
		}
	}
	return true
}

func (j *tileJob) continueFunc() func() bool { return j.p.continueFunc(j.plan.page) }

// beginFetch records that page is being fetched. It returns false if another page has already been requested.
func (p *pageRenderer) beginFetch(page int, cancel context.CancelFunc) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.pending != nil && p.pending.current.page != page {
		return false
	}
	p.fetchingPage, p.cancel = page, cancel
	return true
}

func (p *pageRenderer) endFetch() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fetchingPage, p.cancel = 0, nil
}
