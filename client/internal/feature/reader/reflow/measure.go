package reflow

import (
	"cmp"
	"math"
	"slices"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// measureLines loads the page's lines and computes the typical height and spacing.
func (p *page) measureLines(t protocol.PageText) {
	for i, l := range t.Lines {
		if got, ok := newLine(i, l, Box{0, 0, p.width, p.height}); ok {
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
			if d := l.box[1] - p.lines[i-1].box[1]; overlapsHorizontally(l.box, p.lines[i-1].box) && d > 0.5*l.height && d < 3*l.height {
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
func newLine(index int, l protocol.TextLine, pageBox Box) (line, bool) {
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

		b = Box{min(b[0], b[2]), min(b[1], b[3]), max(b[0], b[2]), max(b[1], b[3])}
		if n == 0 {
			out.box = b
		}
		if overlapFraction(b, pageBox) >= 0.5 {
			seen++
		}

		out.box = union(out.box, b)
		out.words = append(out.words, w.Text)
		out.wordWidths = append(out.wordWidths, b[2]-b[0])
		heights = append(heights, b[3]-b[1])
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
			gap := l.box[0] - m.box[2]
			if onSameLine(m.box, l.box) && gap >= 0 && gap < reach*l.height && !m.hasUnreliableText && !l.hasUnreliableText {
				m.sourceLineIndexes = append(m.sourceLineIndexes, l.sourceLineIndexes...)
				m.words = append(m.words, l.words...)
				m.wordWidths = append(m.wordWidths, l.wordWidths...)
				m.box = union(m.box, l.box)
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
			if small := min(area(l.box), area(o.box)); small > 0 && positiveArea(intersect(l.box, o.box)) > 0.4*small {
				l.hasUnreliableText = true
				o.hasUnreliableText = true // overlapping lines
			}
		}
	}
}

func positiveArea(b Box) float64 {
	if b[2] <= b[0] || b[3] <= b[1] {
		return 0
	}
	return area(b)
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

	w, h := l.box[2]-l.box[0], l.box[3]-l.box[1]
	slants := all >= 5 && l.height*float64(all) > 4*w // rotated text has boxes that are too tall for their width
	return (all >= 3 && h > 1.5*w) || slants
}

// markHeadersAndFooters marks the header and footer lines.
func (p *page) markHeadersAndFooters() {
	const zone = 0.08 // fraction of the page height
	top := math.Inf(1)
	bottom := math.Inf(-1)
	inside := func(l line) bool { return l.box[3] > zone*p.height && l.box[1] < (1-zone)*p.height }
	for _, l := range p.lines {
		if inside(l) {
			top = min(top, l.box[1])
			bottom = max(bottom, l.box[3])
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
		gap := max(top-l.box[3], l.box[1]-bottom)
		l.isHeaderOrFooter = gap > 0.8*l.height || (gap > -0.2*l.height && isPageNumber(l.text()))
	}
}

// isPageNumber reports whether s is only a number, possibly with punctuation.
func isPageNumber(s string) bool {
	digits := 0
	for _, r := range s {
		switch {
		case unicode.IsDigit(r):
			digits++
		case unicode.IsLetter(r):
			return false
		}
	}

	return digits > 0 && digits <= 8
}

func compareFirstLine(a, b imageRegion) int { return cmp.Compare(a.firstLine, b.firstLine) }
