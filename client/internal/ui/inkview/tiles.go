package inkview

import (
	"image"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/shared/domain/ink"
)

// tileCache holds the finished strokes of a page as image tiles at one scale. Everything except the rasterizer runs on
// the main goroutine.
type tileCache struct {
	rasterizer *rasterizer
	brush      brush
	holder     *fyne.Container // holds the tile images
	generation int             // of the latest job
	busy       bool            // the latest job is not finished
	scale      float64         // pixels per point of the visible tiles
	nextScale  float64         // scale of the tiles being drawn
	nextTiles  map[image.Point]*tile
	all        map[image.Point]*tile
	timer      *time.Timer

	strokes    []ink.Stroke
	background *image.RGBA
	pending    []pendingRemoval
	onChanged  func()                        // called when the visible content changes
	rotate     func(*image.RGBA) *image.RGBA // rotates images for display
}

// tile is one square of the page; pixels is nil if it is empty.
type tile struct {
	pixels  *image.RGBA
	picture *canvas.Image
	stale   bool
}

// pendingRemoval removes a live stroke once the tiles of the given generation contain it.
type pendingRemoval struct {
	generation int
	remove     func()
}

func newTileCache(holder *fyne.Container, changed func()) *tileCache {
	t := &tileCache{holder: holder, all: map[image.Point]*tile{}, onChanged: changed, rotate: func(img *image.RGBA) *image.RGBA { return img }}
	t.rasterizer = newRasterizer(func(b tileResult) { mainthread.Do(func() { t.onTile(b) }) })
	return t
}

func (t *tileCache) close() {
	if t.timer != nil {
		t.timer.Stop()
	}
	t.rasterizer.close()
	t.clear()
	t.strokes = nil
}

// clear drops all tiles.
func (t *tileCache) clear() {
	t.all, t.nextTiles, t.scale, t.nextScale = map[image.Point]*tile{}, nil, 0, 0
	t.holder.Objects = nil
	t.generation++
	t.busy = false
	t.flushPending(t.generation)
}

// flushPending removes the live strokes that the tiles now contain.
func (t *tileCache) flushPending(number int) {
	left := t.pending[:0]
	for _, d := range t.pending {
		if d.generation <= number {
			d.remove()
		} else {
			left = append(left, d)
		}
	}
	t.pending = left
}

// setStrokes replaces the page's strokes and calls after once they are drawn.
func (t *tileCache) setStrokes(strokes []ink.Stroke, after func()) {
	old := t.strokes
	t.strokes = strokes
	added, touched := diffStrokes(old, strokes)
	t.applyChanges(added, touched, after)
}

// appendStrokes is like setStrokes, but adds strokes on top of the existing ones.
func (t *tileCache) appendStrokes(added []ink.Stroke, after func()) {
	t.strokes = append(t.strokes, added...)
	t.applyChanges(added, nil, after)
}

func (t *tileCache) applyChanges(added, touched []ink.Stroke, after func()) {
	if !t.busy && touched == nil && t.scale > 0 && len(added) <= 64 {
		for _, s := range added {
			t.drawOnTop(s)
		}
		after()
		return
	}
	for _, s := range append(touched, added...) {
		t.invalidate(s)
	}
	t.pending = append(t.pending, pendingRemoval{t.generation + 1, after})
}

// diffStrokes returns the strokes appended on top or, if anything else changed, all strokes added or removed.
func diffStrokes(old, fresh []ink.Stroke) (added, touched []ink.Stroke) {
	same := 0
	for same < len(old) && same < len(fresh) && old[same].ID == fresh[same].ID {
		same++
	}
	if same == len(old) {
		return fresh[same:], nil
	}
	was := make(map[string]bool, len(old)-same)
	for _, s := range old[same:] {
		was[s.ID] = true
	}
	is := make(map[string]bool, len(fresh)-same)
	for _, s := range fresh[same:] {
		is[s.ID] = true
		if !was[s.ID] {
			touched = append(touched, s)
		}
	}
	for _, s := range old[same:] {
		if !is[s.ID] {
			touched = append(touched, s)
		}
	}
	return nil, touched
}

// drawOnTop draws a stroke directly onto the existing tiles.
func (t *tileCache) drawOnTop(s ink.Stroke) {
	box := pixelBounds(t.rasterizer.strokeBounds(s), t.scale)
	for _, at := range tilesOver(box) {
		tl := t.all[at]
		if tl == nil {
			continue
		}
		area := tileArea(at)
		if tl.pixels == nil {
			tl.pixels = image.NewRGBA(area)
		}
		t.brush.draw(tl.pixels, t.scale, s, t.background)
		t.showTile(tl)
	}
}

// invalidate marks the tiles under an added or removed stroke for redrawing.
func (t *tileCache) invalidate(s ink.Stroke) {
	box := t.rasterizer.strokeBounds(s)
	for at, tl := range t.all {
		if pixelBounds(box, t.scale).Overlaps(tileArea(at)) {
			tl.stale = true
		}
	}
	for at := range t.nextTiles {
		if pixelBounds(box, t.nextScale).Overlaps(tileArea(at)) {
			delete(t.nextTiles, at)
		}
	}
}

func (t *tileCache) showTile(tl *tile) {
	if tl.pixels == nil {
		if tl.picture != nil {
			tl.picture.Hide()
		}
		return
	}
	r := tl.pixels.Rect
	whole := t.rotate(&image.RGBA{Pix: tl.pixels.Pix, Stride: tl.pixels.Stride, Rect: r.Sub(r.Min)})
	if tl.picture == nil {
		tl.picture = canvas.NewImageFromImage(whole)
		tl.picture.ScaleMode = fastScaleMode()
		t.holder.Objects = append(t.holder.Objects, tl.picture)
	}
	tl.picture.Image, tl.picture.Hidden = whole, false
	tl.picture.Refresh()
}

// fastScaleMode returns a scale mode in which the GPU stretches images, where the driver supports it.
func fastScaleMode() canvas.ImageScale {
	if d := fyne.CurrentDevice(); d.IsMobile() || d.IsBrowser() {
		return canvas.ImageScalePixels
	}
	return canvas.ImageScaleFastest
}

// onTile receives a tile from the rasterizer.
func (t *tileCache) onTile(b tileResult) {
	if b.generation != t.generation {
		return
	}
	tl := &tile{pixels: b.img}
	if t.nextTiles != nil {
		t.nextTiles[b.at] = tl
	} else {
		if old := t.all[b.at]; old != nil {
			tl.picture = old.picture
		}
		t.all[b.at] = tl
		t.showTile(tl)
	}
	if b.last {
		t.finish()
	}
	t.onChanged()
}

func (t *tileCache) finish() {
	t.busy = false
	if t.nextTiles != nil {
		t.holder.Objects = nil
		t.all, t.nextTiles, t.scale = t.nextTiles, nil, t.nextScale
		for _, tl := range t.all {
			t.showTile(tl)
		}
	}
	t.flushPending(t.generation)
}

// request requests the missing tiles of the visible area at scale pixels per point.
func (t *tileCache) request(scale float64, page, seen image.Rectangle) {
	if t.scale == 0 && t.nextTiles == nil {
		t.scale, t.nextScale = scale, scale // there are no old tiles to keep showing, so show each new one as it arrives
	} else if scale != t.scale && scale != t.nextScale {
		t.nextTiles, t.nextScale = map[image.Point]*tile{}, scale
	} else if scale == t.scale && t.nextTiles != nil {
		t.nextTiles = nil // back to the previous scale
	}
	have := t.all
	if t.nextTiles != nil {
		have = t.nextTiles
	}
	inView := tilesOver(seen.Intersect(page))
	t.evict(inView)
	var missing []image.Point
	for _, at := range inView {
		if tl := have[at]; tl == nil || tl.stale {
			missing = append(missing, at)
		}
	}
	if len(missing) == 0 {
		if t.nextTiles != nil {
			t.finish()
		}
		if !t.busy {
			t.flushPending(t.generation + 1)
		}
		return
	}
	t.generation++
	t.busy = true
	t.rasterizer.submit(rasterJob{generation: t.generation, scale: scale, strokes: t.strokes, background: t.background, colorMode: t.brush.colorMode, page: page, tiles: missing})
}

// maxOffscreenTiles is how many tiles outside the view are cached, at 1 MB each.
const maxOffscreenTiles = 48

// evict drops the tiles farthest from the view beyond maxOffscreenTiles. A large page at high zoom has hundreds.
func (t *tileCache) evict(inView []image.Point) {
	if t.nextTiles != nil || len(inView) == 0 || len(t.all) <= maxOffscreenTiles+len(inView) {
		return
	}
	middle := inView[0] // the central tile is listed first
	far := func(p image.Point) int {
		d := p.Sub(middle)
		return d.X*d.X + d.Y*d.Y
	}
	var out []image.Point
	for at := range t.all {
		if !slices.Contains(inView, at) {
			out = append(out, at)
		}
	}
	slices.SortFunc(out, func(a, b image.Point) int { return far(b) - far(a) })
	for _, at := range out[:max(len(out)-maxOffscreenTiles, 0)] {
		if p := t.all[at].picture; p != nil {
			t.holder.Objects = slices.DeleteFunc(t.holder.Objects, func(o fyne.CanvasObject) bool { return o == fyne.CanvasObject(p) })
		}
		delete(t.all, at)
	}
}

// sameImage reports whether two images share the same pixel buffer and bounds.
func sameImage(a, b *image.RGBA) bool {
	if a == nil || b == nil {
		return a == b
	}
	return &a.Pix[0] == &b.Pix[0] && a.Rect == b.Rect
}

// setBackground sets the page image and invalidates the tiles with highlighter strokes.
func (t *tileCache) setBackground(background *image.RGBA) {
	if sameImage(t.background, background) {
		return
	}
	t.background = background
	if background == nil {
		return
	}
	for _, s := range t.strokes {
		if s.Tool.Multiplied() {
			t.invalidate(s)
		}
	}
}
