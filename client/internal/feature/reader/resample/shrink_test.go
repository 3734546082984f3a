package resample

import (
	"image"
	"image/color"
	"image/draw"
	"testing"
)

func TestByFactorAveragesSquares(t *testing.T) {
	for _, factor := range []int{2, 3, 12, 16} {
		img := image.NewRGBA(image.Rect(0, 0, 3*factor+1, factor+1))
		draw.Draw(img, img.Rect, image.White, image.Point{}, draw.Src)
		draw.Draw(img, image.Rect(factor, 0, 2*factor, factor), image.NewUniform(color.RGBA{200, 10, 30, 255}), image.Point{}, draw.Src)
		draw.Draw(img, image.Rect(2*factor, 0, 3*factor, 1), image.Black, image.Point{}, draw.Src)

		out := ShrinkByFactor(img, factor)
		if out.Rect != image.Rect(0, 0, 3, 1) {
			t.Fatalf("factor %d: bounds %v", factor, out.Rect)
		}

		gray := uint8(255 * (factor - 1) / factor)
		for x, want := range []color.RGBA{{255, 255, 255, 255}, {200, 10, 30, 255}, {gray, gray, gray, 255}} {
			if got := out.RGBAAt(x, 0); got != want {
				t.Errorf("factor %d, pixel %d: %v, want %v", factor, x, got, want)
			}
		}
	}
}
