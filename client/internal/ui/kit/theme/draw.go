package theme

import (
	"image"
	"image/color"
	"math"

	"phonghop/assets/icons"
)

// DrawIcon renders an icon in one colour, centred and as large as fits, on a transparent image of the given pixel
// size. It uses a distance field, so strokes keep their weight and round caps at any size. An unknown icon gives an
// empty image.
func DrawIcon(name icons.Name, c color.Color, width, height int) *image.RGBA {
	img := image.NewRGBA(image.Rect(0, 0, max(width, 0), max(height, 0)))
	scale := float64(min(width, height)) / icons.GridSize
	if scale <= 0 {
		return img
	}

	left := (float64(width) - icons.GridSize*scale) / 2
	top := (float64(height) - icons.GridSize*scale) / 2

	distances := make([]float64, width*height) // squared
	for i := range distances {
		distances[i] = math.Inf(1)
	}

	reach := icons.StrokeWidth / 2 * scale
	for _, stroke := range icons.Strokes(name) {
		for i := range stroke {
			from := stroke[max(i-1, 0)]
			to := stroke[i]
			updatePixelDistancesToSegment(distances, width, height, reach+1,
				left+from.X*scale, top+from.Y*scale, left+to.X*scale, top+to.Y*scale)
		}
	}

	n, _ := color.NRGBAModel.Convert(c).(color.NRGBA)
	for i, d := range distances {
		if d < (reach+0.5)*(reach+0.5) {
			a := clampToUnit(reach-math.Sqrt(d)+0.5) * float64(n.A)
			img.Pix[4*i] = multiplyByAlpha(n.R, a)
			img.Pix[4*i+1] = multiplyByAlpha(n.G, a)
			img.Pix[4*i+2] = multiplyByAlpha(n.B, a)
			img.Pix[4*i+3] = uint8(a + 0.5)
		}
	}

	return img
}

func multiplyByAlpha(v uint8, a float64) uint8 { return uint8(float64(v)*a/255 + 0.5) }

// clampToUnit avoids the built-in min and max, which are function calls for floats in WebAssembly.
func clampToUnit(v float64) float64 {
	switch {
	case v < 0:
		return 0
	case v > 1:
		return 1
	}
	return v
}

// updatePixelDistancesToSegment computes the squared distance from each pixel to the line segment (x1, y1)-(x2, y2). It
// stores the result in distances if the result is smaller than the pixel's current entry.
func updatePixelDistancesToSegment(distances []float64, width, height int, maxDistance, x1, y1, x2, y2 float64) {
	fromX := max(int(min(x1, x2)-maxDistance), 0)
	toX := min(int(max(x1, x2)+maxDistance)+1, width)
	fromY := max(int(min(y1, y2)-maxDistance), 0)

	toY := min(int(max(y1, y2)+maxDistance)+1, height)
	dx, dy := x2-x1, y2-y1
	length := dx*dx + dy*dy
	for y := fromY; y < toY; y++ {
		for x := fromX; x < toX; x++ {
			px, py := float64(x)+0.5-x1, float64(y)+0.5-y1
			t := 0.0
			if length > 0 {
				t = clampToUnit((px*dx + py*dy) / length)
			}

			px, py = px-t*dx, py-t*dy
			i := y*width + x

			d := px*px + py*py
			if d < distances[i] {
				distances[i] = d
			}
		}
	}
}
