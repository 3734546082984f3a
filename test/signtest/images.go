package signtest

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"math"
)

// SignatureImage returns a blue scribble as a PNG file with a palette and a transparent background.
func SignatureImage() []byte {
	picture := image.NewPaletted(image.Rect(0, 0, 400, 300), color.Palette{color.Transparent, color.NRGBA{R: 20, G: 50, B: 180, A: 255}})
	for at := 0.0; at < 1; at += 0.0002 {
		x := 70 + 240*at + 35*math.Cos(at*38)
		y := 150 + (85-70*at)*math.Sin(at*38)
		for i := range 16 {
			picture.SetColorIndex(int(x)+i%4, int(y)+i/4, 1)
		}
	}

	var out bytes.Buffer
	_ = png.Encode(&out, picture) // a Buffer never fails
	return out.Bytes()
}

// SealImage returns red rings on off-white paper as a JPEG file, like the scan of a seal.
func SealImage() []byte {
	const side = 400
	picture := image.NewRGBA(image.Rect(0, 0, side, side))
	for i := range side * side {
		x := float64(i%side - side/2)
		y := float64(i/side - side/2)
		r := math.Hypot(x, y)
		c := color.RGBA{R: 244, G: 242, B: 235, A: 255}
		if (r > 172 && r < 180) || (r > 112 && r < 116) || (r > 130 && r < 158 && math.Sin(math.Atan2(y, x)*30) > 0.5) || r < 30 {
			c = color.RGBA{R: 215, G: 25, B: 30, A: 255}
		}
		picture.SetRGBA(i%side, i/side, c)
	}

	var out bytes.Buffer
	_ = jpeg.Encode(&out, picture, nil) // a Buffer never fails
	return out.Bytes()
}
