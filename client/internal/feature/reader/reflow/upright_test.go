package reflow

import (
	"reflect"
	"testing"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

func TestUprightTurnsScannedPages(t *testing.T) {
	page := func(first, second pagetext.Box) protocol.PageText {
		return protocol.PageText{
			Recognized: true,
			Lines:      []protocol.TextLine{{Words: []protocol.TextWord{{Text: "a", Box: first}, {Text: "b", Box: second}}}},
		}
	}

	want := page(pagetext.Box{10, 20, 30, 25}, pagetext.Box{40, 20, 60, 25})
	for name, c := range map[string]struct {
		text          protocol.PageText
		width, height int
		marked        int // the index of the pixel that belongs at the top left
	}{
		"upright":       {want, 100, 200, 0},
		"clockwise":     {page(pagetext.Box{175, 10, 180, 30}, pagetext.Box{175, 40, 180, 60}), 200, 100, 199},
		"upside down":   {page(pagetext.Box{70, 175, 90, 180}, pagetext.Box{40, 175, 60, 180}), 100, 200, 19_999},
		"anticlockwise": {page(pagetext.Box{20, 70, 25, 90}, pagetext.Box{20, 40, 25, 60}), 200, 100, 19_800},
	} {
		img := Image{Pix: make([]uint8, 4*c.width*c.height), Stride: 4 * c.width, W: c.width, H: c.height}
		img.Pix[4*c.marked] = 1
		got, img, width, height := Upright(c.text, img, float64(c.width), float64(c.height))
		if !reflect.DeepEqual(got, want) || width != 100 || height != 200 || img.W != 100 || img.Pix[0] != 1 {
			t.Errorf("%s: %v on %vx%v, first pixel %d", name, got, width, height, img.Pix[0])
		}
	}
}
