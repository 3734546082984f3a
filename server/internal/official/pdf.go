package official

import (
	"io"
	"strings"

	"phonghop/assets/paper"
)

// Maximum word lengths in runes, for a line and for a table cell.
const (
	maxWordRunes     = 30
	maxCellWordRunes = 10
)

// PDF writes the document for printing.
func (p Document) PDF(w io.Writer) error {
	d := paper.New(paper.Options{Title: p.Title, Author: p.Author, Subject: strings.Join(p.Subject, " "), Date: p.Created, BodySize: p.fontSize(),
		Margins: [4]float64{marginTop, marginRight, marginBottom, marginLeft}})
	d.DrawLetterhead(paper.Letterhead{Superior: sanitizeAll(p.Head.Superior), Issuer: sanitizeAll(p.Head.Issuer), Number: sanitize(p.Head.Number), DateLine: sanitize(p.Head.PlaceAndDate), Draft: p.Head.Draft,
		Unnumbered: p.Head.Number == "" && p.Head.PlaceAndDate == ""})
	d.Title(sanitize(p.Kind), sanitizeAll(p.Subject)...)
	body := p.blocks()
	for i, b := range body {
		p.drawBlock(d, b, i == len(body)-1)
	}
	p.drawSignatures(d)
	return d.Write(w)
}

func sanitize(text string) string { return paper.Sanitize(text, maxWordRunes) }

func sanitizeAll(lines []string) []string {
	out := make([]string, len(lines))
	for i, line := range lines {
		out[i] = sanitize(line)
	}
	return out
}

func (p Document) drawBlock(d *paper.Doc, b Block, last bool) {
	switch b := b.(type) {
	case Text:
		switch {
		case b.Center:
			d.Paragraph(toMarkup(b.Runs), paper.ParagraphStyle{Align: "C"})
		case last:
			d.ClosingParagraph(toMarkup(b.Runs))
		default:
			d.Text(toMarkup(b.Runs))
		}
	case Heading:
		d.Section(sanitize(b.Text), b.Level-1)
	case BlankLines:
		d.BlankLines(int(b))
	case Table:
		t := paper.Table{Size: tableSize, PlainHeader: true}
		for _, c := range b.Columns {
			t.Columns = append(t.Columns, paper.Column{Title: paper.Sanitize(c.Title, maxCellWordRunes), Width: c.Width, Align: map[bool]string{true: "C"}[c.Center]})
		}
		rows := make([]paper.Row, len(b.Rows))
		for i, cells := range b.Rows {
			for _, c := range cells {
				rows[i].Cells = append(rows[i].Cells, paper.Sanitize(c, maxCellWordRunes))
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
		b.WriteString(mark + sanitize(r.Text) + mark)
		if strings.HasSuffix(r.Text, " ") {
			b.WriteByte(' ')
		}
	}
	return b.String()
}

func (p Document) drawSignatures(d *paper.Doc) {
	if p.isUnsigned() {
		return
	}
	to := sanitizeAll(p.Recipients)
	if len(p.Left.Lines) == 0 {
		d.Sign(paper.Signature{Lines: sanitizeAll(p.Right.Lines), Name: sanitize(p.Right.Name), Recipients: to})
		return
	}
	d.SignPair(paper.Signature{Lines: sanitizeAll(p.Left.Lines), Name: sanitize(p.Left.Name)}, paper.Signature{Lines: sanitizeAll(p.Right.Lines), Name: sanitize(p.Right.Name)})
	if len(to) > 0 {
		d.Recipients(to...)
	}
}
