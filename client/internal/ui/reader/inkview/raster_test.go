package inkview

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"phonghop/shared/domain/ink"
)

func newTestStroke(t testing.TB, tool ink.Tool, colour, width int, points ...ink.Point) ink.Stroke {
	t.Helper()
	packed, err := ink.Pack(points, false)
	if err != nil {
		t.Fatal(err)
	}
	return ink.Stroke{ID: randomID(), Page: 1, Version: 1, Tool: tool, Colour: colour, Width: width, Ink: packed}
}

var randomIDSource = rand.New(rand.NewPCG(1, 1))

func randomID() string {
	b := make([]byte, 12)
	for i := range b {
		b[i] = byte('a' + randomIDSource.IntN(26))
	}
	return string(b)
}

func newPoint(x, y float64) ink.Point { return ink.Point{X: x, Y: y} }

// handwritingStroke returns a stroke that resembles handwriting.
func handwritingStroke(t testing.TB, r *rand.Rand, x, y float64) ink.Stroke {
	t.Helper()
	var points []ink.Point
	for i := range 30 {
		u := float64(i)
		points = append(points, ink.Point{X: x + u*1.4 + 2*math.Sin(u), Y: y + 6*math.Sin(u*0.9) + r.Float64(), Millis: i * 12})
	}
	return newTestStroke(t, ink.Pen, r.IntN(ink.ColourCount), r.IntN(ink.WidthCount), ink.Simplify(points, ink.SimplifyTolerance)...)
}

func TestTilesMatchFullRendering(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 3))
	var strokes []ink.Stroke
	for range 40 {
		strokes = append(strokes, handwritingStroke(t, r, 20+400*r.Float64(), 20+400*r.Float64()))
	}

	note := newTestStroke(t, ink.Note, 1, 1, newPoint(34, 54), newPoint(300, 98))
	note.Text = "Đề nghị thẩm định lại số liệu"
	strokes = append(strokes, newTestStroke(t, ink.Highlighter, 0, 1, newPoint(30, 100), newPoint(300, 104)), note)
	const scale = 2.3

	whole := image.NewRGBA(image.Rect(0, 0, 1100, 1100))
	background := pageImage(whole.Rect)
	var tip brush
	for _, s := range strokes {
		tip.draw(whole, scale, s, background)
	}

	for _, at := range tilesOverlapping(whole.Rect, tileSize) {
		part := image.NewRGBA(tileArea(at, tileSize).Intersect(whole.Rect))
		for _, s := range strokes {
			if pixelBounds(boundingBox(s), scale).Overlaps(part.Rect) {
				tip.draw(part, scale, s, background)
			}
		}

		for y := part.Rect.Min.Y; y < part.Rect.Max.Y; y++ {
			for x := part.Rect.Min.X; x < part.Rect.Max.X; x++ {
				if a, b := blendedPixelAt(background, part, x, y), blendedPixelAt(background, whole, x, y); colorDistance(a, b) > 3 {
					t.Fatalf("pixel %d,%d: %v in the part, %v in the whole", x, y, a, b)
				}
			}
		}
	}
}

func colorDistance(a, b color.RGBA) int {
	d := func(x, y uint8) int { return max(int(x)-int(y), int(y)-int(x)) }
	return max(d(a.R, b.R), d(a.G, b.G), d(a.B, b.B), d(a.A, b.A))
}

// blendedPixelAt returns a pixel of img composited over the page.
func blendedPixelAt(background, img *image.RGBA, x, y int) color.RGBA {
	a, p := img.RGBAAt(x, y), background.RGBAAt(x, y)
	rest := 255 - int(a.A)
	mixed := func(v, below uint8) uint8 { return uint8(int(v) + int(below)*rest/255) }
	return color.RGBA{mixed(a.R, p.R), mixed(a.G, p.G), mixed(a.B, p.B), 255}
}

func pageImage(r image.Rectangle) *image.RGBA {
	img := image.NewRGBA(r)
	draw.Draw(img, r, image.White, image.Point{}, draw.Src)
	draw.Draw(img, image.Rect(100, 220, 400, 240), image.NewUniform(color.Gray{40}), image.Point{}, draw.Src)
	return img
}

// The area covered by small strokes grows with the square of the zoom.
func TestInkCoverageScalesWithZoom(t *testing.T) {
	letter := newTestStroke(
		t,
		ink.Pen,
		2,
		0,
		newPoint(100, 100),
		newPoint(103, 97),
		newPoint(105, 100),
		newPoint(103, 103),
		newPoint(100, 101),
	)

	dot := newTestStroke(t, ink.Pen, 2, 1, newPoint(120, 100))
	for name, s := range map[string]ink.Stroke{"a letter of 2 mm": letter, "a dot": dot} {
		var first float64
		for _, scale := range []float64{1, 1.5, 2.4, 4, 8} {
			img := image.NewRGBA(image.Rect(0, 0, 1200, 1200))
			new(brush).draw(img, scale, s, nil)

			sum := 0.0
			for i := 3; i < len(img.Pix); i += 4 {
				sum += float64(img.Pix[i]) / 255
			}

			area := sum / scale / scale
			if first == 0 {
				first = area
			}
			if area < first*0.9 || area > first*1.1 {
				t.Errorf("%s covers %.2f square points at %v, %.2f at 1", name, area, scale, first)
			}
		}
	}
}

// Under a highlighter, white pixels take its colour and black pixels stay black.
func TestHighlighterColorsWhitePixelsAndKeepsBlackOnes(t *testing.T) {
	s := newTestStroke(t, ink.Highlighter, 0, 2, newPoint(50, 115), newPoint(180, 115))
	img := image.NewRGBA(image.Rect(0, 0, 420, 300))
	background := pageImage(img.Rect)
	new(brush).draw(img, 2, s, background)
	if got, c := img.RGBAAt(200, 215), s.RGB(); got.A != 255 || colorDistance(got, color.RGBA{c.R, c.G, c.B, 255}) > 1 {
		t.Errorf("on white: %v", got)
	}
	if got := img.RGBAAt(200, 230); got.R > 41 || got.G > 41 || got.B > 41 {
		t.Errorf("on text: %v", got)
	}
	if got := img.RGBAAt(10, 10); got.A != 0 {
		t.Errorf("beside it: %v", got)
	}

	veiled := image.NewRGBA(img.Rect)
	new(brush).draw(veiled, 2, s, nil)
	if got := veiled.RGBAAt(200, 215); got.A == 0 || got.A > 140 {
		t.Errorf("where the page is not known: %v", got)
	}
}

func TestInvalidStrokesAreNotDrawn(t *testing.T) {
	img := image.NewRGBA(image.Rect(0, 0, 100, 100))
	var tip brush
	far := newTestStroke(t, ink.Line, 1, 1, newPoint(90_000, 90_000), newPoint(99_000, 99_000))
	for _, s := range []ink.Stroke{
		{Tool: ink.Pen, Ink: "###"},
		{Tool: "chainsaw", Ink: far.Ink},
		{Tool: ink.Note, Ink: "?", Text: "x"},
		far,
	} {
		tip.draw(img, 2, s, nil)
	}

	for i, v := range img.Pix {
		if v != 0 {
			t.Fatalf("byte %d is %d", i, v)
		}
	}
}

// BenchmarkOpenPageWith10000Strokes draws a page with 10,000 strokes. The metric "first-ms" is the time in milliseconds
// until the first image tile is ready.
func BenchmarkOpenPageWith10000Strokes(b *testing.B) {
	var first time.Duration
	strokes := randomStrokes(b, 10_000)
	const scale = 1.6
	page := image.Rect(0, 0, 952, 1347)
	for b.Loop() {
		done := make(chan struct{})
		begun := time.Now()
		n := 0

		bk := newRasterizer(func(got tileResult) {
			n++
			if n == 1 {
				first += time.Since(begun)
			}
			if got.isLastOfJob {
				close(done)
			}
		})

		bk.submit(rasterJob{
			sequenceNumber: 1,
			pixelsPerPoint: scale,
			strokes:        strokes,
			pageBounds:     page,
			tiles:          tilesOverlapping(page, tileSize),
		})

		<-done
		bk.close()
	}

	b.ReportMetric(float64(first.Milliseconds())/float64(b.N), "first-ms")
}

func randomStrokes(t testing.TB, n int) []ink.Stroke {
	r := rand.New(rand.NewPCG(9, 9))
	out := make([]ink.Stroke, n)
	for i := range out {
		out[i] = handwritingStroke(t, r, 500*r.Float64(), 800*r.Float64())
	}
	return out
}
