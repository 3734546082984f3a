package typeset

import (
	"cmp"
	"strings"
	"sync"
	"unicode/utf8"

	"codeberg.org/go-pdf/fpdf"
)

// textMeasurer measures text without drawing. It caches word widths, because a long table repeats the same words
// thousands of times.
type textMeasurer struct {
	cachedWidths map[measureKey]float64
}

type measureKey struct{ family, style, text string }

func newTextMeasurer() *textMeasurer {
	return &textMeasurer{cachedWidths: map[measureKey]float64{}}
}

// sharedFontMetrics holds the fonts that all textMeasurer values share. They are loaded only once, because loading a
// font takes longer than typesetting a typical document.
var sharedFontMetrics struct {
	sync.Mutex
	pdf *fpdf.Fpdf
}

// widthInEms returns the width of text as a multiple of the font size.
func widthInEms(family, style, text string) float64 {
	sharedFontMetrics.Lock()
	defer sharedFontMetrics.Unlock()
	if sharedFontMetrics.pdf == nil || sharedFontMetrics.pdf.Err() { // one document's error must not affect the next
		sharedFontMetrics.pdf = fpdf.New("P", "mm", "A4", "")
	}
	useFont(sharedFontMetrics.pdf, family, style, 10)
	return float64(sharedFontMetrics.pdf.GetStringSymbolWidth(text)) / 1000
}

// width returns the width of text in millimetres.
func (m *textMeasurer) width(family, style, text string, size float64) float64 {
	key := measureKey{family: family, style: style, text: text}
	unit, ok := m.cachedWidths[key]
	if !ok {
		unit = widthInEms(family, style, text)
		m.cachedWidths[key] = unit
	}
	return unit * size / pointsPerMM
}

// TextWidth returns the width of text in a style ("", "B", "I" or "BI").
func (d *Doc) TextWidth(text, style string, size float64) float64 {
	return d.measurer.width(d.fontFamily, d.effectiveStyle(style), text, size)
}

// LineHeight returns the line height for a font size.
func LineHeight(size float64) float64 { return size * lineHeightFactor / pointsPerMM }

// lineSpacing returns the distance between the lines of a paragraph or table cell.
func (d *Doc) lineSpacing(size float64) float64 {
	if d.opt.SingleSpaced {
		return size * singleSpacing / pointsPerMM
	}
	return LineHeight(size)
}

// drawAlignedText draws one line of text in a box of the given width. align is "L" (left), "C" (centre) or "R"
// (right).
func (d *Doc) drawAlignedText(x, y, width float64, text, style string, size float64, align string) {
	d.setFont(style, size)
	natural := d.TextWidth(text, style, size)
	switch align {
	case "C":
		x += (width - natural) / 2
	case "R":
		x += width - natural
	}

	baseline := y + LineHeight(size)*0.5 + 0.3*size/pointsPerMM
	d.pdf.Text(x, baseline, text)
}

// DrawTextAt draws one line with its top-left corner at (x, y) and returns its width.
func (d *Doc) DrawTextAt(x, y float64, text, style string, size float64) float64 {
	d.drawDeferredContent()
	d.drawAlignedText(x, y, 0, text, style, size, "L")
	return d.TextWidth(text, style, size)
}

// DrawTextInBox draws one line of text, centred in a box of the given width.
func (d *Doc) DrawTextInBox(x, y, width float64, text, style string, size float64) {
	d.drawDeferredContent()
	d.drawAlignedText(x, y, width, text, style, size, "C")
}

// word is an unbreakable run of text in one style.
type word struct {
	text, style   string
	width         float64
	noSpaceBefore bool
}

// ParagraphStyle is the formatting of a paragraph.
type ParagraphStyle struct {
	Size   float64 // 0 means the document's body size
	Style  string  // style of text without markup
	Align  string  // J (default), L, C, R
	Indent float64 // of the first line
	Hang   float64 // left indent of all lines
	After  float64 // space below; 0 means 2.2 (6 pt)

	name string // see Doc.NameNext
}

const (
	bodyIndent              = 12.7 // 1.27 cm, from Decree 30/2020
	spaceAfterBodyParagraph = 2.2  // a little over 6 pt
)

// Text writes a justified body paragraph with the standard indent. All paragraph text supports **bold** and __italic__
// markup.
func (d *Doc) Text(text string) { d.Paragraph(text, ParagraphStyle{Indent: bodyIndent}) }

// Paragraph writes text in style p, across as many pages as needed.
func (d *Doc) Paragraph(text string, p ParagraphStyle) {
	const maxWholeLines, heldLines = 4, 2 // of a longer paragraph, only the last lines move with a signature
	p = d.withNextName(p)
	d.drawDeferredBlock()
	p = d.withParagraphDefaults(p)
	lines := d.breakLines(d.parseWords(text, p.Style, p.Size), p, d.ContentWidth())

	split := 0
	if len(lines) > maxWholeLines {
		split = len(lines) - heldLines
	}

	d.drawLines(lines, 0, split, p)
	d.deferBlock(float64(len(lines)-split)*d.lineSpacing(p.Size)+p.After, func() {
		d.drawLines(lines, split, len(lines), p)
		d.y += p.After
	})
}

// drawLines draws lines[from:to] of a paragraph.
func (d *Doc) drawLines(lines [][]word, from, to int, p ParagraphStyle) {
	lh := d.lineSpacing(p.Size)
	for i := from; i < to; i++ {
		indent := p.Hang
		needed := lh
		if i == 0 {
			indent = p.Hang + p.Indent
			needed = lh * float64(min(2, len(lines)))
		}
		d.EnsureSpace(needed)
		d.recordPlace(p.name)
		d.drawLine(lines[i], d.LeftMargin()+indent, d.ContentWidth()-indent, p, i == len(lines)-1)
		d.y += lh
	}
}

func (d *Doc) withParagraphDefaults(p ParagraphStyle) ParagraphStyle {
	if p.Size == 0 {
		p.Size = d.opt.BodySize
	}
	if p.After == 0 {
		p.After = spaceAfterBodyParagraph
	}
	if p.Align == "" {
		p.Align = "J"
	}

	return p
}

// paragraphHeight returns a paragraph's height, including the space below it.
func (d *Doc) paragraphHeight(text string, p ParagraphStyle) float64 {
	p = d.withParagraphDefaults(p)
	lines := d.breakLines(d.parseWords(text, p.Style, p.Size), p, d.ContentWidth())
	return float64(len(lines))*d.lineSpacing(p.Size) + p.After
}

// parseWords splits text with markup into styled words.
func (d *Doc) parseWords(text, style string, size float64) []word {
	var out []word
	bold := strings.Contains(style, "B")
	italic := strings.Contains(style, "I")
	glue := false
	for len(text) > 0 {
		next := len(text)
		mark := ""
		for _, m := range []string{"**", "__"} {
			if i := strings.Index(text, m); i >= 0 && i < next {
				next = i
				mark = m
			}
		}

		part := text[:next]
		for i, w := range strings.Fields(strings.ReplaceAll(part, "\u00a0", "\ue000")) {
			w = strings.ReplaceAll(w, "\ue000", "\u00a0")
			st := styleOf(bold, italic)
			out = append(out, word{
				text:          w,
				style:         st,
				width:         d.TextWidth(w, st, size),
				noSpaceBefore: i == 0 && glue && !strings.HasPrefix(part, " "),
			})
		}

		if part != "" {
			glue = !strings.HasSuffix(part, " ")
		}

		switch mark {
		case "**":
			bold = !bold
		case "__":
			italic = !italic
		}

		text = text[next+len(mark):]
	}

	return out
}

func styleOf(bold, italic bool) string {
	s := ""
	if bold {
		s += "B"
	}
	if italic {
		s += "I"
	}
	return s
}

// breakLines wraps words greedily. A word wider than the line continues on the next, because text is never truncated.
func (d *Doc) breakLines(words []word, p ParagraphStyle, width float64) [][]word {
	var lines [][]word
	var line []word
	used := 0.0
	available := width - p.Hang - p.Indent
	for _, w := range words {
		gap := 0.0
		if len(line) > 0 && !w.noSpaceBefore {
			gap = d.TextWidth(" ", w.style, p.Size)
		}

		if len(line) > 0 && used+gap+w.width > available && !w.noSpaceBefore {
			lines = append(lines, line)
			line = nil
			used = 0
			gap = 0
			available = width - p.Hang
		}

		for w.width > available+0.01 && utf8.RuneCountInString(w.text) > 1 {
			var head word
			head, w = d.splitWord(w, p.Size, available-used)
			lines = append(lines, append(line, head))
			line = nil
			used = 0
			available = width - p.Hang
		}

		line = append(line, w)
		used += gap + w.width
	}

	if len(line) > 0 {
		lines = append(lines, line)
	}

	return lines
}

// WrapText breaks text without markup into lines of at most a width, in millimetres.
func (d *Doc) WrapText(text, style string, size, width float64) (lines []string) {
	for _, line := range d.breakLines(d.parseWords(text, style, size), ParagraphStyle{Size: size}, width) {
		words := make([]string, len(line))
		for i, w := range line {
			words[i] = w.text
		}
		lines = append(lines, strings.Join(words, " "))
	}
	return lines
}

// splitWord splits a word of several runes so that head fits a width, or has one rune. It prefers the place after a slash or a
// hyphen, as in a document's number, but not after the scheme of a URL.
func (d *Doc) splitWord(w word, size, width float64) (head, tail word) {
	end, preferredEnd := 0, 0
	for i := range w.text {
		if end > 0 && d.TextWidth(w.text[:i], w.style, size) > width {
			break
		}
		end = i
		followsSeparator := i > 1 && (w.text[i-1] == '/' || w.text[i-1] == '-')
		if followsSeparator && !strings.HasSuffix(strings.TrimRight(w.text[:i], "/"), ":") {
			preferredEnd = i
		}
	}

	end = cmp.Or(preferredEnd, end)
	head = word{
		text:          w.text[:end],
		style:         w.style,
		width:         d.TextWidth(w.text[:end], w.style, size),
		noSpaceBefore: w.noSpaceBefore,
	}
	return head, word{text: w.text[end:], style: w.style, width: w.width - head.width, noSpaceBefore: false}
}

// drawLine draws one line at d.y.
func (d *Doc) drawLine(line []word, x, width float64, p ParagraphStyle, last bool) {
	natural := 0.0
	gaps := 0
	for i, w := range line {
		natural += w.width
		if i > 0 && !w.noSpaceBefore {
			natural += d.TextWidth(" ", w.style, p.Size)
			gaps++
		}
	}

	extra := 0.0
	switch {
	case p.Align == "J" && !last && gaps > 0:
		extra = (width - natural) / float64(gaps)
	case p.Align == "C":
		x += (width - natural) / 2
	case p.Align == "R":
		x += width - natural
	}

	for start := 0; start < len(line); {
		end := start + 1
		for end < len(line) && line[end].style == line[start].style {
			end++
		}
		x += d.drawSameStyleWords(line[start:end], x, p.Size, extra, end < len(line) && !line[end].noSpaceBefore)
		start = end
	}
}

// drawSameStyleWords draws words of one style and returns their width.
func (d *Doc) drawSameStyleWords(run []word, x, size, extra float64, trailing bool) float64 {
	var text strings.Builder
	width := 0.0
	space := d.TextWidth(" ", run[0].style, size) + extra
	for i, w := range run {
		if i > 0 && !w.noSpaceBefore {
			text.WriteByte(' ')
			width += space
		}
		text.WriteString(w.text)
		width += w.width
	}

	if trailing {
		text.WriteByte(' ')
		width += space
	}

	d.setFont(run[0].style, size)
	align := "L"
	if extra > 0.001 && strings.Contains(text.String(), " ") {
		align = "J"
	}

	d.pdf.SetXY(x, d.y)
	d.pdf.CellFormat(width, LineHeight(size), text.String(), "", 0, align, false, 0, "")
	return width
}
