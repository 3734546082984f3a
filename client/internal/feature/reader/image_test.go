//go:build !js

package reader

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg" // register the decoders for page images
	"image/png"
	"testing"
)

// textPageImage returns an image that resembles a grayscale text page.
func textPageImage(w, h int) *image.Paletted {
	grays := make(color.Palette, 16)
	for i := range grays {
		grays[i] = color.Gray{Y: uint8(i * 17)} //nolint:gosec // below 256
	}

	img := image.NewPaletted(image.Rect(0, 0, w, h), grays)
	for y := range h {
		for x := range w {
			img.Pix[y*img.Stride+x] = 15
			if y%48 < 16 && x > w/10 && x < w*9/10 && (x/6+y/48)%3 == 0 {
				img.Pix[y*img.Stride+x] = uint8((x + y) % 16) //nolint:gosec // below 16
			}
		}
	}

	return img
}

func encodeImage(t testing.TB, img image.Image, asJPEG bool) []byte {
	var b bytes.Buffer
	err := png.Encode(&b, img)
	if asJPEG {
		b.Reset()
		err = jpeg.Encode(&b, img, &jpeg.Options{Quality: 80})
	}

	if err != nil {
		t.Fatal(err)
	}

	return b.Bytes()
}

func TestDecodePreservesColours(t *testing.T) {
	base := textPageImage(64, 90)
	rgba := image.NewRGBA(base.Bounds())
	gray := image.NewGray(base.Bounds())
	for y := range 90 {
		for x := range 64 {
			rgba.Set(x, y, base.At(x, y))
			gray.Set(x, y, base.At(x, y))
		}
	}

	for name, img := range map[string]image.Image{"palette": base, "rgba": rgba, "gray": gray} {
		got, err := decodeImage(encodeImage(t, img, false))
		if err != nil || got.Bounds() != base.Bounds() || !bytes.Equal(got.Pix, rgba.Pix) {
			t.Errorf("%s: %v", name, err)
		}
	}

	flat := image.NewRGBA(base.Bounds())
	draw.Draw(flat, flat.Bounds(), image.NewUniform(color.RGBA{200, 100, 50, 255}), image.Point{}, draw.Src)

	got, err := decodeImage(encodeImage(t, flat, true))
	if err != nil {
		t.Fatal(err)
	}
	if c := got.RGBAAt(30, 30); max(absDiff(c.R, 200), absDiff(c.G, 100), absDiff(c.B, 50)) > 4 || c.A != 255 {
		t.Errorf("jpeg: %v", c)
	}
	if _, err := decodeImage([]byte("no picture")); err == nil {
		t.Error("an invalid image was decoded")
	}
}

func absDiff(a, b uint8) int { return max(int(a)-int(b), int(b)-int(a)) }

func TestFallbackTilesCoverPage(t *testing.T) {
	img := image.NewRGBA(image.Rect(0, 0, 160, 226))
	covered := 0
	for y := 0; ; y++ {
		any := false
		for x := 0; ; x++ {
			tile, ok := tileFromPageImage(img, 3200, x, y)
			if !ok {
				break
			}
			any = true
			covered += tile.Bounds().Dx() * tile.Bounds().Dy()
		}

		if !any {
			break
		}
	}

	if want := 3200 * 4520; covered != want {
		t.Errorf("%d pixels, want %d", covered, want)
	}
	if got := shrinkToWidth(img, 200); got != img {
		t.Error("a small image was enlarged")
	}
	if got := shrinkToWidth(img, 80).Bounds(); got.Dx() != 80 || got.Dy() != 113 {
		t.Errorf("shrunk to %v", got)
	}
}
