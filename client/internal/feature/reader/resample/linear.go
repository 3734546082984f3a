package resample

import (
	"encoding/binary"
	"image"
	"math"
)

// A browser runs everything on one thread, so scaling a page blocks the UI. This scaler uses integer arithmetic on all
// four channels at once, and works in steps so that it can yield to the browser.

// The four colour channels of a pixel are packed into one uint64, with 16 bits for each. An 8-bit channel value can
// then be multiplied by up to 256 without overflowing into the next channel.
const (
	channelMask           = 0x00FF00FF00FF00FF
	channelRoundingOffset = 0x0080008000800080 // half of 256 per channel, to round the next division
	channelBits           = 8
	weightSum             = 1 << channelBits // sum of the weights of one output pixel
)

// sourcePixelWeights describes the consecutive source pixels that contribute to one output pixel. It contains the
// index of the first source pixel and one weight per source pixel. The weights sum to 256.
type sourcePixelWeights struct {
	firstSourcePixel int
	weights          []uint64
}

// linearFilterWeights returns the taps for output pixels [from, until) when scaling srcLen pixels to dstLen. The
// linear filter is widened when downscaling.
func linearFilterWeights(srcLen, dstLen, from, until int) []sourcePixelWeights {
	scale := float64(srcLen) / float64(dstLen)
	reach := max(scale, 1)
	out := make([]sourcePixelWeights, 0, until-from)
	for x := from; x < until; x++ {
		middle := (float64(x)+0.5)*scale - 0.5
		first := max(int(math.Floor(middle-reach)), 0)
		last := min(int(math.Ceil(middle+reach)), srcLen-1)

		sum := 0.0
		parts := make([]float64, last-first+1)
		for i := range parts {
			parts[i] = max(1-math.Abs(middle-float64(first+i))/reach, 0)
			sum += parts[i]
		}

		t := sourcePixelWeights{first, make([]uint64, len(parts))}
		given := uint64(0)
		done := 0.0
		for i, part := range parts { // carry the rounding error to the next weight
			done += part
			upTo := uint64(math.Round(done / sum * weightSum))
			t.weights[i], given = upTo-given, upTo
		}

		for len(t.weights) > 1 && t.weights[0] == 0 {
			t.firstSourcePixel++
			t.weights = t.weights[1:]
		}

		for len(t.weights) > 1 && t.weights[len(t.weights)-1] == 0 {
			t.weights = t.weights[:len(t.weights)-1]
		}

		out = append(out, t)
	}

	return out
}

// ScaleLinear scales srcRect of src onto dstRect of dst. It calls shouldContinue after each line and, if that returns
// false, returns false and leaves dst incomplete.
func ScaleLinear(dst *image.RGBA, dstRect image.Rectangle, src *image.RGBA, srcRect image.Rectangle, shouldContinue func() bool) bool {
	seen := dstRect.Intersect(dst.Bounds())
	if seen.Empty() || srcRect.Empty() || !srcRect.In(src.Bounds()) {
		return true
	}

	across := linearFilterWeights(srcRect.Dx(), dstRect.Dx(), seen.Min.X-dstRect.Min.X, seen.Max.X-dstRect.Min.X)
	down := linearFilterWeights(srcRect.Dy(), dstRect.Dy(), seen.Min.Y-dstRect.Min.Y, seen.Max.Y-dstRect.Min.Y)

	left := across[0].firstSourcePixel
	right := 0
	for _, t := range across {
		right = max(right, t.firstSourcePixel+len(t.weights))
	}

	line := make([]uint64, (right-left+1)/2*2)
	for y, t := range down {
		clear(line)
		for i, w := range t.weights {
			at := src.PixOffset(srcRect.Min.X+left, srcRect.Min.Y+t.firstSourcePixel+i)
			accumulateLine(line, src.Pix[at:at+4*(right-left)], w)
		}

		convertSumsToPixels(line)
		at := dst.PixOffset(seen.Min.X, seen.Min.Y+y)
		resampleLine(dst.Pix[at:at+4*len(across)], line, across, left)

		if !shouldContinue() {
			return false
		}
	}

	return true
}

// accumulateLine multiplies a line of pixels by weight and adds the result to sums. Each pair of pixels uses two
// elements of sums: the first for the red and blue channels, and the second for green and alpha.
func accumulateLine(sums []uint64, pixels []byte, weight uint64) {
	for len(sums) >= 2 && len(pixels) >= 8 {
		two := binary.LittleEndian.Uint64(pixels)
		sums[0] += two & channelMask * weight
		sums[1] += two >> channelBits & channelMask * weight
		sums = sums[2:]
		pixels = pixels[8:]
	}

	if len(sums) >= 2 && len(pixels) >= 4 {
		one := uint64(binary.LittleEndian.Uint32(pixels))
		sums[0] += one & channelMask * weight
		sums[1] += one >> channelBits & channelMask * weight
	}
}

// convertSumsToPixels converts the sums to one element per pixel, with 8-bit channel values.
func convertSumsToPixels(sums []uint64) {
	for len(sums) >= 2 {
		even := (sums[0] + channelRoundingOffset) >> channelBits & channelMask
		odd := (sums[1] + channelRoundingOffset) >> channelBits & channelMask
		sums[0] = even&0xFFFFFFFF | odd<<32
		sums[1] = even>>32 | odd>>32<<32
		sums = sums[2:]
	}
}

// resampleLine scales line, whose first pixel is at firstColumn, horizontally into pixels.
func resampleLine(pixels []byte, line []uint64, taps []sourcePixelWeights, firstColumn int) {
	for x, t := range taps {
		sum := uint64(channelRoundingOffset)
		part := line[t.firstSourcePixel-firstColumn:]
		part = part[:len(t.weights)]
		for i, w := range t.weights {
			sum += part[i] * w
		}
		sum = sum >> channelBits & channelMask
		binary.LittleEndian.PutUint32(pixels[4*x:4*x+4], uint32(sum)|uint32(sum>>24)&0xFF00FF00) //nolint:gosec // truncation is intended
	}
}
