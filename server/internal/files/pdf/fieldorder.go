package pdf

import (
	"math"
	"slices"
)

// maxReorderedFields limits how many lines of form field text are moved into reading order. If a page has more, they
// stay at the end of the page text.
const maxReorderedFields = 1_000

// reorderFields moves the text of form fields from the end of the page into reading order.
func reorderFields(runs []*textRun) []*textRun {
	var fields, out []*textRun
	for _, p := range runs {
		if p.glyphs[0].fromAnnotation {
			fields = append(fields, p)
		} else {
			out = append(out, p)
		}
	}

	if len(fields) == 0 || len(fields) > maxReorderedFields {
		return runs
	}

	for _, p := range fields {
		out = slices.Insert(out, p.readingOrderIndex(out), p)
	}

	return out
}

// readingOrderIndex returns the index at which p belongs in the given list of text runs. p goes after the closest run
// to its left. If there is none, p goes after the closest run above it. If there is none either, p goes at the end.
func (p *textRun) readingOrderIndex(others []*textRun) int {
	left, above := -1, -1
	farthest, lowest := math.Inf(-1), math.Inf(-1)
	for i, o := range others {
		if !isParallel(o.glyphs[0], p.glyphs[0]) {
			continue
		}

		switch {
		case sameBaseline(o.v0, o.v1, p.v0, p.v1):
			if o.u0 < p.u0 && o.u1 > farthest {
				left = i
				farthest = o.u1
			}
		case o.v1 < p.v1 && o.u0 < p.u1 && o.u1 > p.u0 && o.v1 > lowest:
			above = i
			lowest = o.v1
		}
	}

	switch {
	case left >= 0:
		return left + 1
	case above >= 0:
		return above + 1
	}

	return len(others)
}
