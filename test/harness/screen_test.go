package harness

import (
	"image"
	"image/color"
	"image/draw"
	"testing"
)

var (
	dark = color.RGBA{22, 25, 30, 255}
	blue = color.RGBA{140, 200, 240, 255}
	grey = color.RGBA{40, 44, 50, 255}
)

func filledImage(c color.Color) *image.RGBA {
	img := image.NewRGBA(image.Rect(0, 0, 640, 400))
	fill(img, img.Bounds(), c)
	return img
}

func fill(img *image.RGBA, r image.Rectangle, c color.Color) {
	draw.Draw(img, r, image.NewUniform(c), image.Point{}, draw.Src)
}

func TestHasContent(t *testing.T) {
	img := filledImage(dark)
	if HasContent(img) {
		t.Error("an image of one colour counts as content")
	}

	fill(img, image.Rect(10, 10, 300, 300), blue)
	if HasContent(img) {
		t.Error("an image of two colours counts as content")
	}

	for i := range 100 {
		fill(img, image.Rect(i*6, 300, i*6+6, 340), color.RGBA{byte(i), byte(2 * i), 90, 255})
	}

	if !HasContent(img) {
		t.Error("an image of 100 colours counts as blank")
	}
}

func TestDiffRatio(t *testing.T) {
	a, b := filledImage(dark), filledImage(dark)
	if d := DiffRatio(a, b); d != 0 {
		t.Errorf("equal images: got %v, want 0", d)
	}

	fill(b, image.Rect(0, 0, 64, 40), grey)
	if d := DiffRatio(a, b); d != 0 {
		t.Errorf("a slightly different shade: got %v, want 0", d)
	}

	fill(b, image.Rect(0, 0, 64, 40), blue)
	if d := DiffRatio(a, b); d != 0.01 {
		t.Errorf("1 %% of the pixels changed: got %v, want 0.01", d)
	}
	if d := DiffRatio(nil, b); d != 1 {
		t.Errorf("nil image: got %v, want 1", d)
	}
}

func TestFindPrimaryButton(t *testing.T) {
	img := filledImage(dark)
	// Neither a card nor the border of the selected card is a button.
	fill(img, image.Rect(10, 10, 400, 100), blue)
	fill(img, image.Rect(12, 12, 398, 98), grey)
	fill(img, image.Rect(10, 150, 400, 240), grey)
	fill(img, image.Rect(420, 10, 620, 120), color.RGBA{17, 85, 136, 255}) // nor is the cover of a slide
	if at, ok := FindPrimaryButton(img); ok {
		t.Fatalf("found a button at %v, want none", at)
	}

	fill(img, image.Rect(420, 300, 620, 360), blue)
	fill(img, image.Rect(450, 320, 590, 340), dark) // its label

	at, ok := FindPrimaryButton(img)
	if !ok || !at.In(image.Rect(420, 300, 620, 360)) {
		t.Errorf("the button is at %v, %t", at, ok)
	}
}
