package decree30

import (
	"encoding/xml"
	"fmt"
	"strings"
)

// paragraphFormat holds the properties in which a paragraph differs from the default.
type paragraphFormat struct {
	style, align string
	before       int
	after        int
	keepWithNext bool
	fontSize     float64
	boxed        bool
}

func (p paragraphFormat) render(runs ...Run) string {
	var b strings.Builder
	for _, r := range runs {
		b.WriteString(`<w:r>`)
		style := r.emphasisXML()
		if p.fontSize > 0 {
			style += fontSizeXML(p.fontSize)
		}
		if style != "" {
			b.WriteString(`<w:rPr>` + style + `</w:rPr>`)
		}
		b.WriteString(`<w:t xml:space="preserve">` + escapeXML(r.Text) + `</w:t></w:r>`)
	}

	return p.paragraphXML(b.String())
}

func (r Run) emphasisXML() (out string) {
	if r.Bold {
		out += `<w:b/><w:bCs/>`
	}
	if r.Italic {
		out += `<w:i/><w:iCs/>`
	}
	return out
}

// paragraphXML returns a DOCX paragraph element that has this format and contains the given runs. It writes the
// paragraph properties in the order that the DOCX schema requires.
func (p paragraphFormat) paragraphXML(runs string) string {
	var b strings.Builder
	if p.style != "" {
		b.WriteString(`<w:pStyle w:val="` + p.style + `"/>`)
	}

	b.WriteString(keepNextXML(p.keepWithNext))
	if p.boxed {
		b.WriteString(`<w:pBdr>`)
		for _, side := range []string{"top", "left", "bottom", "right"} {
			b.WriteString(`<w:` + side + ` w:val="single" w:sz="6" w:space="1" w:color="auto"/>`)
		}
		b.WriteString(`</w:pBdr>`)
	}

	if p.before+p.after > 0 {
		fmt.Fprintf(&b, `<w:spacing w:before="%d" w:after="%d"/>`, p.before, p.after)
	}

	if p.boxed {
		side := millimetresToTwips(textWidth * issuerWidthFraction * 0.32)
		fmt.Fprintf(&b, `<w:ind w:left="%d" w:right="%d"/>`, side, side)
	}

	if p.align != "" {
		b.WriteString(`<w:jc w:val="` + p.align + `"/>`)
	}
	if b.Len() == 0 {
		return `<w:p>` + runs + `</w:p>`
	}

	return `<w:p><w:pPr>` + b.String() + `</w:pPr>` + runs + `</w:p>`
}

// escapeXML escapes text and replaces characters that are invalid in XML.
func escapeXML(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a Builder never fails
	return b.String()
}

// horizontalLineXML returns the XML of a horizontal line of the given length, centred in an area of the given width.
// Length and width are in millimetres.
func horizontalLineXML(width, length float64) string {
	side := millimetresToTwips((width - length) / 2)
	return fmt.Sprintf(
		`<w:p><w:pPr><w:keepNext/><w:pBdr><w:top w:val="single" w:sz="6" w:space="1" w:color="auto"/></w:pBdr><w:spacing w:before="60" w:after="60" w:line="100" w:lineRule="exact"/>`+
			`<w:ind w:left="%d" w:right="%d"/><w:rPr><w:sz w:val="8"/></w:rPr></w:pPr></w:p>`,
		side,
		side,
	)
}

// beginLayoutTable starts a borderless table with column widths in millimetres.
func beginLayoutTable(b *strings.Builder, widths ...float64) {
	b.WriteString(`<w:tbl><w:tblPr><w:tblW w:w="0" w:type="auto"/><w:tblLayout w:type="fixed"/>` +
		`<w:tblCellMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tblCellMar></w:tblPr><w:tblGrid>`)
	for _, w := range widths {
		fmt.Fprintf(b, `<w:gridCol w:w="%d"/>`, millimetresToTwips(w))
	}
	b.WriteString(`</w:tblGrid>`)
}

// writeLayoutRow writes a row that cannot split across pages. Each cell is paragraph XML.
func writeLayoutRow(b *strings.Builder, widths []float64, cells ...string) {
	b.WriteString(`<w:tr><w:trPr><w:cantSplit/></w:trPr>`)
	for i, c := range cells {
		fmt.Fprintf(b, `<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/></w:tcPr>%s</w:tc>`, millimetresToTwips(widths[i]), c)
	}
	b.WriteString(`</w:tr>`)
}

// mottoWidth is the width of the national motto and of its underline, in millimetres.
const mottoWidth = 56.2

func (p Document) writeHead(b *strings.Builder) {
	widths := []float64{textWidth * issuerWidthFraction, textWidth * (1 - issuerWidthFraction)}
	beginLayoutTable(b, widths...)

	var left strings.Builder
	for _, line := range p.Head.Superior {
		left.WriteString(paragraphFormat{align: "center", fontSize: countryNameFontSize}.render(Run{Text: line}))
	}

	for _, line := range p.Head.Issuer {
		left.WriteString(paragraphFormat{align: "center", fontSize: countryNameFontSize}.render(Run{Text: line, Bold: true}))
	}

	left.WriteString(horizontalLineXML(widths[0], widths[0]*0.32))
	writeLayoutRow(
		b,
		widths,
		left.String(),
		paragraphFormat{align: "center", fontSize: countryNameFontSize}.render(Run{Text: officialCountryName, Bold: true})+
			paragraphFormat{align: "center", fontSize: letterheadFontSize}.render(Run{Text: motto, Bold: true})+
			horizontalLineXML(widths[1], mottoWidth),
	)

	if p.Head.Number != "" || p.Head.PlaceAndDate != "" {
		number := paragraphFormat{align: "center", fontSize: letterheadFontSize}.render(Run{Text: "Số: " + p.Head.Number})
		if p.Head.Number == "" {
			number = paragraphFormat{}.render()
		}
		if p.Kind == "" {
			number += paragraphFormat{align: "center", fontSize: countryNameFontSize}.render(Run{Text: strings.Join(p.Subject, " ")})
		}
		if p.Head.Draft {
			number += paragraphFormat{align: "center", fontSize: 12, before: 60, boxed: true}.render(Run{Text: "DỰ THẢO", Bold: true})
		}

		writeLayoutRow(
			b,
			widths,
			number,
			paragraphFormat{align: "center", fontSize: letterheadFontSize}.render(Run{Text: p.Head.PlaceAndDate, Italic: true}),
		)
	}

	b.WriteString(`</w:tbl>`)
}

// writeBlock writes the XML of one block of the body. If beforeSignatures is true, the end of the block is kept on the
// same page as the signatures that follow it.
func (p Document) writeBlock(b *strings.Builder, block Block, beforeSignatures bool) {
	switch x := block.(type) {
	case Text:
		if x.Center {
			b.WriteString(paragraphFormat{align: "center", after: spaceAfterParagraphTwips, keepWithNext: true}.render(x.Runs...))
			return
		}
		b.WriteString(paragraphFormat{style: "BodyText", keepWithNext: beforeSignatures || x.introducesNextParagraph()}.render(x.Runs...))
	case Heading:
		b.WriteString(paragraphFormat{style: fmt.Sprintf("Heading%d", x.Level)}.render(Run{Text: x.Text}))
	case BlankLines:
		for range int(x) {
			fmt.Fprintf(
				b,
				`<w:p><w:pPr>%s<w:pBdr><w:bottom w:val="dotted" w:sz="4" w:space="1" w:color="auto"/><w:between w:val="dotted" w:sz="4" w:space="1" w:color="auto"/></w:pBdr><w:spacing w:line="%d" w:lineRule="auto"/></w:pPr></w:p>`,
				keepNextXML(beforeSignatures),
				lineSpacing,
			)
		}
		b.WriteString(`<w:p><w:pPr>` + keepNextXML(beforeSignatures) + `<w:spacing w:line="120" w:lineRule="exact"/></w:pPr></w:p>`)
	case Table:
		x.write(b, beforeSignatures)
	}
}

func keepNextXML(keep bool) string {
	if keep {
		return `<w:keepNext/>`
	}
	return ""
}

func (t Table) write(b *strings.Builder, keepLastRow bool) {
	total := 0.0
	for _, c := range t.Columns {
		total += c.Width
	}

	widths := make([]float64, len(t.Columns))
	// the full width, also in a template with other margins
	b.WriteString(`<w:tbl><w:tblPr><w:tblW w:w="5000" w:type="pct"/><w:tblBorders>`)

	for _, side := range []string{"top", "left", "bottom", "right", "insideH", "insideV"} {
		b.WriteString(`<w:` + side + ` w:val="single" w:sz="4" w:space="0" w:color="auto"/>`)
	}

	b.WriteString(`</w:tblBorders><w:tblLayout w:type="fixed"/><w:tblCellMar><w:top w:w="40" w:type="dxa"/><w:left w:w="62" w:type="dxa"/><w:bottom w:w="40" w:type="dxa"/><w:right w:w="62" w:type="dxa"/></w:tblCellMar></w:tblPr><w:tblGrid>`)
	titles := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		widths[i] = c.Width / total * textWidth
		titles[i] = c.Title
		fmt.Fprintf(b, `<w:gridCol w:w="%d"/>`, millimetresToTwips(widths[i]))
	}

	b.WriteString(`</w:tblGrid>`)
	t.row(b, widths, titles, true, true)
	for i, cells := range t.Rows {
		const maxUnbrokenRows = 8
		keepWithNext := t.IsForSigning && len(t.Rows) <= maxUnbrokenRows
		if i == len(t.Rows)-1 {
			keepWithNext = keepLastRow
		}
		t.row(b, widths, cells, false, keepWithNext)
	}

	b.WriteString(`</w:tbl><w:p><w:pPr>` + keepNextXML(keepLastRow) + `<w:spacing w:line="200" w:lineRule="exact"/></w:pPr></w:p>`)
}

func (t Table) row(b *strings.Builder, widths []float64, cells []string, head, keepWithNext bool) {
	b.WriteString(`<w:tr><w:trPr><w:cantSplit/>`)
	if head {
		b.WriteString(`<w:tblHeader/>`)
	} else if t.IsForSigning {
		fmt.Fprintf(b, `<w:trHeight w:val="%d" w:hRule="atLeast"/>`, millimetresToTwips(signingRowHeight))
	}

	b.WriteString(`</w:trPr>`)
	for i, c := range cells {
		align := "left"
		if head || t.Columns[i].Center {
			align = "center"
		}
		fmt.Fprintf(
			b,
			`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="pct"/><w:vAlign w:val="center"/></w:tcPr>%s</w:tc>`,
			int(widths[i]/textWidth*5000),
			paragraphFormat{align: align, fontSize: tableFontSize, keepWithNext: keepWithNext}.render(Run{Text: c, Bold: head}),
		)
	}

	b.WriteString(`</w:tr>`)
}

// writeSignatures writes the signature blocks. They are kept on the same page as the last paragraph of the body.
func (p Document) writeSignatures(b *strings.Builder) {
	const end = `<w:p><w:pPr><w:spacing w:line="20" w:lineRule="exact"/></w:pPr></w:p>` // a document must not end with a table
	if p.isUnsigned() {
		b.WriteString(end)
		return
	}

	b.WriteString(paragraphFormat{keepWithNext: true}.render())
	widths := []float64{textWidth / 2, textWidth / 2}

	left := p.Left.toXML()
	if len(p.Left.Lines) == 0 {
		left = p.recipientsXML() + p.QRCode.toXML()
	}

	beginLayoutTable(b, widths...)
	writeLayoutRow(b, widths, left, p.Right.toXML())
	if len(p.Left.Lines) > 0 && len(p.Recipients) > 0 { // a row, because LibreOffice does not keep this table with a paragraph after it
		empty := paragraphFormat{keepWithNext: true}.render()
		writeLayoutRow(b, widths, empty+p.recipientsXML(), empty)
	}

	b.WriteString(`</w:tbl>` + end)
}

func (s Signature) toXML() string {
	var b strings.Builder
	for _, line := range s.Lines {
		b.WriteString(
			paragraphFormat{align: "center", fontSize: letterheadFontSize, keepWithNext: true}.render(Run{Text: line, Bold: true}),
		)
	}

	return b.String() + paragraphFormat{
		align:        "center",
		fontSize:     letterheadFontSize + 0.5,
		before:       signatureSpaceTwips,
		keepWithNext: true,
	}.render(Run{Text: s.Name, Bold: true})
}

func (p Document) recipientsXML() string {
	out := paragraphFormat{fontSize: 12, keepWithNext: true}.render(Run{Text: "Nơi nhận:", Bold: true, Italic: true})
	for _, line := range p.recipientLines() {
		out += paragraphFormat{fontSize: recipientListFontSize, keepWithNext: true}.render(Run{Text: line})
	}
	return out
}

// recipientLines returns the recipients with their dashes and punctuation.
func (p Document) recipientLines() (out []string) {
	for i, who := range p.Recipients {
		end := ";"
		if i == len(p.Recipients)-1 {
			end = "."
		}
		out = append(out, "- "+who+end)
	}
	return out
}
