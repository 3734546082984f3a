package inkview

import (
	"image"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/platform/jsyield"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// tileSize is the side length of a tile in pixels.
const tileSize = 512

// rasterJob lists the tiles of a page to draw and their resolution.
type rasterJob struct {
	sequenceNumber int // used to drop the results of outdated jobs
	pixelsPerPoint float64
	strokes        []ink.Stroke
	page           pageview.PagePixels
	colorMode      pageview.ColorMode
	pageBounds     image.Rectangle // drawing is clipped to the page
	tiles          []image.Point   // columns and rows, in priority order
}

// tileResult is a drawn tile; img is nil if the tile is empty.
type tileResult struct {
	jobSequenceNumber int
	tileCoord         image.Point
	img               *image.RGBA
	isLastOfJob       bool // last tile of its job
}

// rasterizer draws tiles in the background. It works only on the newest job.
type rasterizer struct {
	onTile     func(tileResult)
	wakeSignal chan struct{}
	quit       chan struct{}
	wg         sync.WaitGroup

	mu               sync.Mutex
	nextJob          *rasterJob
	boundsByStrokeID map[string]cachedBounds
}

// cachedBounds is the bounding box of a stroke.
type cachedBounds struct {
	stroke ink.Stroke
	box    ink.Box
}

func newRasterizer(onTile func(tileResult)) *rasterizer {
	b := &rasterizer{
		onTile:           onTile,
		wakeSignal:       make(chan struct{}, 1),
		quit:             make(chan struct{}),
		boundsByStrokeID: map[string]cachedBounds{},
	}
	b.wg.Go(b.run)
	return b
}

func (r *rasterizer) close() {
	close(r.quit)
	r.wg.Wait()
}

func (r *rasterizer) submit(job rasterJob) {
	r.mu.Lock()
	r.nextJob = &job
	r.mu.Unlock()
	select {
	case r.wakeSignal <- struct{}{}:
	default:
	}
}

// strokeBounds returns the bounding box of a stroke. The cache compares the whole stroke, because a stroke keeps its ID
// when it moves to a new version of the document.
func (r *rasterizer) strokeBounds(s ink.Stroke) ink.Box {
	r.mu.Lock()
	cached, ok := r.boundsByStrokeID[s.ID]
	r.mu.Unlock()

	if ok && cached.stroke == s {
		return cached.box
	}

	box := boundingBox(s)
	r.mu.Lock()
	defer r.mu.Unlock()

	const limit = 40_000 // twice a full page on both layers
	if len(r.boundsByStrokeID) >= limit {
		clear(r.boundsByStrokeID)
	}

	r.boundsByStrokeID[s.ID] = cachedBounds{s, box}
	return box
}

func (r *rasterizer) run() {
	var tip brush
	for {
		select {
		case <-r.quit:
			return
		case <-r.wakeSignal:
		}

		r.mu.Lock()
		o := r.nextJob
		r.nextJob = nil
		r.mu.Unlock()

		if o != nil {
			r.runJob(&tip, o)
		}
	}
}

// isJobSuperseded reports whether a newer job is waiting or the rasterizer is closed.
func (r *rasterizer) isJobSuperseded() bool {
	select {
	case <-r.quit:
		return true
	default:
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.nextJob != nil
}

// maxBlockingTime is how long the rasterizer may block a browser's only thread.
const maxBlockingTime = 8 * time.Millisecond

func (r *rasterizer) runJob(b *brush, job *rasterJob) {
	b.colorMode = job.colorMode
	var sliceStart time.Time // zero, because the caller has used the first time slice
	mustStop := func() bool {
		if time.Since(sliceStart) >= maxBlockingTime {
			jsyield.Yield()
			sliceStart = time.Now()
		}
		return r.isJobSuperseded()
	}

	boxes := make([]image.Rectangle, len(job.strokes))
	for i, s := range job.strokes {
		if i%16 == 0 && mustStop() {
			return
		}
		boxes[i] = pixelBounds(r.strokeBounds(s), job.pixelsPerPoint)
	}

	for n, at := range job.tiles {
		area := tileArea(at, tileSize).Intersect(job.pageBounds)
		var img, background *image.RGBA
		for i, s := range job.strokes {
			if !boxes[i].Overlaps(area) {
				continue
			}
			if mustStop() {
				return
			}
			if img == nil {
				img = image.NewRGBA(area)
			}
			if background == nil {
				background = backgroundFor(job.page, area, s)
			}

			b.draw(img, job.pixelsPerPoint, s, background)
		}

		r.onTile(tileResult{jobSequenceNumber: job.sequenceNumber, tileCoord: at, img: img, isLastOfJob: n == len(job.tiles)-1})
	}
}

func tileArea(tileCoord image.Point, size int) image.Rectangle {
	return image.Rect(tileCoord.X*size, tileCoord.Y*size, (tileCoord.X+1)*size, (tileCoord.Y+1)*size)
}

// tilesOverlapping returns the tiles of size pixels that overlap area. The tiles are sorted by their distance from the centre of area,
// closest first.
func tilesOverlapping(area image.Rectangle, size int) []image.Point {
	if area.Empty() {
		return nil
	}

	var out []image.Point
	for y := tileIndex(area.Min.Y, size); y <= tileIndex(area.Max.Y-1, size); y++ {
		for x := tileIndex(area.Min.X, size); x <= tileIndex(area.Max.X-1, size); x++ {
			out = append(out, image.Pt(x, y))
		}
	}

	middle := area.Min.Add(area.Max).Div(2)
	far := func(p image.Point) int {
		d := p.Mul(size).Add(image.Pt(size/2, size/2)).Sub(middle)
		return d.X*d.X + d.Y*d.Y
	}
	slices.SortStableFunc(out, func(a, b image.Point) int { return far(a) - far(b) })

	return out
}

func tileIndex(v, size int) int {
	if v < 0 {
		return (v - size + 1) / size
	}
	return v / size
}
