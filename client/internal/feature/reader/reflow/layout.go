package reflow

import (
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/pagetext"
)

// buildBlocks groups the lines into paragraphs and inserts the image regions.
func (p *page) buildBlocks() []Block {
	order := make([]int, len(p.regions))
	for i := range order {
		order[i] = i
	}

	slices.SortStableFunc(order, func(a, b int) int { return compareFirstLine(p.regions[a], p.regions[b]) })
	var out []Block
	var open *paragraph

	end := func() {
		if open != nil {
			out = append(out, open.toBlock(p))
			open = nil
		}
	}

	for i, l := range p.lines {
		for len(order) > 0 && p.regions[order[0]].firstLine <= i {
			end()
			out = append(out, p.imageRegionBlock(order[0]))
			order = order[1:]
		}

		if l.imageRegionNumber > 0 {
			continue
		}

		if open == nil || !p.continuesParagraph(*open, l) {
			end()
			open = &paragraph{}
		}

		open.lines = append(open.lines, l)
	}

	end()
	for _, n := range order {
		out = append(out, p.imageRegionBlock(n))
	}

	return out
}

// imageRegionBlock returns the Block for a page region that is shown as an image. It adds a small margin around the
// region.
func (p *page) imageRegionBlock(regionIndex int) Block {
	const room = 3 // points
	r := p.regions[regionIndex].box
	b := Block{Kind: ImageRegion}
	for _, l := range p.lines {
		if l.imageRegionNumber == regionIndex+1 {
			b.Lines = append(b.Lines, l.sourceLineIndexes...)
			r = r.Union(l.box)
		}
	}

	padded := pagetext.Box{r.Left() - room, r.Top() - room, r.Right() + room, r.Bottom() + room}
	b.Box = padded.Intersect(pagetext.Box{0, 0, p.width, p.height})
	return b
}

// paragraph collects the lines of one paragraph.
type paragraph struct{ lines []line }

func (g paragraph) lastLine() line { return g.lines[len(g.lines)-1] }

// continuesParagraph reports whether a line continues a paragraph. The line must be directly below the paragraph and
// have the paragraph's style. Also, the line's first word must be too long to fit at the end of the previous line.
func (p *page) continuesParagraph(para paragraph, l line) bool {
	last := para.lastLine()
	d := l.box.Top() - last.box.Top()

	most := max(1.35*p.lineSpacing, 1.35) * max(l.height, last.height)
	if len(para.lines) > 1 { // use the paragraph's own spacing
		most = max(para.lines[1].box.Top()-para.lines[0].box.Top(), 0.9*l.height) * 1.3
	}

	switch {
	case last.isHeaderOrFooter || l.isHeaderOrFooter:
		return false
	case l.box.Right() < last.box.Left()-4*l.height, l.box.Left() > last.box.Right(), d < 0.5*l.height, d > most:
		// a short line may end left of an indented first line
		return false
	case l.bold != last.bold, l.height > 1.15*last.height, last.height > 1.15*l.height:
		return false
	case p.nextWordWouldFit(para, l):
		return false
	}

	switch classifyListMarker(l.words[0]) {
	case definiteMarker:
		return false
	case maybeMarker: // an ambiguous number continues the paragraph if it is not indented
		return math.Abs(l.box.Left()-last.box.Left()) < 0.5*l.height
	}

	// An indented line starts a new paragraph.
	return l.box.Left() <= last.box.Left()+1.2*l.height || haveSameCentre(last.box, l.box, l.height)
}

func haveSameCentre(a, b pagetext.Box, lineHeight float64) bool {
	return math.Abs(a.Centre()-b.Centre()) < lineHeight/2
}

// nextWordWouldFit reports whether the first word of the next line would have fitted at the end of the paragraph's last
// line. If so, the author broke the line on purpose.
func (p *page) nextWordWouldFit(para paragraph, next line) bool {
	right := next.box.Right()
	for _, l := range para.lines {
		right = max(right, l.box.Right())
	}

	last := para.lastLine()
	for _, l := range p.lines { // extend to the right edge of the nearby column
		isColumnText := l.imageRegionNumber == 0 && !l.isHeaderOrFooter && l.inTextColumn
		if !isColumnText {
			continue
		}

		isNear := math.Abs(l.box.Top()-last.box.Top()) < 40*p.bodyLineHeight
		if isNear && l.box.OverlapsHorizontally(last.box) && l.box.Left() < last.box.Right() {
			right = max(right, l.box.Right())
		}
	}

	const slack = 1.2 // in line heights
	return last.box.Right()+0.3*last.height+next.wordWidths[0]+slack*last.height < right
}

// toBlock converts the paragraph to a block.
func (g paragraph) toBlock(p *page) Block {
	first := g.lines[0]
	out := Block{Box: first.box}
	var b strings.Builder
	for i, l := range g.lines {
		words := l.words
		if i == 0 {
			if m, rest := splitListMarker(words); m != "" && !first.isHeaderOrFooter {
				out.Kind = ListItem
				out.ListMarker = m
				out.Level = p.indentLevel(first)
				words = strings.Split(rest, " ")
			}
		}

		text := strings.Join(words, " ")
		if before := b.String(); before != "" && !endsWithHyphen(before) {
			b.WriteByte(' ')
		}

		b.WriteString(text)
		out.Box = out.Box.Union(l.box)
		out.Lines = append(out.Lines, l.sourceLineIndexes...)
	}

	out.Text = b.String()
	switch {
	case first.isHeaderOrFooter:
		out.Kind = HeaderOrFooter
	case p.isHeading(g, out.Text):
		// A numbered heading keeps the number in its text. If the number was split off as a list marker, put it back.
		if out.Kind == ListItem {
			out.Text = strings.TrimSpace(out.ListMarker + " " + out.Text)
			out.ListMarker = ""
		}
		out.Kind = Heading
		out.Level = 2
		if first.height > 1.45*p.bodyLineHeight {
			out.Level = 1
		}
	}

	return out
}

// endsWithHyphen reports whether s ends with a letter and a hyphen, so the word continues on the next line. The hyphen
// is retained, because it may be part of the word.
func endsWithHyphen(s string) bool {
	for _, hyphen := range []string{"-", "\u2010", "\u00ad"} {
		if before, ok := strings.CutSuffix(s, hyphen); ok {
			r, _ := utf8.DecodeLastRuneInString(before)
			return unicode.IsLetter(r)
		}
	}
	return false
}

// indentLevel returns a list item's indentation relative to the body text, from 0 to 3.
func (p *page) indentLevel(first line) int {
	left := first.box.Left()
	for _, l := range p.lines {
		if l.imageRegionNumber == 0 && !l.isHeaderOrFooter && l.box.OverlapsHorizontally(first.box) {
			left = min(left, l.box.Left())
		}
	}
	return min(int((first.box.Left()-left)/(2*p.bodyLineHeight)+0.4), 3)
}

// isHeading reports whether a short paragraph is larger than the body text, bold, or in capitals.
func (p *page) isHeading(para paragraph, text string) bool {
	const longest = 200
	runes := utf8.RuneCountInString(text)
	first := para.lines[0]
	if runes > longest || !strings.ContainsFunc(text, unicode.IsLetter) {
		return false
	}

	isLarger := first.height > 1.18*p.bodyLineHeight && runes > 1
	isBolder := first.bold && !p.bodyTextIsBold
	if isLarger || isBolder {
		return true
	}

	const minLetters = 5 // a shorter word in capitals is an abbreviation
	return len(para.lines) <= 3 && pagetext.IsCapitals(text) && countRunes(text, unicode.IsLetter) >= minLetters
}

// listMarkerLikelihood is how likely a word is to be a list marker.
type listMarkerLikelihood int

const (
	notListMarker listMarkerLikelihood = iota
	maybeMarker
	definiteMarker
)

// bulletCharacters lists the characters that can mark an item of a bulleted list. Symbol fonts also use characters from
// Unicode's private use area as bullets; those are not listed here.
const bulletCharacters = "-–—+*•●▪◦○■□▫‣·➢✓❖"

// classifyListMarker checks whether a word is a bullet, a number or letter followed by a dot or bracket, or a dotted
// number.
func classifyListMarker(word string) listMarkerLikelihood {
	r, size := utf8.DecodeRuneInString(word)
	isOneRune := size > 0 && size == len(word)
	isSymbolFontGlyph := r >= 0xF000 && r <= 0xF0FF
	switch {
	case isOneRune && (isSymbolFontGlyph || strings.ContainsRune(bulletCharacters, r)), isListNumber(word):
		return definiteMarker
	case isDottedNumber(word):
		return maybeMarker
	}
	return notListMarker
}

// isListNumber matches "1.", "12)", "(a)", "Đ)", "iv." and similar.
func isListNumber(word string) bool {
	word = strings.TrimPrefix(word, "(")
	if !strings.HasSuffix(word, ".") && !strings.HasSuffix(word, ")") {
		return false
	}

	word = word[:len(word)-1]
	_, size := utf8.DecodeRuneInString(word)
	switch {
	case consistsOf(word, 3, isDigit), consistsOf(word, 5, func(r rune) bool { return strings.ContainsRune("ivxIVX", r) }):
		return true
	case size > 0 && size == len(word):
		return consistsOf(word, 2, isListLetter)
	}

	return false
}

// isListLetter reports whether r can number an entry of a list.
func isListLetter(r rune) bool {
	isLower := r >= 'a' && r <= 'z'
	isUpper := r >= 'A' && r <= 'Z'
	return isLower || isUpper || r == 'đ' || r == 'Đ'
}

// isDottedNumber matches two to four parts of one or two digits, such as "1.2" or "3.1.4.".
func isDottedNumber(word string) bool {
	parts := strings.Split(strings.TrimSuffix(word, "."), ".")
	for _, p := range parts {
		if !consistsOf(p, 2, isDigit) {
			return false
		}
	}
	return len(parts) >= 2 && len(parts) <= 4
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

// consistsOf reports whether text is non-empty, has at most maxBytes bytes, and has only allowed runes.
func consistsOf(text string, maxBytes int, allowed func(rune) bool) bool {
	return text != "" && len(text) <= maxBytes && !strings.ContainsFunc(text, func(r rune) bool { return !allowed(r) })
}

// splitListMarker splits a line into its list marker ("" if none) and the rest.
func splitListMarker(words []string) (marker, rest string) {
	if len(words) < 2 || classifyListMarker(words[0]) == notListMarker {
		return "", strings.Join(words, " ")
	}
	return words[0], strings.Join(words[1:], " ")
}
