// Package watermark draws a viewer's name and the time into page images, and builds a PDF from such images. The mark
// is part of the pixels, so there is no layer or object that a PDF editor could delete. [Mark] is the main type.
package watermark

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"math"
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
)

// Mark is what is drawn on a page.
type Mark struct {
	Viewer string
	At     time.Time
	// SecretNumber is the number in the register of state secrets. Unless it is empty, it is drawn next to the red grade
	// mark "MẬT".
	SecretNumber string
}

// Label returns the text that is repeated across the page.
func (m Mark) Label() string {
	return m.Viewer + " · " + datefmt.Stamp(m.At.In(workday.VietnamTimeZone))
}

// ink is a colour with the share, from 0 to 1, by which it replaces the page's colour.
type ink struct {
	color   color.RGBA
	opacity float64
}

// The label is mid-gray, so that it shows on dark slides too. Black text under it keeps a contrast ratio above 11:1.
var (
	labelInk = ink{color.RGBA{R: 128, G: 128, B: 128, A: 255}, 0.27}
	gradeInk = ink{color.RGBA{R: 221, A: 255}, 1}
)

const jpegQuality = 85

// Apply returns a copy of a PNG or JPEG image with the mark, and its media type. The image is the part of a page that
// starts at origin, and page is the size of the whole page in the same pixels. A zero page means that the image is the
// whole page. The mark has the same place at every resolution, so tiles fit together.
func (m Mark) Apply(data []byte, page, origin image.Point) (out []byte, contentType string, err error) {
	img, format, err := m.decodeAndDraw(data, page, origin)
	if err != nil {
		return nil, "", err
	}

	var encoded bytes.Buffer
	if format == "png" {
		err = (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&encoded, img) // it is encoded once per viewer
	} else {
		err = jpeg.Encode(&encoded, img, &jpeg.Options{Quality: jpegQuality})
	}

	return encoded.Bytes(), "image/" + format, err
}

// decodeAndDraw returns an *image.Paletted or an *image.RGBA.
func (m Mark) decodeAndDraw(data []byte, page, origin image.Point) (img image.Image, format string, err error) {
	if img, format, err = image.Decode(bytes.NewReader(data)); err != nil {
		return nil, "", fmt.Errorf("decode the page image: %w", err)
	}

	if _, ok := img.(*image.Paletted); !ok {
		rgba := image.NewRGBA(img.Bounds())
		draw.Draw(rgba, rgba.Rect, img, img.Bounds().Min, draw.Src)
		img = rgba
	}

	if page == (image.Point{}) {
		page = img.Bounds().Size()
	}

	region := img.Bounds().Add(origin)
	label, err := labelMask(m.Label(), page, region)
	if err != nil {
		return nil, "", err
	}

	blend(img, label, labelInk)
	if m.SecretNumber != "" {
		grade, err := gradeMask(m.SecretNumber, page, region)
		if err != nil {
			return nil, "", err
		}
		blend(img, grade, gradeInk)
	}

	return img, format, nil
}

// coverageLevels is the number of steps in which the edges of letters are smoothed. Few steps need few palette entries.
const coverageLevels = 4

func (k ink) over(c color.RGBA, level uint8) color.RGBA {
	share := k.opacity * float64(level) / (coverageLevels - 1)
	mix := func(page, ink uint8) uint8 { return uint8(math.Round(float64(page)*(1-share) + float64(ink)*share)) }
	return color.RGBA{R: mix(c.R, k.color.R), G: mix(c.G, k.color.G), B: mix(c.B, k.color.B), A: 255}
}

// blend paints the ink through a mask whose top left corner is that of img.
func blend(img image.Image, mask *image.Alpha, k ink) {
	var paint func(x, y int, level uint8)
	switch img := img.(type) {
	case *image.RGBA:
		paint = func(x, y int, level uint8) { img.SetRGBA(x, y, k.over(img.RGBAAt(x, y), level)) }
	case *image.Paletted:
		var blended [256][coverageLevels]int // the new palette index plus 1, or 0 if not computed yet
		paint = func(x, y int, level uint8) {
			pixel := &img.Pix[img.PixOffset(x, y)]
			if blended[*pixel][level] == 0 {
				blended[*pixel][level] = 1 + paletteIndex(img, k.over(color.RGBAModel.Convert(img.Palette[*pixel]).(color.RGBA), level))
			}
			*pixel = uint8(blended[*pixel][level] - 1) //nolint:gosec // a palette index
		}
	}

	for y := range mask.Rect.Dy() {
		for x, coverage := range mask.Pix[y*mask.Stride:][:mask.Rect.Dx()] {
			if level := coverage / (256 / coverageLevels); level > 0 {
				paint(x, y, level)
			}
		}
	}
}

// paletteIndex returns the index of the nearest colour. It first adds c if none is near and the palette has room.
func paletteIndex(img *image.Paletted, c color.RGBA) int {
	const tolerance = 9 // about half the distance between the 16 grays of a rendered page
	index := img.Palette.Index(c)
	near := color.RGBAModel.Convert(img.Palette[index]).(color.RGBA)

	distance := func(a, b uint8) uint8 { return max(a, b) - min(a, b) }
	if max(distance(c.R, near.R), distance(c.G, near.G), distance(c.B, near.B)) <= tolerance || len(img.Palette) == 256 {
		return index
	}

	img.Palette = append(img.Palette, c)
	return len(img.Palette) - 1
}
