package ink_test

import (
	"testing"

	"phonghop/shared/domain/ink"
)

func TestPaperFor(t *testing.T) {
	for name, c := range map[string]struct {
		stroke     ink.Stroke
		hasMargin  bool
		blankPages int
	}{
		"a slip over the corner":    {newStroke("s", ink.Pen, pt(590, 790), pt(636, 836)), false, 0},
		"a word in the margin":      {newStroke("s", ink.Pen, pt(610, 100), pt(620, 100)), true, 0},
		"a line into the margin":    {newStroke("s", ink.Pen, pt(500, 100), pt(700, 100)), true, 0},
		"an empty blank page":       {newStroke("s", ink.BlankPage, pt(0, 800), pt(600, 1600)), false, 1},
		"ink on a deleted page":     {newStroke("s", ink.Pen, pt(10, 1610)), false, 2},
		"ink beyond the last sheet": {newStroke("s", ink.Pen, pt(10, 90_000)), false, ink.MaxBlankPages},
	} {
		if got := ink.PaperFor(600, 800, []ink.Stroke{c.stroke}); got.HasMargin != c.hasMargin || got.BlankPages != c.blankPages {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
