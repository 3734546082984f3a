package pdf

import (
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"phonghop/server/internal/files/document"
)

// These distances are measured in line heights. A line height is about 1.15 times the font size.
const (
	minWordGap                    = 0.18 // a wider gap separates words
	minGapWithInferredSpace       = 0.06 // word gap where pdfium infers a space
	minGapAfterHorn               = 0.03 // the same after a letter with a horn
	minCondensedWordGap           = 0.13 // word gap beyond the usual spacing in a condensed line
	condensedTextOverlapThreshold = 0.04 // letters overlapping by more make a line condensed
	maxGapWithinLine              = 2.0  // a wider gap separates lines, such as columns and cells
	maxGapForJoin                 = 0.5  // runs this close on one baseline are one line
	minBaselineOverlap            = 0.6  // fraction of the smaller height that glyphs on one baseline share
	maxKerningOverlap             = 0.5  // how far a glyph may overlap the previous one
)

type charClass int

const (
	classIgnored charClass = iota
	classSpace
	classGlyph
)

// classifyCodeUnit returns the character class of a UTF-16 or UTF-32 code unit. Between calls, it stores the first
// half of a surrogate pair in *high.
func classifyCodeUnit(r rune, high *rune) (charClass, rune) {
	before := *high
	*high = 0
	switch {
	case r >= 0xD800 && r < 0xDC00:
		*high = r
		return classIgnored, 0
	case r >= 0xDC00 && r < 0xE000:
		if before == 0 {
			return classIgnored, 0
		}
		return classGlyph, (before-0xD800)<<10 + (r - 0xDC00) + 0x10000
	case r == 2: // pdfium's mark for a hyphen at the end of a line
		return classGlyph, '-'
	case unicode.IsSpace(r):
		return classSpace, ' '
	case !utf8.ValidRune(r), unicode.IsControl(r), unicode.Is(unicode.Cf, r), r&0xFFFE == 0xFFFE, r == unicode.ReplacementChar:
		return classIgnored, 0
	}

	return classGlyph, r
}

// lineGlyph is a glyph in line coordinates: u runs along the line and v across it, both in reading direction.
type lineGlyph struct {
	glyph
	u0, v0, u1, v1 float64
}

func (g glyph) toLineCoordinates() lineGlyph {
	b := g.box
	if s := g.slantedBounds; s != nil {
		return lineGlyph{
			glyph: g,
			u0:    s.u0,
			v0:    s.v0,
			u1:    s.u1,
			v1:    s.v1,
		}
	}

	switch g.direction {
	case 1:
		return lineGlyph{
			glyph: g,
			u0:    b.y0,
			v0:    -b.x1,
			u1:    b.y1,
			v1:    -b.x0,
		}
	case 2:
		return lineGlyph{
			glyph: g,
			u0:    -b.x1,
			v0:    -b.y1,
			u1:    -b.x0,
			v1:    -b.y0,
		}
	case 3:
		return lineGlyph{
			glyph: g,
			u0:    -b.y1,
			v0:    b.x0,
			u1:    -b.y0,
			v1:    b.x1,
		}
	}

	return lineGlyph{
		glyph: g,
		u0:    b.x0,
		v0:    b.y0,
		u1:    b.x1,
		v1:    b.y1,
	}
}

// textRun is a sequence of adjacent glyphs on one baseline.
type textRun struct {
	glyphs         []lineGlyph
	u0, v0, u1, v1 float64
}

func (p *textRun) add(g lineGlyph) {
	if len(p.glyphs) == 0 {
		p.u0 = g.u0
		p.v0 = g.v0
		p.u1 = g.u1
		p.v1 = g.v1
	} else {
		p.u0 = min(p.u0, g.u0)
		p.v0 = min(p.v0, g.v0)
		p.u1 = max(p.u1, g.u1)
		p.v1 = max(p.v1, g.v1)
	}

	p.glyphs = append(p.glyphs, g)
}

func (p *textRun) lastGlyph() lineGlyph { return p.glyphs[len(p.glyphs)-1] }

// groupGlyphsIntoLines groups glyphs into lines and words. Lines keep their order in the file, but the value of a form
// field is moved after its label. For each line, samples lists the glyphs that are used to detect its font.
func groupGlyphsIntoLines(glyphs []glyph) (text document.Text, samples [][]int) {
	runs := joinRuns(splitGlyphsIntoRuns(glyphs))
	runs = withoutWatermarks(runs)
	runs = reorderFields(runs)

	words, runes := 0, 0
	for _, p := range runs {
		line := p.toLine()
		for i, w := range line.Words {
			words++
			runes += utf8.RuneCountInString(w.Text)
			if words > document.MaxWordsPerPage || runes > document.MaxRunesPerPage {
				line.Words = line.Words[:i]
				text.Truncated = true
				break
			}
		}

		if len(line.Words) > 0 {
			text.Lines = append(text.Lines, line)
			samples = append(samples, p.firstMiddleLastGlyphIndexes())
		}

		if text.Truncated {
			break
		}
	}

	return text, samples
}

// firstMiddleLastGlyphIndexes returns the indexes of the first, middle and last glyph.
func (p *textRun) firstMiddleLastGlyphIndexes() []int {
	n := len(p.glyphs)
	return []int{p.glyphs[0].pdfiumCharIndex, p.glyphs[n/2].pdfiumCharIndex, p.glyphs[n-1].pdfiumCharIndex}
}

// splitGlyphsIntoRuns starts a new run wherever a glyph does not continue the previous one.
func splitGlyphsIntoRuns(glyphs []glyph) []*textRun {
	var runs []*textRun
	var current *textRun
	for _, g := range glyphs {
		p := g.toLineCoordinates()
		if current == nil || !continuesRun(current.lastGlyph(), p) {
			p.spaceBefore = p.spaceBefore && p.isRightAfterPoint(p.spacePosition())
			current = &textRun{}
			runs = append(runs, current)
		}
		current.add(p)
	}

	return runs
}

func continuesRun(last, next lineGlyph) bool {
	if !isParallel(last, next) {
		return false
	}
	if unicode.Is(unicode.Mn, next.char) || isLigature(last, next) {
		return true
	}
	if !sameBaseline(last.v0, last.v1, next.v0, next.v1) {
		return false
	}

	gap := gapBetweenGlyphs(last, next)
	height := max(last.v1-last.v0, next.v1-next.v0)
	return gap >= -maxKerningOverlap*height && gap <= maxGapWithinLine*height
}

// isLigature reports whether two consecutive characters are drawn as a single glyph, such as "fi".
func isLigature(last, next lineGlyph) bool {
	return last.box == next.box && last.pdfiumCharIndex+1 == next.pdfiumCharIndex
}

// gapBetweenGlyphs returns the distance between two glyphs in reading direction. For scripts written from right to
// left, the distance is measured from right to left.
func gapBetweenGlyphs(last, next lineGlyph) float64 {
	if unicode.In(next.char, unicode.Hebrew, unicode.Arabic) && unicode.In(last.char, unicode.Hebrew, unicode.Arabic) {
		return last.u0 - next.u1
	}
	return next.u0 - last.u1
}

func sameBaseline(a0, a1, b0, b1 float64) bool {
	shared := min(a1, b1) - max(a0, b0)
	return shared >= minBaselineOverlap*min(a1-a0, b1-b0)
}

// toLine splits a run into words.
func (p *textRun) toLine() document.Line {
	var line document.Line
	var word []lineGlyph
	height := p.v1 - p.v0
	tracking := p.condensedLetterSpacing()
	for i, g := range p.glyphs {
		if i > 0 && startsNewWord(p.glyphs[i-1], g, height, tracking) {
			line.Words = appendWord(line.Words, word)
			word = word[:0]
		}
		word = append(word, g)
	}

	line.Words = appendWord(line.Words, word)
	return line
}

func startsNewWord(last, next lineGlyph, height, tracking float64) bool {
	if unicode.Is(unicode.Mn, next.char) || isLigature(last, next) {
		return false
	}

	height = min(height, max(last.v1-last.v0, next.v1-next.v0))
	gap := gapBetweenGlyphs(last, next)
	if tracking != 0 && !next.spaceBefore && !next.inferredSpace {
		return gap-tracking > minCondensedWordGap*height
	}

	if next.spaceBefore || gap > minWordGap*height {
		return true
	}

	return next.inferredSpace && (gap > minGapWithInferredSpace*height || hasGapAfterHorn(last, next))
}

// hasGapAfterHorn reports whether a gap follows a letter such as ư. A glyph's box includes its horn, which may cover most
// of a space. A second such letter is taken to be in the same word.
func hasGapAfterHorn(last, next lineGlyph) bool {
	hasHorn := func(r rune) bool { return strings.ContainsRune(norm.NFD.String(string(r)), '\u031B') }
	return gapBetweenGlyphs(last, next) > minGapAfterHorn*(next.v1-next.v0) && hasHorn(last.char) && !hasHorn(next.char)
}

// condensedLetterSpacing returns the negative letter spacing of a condensed line. It returns 0 for normal lines and
// for lines with explicit spaces.
func (p *textRun) condensedLetterSpacing() float64 {
	const minGaps = 4
	var gaps []float64
	for i, g := range p.glyphs[1:] {
		if g.spaceBefore {
			return 0
		}
		if last := p.glyphs[i]; !unicode.Is(unicode.Mn, g.char) && !isLigature(last, g) {
			gaps = append(gaps, gapBetweenGlyphs(last, g))
		}
	}

	if len(gaps) < minGaps {
		return 0
	}

	slices.Sort(gaps)
	if usual := gaps[len(gaps)/2]; usual < -condensedTextOverlapThreshold*(p.v1-p.v0) {
		return usual
	}

	return 0
}

func appendWord(words []document.Word, glyphs []lineGlyph) []document.Word {
	if len(glyphs) == 0 {
		return words
	}

	var text strings.Builder
	box := glyphs[0].box
	for _, g := range glyphs {
		if g.char >= 0xFB00 && g.char <= 0xFB06 { // expand Latin ligatures so that search matches them
			text.WriteString(norm.NFKC.String(string(g.char)))
		} else {
			text.WriteRune(g.char)
		}
		box = rect{min(box.x0, g.box.x0), min(box.y0, g.box.y0), max(box.x1, g.box.x1), max(box.y1, g.box.y1)}
	}

	return append(words, document.Word{Text: norm.NFC.String(text.String()), Box: box.toDocumentBox()})
}

// toDocumentBox converts r to a document.Box, rounded to 0.01 pt. NaN and infinity become 0.
func (r rect) toDocumentBox() document.Box {
	return document.Box{
		X: roundCoordinate(r.x0),
		Y: roundCoordinate(r.y0),
		W: roundCoordinate(r.x1 - r.x0),
		H: roundCoordinate(r.y1 - r.y0),
	}
}

func roundCoordinate(v float64) float32 {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return 0
	}
	v = min(max(v, -document.MaxSidePoints), document.MaxSidePoints)
	return float32(math.Round(v*100) / 100)
}
