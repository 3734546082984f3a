package reflow

import (
	"math"
	"slices"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// Upright rotates the text and image of a page that was scanned sideways or upside down, so that its lines run from
// left to right. It returns the new width and height in points. Other pages are returned unchanged.
func Upright(t protocol.PageText, img Image, width, height float64) (protocol.PageText, Image, float64, float64) {
	if !t.Recognized || !img.valid() {
		return t, img, width, height
	}

	for range quarterTurnsOfText(t) {
		t.Lines = slices.Clone(t.Lines)
		for i := range t.Lines {
			words := slices.Clone(t.Lines[i].Words)
			for k, w := range words {
				words[k].Box = pagetext.Box{w.Box.Top(), width - w.Box.Right(), w.Box.Bottom(), width - w.Box.Left()}
			}
			t.Lines[i].Words = words
		}
		img = img.rotatedLeft()
		width, height = height, width
	}

	return t, img, width, height
}

// quarterTurnsOfText returns the direction of most lines, from 0 to 3 clockwise quarter turns.
func quarterTurnsOfText(t protocol.PageText) int {
	var dx, dy float64
	for _, l := range t.Lines {
		if n := len(l.Words); n > 1 {
			dx = dx + l.Words[n-1].Box.Left() - l.Words[0].Box.Left()
			dy = dy + l.Words[n-1].Box.Top() - l.Words[0].Box.Top()
		}
	}

	switch {
	case dy > math.Abs(dx):
		return 1
	case -dy > math.Abs(dx):
		return 3
	case dx < 0:
		return 2
	}

	return 0
}

// rotatedLeft returns a copy of the image that is turned by 90 degrees anticlockwise.
func (img Image) rotatedLeft() Image {
	out := Image{Pix: make([]uint8, 4*img.W*img.H), Stride: 4 * img.H, W: img.H, H: img.W}
	for y := range img.H {
		for x := range img.W {
			*(*[4]uint8)(out.Pix[(img.W-1-x)*out.Stride+4*y:]) = [4]uint8(img.Pix[y*img.Stride+4*x:])
		}
	}
	return out
}
