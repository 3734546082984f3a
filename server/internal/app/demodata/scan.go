package demodata

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"io"
	"math"
	"math/rand/v2"
	"time"

	"codeberg.org/go-pdf/fpdf"
	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"phonghop/shared/typeset"
)

const (
	scanDPI          = 200
	scanWidthPixels  = 1654 // A4 at 200 dpi
	scanHeightPixels = 2339
	scanJPEGQuality  = 68
)

// writeScannedLetterPDF writes a letter as scanned images: slightly rotated, on off-white paper, with noise.
func writeScannedLetterPDF(w io.Writer) error {
	opt := documentOptions("Công văn số 317/UBND-KTHTĐT của UBND phường Vọng Hải (bản chụp)", date2026(time.November, 17))
	opt.Unnumbered = true
	d := typeset.New(opt)
	pages, err := renderLetterPages()
	if err != nil {
		return fmt.Errorf("scan: %w", err)
	}
	r := newRandom(200)
	// Make each page a few pixels wider than the previous one. The PDF writer sorts images by width, and equal widths
	// would make the order unstable.
	for i, page := range pages {
		if i > 0 {
			d.NewPage()
		}
		degrees := []float64{0.7, -0.9, 0.45}[i%3]
		shot := simulateScan(page, degrees, scanWidthPixels+2*i, r)
		var jpg bytes.Buffer
		if err := jpeg.Encode(&jpg, shot, &jpeg.Options{Quality: scanJPEGQuality}); err != nil {
			return fmt.Errorf("scan page %d: %w", i+1, err)
		}
		name := "page" + formatTwoDigits(i+1)
		o := fpdf.ImageOptions{ImageType: "JPG"}
		d.Canvas().RegisterImageOptionsReader(name, o, &jpg)
		d.Canvas().ImageOptions(name, 0, 0, typeset.A4.Width, typeset.A4.Height, false, o, 0, "")
	}
	return d.Write(w)
}

// simulateScan rotates a clean page and adds paper tone, uneven light and sensor noise.
func simulateScan(page *image.Gray, degrees float64, width int, rng *rand.Rand) *image.Gray {
	out := image.NewGray(image.Rect(0, 0, width, scanHeightPixels))
	draw.Draw(out, out.Bounds(), image.NewUniform(color.Gray{Y: 238}), image.Point{}, draw.Src)
	sin, cos := math.Sincos(degrees * math.Pi / 180)
	cx, cy := float64(scanWidthPixels)/2, float64(scanHeightPixels)/2
	m := f64.Aff3{cos, -sin, cx - cos*cx + sin*cy + 3, sin, cos, cy - sin*cx - cos*cy - 2}
	draw.BiLinear.Transform(out, m, page, page.Bounds(), draw.Src, nil)
	for y := range scanHeightPixels {
		row := out.Pix[y*out.Stride : y*out.Stride+width]
		for x := range row {
			shade := 7 * float64(x) / float64(width) // the lamp is weaker on the right
			v := float64(row[x])*0.93 + 12 - shade + float64(rng.Uint32()&7) - 3.5
			row[x] = uint8(min(max(v, 0), 255))
		}
	}
	for range 90 { // specks of dust
		x, y := 4+rng.IntN(width-8), 4+rng.IntN(scanHeightPixels-8)
		tone := color.Gray{Y: uint8(70 + rng.IntN(110))}
		for range 1 + rng.IntN(5) {
			out.SetGray(x+rng.IntN(3), y+rng.IntN(3), tone)
		}
	}
	return out
}
