package typeset

import (
	"math"
	"regexp"
	"strings"
)

// Anchor is a rectangle for a digital signature or a link. Page starts at 1. Unlike the other lengths in this
// package, X, Y, Width and Height are in PDF points, measured from the bottom left corner of the page. The zero Anchor
// means that the document has no such place.
type Anchor struct {
	Page                int
	X, Y, Width, Height float64
}

// Anchors holds the places that stay empty until a document is signed.
type Anchors struct {
	// Secretary is the space for the left of two signatures. Chair is the space for the right or only signature.
	Secretary, Chair Anchor
	// Seal is the office's seal at its true size. It covers the left third of Chair (Decree 30/2020, annex I).
	Seal Anchor
	// Number, Day, Month and Year are the blanks in the letterhead. See Letterhead.LeaveBlanks.
	Number, Day, Month, Year Anchor
}

// Sizes in millimetres.
const (
	signatureSpace                  = 26.0 // between the signer's position and name
	signatureWidth, signatureHeight = 45.0, 24.0
	sealDiameter                    = 36.0 // of a commune's People's Committee
)

// Anchors returns the places for signatures that have been laid out so far.
func (d *Doc) Anchors() Anchors {
	d.drawDeferredContent()
	return d.anchors
}

// LocatedParagraph writes a paragraph that fits on one page, and returns the rectangle that it covers.
func (d *Doc) LocatedParagraph(text string, p ParagraphStyle) Anchor {
	height := d.paragraphHeight(text, p)
	d.EnsureSpace(height)
	place := d.anchorAt(d.LeftMargin(), d.y, d.ContentWidth(), height)
	d.Paragraph(text, p)
	return place
}

// anchorAt converts a rectangle on the current page, given by its top left corner in millimetres.
func (d *Doc) anchorAt(x, y, width, height float64) Anchor {
	_, pageHeight := d.PageSize()
	points := func(mm float64) float64 { return math.Round(mm*pointsPerMM*100) / 100 }
	return Anchor{
		Page:   d.pdf.PageNo(),
		X:      points(x),
		Y:      points(pageHeight - y - height),
		Width:  points(width),
		Height: points(height),
	}
}

// signatureAnchor returns the place for a signature whose empty space starts at top.
func (d *Doc) signatureAnchor(centerX, top float64) Anchor {
	return d.anchorAt(centerX-signatureWidth/2, top+(signatureSpace-signatureHeight)/2, signatureWidth, signatureHeight)
}

// setChairAnchors records the places for the chair's signature and for the seal.
func (d *Doc) setChairAnchors(centerX, top float64) {
	d.anchors.Chair = d.signatureAnchor(centerX, top)
	sealRight := centerX - signatureWidth/2 + signatureWidth/3
	d.anchors.Seal = d.anchorAt(sealRight-sealDiameter, top+(signatureSpace-sealDiameter)/2, sealDiameter, sealDiameter)
}

// blankPattern matches a label of the letterhead and the dots after it, as in "ngày ……" or "năm 20……".
var blankPattern = regexp.MustCompile(`(Số:|ngày|tháng|năm) (?:20)?(?:…|\.\.)[….]*`)

// drawLetterheadLine draws a centred line of the letterhead. If leaveBlanks is set, it replaces the dots after a label
// with an empty space, and records that space as an anchor.
func (d *Doc) drawLetterheadLine(x, y, width float64, text, style string, leaveBlanks bool) {
	matches := blankPattern.FindAllStringSubmatchIndex(text, -1)
	if !leaveBlanks || matches == nil {
		d.DrawTextInBox(x, y, width, text, style, letterheadFontSize)
		return
	}

	blanks := map[string]struct {
		anchor *Anchor
		digits int
	}{"Số:": {&d.anchors.Number, 4}, "ngày": {&d.anchors.Day, 2}, "tháng": {&d.anchors.Month, 2}, "năm": {&d.anchors.Year, 4}}
	measure := func(s string) float64 { return d.TextWidth(s, style, letterheadFontSize) }
	withDigits := blankPattern.ReplaceAllStringFunc(text, func(match string) string {
		label, _, _ := strings.Cut(match, " ")
		return label + " " + strings.Repeat("0", blanks[label].digits)
	})

	x += (width - measure(withDigits)) / 2
	from := 0
	for _, m := range matches {
		blank := blanks[text[m[2]:m[3]]]
		x += d.DrawTextAt(x, y, text[from:m[3]]+" ", style, letterheadFontSize)
		blankWidth := measure(strings.Repeat("0", blank.digits))
		*blank.anchor = d.anchorAt(x, y, blankWidth, LineHeight(letterheadFontSize))
		x += blankWidth
		from = m[1]
	}

	if from < len(text) {
		d.DrawTextAt(x, y, text[from:], style, letterheadFontSize)
	}
}
