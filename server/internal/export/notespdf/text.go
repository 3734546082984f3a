package notespdf

import (
	"strings"
	"unicode"

	"phonghop/server/typeset"
	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

// noteText writes a note, or a quote on the colour of its highlight. Unlike Paragraph, it has no markup, breaks words of
// any length, and shapes Khmer.
func (w *writer) noteText(text string, indent float64, highlight *ink.RGB) {
	if text == "" {
		return
	}

	note := ink.Stroke{Tool: ink.Note, Width: 1, Text: text}                              // this width means bodySize
	note.Ink, _ = ink.Box{MaxX: (w.ContentWidth() - indent) / millimetresPerPoint}.Pack() // the box is within bounds

	x := w.LeftMargin() + indent
	height := typeset.LineHeight(bodySize)
	glyphs := notetext.Glyphs(note)
	for i, line := range notetext.Lines(note) {
		line = strings.Map(encodable, strings.TrimRight(line, " "))
		w.EnsureSpace(height)
		if c := highlight; c != nil {
			w.Canvas().SetFillColor(int(c.R), int(c.G), int(c.B))
			w.Canvas().Rect(x, w.Y(), min(w.TextWidth(line, "", bodySize), w.ContentWidth()-indent), height, "F")
			w.Canvas().SetFillColor(0, 0, 0)
		}

		if w.graphicsBytes < maxGraphicsBytes && strings.ContainsFunc(line, func(r rune) bool { return unicode.Is(unicode.Khmer, r) }) {
			top := ink.NotePadding + float64(i)*bodySize*ink.NoteLineHeightFactor
			w.drawOutlines(glyphs[i], x-ink.NotePadding*millimetresPerPoint, w.Y()-top*millimetresPerPoint)
		} else {
			w.DrawTextAt(x, w.Y(), line, "", bodySize)
		}

		w.AddVerticalSpace(height)
	}

	w.AddVerticalSpace(2)
}

// encodable replaces the characters that fpdf cannot encode.
func encodable(r rune) rune {
	if r > 0xffff {
		return '?'
	}
	return r
}

// drawOutlines draws glyphs as shapes, because fpdf cannot select glyphs. (x, y) is the origin of their coordinates.
func (w *writer) drawOutlines(glyphs []notetext.Glyph, x, y float64) {
	pdf := w.Canvas()
	for _, g := range glyphs {
		for _, edge := range g.Outline(bodySize) {
			w.graphicsBytes += len(edge) * len("100.00 100.00 l\n")
			to := pdf.MoveTo
			for _, p := range edge {
				to(x+p[0]*millimetresPerPoint, y+p[1]*millimetresPerPoint)
				to = pdf.LineTo
			}
			pdf.ClosePath()
		}
	}

	pdf.DrawPath("F")
}
