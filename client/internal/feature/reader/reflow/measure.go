package reflow

import (
	"cmp"
	"math"
	"slices"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// measureLines loads the page's lines and computes the typical height and spacing.
func (p *page) measureLines(t protocol.PageText) {
	for i, l := range t.Lines {
		if got, ok := newLine(i, l, pagetext.Box{0, 0, p.width, p.height}); ok {
			p.lines = append(p.lines, got)
		}
	}

	p.joinListMarkersWithText()
	var heights, pitches []float64
	bold, all := 0, 0
	for i, l := range p.lines {
		all += l.runeCount
		if l.bold {
			bold += l.runeCount
		}

		for range min(l.runeCount, 200) / 8 {
			heights = append(heights, l.height)
		}

		if i > 0 {
			d := l.box.Top() - p.lines[i-1].box.Top()
			if l.box.OverlapsHorizontally(p.lines[i-1].box) && d > 0.5*l.height && d < 3*l.height {
				pitches = append(pitches, d/l.height)
			}
		}
	}

	p.bodyLineHeight = median(heights, 14)
	p.lineSpacing = median(pitches, 1.2)
	p.bodyTextIsBold = 2*bold > all
}

func median(values []float64, fallback float64) float64 {
	if len(values) == 0 {
		return fallback
	}
	slices.Sort(values)
	return values[len(values)/2]
}

// newLine measures a line and returns false if none of its words is on the page. If the line has invalid boxes or words
// beyond the page edge, it is marked as unreliable, and its visible part is shown as an image.
func newLine(index int, l protocol.TextLine, pageBox pagetext.Box) (line, bool) {
	out := line{sourceLineIndexes: []int{index}, bold: l.Bold, hasUnreliableText: l.CustomEncoding}
	seen := 0
	var heights []float64
	for n, w := range l.Words {
		b := w.Box
		for k, v := range b {
			if math.IsNaN(v) || math.IsInf(v, 0) {
				b[k] = 0
				out.hasUnreliableText = true
			}
		}

		b = pagetext.Box{min(b.Left(), b.Right()), min(b.Top(), b.Bottom()), max(b.Left(), b.Right()), max(b.Top(), b.Bottom())}
		if n == 0 {
			out.box = b
		}
		if overlapFraction(b, pageBox) >= 0.5 {
			seen++
		}

		out.box = out.box.Union(b)
		out.words = append(out.words, w.Text)
		out.wordWidths = append(out.wordWidths, b.Width())
		heights = append(heights, b.Height())
		out.runeCount += utf8.RuneCountInString(w.Text)
	}

	out.height = max(median(heights, 1), 1)
	out.hasUnreliableText = out.hasUnreliableText || seen < len(l.Words)
	return out, seen > 0
}

// joinListMarkersWithText joins a list marker, such as a bullet, with the text of its list item. A wide gap between the
// marker and the text can make them appear as two separate lines.
func (p *page) joinListMarkersWithText() {
	const reach = 6 // in line heights
	out := p.lines[:0]
	for _, l := range p.lines {
		n := len(out)
		if n > 0 &&
			len(out[n-1].sourceLineIndexes) == 1 &&
			len(out[n-1].words) == 1 &&
			classifyListMarker(out[n-1].words[0]) == definiteMarker {
			m := &out[n-1]
			gap := l.box.Left() - m.box.Right()
			isNext := m.box.IsLevelWith(l.box, pagetext.SameRow) && gap >= 0 && gap < reach*l.height
			if isNext && !m.hasUnreliableText && !l.hasUnreliableText {
				m.sourceLineIndexes = append(m.sourceLineIndexes, l.sourceLineIndexes...)
				m.words = append(m.words, l.words...)
				m.wordWidths = append(m.wordWidths, l.wordWidths...)
				m.box = m.box.Union(l.box)
				m.height = l.height
				m.bold = l.bold
				m.runeCount += l.runeCount
				continue
			}
		}

		out = append(out, l)
	}

	p.lines = out
}

// markUnreliableLines marks the lines whose extracted text may differ from what the rendered page shows.
func (p *page) markUnreliableLines() {
	for i := range p.lines {
		l := &p.lines[i]
		l.hasUnreliableText = l.hasUnreliableText || hasUnreliableText(*l)
		if p.isScan { // the boxes of skewed lines overlap
			continue
		}

		for k := range i {
			o := &p.lines[k]
			small := min(l.box.Area(), o.box.Area())
			if small > 0 && l.box.Intersect(o.box).Area() > 0.4*small {
				l.hasUnreliableText = true
				o.hasUnreliableText = true // overlapping lines
			}
		}
	}
}

// hasUnreliableText reports whether a line has garbage characters, consists mostly of symbols, or does not run from
// left to right.
func hasUnreliableText(l line) bool {
	s := l.text()
	marker, rest := splitListMarker(l.words)
	if marker != "" {
		s = rest
	}
	if !text.IsLegible(s) {
		return true
	}

	letters, all := 0, 0
	for _, r := range s {
		switch {
		case unicode.IsSpace(r):
			continue
		case unicode.Is(unicode.Co, r), r == unicode.ReplacementChar:
			return true
		case unicode.In(r, unicode.Hebrew, unicode.Arabic):
			return true // right-to-left script
		case unicode.IsLetter(r), unicode.IsNumber(r), unicode.Is(unicode.Mn, r):
			letters++
		}

		all++
	}

	if all >= 4 && 3*letters < all {
		return true
	}

	w := l.box.Width()
	slants := all >= 5 && l.height*float64(all) > 4*w // rotated text has boxes that are too tall for their width
	return (all >= 3 && l.box.Height() > 1.5*w) || slants
}

// markHeadersAndFooters marks the header and footer lines.
func (p *page) markHeadersAndFooters() {
	const zone = 0.08 // of the page height; the margin of pagetext.Page would include the title of a slide
	top := math.Inf(1)
	bottom := math.Inf(-1)
	inside := func(l line) bool { return l.box.Bottom() > zone*p.height && l.box.Top() < (1-zone)*p.height }
	for _, l := range p.lines {
		if inside(l) {
			top = min(top, l.box.Top())
			bottom = max(bottom, l.box.Bottom())
		}
	}

	if top > bottom {
		return // the page has only margin lines, so treat them as body text
	}

	for i := range p.lines {
		l := &p.lines[i]
		if inside(*l) || l.hasUnreliableText {
			continue
		}
		gap := max(top-l.box.Bottom(), l.box.Top()-bottom)
		_, isPageNumber := pagetext.PageNumber(l.text())
		l.isHeaderOrFooter = gap > 0.8*l.height || (gap > -0.2*l.height && isPageNumber)
	}
}

func compareFirstLine(a, b imageRegion) int { return cmp.Compare(a.firstLine, b.firstLine) }
