package pdf

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"

	"phonghop/server/internal/files/document"
)

const (
	// grayTolerance is the largest difference between a pixel's RGB channels for which the pixel is treated as gray. In
	// a scan, colour noise has a smaller difference, and a coloured seal or signature has a larger one.
	grayTolerance = 20
	// maxMidToneRatio is the fraction of mid-gray pixels above which a page counts as a photo. A photo looks bad with
	// only 16 gray levels.
	maxMidToneRatio = 0.25
	// maxBytesPerPixel is the PNG size, in bytes per pixel, above which JPEG encoding is also tried. The PNG of a text
	// page has about 0.03 bytes per pixel, and that of a noisy scan has about 0.3.
	maxBytesPerPixel = 0.08
	jpegQuality      = 80
)

// quantizedChannelValues is a lookup table that rounds an 8-bit colour channel value to one of 16 levels.
var quantizedChannelValues = func() (t [256]uint16) {
	for v := range t {
		t[v] = uint16((v*15 + 127) / 255)
	}
	return t
}()

// rgbxBitmap is an RGBX bitmap with 4 bytes per pixel.
type rgbxBitmap struct {
	pix          []byte
	stride, w, h int
}

func (p rgbxBitmap) row(y int) []byte { return p.pix[y*p.stride : y*p.stride+4*p.w] }

// encode compresses a bitmap. Text pages become a PNG with 16 grays and up to 240 colours; other pages become a JPEG.
func encode(p rgbxBitmap) (document.Image, error) {
	picture := document.Image{Width: p.w, Height: p.h}
	q := quantise(p)
	if q.page != nil {
		data, err := encodePNG(q.page)
		if err != nil {
			return picture, err
		}
		picture.ContentType = "image/png"
		picture.Data = data
		if len(data) <= int(maxBytesPerPixel*float64(p.w)*float64(p.h))+1024 {
			return picture, nil
		}
	}

	data, err := encodeJPEG(p, q.hasColor)
	if err != nil {
		return picture, err
	}

	if picture.Data == nil || len(data) < len(picture.Data) {
		picture.ContentType = "image/jpeg"
		picture.Data = data
	}

	return picture, nil
}

// quantisedBitmap is the result of quantise. page is nil if the bitmap has too many colours.
type quantisedBitmap struct {
	page     *image.Paletted
	hasColor bool // not only grays
}

// palette collects the colours of a page: 16 grays, then other colours in order of appearance.
type palette struct {
	colors       color.Palette
	indexByColor [4096]uint8 // index in colors, or 0 if not seen yet
	hasColor     bool
	isFull       bool
}

func newPalette() *palette {
	p := &palette{}
	for v := range 16 {
		p.colors = append(p.colors, color.Gray{Y: uint8(v * 17)})
	}
	return p
}

// index returns the palette index of the colour closest to (r, g, b). It sets isFull if the palette would need more
// than 256 entries.
func (p *palette) index(r, g, b uint8) uint8 {
	if max(r, g, b)-min(r, g, b) <= grayTolerance {
		return uint8(quantizedChannelValues[luma(r, g, b)])
	}

	p.hasColor = true
	key := quantizedChannelValues[r]<<8 | quantizedChannelValues[g]<<4 | quantizedChannelValues[b]
	if p.indexByColor[key] == 0 {
		if len(p.colors) == 256 {
			p.isFull = true
			return 0
		}

		p.indexByColor[key] = uint8(len(p.colors))
		p.colors = append(p.colors, color.RGBA{
			R: uint8(key>>8) * 17,
			G: uint8(key>>4&15) * 17,
			B: uint8(key&15) * 17,
			A: 255,
		})
	}

	return p.indexByColor[key]
}

// quantise maps every pixel to one of 16 grays or one of 4,096 colours. It fails if the page needs more than 256
// palette entries or has too many mid-gray pixels.
func quantise(p rgbxBitmap) quantisedBitmap {
	img := &image.Paletted{Pix: make([]byte, p.w*p.h), Stride: p.w, Rect: image.Rect(0, 0, p.w, p.h)}
	colors := newPalette()
	mid := 0
	for y := range p.h {
		row := p.row(y)
		out := img.Pix[y*p.w : (y+1)*p.w]
		var last [3]byte
		var index uint8 // black, the zero value of last
		for x := range out {
			if now := [3]byte(row[4*x:]); now != last {
				last = now
				index = colors.index(now[0], now[1], now[2])
				if colors.isFull {
					return quantisedBitmap{hasColor: true}
				}
			}

			out[x] = index
			if index >= 3 && index <= 12 {
				mid++
			}
		}
	}

	if float64(mid) > maxMidToneRatio*float64(p.w)*float64(p.h) {
		return quantisedBitmap{hasColor: colors.hasColor}
	}

	img.Palette = colors.colors
	return quantisedBitmap{page: img, hasColor: colors.hasColor}
}

func luma(r, g, b byte) byte {
	return byte((299*uint32(r) + 587*uint32(g) + 114*uint32(b) + 500) / 1000)
}

func encodePNG(img image.Image) ([]byte, error) {
	var out bytes.Buffer
	if err := png.Encode(&out, img); err != nil {
		return nil, fmt.Errorf("png: %w", err)
	}
	return out.Bytes(), nil
}

func encodeJPEG(p rgbxBitmap, colours bool) ([]byte, error) {
	var img image.Image = &image.RGBA{Pix: p.pix, Stride: p.stride, Rect: image.Rect(0, 0, p.w, p.h)}
	if !colours {
		gray := image.NewGray(image.Rect(0, 0, p.w, p.h))
		for y := range p.h {
			row := p.row(y)
			for x := range p.w {
				gray.Pix[y*p.w+x] = luma(row[4*x], row[4*x+1], row[4*x+2])
			}
		}
		img = gray
	}

	var out bytes.Buffer
	if err := jpeg.Encode(&out, img, &jpeg.Options{Quality: jpegQuality}); err != nil {
		return nil, fmt.Errorf("jpeg: %w", err)
	}

	return out.Bytes(), nil
}
