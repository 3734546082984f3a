package versiondiff

import (
	"math"
	"slices"

	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/pagetext"
)

// This file matches the words of a page with those of its scan by their places. Recognition reads the cells of a table in any order and
// misses some, but a scanner only shifts, scales and turns the page.

// registration maps a point of an old page to its new one: x' = x[0] + x[1]·x + x[2]·y, and likewise y'.
type registration struct {
	page int
	x, y [3]float64
}

// maxScanError is how far a word of a scan may be from where its page's registration puts it, in points.
const maxScanError = 5

func (r registration) place(b pagetext.Box) pagetext.Box {
	x := r.x[0] + r.x[1]*b.Centre() + r.x[2]*b.Middle()
	y := r.y[0] + r.y[1]*b.Centre() + r.y[2]*b.Middle()
	w := r.x[1] * b.Width() / 2
	h := r.y[2] * b.Height() / 2
	return pagetext.Box{x - w, y - h, x + w, y + h}
}

func distanceOfCentres(a, b pagetext.Box) float64 {
	return math.Hypot(a.Centre()-b.Centre(), a.Middle()-b.Middle())
}

// register returns the registration that most matched words of from..to agree with. ok is false if there is none, or neither page is a
// scan.
func (m *mapper) register(from, to, page int) (r registration, ok bool) {
	const minWords, minShare = 15, 0.6
	var pairs [][2]pagetext.Box
	for i := from; i < to; i++ {
		if j := m.fates[i].target; j >= 0 && m.newer[j].span.page == page && isRecognized(m.older[i], m.newer[j]) {
			pairs = append(pairs, [2]pagetext.Box{m.older[i].Box, m.newer[j].Box})
		}
	}

	needed := max(minWords, int(minShare*float64(len(pairs))))
	for _, limit := range []float64{100, 30, 10, maxScanError, maxScanError} {
		if len(pairs) < needed {
			return r, false
		}
		r = registration{page, fitPlane(pairs, pagetext.Box.Centre), fitPlane(pairs, pagetext.Box.Middle)}
		pairs = slices.DeleteFunc(pairs, func(p [2]pagetext.Box) bool { return !(distanceOfCentres(r.place(p[0]), p[1]) <= limit) })
	}
	return r, len(pairs) >= needed && r.x[1] > 0 && r.y[2] > 0
}

// fitPlane returns the least-squares fit of a coordinate of the second boxes to the centres of the first. It has NaN if those are on one
// line.
func fitPlane(pairs [][2]pagetext.Box, coordinate func(pagetext.Box) float64) [3]float64 {
	var meanX, meanY, mean float64
	n := float64(len(pairs))
	for _, p := range pairs {
		meanX += p[0].Centre() / n
		meanY += p[0].Middle() / n
		mean += coordinate(p[1]) / n
	}

	var xx, xy, yy, xv, yv float64
	for _, p := range pairs {
		x := p[0].Centre() - meanX
		y := p[0].Middle() - meanY
		v := coordinate(p[1]) - mean
		xx += x * x
		xy += x * y
		yy += y * y
		xv += x * v
		yv += y * v
	}

	determinant := xx*yy - xy*xy
	a := (xv*yy - yv*xy) / determinant
	b := (yv*xx - xv*xy) / determinant
	return [3]float64{mean - a*meanX - b*meanY, a, b}
}

// matchScannedPages matches the words of each old page that has a registration by their places.
func (m *mapper) matchScannedPages() {
	targets := m.pageTargets(len(m.oldVersion.Pages))
	for from, to := 0, 0; from < len(m.older); from = to {
		page := m.older[from].span.page
		for to < len(m.older) && m.older[to].span.page == page {
			to++
		}
		if r, ok := m.register(from, to, targets[page-1]); ok {
			m.matchByPlace(from, to, r)
		}
	}
}

func (m *mapper) matchByPlace(from, to int, r registration) {
	var onPage []int
	for j, w := range m.newer {
		if w.span.page == r.page {
			onPage = append(onPage, j)
		}
	}

	for i := from; i < to; i++ {
		old := m.older[i]
		box := r.place(old.Box)
		isThere := func(j int) bool { return m.newer[j].Box.Intersect(box).Area() > box.Area()/4 }
		there := slices.DeleteFunc(slices.Clone(onPage), func(j int) bool { return !isThere(j) })
		isSame := slices.ContainsFunc(there, func(j int) bool { return m.readsTheSame(hunk{a0: i, a1: i + 1, b0: j, b1: j + 1}) })

		f := m.fates[i]
		isInEdit := func(j int) bool { return f.edit >= 0 && j >= m.edits[f.edit].b0 && j < m.edits[f.edit].b1 }
		isEdited := slices.ContainsFunc(there, isInEdit) && !isSame
		hasMoved := f.target >= 0 && m.newer[f.target].span.page != r.page
		switch {
		case isEdited && m.edits[f.edit].kind != reanchor.SameWords, hasMoved:
		case f.target >= 0 && !isSame && len(there) > 0 && distanceOfCentres(m.newer[f.target].Box, box) > 4*box.Height() && m.isInRun(i):
			// its sentence has moved, and other words are in its place
		default:
			m.placeAt(i, box, r.page, !isSame && !isEdited && !slices.Contains(there, f.target), there)
		}
	}
}

// isInRun reports whether an old word and the two words on one side of it have neighbouring targets.
func (m *mapper) isInRun(i int) bool {
	follows := func(n int) bool { return i+n >= 0 && i+n < len(m.fates) && m.fates[i+n].target == m.fates[i].target+n }
	return (follows(1) && follows(2)) || (follows(-1) && follows(-2))
}

// placeAt gives an old word a new one in a box, in place of some recognised words. The box is more exact than theirs.
func (m *mapper) placeAt(i int, box pagetext.Box, page int, isDoubtful bool, replaced []int) {
	w := m.older[i]
	w.Word = &pagetext.Word{Text: w.Text, Box: box}
	w.span = &span{page: page}
	m.fates[i] = fate{target: len(m.newer), edit: -1, isDoubtful: isDoubtful}
	m.newer = append(m.newer, w)
	m.replaced = append(m.replaced, replaced...)
}

// boxBeforeNextWord returns the box of a word without the part that covers the next one, which recognition sometimes includes.
func boxBeforeNextWord(words []word, i int) pagetext.Box {
	b := words[i].Box
	if i+1 < len(words) && !words[i+1].startsSpan && words[i+1].Box.Left() > b.Left() {
		return pagetext.Box{b.Left(), b.Top(), min(b.Right(), words[i+1].Box.Left()), b.Bottom()}
	}
	return b
}
