package inkview

import (
	"image"
	"slices"
	"sync"

	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/shared/domain/ink"
)

// tileSize is the side length of a tile in pixels.
const tileSize = 512

// rasterJob lists the tiles of a page to draw, at scale pixels per point.
type rasterJob struct {
	generation int // used to drop the results of outdated jobs
	scale      float64
	strokes    []ink.Stroke
	background *image.RGBA
	colorMode  pageview.ColorMode
	page       image.Rectangle // drawing is clipped to the page
	tiles      []image.Point   // columns and rows, in priority order
}

// tileResult is a drawn tile; img is nil if the tile is empty.
type tileResult struct {
	generation int
	at         image.Point
	img        *image.RGBA
	last       bool // last tile of its job
}

// rasterizer draws tiles in the background. It works only on the newest job.
type rasterizer struct {
	onTile func(tileResult)
	wake   chan struct{}
	quit   chan struct{}
	wg     sync.WaitGroup

	mu    sync.Mutex
	next  *rasterJob
	boxes map[string]ink.Box
}

func newRasterizer(done func(tileResult)) *rasterizer {
	b := &rasterizer{onTile: done, wake: make(chan struct{}, 1), quit: make(chan struct{}), boxes: map[string]ink.Box{}}
	b.wg.Go(b.run)
	return b
}

func (b *rasterizer) close() {
	close(b.quit)
	b.wg.Wait()
}

func (b *rasterizer) submit(o rasterJob) {
	b.mu.Lock()
	b.next = &o
	b.mu.Unlock()
	select {
	case b.wake <- struct{}{}:
	default:
	}
}

// strokeBounds returns a stroke's bounding box. Strokes are immutable, so it is cached.
func (b *rasterizer) strokeBounds(s ink.Stroke) ink.Box {
	b.mu.Lock()
	box, ok := b.boxes[s.ID]
	b.mu.Unlock()
	if ok {
		return box
	}
	box = boundingBox(s)
	b.mu.Lock()
	defer b.mu.Unlock()
	const limit = 40_000 // twice a full page on both layers
	if len(b.boxes) >= limit {
		clear(b.boxes)
	}
	b.boxes[s.ID] = box
	return box
}

func (b *rasterizer) run() {
	var tip brush
	for {
		select {
		case <-b.quit:
			return
		case <-b.wake:
		}
		b.mu.Lock()
		o := b.next
		b.next = nil
		b.mu.Unlock()
		if o != nil {
			b.runJob(&tip, o)
		}
	}
}

// superseded reports whether a newer job is waiting or the rasterizer is closed.
func (b *rasterizer) superseded() bool {
	select {
	case <-b.quit:
		return true
	default:
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.next != nil
}

func (b *rasterizer) runJob(tip *brush, o *rasterJob) {
	tip.colorMode = o.colorMode
	boxes := make([]image.Rectangle, len(o.strokes))
	for i, s := range o.strokes {
		if i%256 == 0 && b.superseded() {
			return
		}
		boxes[i] = pixelBounds(b.strokeBounds(s), o.scale)
	}
	for n, at := range o.tiles {
		if b.superseded() {
			return
		}
		area := tileArea(at).Intersect(o.page)
		var img *image.RGBA
		for i, s := range o.strokes {
			if !boxes[i].Overlaps(area) {
				continue
			}
			if img == nil {
				img = image.NewRGBA(area)
			}
			tip.draw(img, o.scale, s, o.background)
		}
		b.onTile(tileResult{o.generation, at, img, n == len(o.tiles)-1})
	}
}

func tileArea(at image.Point) image.Rectangle {
	return image.Rect(at.X*tileSize, at.Y*tileSize, (at.X+1)*tileSize, (at.Y+1)*tileSize)
}

// tilesOver returns the tiles that overlap area, nearest to its centre first.
func tilesOver(area image.Rectangle) []image.Point {
	if area.Empty() {
		return nil
	}
	var out []image.Point
	for y := tileIndex(area.Min.Y); y <= tileIndex(area.Max.Y-1); y++ {
		for x := tileIndex(area.Min.X); x <= tileIndex(area.Max.X-1); x++ {
			out = append(out, image.Pt(x, y))
		}
	}
	middle := area.Min.Add(area.Max).Div(2)
	far := func(p image.Point) int {
		d := p.Mul(tileSize).Add(image.Pt(tileSize/2, tileSize/2)).Sub(middle)
		return d.X*d.X + d.Y*d.Y
	}
	slices.SortStableFunc(out, func(a, b image.Point) int { return far(a) - far(b) })
	return out
}

func tileIndex(v int) int {
	if v < 0 {
		return (v - tileSize + 1) / tileSize
	}
	return v / tileSize
}
