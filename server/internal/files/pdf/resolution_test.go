package pdf

import (
	"fmt"
	"image"
	"image/color"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
)

// A0 landscape, in points.
const a0Width, a0Height = 3370.0, 2384.0

// surveyDrawingPDF creates a cadastral drawing with numbered parcels, 1.8 mm text and 0.13 mm lines.
func surveyDrawingPDF(t testing.TB, width, height float64, parcels int) string {
	t.Helper()
	random := rand.New(rand.NewPCG(7, 7))
	var out strings.Builder
	out.WriteString("0.37 w 0 0 0 RG\n")

	for n := range parcels {
		x := random.Float64() * (width - 30)
		y := random.Float64() * (height - 20)
		fmt.Fprintf(&out, "%.2f %.2f m ", x, y)
		for range 7 {
			fmt.Fprintf(&out, "%.2f %.2f l ", x+random.Float64()*30, y+random.Float64()*20)
		}
		out.WriteString("s\n")
		fmt.Fprintf(&out, "BT /F 5 Tf %.2f %.2f Td (%d/%d) Tj ET\n", x+4, y+6, n, random.IntN(900))
	}

	return onePageFile(t, fmt.Sprintf("/MediaBox[0 0 %g %g]", width, height), out.String())
}

// The test page is a narrow strip as wide as an A0 sheet. It is small enough to be rendered as one image, which the
// test compares with the tiles.
func TestHighResolutionTilesMatchWholePage(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	file := surveyDrawingPDF(t, a0Width, 60, 400)
	for _, width := range []int{12_800, 25_600} {
		picture, whole := drawPage(t, p, file, 1, width)
		if picture.Width != width {
			t.Fatalf("full page width = %d", picture.Width)
		}

		last := (width - 1) / document.TileSize * document.TileSize
		for _, x := range []int{0, 2 * document.TileSize, width / 2 / document.TileSize * document.TileSize, last} {
			tile := document.Rect{X: x, W: min(document.TileSize, width-x), H: min(document.TileSize, picture.Height)}
			part, err := p.Draw(testContext(t), file, 1, width, tile)
			if err != nil {
				t.Fatal(err)
			}
			if limit, share := compareTileWithPage(decode(t, part), whole, tile); limit > 17 || share > 0.01 {
				t.Errorf("at %d, tile %+v differs by up to %d in %.2f %% of its pixels", width, tile, limit, 100*share)
			}
		}
	}
}

// compareTileWithPage compares a tile with the matching area of the whole page. It returns the largest pixel difference
// (0 to 255) and the fraction of pixels that differ. pdfium rounds positions to 1/256 px from the bitmap's corner, so a
// pixel at the edge of a shape can differ by one gray level.
func compareTileWithPage(part, whole image.Image, tile document.Rect) (maxDiff int, diffRatio float64) {
	other := 0
	for y := range tile.H {
		for x := range tile.W {
			a := color.GrayModel.Convert(part.At(x, y)).(color.Gray).Y
			b := color.GrayModel.Convert(whole.At(tile.X+x, tile.Y+y)).(color.Gray).Y
			if a != b {
				other++
				maxDiff = max(maxDiff, int(a)-int(b), int(b)-int(a))
			}
		}
	}

	return maxDiff, float64(other) / float64(tile.W*tile.H)
}

// scannedPagePDF creates a page of width x height points with an image of the given pixel width, plus extra content.
func scannedPagePDF(t testing.TB, width, height float64, pixels int, extra string) string {
	t.Helper()
	rows := int(float64(pixels) * height / width)
	picture := stream(fmt.Sprintf("/Type/XObject/Subtype/Image/Width %d/Height %d/ColorSpace/DeviceGray/BitsPerComponent 1", pixels, rows),
		strings.Repeat("\xaa", (pixels+7)/8*rows))
	content := fmt.Sprintf("q %g 0 0 %g 0 0 cm /I Do Q %s", width, height, extra)

	return writeTempFile(t, "scan.pdf", buildPDF(
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		fmt.Sprintf("<</Type/Page/Parent 2 0 R/Contents 4 0 R/MediaBox[0 0 %g %g]/Resources<</Font<</F 5 0 R>>/XObject<</I 6 0 R>>>>>>",
			width, height),
		stream("", content),
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>",
		picture,
	))
}

// A scanned page is rendered at no more than twice the resolution of its image. This limit does not apply if the page
// also has visible text or lines.
func TestScanResolutionLimit(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	const words = "BT %s /F 12 Tf 20 20 Td (words) Tj ET"
	for _, c := range []struct {
		name   string
		pixels int
		beside string
		finest int
	}{
		{"200 to the inch", 1654, "", 6_400},
		{"with words for the search", 1654, fmt.Sprintf(words, "3 Tr"), 6_400},
		{"fine", 6_500, "", 12_800},
		{"with a word", 1654, fmt.Sprintf(words, ""), 25_600},
		{"with a line", 1654, "0 0 m 100 100 l S", 25_600},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := scannedPagePDF(t, 595, 100, c.pixels, c.beside)
			for _, width := range document.TileWidths {
				_, err := p.Draw(testContext(t), file, 1, width, document.Rect{X: 512, W: 512, H: 512})
				if width <= c.finest && err != nil {
					t.Errorf("%d: %v", width, err)
				}
				if width > c.finest {
					wantCode(t, err, document.CodeBadRequest)
				}
			}
		})
	}
}

// BenchmarkDrawingTile renders tiles of a dense A0 drawing at several zoom levels. It reports each time as a ratio to
// the time for the lowest zoom level.
func BenchmarkDrawingTile(b *testing.B) {
	p := newPool(b, func(c *Config) { c.Workers = 1 })
	file := surveyDrawingPDF(b, a0Width, a0Height, 20_000)
	per := func(width, tiles int) time.Duration {
		w, h := document.PixelSize(document.Size{W: a0Width, H: a0Height}, width)
		began := time.Now()
		for n := range tiles {
			x, y := w*(n%5+1)/7, h*(n%3+1)/5
			_, err := p.Draw(b.Context(), file, 1, width, document.Rect{X: x, Y: y, W: document.TileSize, H: document.TileSize})
			if err != nil {
				b.Fatal(err)
			}
		}
		return time.Since(began) / time.Duration(tiles)
	}

	per(3_200, 1) // loads the page
	for b.Loop() {
		coarse := per(3_200, 5)
		b.ReportMetric(float64(per(12_800, 15))/float64(coarse), "12800/3200")
		b.ReportMetric(float64(per(25_600, 15))/float64(coarse), "25600/3200")
		b.ReportMetric(float64(coarse.Microseconds())/1000, "ms-3200")
	}
}
