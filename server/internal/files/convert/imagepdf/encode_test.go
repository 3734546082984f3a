package imagepdf

import (
	"image"
	"image/color"
	"math/rand/v2"
	"testing"
)

// The encoded image is small, and text in it stays sharp.
func TestEncodeImage(t *testing.T) {
	textScan := image.NewGray(image.Rect(0, 0, 1654, 2339)) // A4 at 200 dpi
	noisy := image.NewRGBA(image.Rect(0, 0, 7300, 200))
	for i := range textScan.Pix {
		textScan.Pix[i] = 255 * byte(min(1, i/7%5)) //nolint:gosec // 0 or 255
	}

	random := rand.New(rand.NewPCG(1, 2)) //nolint:gosec // test data
	for i := range noisy.Pix {
		noisy.Pix[i] = byte(random.Uint32()) | 0x80
	}

	for name, c := range map[string]struct {
		image    image.Image
		source   []byte
		width    int
		maxBytes int
		dict     string
	}{
		"a scan of two colours": {
			textScan,
			nil,
			1654,
			60_000,
			"/ColorSpace [/Indexed /DeviceRGB 1 <000000ffffff>] /BitsPerComponent 1 /Filter /FlateDecode",
		},
		"a photo of many pixels": {noisy, nil, 3650, 600_000, "/ColorSpace /DeviceRGB /BitsPerComponent 8 /Filter /DCTDecode"},
		"small JPEG": {
			image.NewYCbCr(image.Rect(0, 0, 2000, 10), image.YCbCrSubsampleRatio420),
			[]byte("as it is"),
			2000,
			8,
			"/ColorSpace /DeviceRGB /BitsPerComponent 8 /Filter /DCTDecode",
		},
	} {
		p, err := encodeImage(sourceImage{image: c.image, jpegData: c.source})
		if err != nil || p.width != c.width || len(p.data) > c.maxBytes || p.extraDictEntries != c.dict {
			t.Errorf("%s: %d wide, %d bytes, %s, %v", name, p.width, len(p.data), p.extraDictEntries, err)
		}
	}
}

func TestTransparentPixelsBecomeWhite(t *testing.T) {
	clear := image.NewNRGBA(image.Rect(0, 0, 4, 4))
	clear.SetNRGBA(0, 0, color.NRGBA{A: 255})
	small := downscale(clear, 1)
	if small.At(1, 1) != (color.RGBA{255, 255, 255, 255}) || small.At(0, 0) != (color.RGBA{0, 0, 0, 255}) {
		t.Errorf("%v, %v", small.At(1, 1), small.At(0, 0))
	}
}
