package inkview

import (
	"image"
	"maps"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// tileCache holds the finished strokes of a page as image tiles at one scale. Everything except the rasterizer runs on
// the main goroutine.
type tileCache struct {
	rasterizer              *rasterizer
	brush                   brush
	container               *fyne.Container // holds the tile images
	latestJobSequenceNumber int             // generation of the latest job
	jobRunning              bool            // the latest job is not finished
	scale                   float64         // pixels per point of the visible tiles
	nextScale               float64         // scale of the tiles being drawn
	tilesAtNextScale        map[image.Point]*tile
	tiles                   map[image.Point]*tile
	tilesOfJob              []image.Point // what the latest job draws

	strokes         []ink.Stroke
	page            pageview.PagePixels
	pendingRemovals []pendingLiveStrokeRemoval
	onChanged       func()                        // called when the visible content changes
	rotateImage     func(*image.RGBA) *image.RGBA // rotates images for display
}

// tile is one square of the page; pixels is nil if it is empty.
type tile struct {
	pixels      *image.RGBA
	canvasImage *canvas.Image
	stale       bool
}

// pendingLiveStrokeRemoval removes the temporary drawing of a stroke once the tiles of the given render job contain
// that stroke.
type pendingLiveStrokeRemoval struct {
	jobSequenceNumber int
	remove            func()
}

func newTileCache(holder *fyne.Container, onChanged func()) *tileCache {
	t := &tileCache{
		container:   holder,
		tiles:       map[image.Point]*tile{},
		onChanged:   onChanged,
		rotateImage: func(img *image.RGBA) *image.RGBA { return img },
	}
	t.rasterizer = newRasterizer(func(b tileResult) {
		mainthread.Do(func() { t.onTile(b) })
	})
	return t
}

func (t *tileCache) close() {
	t.rasterizer.close()
	t.clear()
	t.strokes = nil
}

func (t *tileCache) clear() {
	t.discardTiles()
	t.tiles = map[image.Point]*tile{}
	t.tilesAtNextScale = nil
	t.scale = 0
	t.nextScale = 0
	t.cancelJob()
	t.runPendingRemovals(t.latestJobSequenceNumber)
}

// cancelJob stops the rasterizer, and ignores the tiles that it has not delivered yet.
func (t *tileCache) cancelJob() {
	t.latestJobSequenceNumber++
	if t.jobRunning {
		t.rasterizer.submit(rasterJob{})
	}
	t.jobRunning = false
}

func (t *tileCache) discardTiles() {
	for _, tl := range t.tiles {
		tl.discard()
	}
	t.container.Objects = nil
}

// runPendingRemovals removes the temporary drawing of each finished stroke that the image tiles now contain.
func (t *tileCache) runPendingRemovals(generation int) {
	left := t.pendingRemovals[:0]
	for _, d := range t.pendingRemovals {
		if d.jobSequenceNumber <= generation {
			d.remove()
		} else {
			left = append(left, d)
		}
	}

	t.pendingRemovals = left
}

// setStrokes replaces the page's strokes and calls onDrawn once they are drawn.
func (t *tileCache) setStrokes(strokes []ink.Stroke, onDrawn func()) {
	old := t.strokes
	t.strokes = strokes
	added, touched := diffStrokes(old, strokes)
	t.applyChanges(added, touched, onDrawn)
}

// appendStrokes is like setStrokes, but adds strokes on top of the existing ones.
func (t *tileCache) appendStrokes(added []ink.Stroke, onDrawn func()) {
	t.strokes = append(t.strokes, added...)
	t.applyChanges(added, nil, onDrawn)
}

func (t *tileCache) applyChanges(added, changed []ink.Stroke, onDrawn func()) {
	if !t.jobRunning && changed == nil && t.scale > 0 && t.tilesAtNextScale == nil && t.isQuickToDraw(added) {
		for _, s := range added {
			t.drawStrokeOnTiles(s)
		}
		if len(added) > 0 {
			t.onChanged() // the refresh of a tile's first image causes no frame
		}
		onDrawn()
		return
	}

	t.invalidate(append(changed, added...))
	t.pendingRemovals = append(t.pendingRemovals, pendingLiveStrokeRemoval{t.latestJobSequenceNumber + 1, onDrawn})
}

// isQuickToDraw reports whether the strokes may be drawn on the main goroutine.
func (t *tileCache) isQuickToDraw(strokes []ink.Stroke) bool {
	const maxStrokes, maxPixels = 16, tileSize * tileSize
	pixels := 0
	for _, s := range strokes[:min(len(strokes), maxStrokes)] {
		size := pixelBounds(t.rasterizer.strokeBounds(s), t.scale).Size()
		pixels += size.X * size.Y
	}
	return len(strokes) <= maxStrokes && pixels <= maxPixels
}

// diffStrokes compares two stroke lists. If current is old with more strokes at the end, the result added contains the
// extra strokes. Otherwise the result changed contains every stroke that is in only one of the lists.
func diffStrokes(old, current []ink.Stroke) (added, changed []ink.Stroke) {
	same := 0
	for same < len(old) && same < len(current) && old[same].ID == current[same].ID && old[same].Ink == current[same].Ink {
		same++
	}

	if same == len(old) {
		return current[same:], nil
	}

	was := make(map[string]string, len(old)-same) // the points of each ID
	for _, s := range old[same:] {
		was[s.ID] = s.Ink
	}

	is := make(map[string]string, len(current)-same)
	for _, s := range current[same:] {
		is[s.ID] = s.Ink
		if was[s.ID] != s.Ink {
			changed = append(changed, s)
		}
	}

	for _, s := range old[same:] {
		if is[s.ID] != s.Ink {
			changed = append(changed, s)
		}
	}

	return nil, changed
}

// drawStrokeOnTiles draws a stroke directly onto the existing tiles.
func (t *tileCache) drawStrokeOnTiles(s ink.Stroke) {
	box := pixelBounds(t.rasterizer.strokeBounds(s), t.scale)
	for _, at := range tilesOverlapping(box, tileSize) {
		tl := t.tiles[at]
		if tl == nil {
			continue
		}
		area := tileArea(at, tileSize)
		if tl.pixels == nil {
			tl.pixels = image.NewRGBA(area)
		}
		t.brush.draw(tl.pixels, t.scale, s, backgroundFor(t.page, box.Intersect(area), s))
		tl.show(t.container, t.rotateImage)
	}
}

// invalidate marks the tiles that the strokes overlap, so that they are drawn again.
func (t *tileCache) invalidate(strokes []ink.Stroke) {
	const maxCompared = 64 // the bounds of more strokes are left to the rasterizer
	if len(strokes) == 0 {
		return
	}

	t.cancelJob()
	isTouched := func(at image.Point, scale float64) bool {
		return len(strokes) > maxCompared || slices.ContainsFunc(strokes, func(s ink.Stroke) bool {
			return pixelBounds(t.rasterizer.strokeBounds(s), scale).Overlaps(tileArea(at, tileSize))
		})
	}

	for at, tl := range t.tiles {
		tl.stale = tl.stale || isTouched(at, t.scale)
	}

	maps.DeleteFunc(t.tilesAtNextScale, func(at image.Point, _ *tile) bool { return isTouched(at, t.nextScale) })
}

// show adds the tile's image to a container, or updates it there.
func (tl *tile) show(in *fyne.Container, rotate func(*image.RGBA) *image.RGBA) {
	if tl.pixels == nil {
		tl.discard()
		return
	}

	r := tl.pixels.Rect
	whole := rotate(&image.RGBA{Pix: tl.pixels.Pix, Stride: tl.pixels.Stride, Rect: r.Sub(r.Min)})
	if tl.canvasImage == nil {
		tl.canvasImage = canvas.NewImageFromImage(whole)
		tl.canvasImage.ScaleMode = render.FastScaleMode()
		in.Objects = append(in.Objects, tl.canvasImage)
	}

	tl.canvasImage.Image = whole
	tl.canvasImage.Hidden = false
	tl.canvasImage.Refresh()
}

// place moves the image of a tile with scale pixels per point to its place on the page.
func (tl *tile) place(placement pageview.Placement, scale float64) {
	if tl.canvasImage != nil && tl.pixels != nil {
		at, size := placement.ViewRect(tl.pixels.Rect, scale)
		tl.canvasImage.Move(at)
		tl.canvasImage.Resize(size)
	}
}

// discard frees the tile's pixels and texture. Fyne would keep both for a minute.
func (tl *tile) discard() {
	tl.pixels = nil
	if tl.canvasImage != nil {
		tl.canvasImage.Image = nil
		tl.canvasImage.Hidden = true
		canvas.Refresh(tl.canvasImage)
	}
}

// onTile receives a tile from the rasterizer.
func (t *tileCache) onTile(result tileResult) {
	if result.jobSequenceNumber != t.latestJobSequenceNumber {
		return
	}

	tl := &tile{pixels: result.img}
	if t.tilesAtNextScale != nil {
		t.tilesAtNextScale[result.tileCoord] = tl
	} else {
		if old := t.tiles[result.tileCoord]; old != nil {
			tl.canvasImage = old.canvasImage
		}
		t.tiles[result.tileCoord] = tl
		tl.show(t.container, t.rotateImage)
	}

	if result.isLastOfJob {
		t.finishRasterJob()
	}
	if result.isLastOfJob || (t.tilesAtNextScale == nil && tl.canvasImage != nil) {
		t.onChanged()
	}
}

func (t *tileCache) finishRasterJob() {
	t.jobRunning = false
	if t.tilesAtNextScale != nil {
		t.discardTiles()
		t.tiles = t.tilesAtNextScale
		t.tilesAtNextScale = nil
		t.scale = t.nextScale
		for _, tl := range t.tiles {
			tl.show(t.container, t.rotateImage)
		}
	}

	t.runPendingRemovals(t.latestJobSequenceNumber)
}

// requestTiles requests the missing tiles of the visible area at scale pixels per point.
func (t *tileCache) requestTiles(scale float64, pageBounds, visible image.Rectangle) {
	if t.scale == 0 && t.tilesAtNextScale == nil {
		t.scale, t.nextScale = scale, scale // there are no old tiles to keep showing, so show each new one as it arrives
	} else if scale != t.scale && scale != t.nextScale {
		t.tilesAtNextScale = map[image.Point]*tile{}
		t.nextScale = scale
		t.cancelJob()
	} else if scale == t.scale && t.tilesAtNextScale != nil {
		t.tilesAtNextScale = nil
		t.nextScale = scale // back to the previous scale
		t.cancelJob()
	}

	have := t.tiles
	if t.tilesAtNextScale != nil {
		have = t.tilesAtNextScale
	}

	inView := tilesOverlapping(visible.Intersect(pageBounds), tileSize)
	t.evictOffscreenTiles(inView)

	var missing []image.Point
	for _, at := range inView {
		if tl := have[at]; tl == nil || tl.stale {
			missing = append(missing, at)
		}
	}

	if len(missing) == 0 {
		if t.tilesAtNextScale != nil {
			t.finishRasterJob()
		}
		if !t.jobRunning {
			t.runPendingRemovals(t.latestJobSequenceNumber + 1)
		}
		return
	}

	if t.jobRunning && !slices.ContainsFunc(missing, func(at image.Point) bool { return !slices.Contains(t.tilesOfJob, at) }) {
		return
	}

	t.latestJobSequenceNumber++
	t.jobRunning = true
	t.tilesOfJob = missing

	t.rasterizer.submit(rasterJob{
		sequenceNumber: t.latestJobSequenceNumber,
		pixelsPerPoint: scale,
		strokes:        t.strokes,
		page:           t.page,
		colorMode:      t.brush.colorMode,
		pageBounds:     pageBounds,
		tiles:          missing,
	})
}

// maxOffscreenTiles is how many tiles outside the view are cached, at 1 MB each.
const maxOffscreenTiles = 24

// evictOffscreenTiles drops the tiles farthest from the view until at most maxOffscreenTiles remain outside it. A
// large page at high zoom has hundreds of tiles.
func (t *tileCache) evictOffscreenTiles(inView []image.Point) {
	if t.tilesAtNextScale != nil || len(inView) == 0 || len(t.tiles) <= maxOffscreenTiles+len(inView) {
		return
	}

	middle := inView[0] // the central tile is listed first
	far := func(p image.Point) int {
		d := p.Sub(middle)
		return d.X*d.X + d.Y*d.Y
	}

	var out []image.Point
	for at := range t.tiles {
		if !slices.Contains(inView, at) {
			out = append(out, at)
		}
	}

	slices.SortFunc(out, func(a, b image.Point) int { return far(b) - far(a) })
	for _, at := range out[:max(len(out)-maxOffscreenTiles, 0)] {
		if p := t.tiles[at].canvasImage; p != nil {
			t.container.Objects = slices.DeleteFunc(t.container.Objects, func(o fyne.CanvasObject) bool {
				return o == fyne.CanvasObject(p)
			})
		}
		t.tiles[at].discard()
		delete(t.tiles, at)
	}
}

// setPage sets the rendered page and invalidates the tiles with highlighter strokes.
func (t *tileCache) setPage(page pageview.PagePixels) {
	if page == t.page {
		return
	}
	t.page = page
	if page != (pageview.PagePixels{}) {
		t.invalidate(slices.DeleteFunc(slices.Clone(t.strokes), func(s ink.Stroke) bool { return !s.Tool.UsesMultiplyBlend() }))
	}
}
