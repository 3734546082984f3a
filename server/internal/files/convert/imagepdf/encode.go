package imagepdf

import (
	"bytes"
	"compress/zlib"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
)

const (
	// minLongSidePixels is the minimum length, in pixels, of an image's longer side after downscaling. It corresponds
	// to 300 dpi on an A4 page.
	minLongSidePixels = 3_600
	// maxUnchangedJPEGBytes is the size above which a JPEG is encoded again.
	maxUnchangedJPEGBytes = 2_500_000
	jpegQuality           = 82
)

// pdfImage is the data of a PDF image object.
type pdfImage struct {
	width, height    int
	extraDictEntries string // extra dictionary entries
	data             []byte
}

// encodeImage compresses an image while keeping it readable: losslessly for text and drawings with few colours, as
// JPEG for photos.
func encodeImage(s sourceImage) (pdfImage, error) {
	size := s.image.Bounds().Size()
	factor := max(1, max(size.X, size.Y)/minLongSidePixels)

	passthrough := factor == 1 && s.jpegData != nil && hasPortableColors(s.image)
	if passthrough && len(s.jpegData) <= maxUnchangedJPEGBytes {
		return jpegImage(s.image, s.jpegData), nil
	}

	scaled := downscale(s.image, factor)
	if s.jpegData == nil {
		if p, ok := encodeIndexed(scaled); ok {
			return p, nil
		}
	}

	var out bytes.Buffer
	if err := jpeg.Encode(&out, scaled, &jpeg.Options{Quality: jpegQuality}); err != nil {
		return pdfImage{}, err
	}
	if passthrough && out.Len() >= len(s.jpegData) {
		return jpegImage(s.image, s.jpegData), nil
	}

	return jpegImage(scaled, out.Bytes()), nil
}

// encodeRenderedPage compresses an opaque page image quickly, without scaling it or analysing its colours.
func encodeRenderedPage(img image.Image) (pdfImage, error) {
	var out bytes.Buffer
	p, ok := img.(*image.Paletted)
	if !ok || p.Stride != p.Rect.Dx() {
		err := jpeg.Encode(&out, img, &jpeg.Options{Quality: jpegQuality})
		return jpegImage(img, out.Bytes()), err
	}

	var colors []byte
	for _, c := range p.Palette {
		rgb := color.RGBAModel.Convert(c).(color.RGBA)
		colors = append(colors, rgb.R, rgb.G, rgb.B)
	}

	z, _ := zlib.NewWriterLevel(&out, zlib.BestSpeed) // the level is valid
	_, err := z.Write(p.Pix)
	err = errors.Join(err, z.Close())
	dict := fmt.Sprintf("/ColorSpace [/Indexed /DeviceRGB %d <%x>] /BitsPerComponent 8 /Filter /FlateDecode", len(p.Palette)-1, colors)

	return pdfImage{width: p.Rect.Dx(), height: p.Rect.Dy(), extraDictEntries: dict, data: out.Bytes()}, err
}

// hasPortableColors reports whether a JPEG with the colour model of i shows the same colours in every PDF viewer.
func hasPortableColors(i image.Image) bool {
	switch i.(type) {
	case *image.YCbCr, *image.Gray:
		return true
	}
	return false
}

func jpegImage(i image.Image, data []byte) pdfImage {
	colors := "/DeviceRGB"
	if _, gray := i.(*image.Gray); gray {
		colors = "/DeviceGray"
	}
	size := i.Bounds().Size()
	return pdfImage{
		width:            size.X,
		height:           size.Y,
		extraDictEntries: "/ColorSpace " + colors + " /BitsPerComponent 8 /Filter /DCTDecode",
		data:             data,
	}
}

// downscale averages blocks of factor x factor pixels, on a white background.
func downscale(from image.Image, factor int) image.Image {
	b := from.Bounds()
	width := b.Dx() / factor
	height := b.Dy() / factor
	if _, gray := from.(*image.Gray); gray && factor == 1 {
		return from
	}

	out := image.NewRGBA(image.Rect(0, 0, width, height))
	rows := image.NewRGBA(image.Rect(0, 0, width*factor, factor))
	for y := range height {
		draw.Draw(rows, rows.Rect, image.White, image.Point{}, draw.Src)
		draw.Draw(rows, rows.Rect, from, b.Min.Add(image.Pt(0, y*factor)), draw.Over)
		to := out.Pix[y*out.Stride:]
		if factor == 1 {
			copy(to, rows.Pix)
			continue
		}
		for x := range width {
			averageBlock(to[4*x:4*x+4], rows, x*factor, factor)
		}
	}

	return out
}

func averageBlock(to []byte, rows *image.RGBA, from, factor int) {
	var sum [4]int
	for y := range factor {
		line := rows.Pix[y*rows.Stride+4*from:][:4*factor]
		for i, v := range line {
			sum[i&3] += int(v)
		}
	}

	for i := range sum {
		to[i] = byte(sum[i] / (factor * factor)) //nolint:gosec // a mean of bytes
	}
}

// encodeIndexed encodes an image losslessly with a palette, if the result is small enough. Two-colour scans use one
// bit per pixel.
func encodeIndexed(i image.Image) (pdfImage, bool) {
	indexes, colors, ok := buildPalette(i)
	if !ok {
		return pdfImage{}, false
	}

	size := i.Bounds().Size()
	bits := 8
	if len(colors) <= 6 {
		bits = 1
		indexes = packBits(indexes, size.X)
	}

	var out bytes.Buffer
	z := zlib.NewWriter(&out)

	_, err := z.Write(indexes)
	if err != nil || z.Close() != nil || out.Len() > size.X*size.Y/8+1_000 {
		return pdfImage{}, false
	}

	dict := fmt.Sprintf("/ColorSpace [/Indexed /DeviceRGB %d <%x>] /BitsPerComponent %d /Filter /FlateDecode",
		len(colors)/3-1, colors, bits)
	return pdfImage{width: size.X, height: size.Y, extraDictEntries: dict, data: out.Bytes()}, true
}

// buildPalette returns the palette index of each pixel and the RGB palette. ok is false for more than 256 colours.
func buildPalette(i image.Image) (indexes, colors []byte, ok bool) {
	size := i.Bounds().Size()
	indexes = make([]byte, 0, size.X*size.Y)
	indexOf := map[[3]byte]byte{}
	last := [3]byte{}
	index := byte(0)

	addPixel := func(c [3]byte) bool {
		if c != last || len(indexOf) == 0 {
			n, known := indexOf[c]
			if !known {
				if len(indexOf) == 256 {
					return false
				}
				n = byte(len(indexOf)) //nolint:gosec // below 256
				indexOf[c] = n
				colors = append(colors, c[:]...)
			}

			last = c
			index = n
		}

		indexes = append(indexes, index)
		return true
	}

	for y := range size.Y {
		for x := range size.X {
			var c [3]byte
			switch i := i.(type) {
			case *image.RGBA:
				copy(c[:], i.Pix[y*i.Stride+4*x:])
			case *image.Gray:
				v := i.Pix[y*i.Stride+x]
				c = [3]byte{v, v, v}
			default:
				rgba, _ := color.RGBAModel.Convert(i.At(x, y)).(color.RGBA)
				c = [3]byte{rgba.R, rgba.G, rgba.B}
			}

			if !addPixel(c) {
				return nil, nil, false
			}
		}
	}

	return indexes, colors, true
}

// packBits packs eight pixels per byte. Each row starts on a new byte.
func packBits(indexes []byte, width int) []byte {
	out := make([]byte, 0, len(indexes)/8+1)
	for ; len(indexes) > 0; indexes = indexes[width:] {
		for x := 0; x < width; x += 8 {
			var b byte
			for i, v := range indexes[x:min(x+8, width)] {
				b |= v << (7 - i)
			}
			out = append(out, b)
		}
	}

	return out
}
