package typeset

import (
	"cmp"
	"strings"
	"time"

	"phonghop/shared/datefmt"
)

// Letterhead is the header of an official document: issuing body and number on the left; national title, motto, place
// and date on the right.
type Letterhead struct {
	// Subject is printed below the number. Only an official letter (công văn), which has no title, has it.
	Subject  []string
	Superior []string // name lines of the superior body; none for a city's committee
	Issuer   []string // name lines of the issuing body, in capitals
	Number   string   // such as "12/TTr-STC"
	DateLine string   // place and date; if set, the number line is omitted unless Number is set
	Draft    bool     // adds the draft stamp under the number
	// Unnumbered omits the number, place and date, for forms that have the place and date at the end.
	Unnumbered bool
	// LeaveBlanks replaces the dots that stand for the number, day, month or year with empty spaces, which the clerk
	// fills in. Doc.Anchors returns their positions.
	LeaveBlanks bool
}

const (
	issuerWidthFraction   = 0.42 // fraction of the width for the issuing body
	letterheadFontSize    = 13.0
	nationalTitleFontSize = 12.5
)

// DrawLetterhead draws the header of an official document.
func (d *Doc) DrawLetterhead(h Letterhead) {
	d.drawDeferredContent()
	top := d.y
	lh := LineHeight(letterheadFontSize) - 0.4
	leftW := d.ContentWidth() * issuerWidthFraction
	left := d.drawIssuerColumn(d.drawIssuerColumn(top, h.Superior, ""), h.Issuer, "B")
	d.drawHorizontalLine(d.LeftMargin()+leftW*0.34, left+0.4, leftW*0.32)
	left += 2.6
	right := d.drawNationalTitle(top, d.LeftMargin()+leftW, d.ContentWidth()-leftW)

	bottom := max(left, right)
	if h.Unnumbered {
		d.y = bottom + 6
		return
	}

	if h.Number != "" || h.DateLine == "" { // a list has a date but no number
		d.drawLetterheadLine(d.LeftMargin(), bottom, leftW, "Số: "+cmp.Or(h.Number, "         "), "", h.LeaveBlanks)
	}

	when := cmp.Or(h.DateLine, placeAndDate("", time.Time{}))
	d.drawLetterheadLine(d.LeftMargin()+leftW, bottom, d.ContentWidth()-leftW, when, "I", h.LeaveBlanks)
	d.y = d.drawIssuerColumn(bottom+lh, h.Subject, "")
	if h.Draft {
		d.drawDraftMark(d.LeftMargin()+leftW/2, d.y+1)
	}

	d.y += 6
}

// drawIssuerColumn draws centred lines in the left column of the letterhead, and wraps those that are too long. It returns the y
// position below them.
func (d *Doc) drawIssuerColumn(y float64, lines []string, style string) float64 {
	width := d.ContentWidth() * issuerWidthFraction
	for _, line := range lines {
		for _, part := range d.WrapText(line, style, nationalTitleFontSize, width) {
			d.DrawTextInBox(d.LeftMargin(), y, width, part, style, nationalTitleFontSize)
			y += LineHeight(letterheadFontSize) - 0.4
		}
	}
	return y
}

// drawNationalTitle draws the national title and the underlined motto, and returns the y position below them.
func (d *Doc) drawNationalTitle(y, x, width float64) float64 {
	const name, motto = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "Độc lập - Tự do - Hạnh phúc"
	lh := LineHeight(letterheadFontSize) - 0.4
	d.DrawTextInBox(x, y, width, name, "B", nationalTitleFontSize)
	d.DrawTextInBox(x, y+lh, width, motto, "B", letterheadFontSize)
	w := d.TextWidth(motto, "B", letterheadFontSize)
	d.drawHorizontalLine(x+(width-w)/2, y+2*lh+0.4, w)
	return y + 2*lh + 2.6
}

func (d *Doc) drawHorizontalLine(x, y, width float64) {
	d.pdf.SetDrawColor(0, 0, 0)
	d.pdf.SetLineWidth(0.25)
	d.pdf.Line(x, y, x+width, y)
}

func (d *Doc) drawDraftMark(center, y float64) {
	const text, size = "DỰ THẢO", 12.0
	w := d.TextWidth(text, "B", size) + 6
	d.pdf.SetLineWidth(0.3)
	d.pdf.SetDrawColor(0, 0, 0)
	d.pdf.Rect(center-w/2, y, w, LineHeight(size)+1, "D")
	d.DrawTextInBox(center-w/2, y+0.5, w, text, "B", size)
	d.y = y + LineHeight(size) + 1
}

// placeAndDate formats the place and date of an official document. Days below 10 and the months 1 and 2 get a leading
// zero, as Decree 30/2020 requires.
func placeAndDate(place string, date time.Time) string {
	if date.IsZero() {
		return place + ", ngày      tháng      năm"
	}
	return place + ", " + datefmt.LongDate(date)
}

// DrawPlaceAndDate writes the place and date on the right, as at the end of a form. The zero time leaves the date
// blank.
func (d *Doc) DrawPlaceAndDate(place string, date time.Time) {
	d.extendDeferredBlock(LineHeight(letterheadFontSize), func() {
		half := d.ContentWidth() / 2
		d.EnsureSpace(LineHeight(letterheadFontSize))
		d.DrawTextInBox(d.LeftMargin()+half, d.y, half, placeAndDate(place, date), "I", letterheadFontSize)
		d.y += LineHeight(letterheadFontSize)
	})
}

// Checkbox writes text with a checkbox before it.
func (d *Doc) Checkbox(text string, ticked bool) {
	height := d.paragraphHeight(text, ParagraphStyle{Style: "B", Hang: checkboxIndent})
	d.deferBlock(height, func() { d.drawCheckbox(text, ticked) })
}

const (
	checkboxSide   = 4.2
	checkboxIndent = bodyIndent + checkboxSide + 3
)

func (d *Doc) drawCheckbox(text string, ticked bool) {
	const side = checkboxSide
	size := d.opt.BodySize
	d.EnsureSpace(LineHeight(size))
	x := d.LeftMargin() + bodyIndent
	y := d.y + (LineHeight(size)-side)/2
	d.pdf.SetDrawColor(0, 0, 0)
	d.pdf.SetLineWidth(0.35)
	d.pdf.Rect(x, y, side, side, "D")

	style := ""
	if ticked {
		style = "B"
		d.pdf.SetLineWidth(0.6)
		d.pdf.Line(x+0.8, y+0.8, x+side-0.8, y+side-0.8)
		d.pdf.Line(x+0.8, y+side-0.8, x+side-0.8, y+0.8)
	}

	d.Paragraph(text, ParagraphStyle{Style: style, Align: "L", Hang: checkboxIndent})
	d.drawDeferredBlock()
}

// DrawDottedLines draws dotted lines for handwriting.
func (d *Doc) DrawDottedLines(lines int) {
	lh := LineHeight(d.opt.BodySize) * 1.3
	for range lines {
		d.deferBlock(lh, func() {
			d.EnsureSpace(lh)
			d.pdf.SetDrawColor(0, 0, 0)
			d.pdf.SetLineWidth(0.2)
			d.pdf.SetDashPattern([]float64{0.4, 1}, 0)
			d.pdf.Line(d.LeftMargin(), d.y+lh-1.5, d.LeftMargin()+d.ContentWidth(), d.y+lh-1.5)
			d.pdf.SetDashPattern(nil, 0)
			d.y += lh
		})
	}

	d.AddVerticalSpace(spaceAfterBodyParagraph)
}

// WithColumn calls the function draw. During the call, text is laid out in a column that starts at x and has the given
// width.
func (d *Doc) WithColumn(x, width float64, draw func()) {
	d.drawDeferredContent()
	old := d.opt.Margins
	w, _ := d.PageSize()
	d.opt.Margins[3] = x
	d.opt.Margins[1] = w - x - width
	draw()
	d.drawDeferredBlock()
	d.opt.Margins = old
}

// Title writes the document type and subject, with a horizontal line below them.
func (d *Doc) Title(kind string, subject ...string) {
	d.Paragraph(kind, ParagraphStyle{Style: "B", Align: "C", After: 0.3})
	var lines []string
	for _, line := range subject {
		lines = append(lines, d.breakSubject(line)...)
	}

	for i, line := range lines {
		after := 0.1
		if i == len(lines)-1 {
			after = 1
		}
		d.Paragraph(line, ParagraphStyle{Style: "B", Align: "C", After: after})
	}

	d.drawDeferredContent()
	w := d.ContentWidth() * 0.36
	d.drawHorizontalLine(d.LeftMargin()+(d.ContentWidth()-w)/2, d.y, w)
	d.y += 5
}

// breakSubject divides a subject whose last line would have only a word or two: after a comma if both parts then fit on a
// line, and otherwise before its last four words.
func (d *Doc) breakSubject(text string) []string {
	const shortLine, movedWords = 2, 4
	style := d.withParagraphDefaults(ParagraphStyle{Style: "B"})
	wrap := func(s string) [][]word {
		return d.breakLines(d.parseWords(s, style.Style, style.Size), style, d.ContentWidth())
	}
	lines := wrap(text)

	words := strings.Split(text, " ")
	if len(lines) < 2 || len(lines[len(lines)-1]) > shortLine || len(words) <= movedWords {
		return []string{text}
	}

	divide := func(at int) []string { return []string{strings.Join(words[:at], " "), strings.Join(words[at:], " ")} }
	for at := len(words) - shortLine - 1; at > 0; at-- {
		if parts := divide(at); strings.HasSuffix(parts[0], ",") && len(wrap(parts[0])) == 1 && len(wrap(parts[1])) == 1 {
			return parts
		}
	}

	return divide(len(words) - movedWords)
}

// Section writes a bold heading and keeps it on one page with the content that follows. It also adds the heading to the
// PDF outline at the given level. Level 0 is the top; a negative level adds no outline entry.
func (d *Doc) Section(text string, level int) {
	d.queueHeading(level, 0, ParagraphStyle{Style: "B", Indent: bodyIndent}, text)
}

// queueHeading stores a heading and the space below it without drawing them. They are drawn with the next content, so
// that a page never ends with a heading.
func (d *Doc) queueHeading(level int, below float64, p ParagraphStyle, lines ...string) {
	p = d.withNextName(p)
	d.drawDeferredBlock()
	height := below
	for _, line := range lines {
		height += d.paragraphHeight(line, p)
	}

	d.pendingHeadings = append(d.pendingHeadings, measuredBlock{height, func() {
		if level >= 0 {
			d.AddBookmark(strings.Join(lines, ". "), level)
		}
		for _, line := range lines {
			d.Paragraph(line, p)
		}
		d.AddVerticalSpace(below)
	}})
}

// Signature is the closing block: authority and position in capitals, the name below, and the recipients on the left.
type Signature struct {
	Lines      []string // such as "TM. ỦY BAN NHÂN DÂN", "CHỦ TỊCH"
	Name       string
	Note       string   // below the position, such as "(Ký, ghi rõ họ tên)"; used only by DrawSignatureOnRight
	Recipients []string // without the leading dash; the last is usually "Lưu: VT."
	Picture    Picture  // below the recipients; used only by DrawSignatureBlock
}

// DrawSignatureBlock writes the signature block. Like DrawSignatureOnRight and DrawTwoSignatures, it keeps the block
// on one page together with the paragraph or table row before it, unless that row is nearly as tall as a page.
func (d *Doc) DrawSignatureBlock(s Signature) {
	lh := LineHeight(letterheadFontSize)
	half := d.ContentWidth() * 0.48
	d.startSignature(3, max(float64(len(s.Lines)+1)*lh+signatureSpace, d.recipientsHeight(s.Recipients, half)+s.Picture.height()))
	y := d.y
	page := d.pdf.PageNo()

	for _, line := range s.Lines {
		d.DrawTextInBox(d.LeftMargin()+half, y, d.ContentWidth()-half, line, "B", letterheadFontSize)
		y += lh
	}

	d.setChairAnchors(d.LeftMargin()+(half+d.ContentWidth())/2, y)
	y += signatureSpace
	d.DrawTextInBox(d.LeftMargin()+half, y, d.ContentWidth()-half, s.Name, "B", letterheadFontSize+0.5)
	d.drawRecipients(s.Recipients, half) // last, because a very long list continues on the next page
	d.drawPicture(s.Picture, half)

	if d.pdf.PageNo() == page {
		d.y = max(d.y, y+lh)
	}
}

const recipientsHeadingSize = 12

var recipientStyle = ParagraphStyle{Size: 11, Align: "L", After: 0.01}

// recipientEntry returns entry i of a list with its dash and punctuation.
func recipientEntry(list []string, i int) string {
	if i == len(list)-1 {
		return "- " + list[i] + "."
	}
	return "- " + list[i] + ";"
}

// recipientsHeight returns the height that drawRecipients needs, including wrapped lines.
func (d *Doc) recipientsHeight(list []string, width float64) float64 {
	p := recipientStyle
	height := LineHeight(recipientsHeadingSize)
	for i := range list {
		lines := d.breakLines(d.parseWords(recipientEntry(list, i), p.Style, p.Size), p, width)
		height += float64(len(lines))*d.lineSpacing(p.Size) + p.After
	}
	return height
}

// drawRecipients writes the "Nơi nhận" (recipients) list.
func (d *Doc) drawRecipients(list []string, width float64) {
	d.DrawTextAt(d.LeftMargin(), d.y, "Nơi nhận:", "BI", recipientsHeadingSize)
	d.y += LineHeight(recipientsHeadingSize)
	d.WithColumn(d.LeftMargin(), width, func() {
		for i := range list {
			d.Paragraph(recipientEntry(list, i), recipientStyle)
		}
	})
}

// DrawSignatureOnRight writes one signature on the right, keeping it on one page.
func (d *Doc) DrawSignatureOnRight(s Signature) {
	lh := LineHeight(letterheadFontSize)
	d.startSignature(0, float64(len(s.Lines)+2)*lh+signatureSpace)

	half := d.ContentWidth() / 2
	x := d.LeftMargin() + half
	for _, line := range s.Lines {
		d.DrawTextInBox(x, d.y, half, line, "B", letterheadFontSize)
		d.y += lh
	}

	if s.Note != "" {
		d.DrawTextInBox(x, d.y, half, s.Note, "I", letterheadFontSize-1)
		d.y += lh
	}

	d.y += signatureSpace
	d.DrawTextInBox(x, d.y, half, s.Name, "B", letterheadFontSize+0.5)
	d.y += lh
}

// DrawTwoSignatures writes the two signatures at the end of a meeting's minutes, side by side. It writes
// right.Recipients below them.
func (d *Doc) DrawTwoSignatures(left, right Signature) {
	const recipientsGap = 4.0
	lh := LineHeight(letterheadFontSize)

	height := float64(max(len(left.Lines), len(right.Lines))+1)*lh + signatureSpace
	if len(right.Recipients) > 0 {
		height += recipientsGap + d.recipientsHeight(right.Recipients, d.ContentWidth())
	}

	d.startSignature(4, height)
	top, bottom := d.y, d.y
	half := d.ContentWidth() / 2
	for i, s := range []Signature{left, right} {
		x, y := d.LeftMargin()+float64(i)*half, top
		for _, line := range s.Lines {
			d.DrawTextInBox(x, y, half, line, "B", letterheadFontSize)
			y += lh
		}

		if i == 0 {
			d.anchors.Secretary = d.signatureAnchor(x+half/2, y)
		} else {
			d.setChairAnchors(x+half/2, y)
		}

		y += signatureSpace
		d.DrawTextInBox(x, y, half, s.Name, "B", letterheadFontSize+0.5)
		bottom = max(bottom, y+lh)
	}

	d.y = bottom
	if len(right.Recipients) > 0 {
		d.y += recipientsGap
		d.drawRecipients(right.Recipients, d.ContentWidth())
	}
}
