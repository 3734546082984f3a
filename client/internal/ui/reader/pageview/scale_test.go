package pageview

import (
	"bytes"
	"image"
	"image/color"
	"runtime"
	"sync/atomic"
	"testing"

	ximage "golang.org/x/image/draw"
	"pgregory.net/rapid"

	"phonghop/client/internal/feature/reader/resample"
)

// noiseImage returns a pseudo-random page in black, white and some colour.
func noiseImage(w, h int) *image.RGBA {
	img := image.NewRGBA(image.Rect(0, 0, w, h))
	seed := uint32(7)
	for y := range h {
		for x := range w {
			seed = seed*1664525 + 1013904223
			c := color.RGBA{255, 255, 255, 255}
			switch {
			case y%37 < 9: // white rows, as between lines of text
			case seed>>28 < 4:
				c = color.RGBA{A: 255}
			case seed>>28 == 5:
				c = color.RGBA{200, 30, 40, 255}
			}
			img.SetRGBA(x, y, c)
		}
	}

	return img
}

func splitIntoTiles(img *image.RGBA) tiledRowSource {
	s := tiledRowSource{w: img.Rect.Dx(), h: img.Rect.Dy(), tiles: map[image.Point]*resample.Tile{}}
	for y := 0; y < s.h; y += TileSize {
		for x := 0; x < s.w; x += TileSize {
			r := image.Rect(x, y, x+TileSize, y+TileSize).Intersect(img.Rect)
			cut := image.NewRGBA(image.Rect(0, 0, r.Dx(), r.Dy()))
			ximage.Draw(cut, cut.Rect, img, r.Min, ximage.Src)
			s.tiles[image.Pt(x/TileSize, y/TileSize)] = resample.NewTile(cut)
		}
	}

	return s
}

// At any size, rendering from tiles gives the same pixels as rendering from one image. A region needs only the tiles
// listed for it. The result also looks the same as the output of a filter that does not round intermediate values.
func TestTiledRenderMatchesWholeRender(t *testing.T) {
	page := noiseImage(700, 620)
	tiles := splitIntoTiles(page)
	rapid.Check(t, func(t *rapid.T) {
		plan := renderPlan{page: 1, pageWidth: rapid.IntRange(330, 900).Draw(t, "w")}
		plan.pageHeight = max(plan.pageWidth*620/700, 1)
		plan.region = image.Rect(0, 0, plan.pageWidth, plan.pageHeight)
		whole := image.NewRGBA(plan.region)
		resample.ScaleRegion(resample.ImageRows{Image: page}, plan.size(), plan.region, whole, image.Point{}, neverCancel)
		x := rapid.IntRange(0, plan.pageWidth-1).Draw(t, "x")
		y := rapid.IntRange(0, plan.pageHeight-1).Draw(t, "y")

		part := image.Rect(
			x,
			y,
			rapid.IntRange(x+1, plan.pageWidth).Draw(t, "right"),
			rapid.IntRange(y+1, plan.pageHeight).Draw(t, "bottom"),
		)

		need := tiledRowSource{w: tiles.w, h: tiles.h, tiles: map[image.Point]*resample.Tile{}}
		g := need.tilesFor(plan, part)
		for at, tile := range tiles.tiles {
			if at.In(g) {
				need.tiles[at] = tile
			}
		}

		got := image.NewRGBA(image.Rect(0, 0, part.Dx(), part.Dy()))
		resample.ScaleRegion(need, plan.size(), part, got, part.Min, neverCancel)
		for y := range part.Dy() {
			at := whole.PixOffset(part.Min.X, part.Min.Y+y)
			if !bytes.Equal(got.Pix[y*got.Stride:][:4*part.Dx()], whole.Pix[at:][:4*part.Dx()]) {
				t.Fatalf("%v of %dx%d differs in row %d", part, plan.pageWidth, plan.pageHeight, y)
			}
		}
	})

	for _, w := range []int{400, 700, 1100} {
		plan := renderPlan{pageWidth: w, pageHeight: w * 620 / 700}
		plan.region = image.Rect(0, 0, plan.pageWidth, plan.pageHeight)
		got := image.NewRGBA(plan.region)
		want := image.NewRGBA(plan.region)
		resample.ScaleRegion(tiles, plan.size(), plan.region, got, image.Point{}, neverCancel)
		ximage.CatmullRom.Scale(want, want.Rect, page, page.Rect, ximage.Src, nil)

		sum := 0
		for i := range got.Pix {
			d := max(int(got.Pix[i])-int(want.Pix[i]), int(want.Pix[i])-int(got.Pix[i]))
			sum += d
			if d > 60 { // the results may differ, because one scaler clamps the overshoot twice
				t.Fatalf("%d wide: %d, want %d, at byte %d", w, got.Pix[i], want.Pix[i], i)
			}
		}

		if mean := float64(sum) / float64(len(got.Pix)); mean > 1.5 {
			t.Errorf("%d wide: other by %.2f on average", w, mean)
		}
	}
}

func TestTilesTakeLittleMemory(t *testing.T) {
	white := image.NewRGBA(image.Rect(0, 0, TileSize, TileSize))
	ximage.Draw(white, white.Rect, image.White, image.Point{}, ximage.Src)
	writing := image.NewRGBA(white.Rect)
	copy(writing.Pix, white.Pix)
	writing.SetRGBA(9, 8, color.RGBA{17, 17, 17, 255})
	stamp := image.NewRGBA(white.Rect)
	copy(stamp.Pix, white.Pix)
	stamp.SetRGBA(9, 8, color.RGBA{200, 17, 17, 255})

	for _, c := range []struct {
		img  *image.RGBA
		most int
	}{{white, 100}, {writing, len(white.Pix)/4 + 100}, {stamp, len(white.Pix)}} {
		tile := resample.NewTile(c.img)
		if tile.SizeBytes() > c.most {
			t.Errorf("%d bytes, at most %d", tile.SizeBytes(), c.most)
		}

		row := make([]uint32, 20)
		tile.Row(8, 0, row)
		for x, c2 := range row {
			got := color.RGBA{byte(c2), byte(c2 >> 8), byte(c2 >> 16), byte(c2 >> 24)}
			if want := c.img.RGBAAt(x, 8); got != want {
				t.Errorf("at %d: %x, want %v", x, c2, want)
			}
		}
	}
}

func neverCancel() func() bool { return func() bool { return true } }

func TestRenderRegionStopsWhenCancelled(t *testing.T) {
	src := image.NewRGBA(image.Rect(0, 0, 40, 400))
	plan := renderPlan{page: 1, pageWidth: 40, pageHeight: 400, region: image.Rect(0, 0, 40, 400)}
	var asked atomic.Int32

	some := func() func() bool { return func() bool { return asked.Add(1) < 10 } }
	if resample.ScaleRegion(resample.ImageRows{Image: src}, plan.size(), plan.region, image.NewRGBA(plan.region), image.Point{}, some) {
		t.Error("it went on to the end")
	}
	if n := int(asked.Load()); n > 10+runtime.GOMAXPROCS(0) {
		t.Errorf("it asked %d times", n)
	}

	asked.Store(-1000)
	if !resample.ScaleRegion(resample.ImageRows{Image: src}, plan.size(), plan.region, image.NewRGBA(plan.region), image.Point{}, some) {
		t.Error("it ended without being told")
	}
	if n := asked.Load() + 1000; n != 400 {
		t.Errorf("it asked after %d of 400 lines", n)
	}
}

// BenchmarkWholePage compares native scaling on a page turn with x/image/draw.
func BenchmarkWholePage(b *testing.B) {
	src := noiseImage(1600, 2263)
	plan := renderPlan{page: 1, pageWidth: 1100, pageHeight: 1556, region: image.Rect(0, 0, 1100, 1556)}
	var library float64

	b.Run("library", func(b *testing.B) {
		for b.Loop() {
			ximage.CatmullRom.Scale(image.NewRGBA(plan.region), plan.region, src, src.Rect, ximage.Src, nil)
		}
		library = float64(b.Elapsed()) / float64(b.N)
	})

	b.Run("ours", func(b *testing.B) {
		for b.Loop() {
			scaleRegion(src, plan, neverCancel)
		}
		b.ReportMetric(float64(b.Elapsed())/float64(b.N)/library, "x-library")
	})
}
