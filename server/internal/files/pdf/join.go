package pdf

import (
	"cmp"
	"math"
	"slices"
)

const (
	maxRunsSearchedForJoin = 32    // how many earlier runs are candidates
	maxJoinPasses          = 3     // a joined run can touch further runs
	minGapAfterMerge       = 0.13  // line heights; narrower than a space, because an accent may reach into it
	maxInterleavedGlyphs   = 2_000 // longest run that others are interleaved with
)

// joinRuns merges text runs that appear on one line. Some programs write the characters of a table cell out of order.
// Others write a line with gaps and add the accented letters later in a fallback font.
func joinRuns(runs []*textRun) []*textRun {
	for range maxJoinPasses {
		before := len(runs)
		runs = joinRunsOnce(runs)
		if len(runs) == before {
			break
		}
	}
	return runs
}

func joinRunsOnce(runs []*textRun) []*textRun {
	out := runs[:0:0]
	for _, p := range runs {
		if to := findJoinTarget(out, p); to != nil {
			to.merge(p)
			continue
		}
		out = append(out, p)
	}

	return out
}

// findJoinTarget returns the earlier text run that p should be merged into, or nil if there is none.
func findJoinTarget(earlier []*textRun, p *textRun) *textRun {
	best := (*textRun)(nil)
	bestGap := math.Inf(1)
	for i := len(earlier) - 1; i >= 0 && i >= len(earlier)-maxRunsSearchedForJoin; i-- {
		e := earlier[i]
		if !isParallel(e.glyphs[0], p.glyphs[0]) || !sameBaseline(e.v0, e.v1, p.v0, p.v1) {
			continue
		}
		if e.fitsInGaps(p) {
			return e
		}

		height := max(e.v1-e.v0, p.v1-p.v0)
		for _, gap := range []float64{p.u0 - e.u1, e.u0 - p.u1} { // after it, before it
			if gap >= -minWordGap*height && gap <= maxGapForJoin*height && math.Abs(gap) < bestGap {
				best = e
				bestGap = math.Abs(gap)
			}
		}
	}

	return best
}

// fitsInGaps reports whether the glyphs of other fit into the gaps between the glyphs of p. other may start before p or
// end after p.
func (p *textRun) fitsInGaps(other *textRun) bool {
	if other.u0 > p.u1 || other.u1 < p.u0 || len(p.glyphs) > maxInterleavedGlyphs || !p.isSorted() || !other.isSorted() {
		return false
	}

	slack := minWordGap * min(p.v1-p.v0, other.v1-other.v0)
	for _, g := range other.glyphs {
		next, _ := slices.BinarySearchFunc(p.glyphs, g.centerAlongLine(), func(e lineGlyph, at float64) int {
			return cmp.Compare(e.centerAlongLine(), at)
		})
		overlapsPrevious := next > 0 && p.glyphs[next-1].u1 > g.u0+slack
		overlapsNext := next < len(p.glyphs) && p.glyphs[next].u0 < g.u1-slack
		if overlapsPrevious || overlapsNext {
			return false
		}
	}

	return true
}

func (g lineGlyph) centerAlongLine() float64 { return (g.u0 + g.u1) / 2 }

func compareByCenterAlongLine(a, b lineGlyph) int {
	return cmp.Compare(a.centerAlongLine(), b.centerAlongLine())
}

// isSorted reports whether the run's glyphs are stored in the order in which they appear along the line.
func (p *textRun) isSorted() bool { return slices.IsSortedFunc(p.glyphs, compareByCenterAlongLine) }

// merge adds the glyphs of the given run to p, ordered by their position along the line.
func (p *textRun) merge(other *textRun) {
	behind := other.u0 >= p.lastGlyph().centerAlongLine()
	sorted := p.isSorted() && other.isSorted()
	for _, g := range other.glyphs {
		p.add(g)
	}

	if behind || !sorted {
		return
	}

	slices.SortStableFunc(p.glyphs, compareByCenterAlongLine)
	p.reassignSpaces()
}

// reassignSpaces attaches each space to the glyph that follows it after a merge. The spaces that pdfium inferred were
// based on the old glyph order, so they stay only where a clear gap remains. They cannot all be dropped: after a letter
// from a fallback font, pdfium may report no other space.
func (p *textRun) reassignSpaces() {
	for i := range p.glyphs {
		g := &p.glyphs[i]
		if i == 0 {
			g.inferredSpace = false
		} else if g.inferredSpace {
			g.inferredSpace = gapBetweenGlyphs(p.glyphs[i-1], *g) > minGapAfterMerge*(g.v1-g.v0) || hasGapAfterHorn(p.glyphs[i-1], *g)
		}

		if !g.spaceBefore {
			continue
		}

		at, _ := g.spacePosition()
		to := i
		for to > 0 && p.glyphs[to-1].centerAlongLine() > at {
			to--
		}

		if to != i {
			first := &p.glyphs[to]
			first.spaceBefore = true
			first.spaceX = g.spaceX
			first.spaceY = g.spaceY
			g.spaceBefore = false
		}
	}
}

// spacePosition returns the position of the space before the glyph, in line coordinates.
func (g lineGlyph) spacePosition() (u, v float64) {
	if g.slantedBounds != nil {
		return g.slantedBounds.toLineCoordinates(g.spaceX, g.spaceY)
	}
	g.box = rect{g.spaceX, g.spaceY, g.spaceX, g.spaceY}
	at := g.toLineCoordinates()
	return at.u0, at.v0
}

// isRightAfterPoint reports whether the glyph is directly after the point (u, v) on the page. It compares positions
// because the order in the file can mislead: a space at the end of one line is stored directly before the first glyph
// of the next line.
func (g lineGlyph) isRightAfterPoint(u, v float64) bool {
	return u < g.u0 && g.u0-u < maxGapWithinLine*(g.v1-g.v0) && v > g.v0 && v < g.v1
}
