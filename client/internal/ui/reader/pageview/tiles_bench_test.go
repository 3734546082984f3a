package pageview

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/png"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2"
)

// pngTileSource is an A0 drawing with locally cached tiles, each decoded from PNG.
type pngTileSource struct {
	stripedSource
	file             []byte
	decodedTileCount atomic.Int64
}

func newPNGTileSource(b *testing.B) *pngTileSource {
	b.Helper()
	gray := make(color.Palette, 16)
	for i := range gray {
		gray[i] = color.Gray{Y: uint8(i * 17)}
	}

	tile := image.NewPaletted(image.Rect(0, 0, TileSize, TileSize), gray)
	random := rand.New(rand.NewPCG(1, 1))
	for i := range tile.Pix {
		tile.Pix[i] = 15
	}

	for range 150 { // lines and text cover about a tenth
		x := random.IntN(TileSize - 4)
		y := random.IntN(TileSize - 4)
		long := random.IntN(60)
		for n := range long {
			tile.Pix[y*TileSize+min(x+n, TileSize-1)] = uint8(random.IntN(16))
			tile.Pix[min(y+n, TileSize-1)*TileSize+x] = uint8(random.IntN(16))
		}
	}

	var out bytes.Buffer
	if err := png.Encode(&out, tile); err != nil {
		b.Fatal(err)
	}

	d := &pngTileSource{file: out.Bytes()}
	d.w, d.h = 3370, 2384
	return d
}

func (d *pngTileSource) Tile(context.Context, int, int, int, int) (*image.RGBA, error) {
	d.decodedTileCount.Add(1)
	img, err := png.Decode(bytes.NewReader(d.file))
	if err != nil {
		return nil, err
	}

	p := img.(*image.Paletted)
	out := image.NewRGBA(p.Rect)
	for i, v := range p.Pix {
		out.Pix[4*i] = v * 17
		out.Pix[4*i+1] = v * 17
		out.Pix[4*i+2] = v * 17
		out.Pix[4*i+3] = 255
	}

	return out, nil
}

// drainQueue runs the work queued for the main goroutine.
func (f *viewFixture) drainQueue() {
	for {
		select {
		case f := <-f.mainQueue:
			f()
		default:
			return
		}
	}
}

// averageFrameTime returns the average main-goroutine time per pan step.
func (f *viewFixture) averageFrameTime(steps int, dx float32, renderEvery int) time.Duration {
	var spent time.Duration
	for n := range steps {
		began := time.Now()
		f.viewport.pan(dx, dx/3)
		f.viewport.commit(n%renderEvery == 0)
		f.drainQueue()
		spent += time.Since(began)
	}

	return spent / time.Duration(steps)
}

// BenchmarkPanningADrawing pans an A0 drawing on a 1180 x 820 tablet at scale 2, at 600 % and at the zoom that needs
// the most tiles. It reports the time until locally cached tiles are sharp (target: 300 ms at 600 %), also relative to
// decoding them sequentially; the share of a frame that a pan step takes on the main goroutine while tiles load; and
// memory use relative to its limit (the tile cache plus three viewport images).
func BenchmarkPanningADrawing(b *testing.B) {
	for name, zoom := range map[string]float32{"600": maxZoom, "most-tiles": 1.06 * 12800 / 2 / 3370} {
		b.Run(name, func(b *testing.B) { panDrawing(b, zoom) })
	}
}

func panDrawing(b *testing.B, zoom float32) {
	before := heapMiB()
	d := newViewFixture(b, newPNGTileSource(b), fyne.NewSize(1180, 820))
	d.setScale(2)
	d.viewport.fitMode = FitFree
	d.viewport.zoom = zoom
	d.viewport.commit(true)
	d.runUntil("it is sharp", d.isFullyRendered)

	crisp := func(dx, dy float32) time.Duration {
		d.viewport.pan(dx, dy)
		began := time.Now()
		d.viewport.commit(true)
		d.runUntil("it is sharp", d.isFullyRendered)
		return time.Since(began)
	}

	source := d.pageArrangement.source.(*pngTileSource)
	const frame = time.Second / 60
	var coming, device, memory time.Duration

	limit := 0.0
	rests := 0
	tiles := int64(0)
	for b.Loop() {
		for range 4 {
			coming += d.averageFrameTime(40, -6, 8)
			crisp(0, 0)
			fetched := source.decodedTileCount.Load()
			device += crisp(-1180, -300)
			tiles += source.decodedTileCount.Load() - fetched
			memory += crisp(300, 100) // pan back
			rests++
			limit = max(limit, heapMiB()-before)
		}

		crisp(9000, 9000)
	}

	picture := float64(len(d.images.fullResolutionRender.img.Pix))
	b.ReportMetric(float64(device.Milliseconds())/float64(rests), "ms-crisp-from-device")
	b.ReportMetric(float64(memory.Milliseconds())/float64(rests), "ms-crisp-from-memory")
	began := time.Now()

	for range tiles {
		_, _ = source.Tile(b.Context(), 1, TiledWidthLarge, 0, 0)
	}

	b.ReportMetric(float64(device)/float64(time.Since(began)), "crisp/decoding")
	b.ReportMetric(float64(coming)/float64(rests)/float64(frame), "step/frame")
	b.ReportMetric(limit, "MB")
	b.ReportMetric(limit*(1<<20)/(float64(defaultCacheLimitBytes)+3*picture), "share-of-bound")
	d.Close()
}
