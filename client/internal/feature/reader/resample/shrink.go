package resample

import (
	"encoding/binary"
	"image"
)

// ShrinkByFactor returns img reduced to 1/factor of its width and height; factor is from 1 to 16. Each pixel of the result is
// the mean of a square of img, and is opaque. Incomplete squares at the right and bottom edges are dropped. An image
// smaller than one square is returned unchanged.
func ShrinkByFactor(img *image.RGBA, factor int) *image.RGBA {
	w, h := img.Rect.Dx()/factor, img.Rect.Dy()/factor
	if factor == 1 || w == 0 || h == 0 {
		return img
	}

	out := image.NewRGBA(image.Rect(0, 0, w, h))
	count := uint32(factor * factor) //nolint:gosec // at most 256
	for y := range h {
		for x := range w {
			var redBlue, green uint32 // red and blue are summed together, in 16 bits each
			for row := range factor {
				at := (y*factor+row)*img.Stride + 4*x*factor
				for i := range factor {
					c := binary.LittleEndian.Uint32(img.Pix[at+4*i:])
					redBlue += c & 0xff00ff
					green += c >> 8 & 0xff
				}
			}

			mean := uint32(0xffffffff)
			if green != 0xff*count || redBlue != 0xff00ff*count { // most of a page is white, and dividing is slow
				mean = (redBlue&0xffff)/count | green/count<<8 | (redBlue>>16)/count<<16 | 0xff<<24
			}

			binary.LittleEndian.PutUint32(out.Pix[y*out.Stride+4*x:], mean)
		}
	}

	return out
}
