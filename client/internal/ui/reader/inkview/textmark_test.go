package inkview

import (
	"slices"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

func TestHighlightEndsOnTheLineThatThePenIsLevelWith(t *testing.T) {
	line := func(left, top float64, words int) (l protocol.TextLine) {
		for i := range words {
			x := left + 40*float64(i)
			l.Words = append(l.Words, protocol.TextWord{Text: "chữ", Box: [4]float64{x, top, x + 35, top + 16}})
		}
		return l
	}

	// The left column has a full line and a short one. The right column has a gap beside the short one.
	page := protocol.PageText{Lines: []protocol.TextLine{line(50, 100, 6), line(50, 120, 2), line(320, 100, 6), line(320, 150, 6)}}
	for name, c := range map[string]struct {
		from, to ink.Point
		want     []ink.Point
	}{
		"past the end of a short line": {
			ink.Point{X: 55, Y: 128},
			ink.Point{X: 280, Y: 128},
			[]ink.Point{{X: 50, Y: 120}, {X: 125, Y: 136}},
		},
		"in a gap of the other column": {
			ink.Point{X: 325, Y: 108},
			ink.Point{X: 410, Y: 122},
			[]ink.Point{{X: 320, Y: 100}, {X: 435, Y: 116}},
		},
	} {
		if got := snapToWords(page, c.from, c.to); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
