// Package decree30 models an official document in the format of Decree 30/2020. A [Document] can be written as PDF for
// signing, or as DOCX for editing in Word or LibreOffice.
//
// The same Document always produces the same bytes.
package decree30

import (
	"strings"
	"time"
)

// Document is a complete official document. Its texts are raw user input; each output format sanitizes them.
type Document struct {
	// Title, Author and Created go into the file's metadata.
	Title, Author string
	Created       time.Time
	Head          Head
	// Kind is the document type in upper case. Subject holds the lines of its subject. An official letter (công văn)
	// has no Kind, and its subject stands below the number.
	Kind    string
	Subject []string
	// Body is the content. FontSize is 13 or 14 points; 0 means 14. A PDF may use 13 to save its last page.
	Body     []Block
	FontSize float64
	// Left and Right are the left and right signature blocks. A document that is only a list may have neither. If Left
	// is empty, the list of recipients is printed in its place. Otherwise the recipients are printed below both blocks.
	Left, Right Signature
	Recipients  []string // without the leading dash
	// QRCode is printed only if Left is empty.
	QRCode QRCode
	// Annexes follow the signatures. They have no passages, so they cannot be edited, and no template prints them.
	Annexes []Annex
	// TemplateFields are further fields for an office's template, by name. They have no passages.
	TemplateFields map[string]string

	isSingleSpaced bool // see fit
}

// Annex is an annex (phụ lục). It begins on a new page, and its pages are numbered by themselves (Decree 30/2020, annex I).
type Annex struct {
	// Label is such as "Phụ lục II", Title is in upper case, and Reference names the document to which the annex belongs.
	// Each may be empty.
	Label, Title, Reference string
	Body                    []Block
}

// blocks returns the heading and the body.
func (a Annex) blocks() (out []Block) {
	for _, run := range []Run{{Text: a.Label, Bold: true}, {Text: a.Title, Bold: true}, {Text: a.Reference, Italic: true}} {
		if run.Text != "" {
			out = append(out, Text{Runs: []Run{run}, Center: true})
		}
	}

	for _, b := range flattenBlockGroups("", a.Body) {
		out = append(out, b.Block)
	}

	return out
}

// Head is the heading of a document: issuer, number, place and date.
type Head struct {
	Superior, Issuer []string // upper-case lines
	// Number is the full document number, such as "……/BB-UBND", or empty.
	Number string
	// PlaceAndDate is a line such as "Hải Lam, ngày 24 tháng 11 năm 2026", or empty.
	PlaceAndDate string
	Draft        bool // prints a draft label below the number
}

// Signature is a signature block: the signer's capacity and position in upper case, and their name.
type Signature struct {
	Lines []string
	Name  string
	// Person is the signer's account. It is not printed.
	Person string
}

// Block is a Text, Heading, Table, BlankLines or BlockGroup.
type Block interface{ isBlock() }

// Text is a paragraph. It consists of runs, which are pieces of text in one style each.
type Text struct {
	Runs []Run
	// Center centres the paragraph, without an indent.
	Center bool
	// Conclusion is the ID of the agenda item whose conclusion the paragraph is part of, or "". It is not printed.
	Conclusion string
}

// plain returns the paragraph's text without formatting.
func (t Text) plain() string {
	var b strings.Builder
	for _, r := range t.Runs {
		b.WriteString(r.Text)
	}
	return b.String()
}

// introducesNextParagraph reports whether the paragraph is a centred title or ends with a colon. Such a paragraph
// introduces the next one, so it must not be the last paragraph on a page.
func (t Text) introducesNextParagraph() bool {
	return t.Center || strings.HasSuffix(strings.TrimSpace(t.plain()), ":")
}

// Run is a part of a paragraph in one style.
type Run struct {
	Text         string
	Bold, Italic bool
}

// Heading is a bold section heading. Level is 1 or 2.
type Heading struct {
	Text  string
	Level int
}

// Table is a table whose header row repeats on every page.
type Table struct {
	Columns []Column
	Rows    [][]string // as many cells as columns
	// IsForSigning makes the rows tall enough for a handwritten signature, and keeps a short table on one page.
	IsForSigning bool
}

// signingRowHeight is the minimum height of a row that is signed, in millimetres.
const signingRowHeight = 13

// Column is a column of a table.
type Column struct {
	Title  string
	Width  float64 // relative
	Center bool
}

// BlankLines is a number of dotted lines to fill in by hand.
type BlankLines int

func (Text) isBlock()       {}
func (Heading) isBlock()    {}
func (Table) isBlock()      {}
func (BlankLines) isBlock() {}

// Paragraph returns a paragraph in the default style.
func Paragraph(text string) Text { return Text{Runs: []Run{{Text: text}}} }

// LabeledParagraph returns a paragraph that starts with a bold label.
func LabeledParagraph(name, text string) Text {
	return Text{Runs: []Run{{Text: name + ": ", Bold: true}, {Text: text}}}
}

// Paragraphs returns one paragraph per non-empty line of text.
func Paragraphs(text string) []Block {
	var out []Block
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" {
			out = append(out, Paragraph(line))
		}
	}
	return out
}

// isUnsigned reports whether the document has neither signatures nor recipients.
func (p Document) isUnsigned() bool {
	return len(p.Left.Lines)+len(p.Right.Lines)+len(p.Recipients) == 0
}

func (p Document) fontSize() float64 {
	if p.FontSize == 0 {
		return 14
	}
	return p.FontSize
}

// Font sizes in points and margins in millimetres. They are within the decree's ranges, and the same in PDF and DOCX.
const (
	countryNameFontSize   = 12.5
	letterheadFontSize    = 13
	minBodyFontSize       = 13
	tableFontSize         = 12
	recipientListFontSize = 11

	marginTop, marginRight, marginBottom, marginLeft = 20, 18, 20, 30
	textWidth                                        = 210 - marginLeft - marginRight
	issuerWidthFraction                              = 0.4 // fraction of the width for the issuing body

	officialCountryName = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"
	motto               = "Độc lập - Tự do - Hạnh phúc"
)
