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

	"phonghop/client/internal/feature/reader/resample"
)

// Limits for rendering from tiles.
const (
	maxTiles                 = 96 // per rendering; above this, only the visible area is rendered
	maxConcurrentTileFetches = 4  // concurrent fetches
	// Partial results are shown after firstPartialResultDelay and then every partialResultInterval.
	firstPartialResultDelay = 120 * time.Millisecond
	partialResultInterval   = 400 * time.Millisecond
)

// matches reports whether the rendered image p has the page number and the pixel size that plan specifies.
func (p renderedPage) matches(plan renderPlan) bool {
	return p.picture() != nil && p.page == plan.page && p.pageWidth == plan.pageWidth && p.pageHeight == plan.pageHeight
}

// pageWidthForTiles chooses the page width, in pixels, at which to fetch tiles. It returns the smallest available
// width that is sharp enough for plan, or the largest width if none is.
func (p *pageRenderer) pageWidthForTiles(plan renderPlan) int {
	width := TiledWidthLarge
	finest := TiledWidthLargest
	if f, ok := p.source.(HighResSource); ok {
		finest = max(f.MaxTileWidth(plan.page), TiledWidthLargest)
	}

	for !isWideEnough(plan.pageWidth, width) && width*2 <= finest {
		width *= 2
	}

	return width
}

// renderFromTiles renders plan from tiles: at once if they are cached, otherwise progressively.
func (p *pageRenderer) renderFromTiles(plan renderPlan) error {
	for {
		width := p.pageWidthForTiles(plan)
		err := p.newTileJob(plan, width).run()
		if err == nil || p.pageWidthForTiles(plan) >= width || p.isRequestSuperseded() {
			return err
		}
		// The source has lowered its maximum width; retry with coarser tiles.
	}
}

// tileJob renders one plan from tiles.
type tileJob struct {
	renderer        *pageRenderer
	plan            renderPlan
	source          tiledRowSource
	pendingRegions  []image.Rectangle // regions of the plan still to render
	dst             *image.RGBA
	dstHasContent   bool          // all parts of dst have been filled at least once
	missingTiles    []image.Point // tiles to fetch, visible ones first
	hasPlaceholders bool
}

func (p *pageRenderer) newTileJob(plan renderPlan, width int) *tileJob {
	pw, ph := p.source.PageSize(plan.page)
	j := &tileJob{renderer: p, plan: plan, source: tiledRowSource{
		w:         width,
		h:         max(round(float32(width)*ph/pw), 1),
		colorMode: p.colorMode,
		tiles:     map[image.Point]*resample.Tile{},
	}}
	if g := j.source.tilesFor(plan, plan.region); g.Dx()*g.Dy() > maxTiles && !plan.visible.Empty() {
		j.plan.region = plan.visible
	}

	j.reusePreviousRender()
	for _, part := range j.pendingRegions {
		g := j.source.tilesFor(plan, part)
		for y := g.Min.Y; y < g.Max.Y; y++ {
			for x := g.Min.X; x < g.Max.X; x++ {
				j.useOrQueueTile(image.Pt(x, y))
			}
		}
	}

	middle := plan.visible.Min.Add(plan.visible.Max).Div(2)
	far := func(at image.Point) int {
		r := j.source.tileBounds(plan, at)
		d := r.Min.Add(r.Max).Div(2).Sub(middle)
		return d.X*d.X + d.Y*d.Y
	}

	slices.SortFunc(j.missingTiles, func(a, b image.Point) int { return cmp.Compare(far(a), far(b)) })
	return j
}

// reusePreviousRender copies the pixels that the previous rendering already contains into the new image. It then
// records the regions that still need to be rendered.
func (j *tileJob) reusePreviousRender() {
	r := j.plan.region
	j.dst = image.NewRGBA(image.Rect(0, 0, r.Dx(), r.Dy()))
	last := j.renderer.lastRender

	same := image.Rectangle{}
	if last.matches(j.plan) && last.sourceWidth == j.source.w {
		same = last.region.Intersect(r)
	}

	if same.Empty() {
		j.pendingRegions = []image.Rectangle{r}
		return
	}

	ximage.Draw(j.dst, same.Sub(r.Min), last.img, same.Min.Sub(last.region.Min), ximage.Src)
	for _, part := range []image.Rectangle{
		image.Rect(r.Min.X, r.Min.Y, r.Max.X, same.Min.Y), image.Rect(r.Min.X, same.Max.Y, r.Max.X, r.Max.Y),
		image.Rect(r.Min.X, same.Min.Y, same.Min.X, same.Max.Y), image.Rect(same.Max.X, same.Min.Y, r.Max.X, same.Max.Y),
	} {
		if !part.Empty() {
			j.pendingRegions = append(j.pendingRegions, part)
		}
	}
}

func (j *tileJob) key(tileCoord image.Point) imageKey {
	return imageKey{page: j.plan.page, width: j.source.w, x: tileCoord.X, y: tileCoord.Y}
}

// useOrQueueTile takes a tile from the cache or queues it for fetching.
func (j *tileJob) useOrQueueTile(tileCoord image.Point) {
	if j.source.tiles[tileCoord] != nil || slices.Contains(j.missingTiles, tileCoord) {
		return
	}
	if t, ok := j.renderer.images.getTile(j.key(tileCoord)); ok {
		j.source.tiles[tileCoord] = t
		return
	}
	j.missingTiles = append(j.missingTiles, tileCoord)
}

func (j *tileJob) run() error {
	if err := j.fetch(); err != nil || j.renderer.isRequestSuperseded() {
		return err
	}

	for _, part := range j.pendingRegions {
		if !resample.ScaleRegion(j.source, j.plan.size(), part, j.dst, j.plan.region.Min, j.newShouldContinueFunc) {
			return nil
		}
	}

	out := j.result(j.dst)
	out.isBestQuality = !j.hasPlaceholders

	j.renderer.lastRender = renderedPage{}
	if out.isBestQuality {
		j.renderer.lastRender = out
	}

	j.renderer.onRendered(out)
	return nil
}

func (j *tileJob) result(img *image.RGBA) renderedPage {
	out := j.renderer.preview(j.plan)
	out.sourceWidth = j.source.w
	out.img = img
	return out
}

// tileResult is the result of fetching one tile.
type tileResult struct {
	tileCoord image.Point
	img       *image.RGBA
	err       error
}

// fetch fetches the missing tiles concurrently and shows partial results. It stops early if the request is superseded.
func (j *tileJob) fetch() error {
	if len(j.missingTiles) == 0 {
		return nil
	}

	ctx, cancel := context.WithCancel(j.renderer.ctx)
	defer cancel()

	if !j.renderer.beginFetch(j.plan.page, cancel) {
		return context.Canceled
	}
	defer j.renderer.endFetch()

	todo := make(chan image.Point)
	results := make(chan tileResult, len(j.missingTiles))
	var all sync.WaitGroup
	for range min(maxConcurrentTileFetches, len(j.missingTiles)) {
		all.Go(func() {
			for at := range todo {
				img, err := j.renderer.source.Tile(ctx, j.plan.page, j.source.w, at.X, at.Y)
				results <- tileResult{tileCoord: at, img: img, err: err}
			}
		})
	}

	err := j.collectResults(todo, results)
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

// collectResults dispatches fetches and collects results until all have arrived or the request is superseded.
func (j *tileJob) collectResults(todo chan<- image.Point, results <-chan tileResult) error {
	show := time.NewTimer(firstPartialResultDelay)
	defer show.Stop()

	var fresh []image.Point
	for next, missing := 0, len(j.missingTiles); missing > 0 && !j.renderer.isRequestSuperseded(); {
		var give chan<- image.Point
		var at image.Point
		if next < len(j.missingTiles) {
			give = todo
			at = j.missingTiles[next]
		}

		select {
		case give <- at:
			next++
		case a := <-results:
			missing--
			if err := j.addTile(a); err != nil {
				return err
			}
			fresh = append(fresh, a.tileCoord)
		case <-show.C:
			if len(fresh) > 0 && missing > 0 {
				j.showProgress(fresh)
				fresh = nil
			}
			show.Reset(partialResultInterval)
		}
	}

	return nil
}

func (j *tileJob) addTile(result tileResult) error {
	if result.img == nil || result.img.Bounds().Empty() {
		if result.err == nil {
			result.err = errNoImage
		}
		return fmt.Errorf("page %d at %d: %w", j.plan.page, j.source.w, result.err)
	}

	t := resample.NewTile(result.img)
	j.source.tiles[result.tileCoord] = t
	j.hasPlaceholders = j.hasPlaceholders || result.err != nil

	if result.err == nil {
		j.renderer.images.putTile(j.key(result.tileCoord), t)
	}

	return nil
}

// showProgress shows the tiles received so far and fills the gaps from the whole-page image.
func (j *tileJob) showProgress(newTiles []image.Point) {
	base, ok := j.renderer.images.get(imageKey{page: j.plan.page, width: j.renderer.bestImageWidth(j.plan)})
	if !ok {
		base, ok = j.renderer.images.get(imageKey{page: j.plan.page, width: ImageWidthSmall})
	}
	if !ok {
		return
	}

	if !j.dstHasContent {
		j.dstHasContent = true
		newTiles = slices.Collect(maps.Keys(j.source.tiles))
		for _, at := range j.missingTiles {
			if j.source.tiles[at] == nil && !j.renderTile(resample.ImageRows{Image: base}, at) {
				return
			}
		}
	}

	for _, at := range newTiles {
		if !j.renderTile(j.source, at) {
			return
		}
	}

	now := image.NewRGBA(j.dst.Rect)
	copy(now.Pix, j.dst.Pix)
	j.renderer.onRendered(j.result(now))
}

// renderTile renders the area of one tile. It returns false if another page has been requested.
func (j *tileJob) renderTile(source resample.Source, tileCoord image.Point) bool {
	for _, part := range j.pendingRegions {
		if !resample.ScaleRegion(
			source,
			j.plan.size(),
			j.source.tileBounds(j.plan, tileCoord).Intersect(part),
			j.dst,
			j.plan.region.Min,
			j.newShouldContinueFunc,
		) {
			return false
		}
	}

	return true
}

func (j *tileJob) newShouldContinueFunc() func() bool {
	return j.renderer.newShouldContinueFunc(j.plan.page)
}

// beginFetch records that page is being fetched. It returns false if another page has already been requested.
func (p *pageRenderer) beginFetch(page int, cancel context.CancelFunc) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.pendingRequest != nil && p.pendingRequest.current.page != page {
		return false
	}
	p.pageBeingFetched = page
	p.cancel = cancel
	return true
}

func (p *pageRenderer) endFetch() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pageBeingFetched = 0
	p.cancel = nil
}
