package decree30

import (
	"io"
	"strings"

	"phonghop/server/typeset"
)

// PDF writes the document for printing.
func (p Document) PDF(w io.Writer) error { return p.layOut(false).Write(w) }

// PDFWithPageCount is like PDF, and also returns the number of pages.
func (p Document) PDFWithPageCount(w io.Writer) (int, error) {
	d := p.layOut(false)
	return d.Pages(), d.Write(w)
}

// PDFForSigning writes the document as it is approved and signed: without the draft label, and with empty spaces
// instead of the dots that stand for the number and the date. It returns the places of these blanks, of the signatures
// and of the seal. A number or date that the document already states has no anchor.
func (p Document) PDFForSigning(w io.Writer) (typeset.Anchors, error) {
	p.Head.Draft = false
	d := p.layOut(true)
	return d.Anchors(), d.Write(w)
}

// PDFForPreview writes what PDFForSigning does. For a result of WithEdits, it returns where the paragraphs and headings of the body
// begin, by passage ID.
func (p Document) PDFForPreview(w io.Writer) (map[string]typeset.Place, error) {
	p.Head.Draft = false
	d := p.layOut(true)
	return d.Places(), d.Write(w)
}

func (p Document) layOut(leaveBlanks bool) *typeset.Doc {
	_, d := p.fit(leaveBlanks)
	return d
}

// fit avoids a last page that holds little but the signatures, if the decree's smallest font size and line spacing save that page. It
// returns the document with the format that it has chosen, and its pages.
func (p Document) fit(leaveBlanks bool) (Document, *typeset.Doc) {
	d := p.draw(leaveBlanks)
	if d.SignatureMoved() {
		compact := p
		compact.FontSize = minBodyFontSize
		compact.isSingleSpaced = true
		if shorter := compact.draw(leaveBlanks); shorter.Pages() < d.Pages() {
			return compact, shorter
		}
	}

	return p, d
}

func (p Document) draw(leaveBlanks bool) *typeset.Doc {
	d := typeset.New(typeset.Options{
		Title:        p.Title,
		Author:       p.Author,
		Subject:      strings.Join(p.Subject, " "),
		Date:         p.Created,
		BodySize:     p.fontSize(),
		SingleSpaced: p.isSingleSpaced,
		Margins:      [4]float64{marginTop, marginRight, marginBottom, marginLeft},
	})

	head := typeset.Letterhead{
		Superior:    sanitizeAll(p.Head.Superior),
		Issuer:      sanitizeAll(p.Head.Issuer),
		Number:      typeset.Sanitize(p.Head.Number),
		DateLine:    typeset.Sanitize(p.Head.PlaceAndDate),
		Draft:       p.Head.Draft,
		Unnumbered:  p.Head.Number == "" && p.Head.PlaceAndDate == "",
		LeaveBlanks: leaveBlanks,
	}
	if p.Kind == "" {
		head.Subject = sanitizeAll(p.Subject)
	}

	d.DrawLetterhead(head)
	if p.Kind != "" {
		d.Title(typeset.Sanitize(p.Kind), sanitizeAll(p.Subject)...)
	}

	for _, b := range flattenBlockGroups("", p.Body) {
		if kind := kindOf(b.Block); kind != KindTable && kind != KindBlank {
			d.NameNext(b.origin)
		}
		drawBlock(d, b.Block)
	}

	p.drawSignatures(d)
	for _, annex := range p.Annexes {
		d.NewFirstPage()
		for _, b := range annex.blocks() {
			drawBlock(d, b)
		}
	}

	return d
}

func sanitizeAll(lines []string) []string {
	out := make([]string, len(lines))
	for i, line := range lines {
		out[i] = typeset.Sanitize(line)
	}
	return out
}

func drawBlock(d *typeset.Doc, b Block) {
	switch b := b.(type) {
	case Text:
		if b.Center {
			d.Paragraph(toMarkup(b.Runs), typeset.ParagraphStyle{Align: "C"})
		} else {
			d.Text(toMarkup(b.Runs))
		}
		if b.introducesNextParagraph() {
			d.KeepWithNext()
		}
	case Heading:
		d.Section(typeset.Sanitize(b.Text), b.Level-1)
	case BlankLines:
		d.DrawDottedLines(int(b))
	case Table:
		t := typeset.Table{Size: tableFontSize, PlainHeader: true}
		if b.IsForSigning {
			t.MinRowHeight = signingRowHeight
			t.KeepTogether = true
		}

		for _, c := range b.Columns {
			t.Columns = append(t.Columns, typeset.Column{
				Title: typeset.Sanitize(c.Title),
				Width: c.Width,
				Align: map[bool]string{true: "C"}[c.Center],
			})
		}

		rows := make([]typeset.Row, len(b.Rows))
		for i, cells := range b.Rows {
			for _, c := range cells {
				rows[i].Cells = append(rows[i].Cells, typeset.Sanitize(c))
			}
		}

		d.DrawTable(t, rows)
	}
}

// toMarkup joins runs with the typesetter's bold and italic markers, keeping the spaces between them.
func toMarkup(runs []Run) string {
	var b strings.Builder
	for _, r := range runs {
		mark := ""
		switch {
		case r.Bold:
			mark = "**"
		case r.Italic:
			mark = "__"
		}

		if strings.HasPrefix(r.Text, " ") {
			b.WriteByte(' ')
		}

		b.WriteString(mark + typeset.Sanitize(r.Text) + mark)
		if strings.HasSuffix(r.Text, " ") {
			b.WriteByte(' ')
		}
	}

	return b.String()
}

func (p Document) drawSignatures(d *typeset.Doc) {
	if p.isUnsigned() {
		return
	}

	right := typeset.Signature{
		Lines:      sanitizeAll(p.Right.Lines),
		Name:       typeset.Sanitize(p.Right.Name),
		Recipients: sanitizeAll(p.Recipients),
		Picture:    typeset.Picture{PNG: p.QRCode.png(), Side: qrCodeSide, Caption: typeset.Sanitize(p.QRCode.Caption)},
	}
	if len(p.Left.Lines) == 0 {
		d.DrawSignatureBlock(right)
		return
	}

	d.DrawTwoSignatures(typeset.Signature{Lines: sanitizeAll(p.Left.Lines), Name: typeset.Sanitize(p.Left.Name)}, right)
}
