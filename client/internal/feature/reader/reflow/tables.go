package reflow

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/pagetext"
)

// markTableCells marks lines that stand side by side on one baseline as table cells. It skips lines that belong to
// columns of ordinary body text.
func (p *page) markTableCells() {
	p.markTextColumns()
	for i := range p.lines {
		for k := range i {
			a, b := &p.lines[i], &p.lines[k]
			if a.isHeaderOrFooter || b.isHeaderOrFooter || !a.box.IsLevelWith(b.box, pagetext.SameRow) {
				continue
			}
			if a.inTextColumn && b.inTextColumn && !a.box.OverlapsHorizontally(b.box) {
				continue // two columns of running text
			}

			a.inTable = true
			b.inTable = true
		}
	}

	p.markWrappedCells()
}

// markWrappedCells marks the lines that continue a table cell. Such a line is short and lies directly below a cell.
func (p *page) markWrappedCells() {
	for i := range p.lines {
		l := &p.lines[i]
		if l.inTable || l.isHeaderOrFooter || l.inTextColumn || l.box.Width() > 0.4*p.width {
			continue
		}
		l.inTable = slices.ContainsFunc(p.lines[:i], func(o line) bool {
			gap := l.box.Top() - o.box.Bottom()
			return o.inTable && math.Abs(o.box.Left()-l.box.Left()) < 0.5*l.height && gap > -0.5*l.height && gap < 0.35*l.height
		})
	}
}

// markTextColumns marks the lines that form a column of body text. A column has four or more consecutive lines, and
// most of them fill its width.
func (p *page) markTextColumns() {
	const least = 4
	for from := 0; from < len(p.lines); {
		to := from + 1
		for to < len(p.lines) && isNextInColumn(p.lines[to-1], p.lines[to]) {
			to++
		}

		run := p.lines[from:to]
		from = to
		if len(run) < least {
			continue
		}

		box := run[0].box
		words := 0
		for _, l := range run {
			box = box.Union(l.box)
			words += len(l.words)
		}

		full := 0
		for _, l := range run {
			if l.box.Width() > 0.6*box.Width() {
				full++
			}
		}

		if 5*full < 3*len(run) || words < 3*len(run) || box.Width() < 0.2*p.width {
			continue
		}

		for i := range run {
			run[i].inTextColumn = true
		}
	}
}

// isNextInColumn reports whether b is the line after a in a column.
func isNextInColumn(a, b line) bool {
	d := b.box.Top() - a.box.Top()
	return a.box.OverlapsHorizontally(b.box) && d > 0.5*min(a.height, b.height) && d < 3*max(a.height, b.height)
}

// buildImageRegions builds the image regions from figures, table cells and unreliable lines.
func (p *page) buildImageRegions() {
	for _, f := range p.figures {
		f = f.Intersect(pagetext.Box{0, 0, p.width, p.height})
		if f.Area() > 0 {
			p.regions = append(p.regions, imageRegion{box: f, firstLine: -1, isFigure: true})
		}
	}

	for _, l := range p.lines {
		if l.hasUnreliableText || l.inTable {
			p.regions = append(p.regions, imageRegion{box: l.box, firstLine: -1})
		}
	}

	for changed := true; changed; {
		changed = p.assignLinesToRegions()
		changed = p.mergeRegions() || changed
	}

	for i := range p.regions {
		p.regions[i].firstLine = p.lineIndexToInsertRegionAt(i)
	}
}

// assignLinesToRegions assigns each text line that lies in an image region to that region. It reports whether any
// region had to be enlarged.
func (p *page) assignLinesToRegions() bool {
	grew := false
	for i := range p.lines {
		l := &p.lines[i]
		for n := range p.regions {
			r := &p.regions[n]
			if overlapFraction(l.box, r.box) < 0.5 && !p.isFigureLabel(*l, *r) {
				continue
			}
			if u := r.box.Union(l.box); u != r.box {
				r.box = u
				grew = true
			}
			l.imageRegionNumber = n + 1
			break
		}
	}

	return grew
}

// isFigureLabel reports whether a line is small text close to a figure: above it, below it, or beside it like the
// values of an axis.
func (p *page) isFigureLabel(l line, r imageRegion) bool {
	distance := max(r.box.Top()-l.box.Bottom(), l.box.Top()-r.box.Bottom(), r.box.Left()-l.box.Right(), l.box.Left()-r.box.Right())
	reach := p.bodyLineHeight
	if !strings.ContainsFunc(l.text(), unicode.IsLetter) { // an axis extends beyond the curve or the bars
		reach *= 4
	}
	return r.isFigure && !l.isHeaderOrFooter && l.height < 0.9*p.bodyLineHeight && distance < reach
}

// mergeRegions joins overlapping or adjacent regions and reports whether it joined any.
func (p *page) mergeRegions() bool {
	var out []imageRegion
	for _, r := range p.regions {
		for {
			n := slices.IndexFunc(out, func(o imageRegion) bool { return p.shouldMerge(o.box, r.box) || p.areOneChart(o, r) })
			if n < 0 {
				break
			}
			r.box = r.box.Union(out[n].box)
			r.isFigure = r.isFigure || out[n].isFigure
			out = slices.Delete(out, n, n+1)
		}
		out = append(out, r)
	}

	merged := len(out) < len(p.regions)
	p.regions = out
	return merged
}

// maxGapInChart is the largest distance between a chart's curve or bars and the labels of its axis, in points.
const maxGapInChart = 160

// areOneChart reports whether a figure and another region lie above each other with no words between them. A chart
// falls into such parts, because its curve does not touch its axis, and thin grid lines are not figures.
func (p *page) areOneChart(a, b imageRegion) bool {
	between := a.box.Union(b.box)
	between[1] = min(a.box.Bottom(), b.box.Bottom())
	between[3] = max(a.box.Top(), b.box.Top())

	hasFigure := a.isFigure || b.isFigure
	if !hasFigure || !a.box.OverlapsHorizontally(b.box) || between.Height() > maxGapInChart {
		return false
	}

	return !slices.ContainsFunc(p.lines, func(l line) bool {
		return overlapFraction(l.box, between) > 0 && !l.inTable && strings.ContainsFunc(l.text(), unicode.IsLetter)
	})
}

func (p *page) shouldMerge(a, b pagetext.Box) bool {
	near := 1.5 * p.bodyLineHeight
	if a.Top()-b.Bottom() > near || b.Top()-a.Bottom() > near {
		return false
	}
	return a.OverlapsHorizontally(b) || a.IsLevelWith(b, pagetext.SameRow)
}

// lineIndexToInsertRegionAt returns the index of the text line before which an image region is inserted. This is the
// first line inside the region or, if the region contains no line, the first line below the region's middle.
func (p *page) lineIndexToInsertRegionAt(regionIndex int) int {
	box := p.regions[regionIndex].box
	below := -1
	for i, l := range p.lines {
		if l.imageRegionNumber == regionIndex+1 {
			return i
		}
		if below < 0 && !l.isHeaderOrFooter && l.box.Top() >= box.Middle() {
			below = i
		}
	}

	if below >= 0 {
		return below
	}

	last := len(p.lines)
	for last > 0 && p.lines[last-1].isHeaderOrFooter && p.lines[last-1].box.Top() > box.Bottom() {
		last-- // place the region before the footer
	}

	return last
}
