// Package typeset generates official Vietnamese documents as PDF/A-2b: the Decree 30/2020 layout (letterhead, signature,
// recipients), justified text, multi-page tables and simple charts. Output is deterministic: the same calls always
// produce the same bytes.
//
// Lengths are in millimetres and font sizes in points, unless stated otherwise.
package typeset

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/assets/fonts"
)

// A4 is the size of every page, in portrait orientation.
var A4 = struct{ Width, Height float64 }{210, 297}

// Options holds a document's metadata and page format.
type Options struct {
	// Title, Author and Subject are written to the PDF metadata.
	Title, Author, Subject string
	// Date is the creation time in the PDF metadata.
	Date time.Time
	// Sans selects Noto Sans instead of Tinos.
	Sans bool
	// BodySize is the font size of body text; zero means 14.
	BodySize float64
	// Margins holds top, right, bottom and left. Zero values mean 20, 18, 20 and 30, within the ranges of Decree
	// 30/2020.
	Margins [4]float64
	// SingleSpaced gives paragraphs and tables single line spacing, the least that Decree 30/2020 allows.
	SingleSpaced bool
	// Unnumbered omits the page numbers.
	Unnumbered bool
}

// Doc is a document being built. Its methods record the first error, which Write returns. It is not safe for
// concurrent use.
type Doc struct {
	pdf             *fpdf.Fpdf
	measurer        *textMeasurer
	opt             Options
	fontFamily      string
	y               float64         // top of the next block
	pendingHeadings []measuredBlock // drawn together with the next block
	deferredBlock   measuredBlock   // the last block, not yet drawn; it follows pendingHeadings
	anchors         Anchors
	nextName        string // see NameNext
	places          map[string]Place
	err             error
	signatureMoved  bool // see SignatureMoved
	earlierPages    int  // see NewFirstPage
}

const (
	pointsPerMM      = 72 / 25.4
	lineHeightFactor = 1.28 // line height as a multiple of the font size
	singleSpacing    = 1.15 // the same for single spacing, from the metrics of Times New Roman
)

// New creates a document with one empty page.
func New(opt Options) *Doc {
	opt = withDefaults(opt)
	pdf := fpdf.NewCustom(&fpdf.InitType{
		OrientationStr: "P",
		UnitStr:        "mm",
		Size:           fpdf.SizeType{Wd: A4.Width, Ht: A4.Height},
	})

	pdf.SetCatalogSort(true)
	pdf.SetCreationDate(opt.Date)
	pdf.SetModificationDate(opt.Date)
	pdf.SetTitle(opt.Title, true)
	pdf.SetAuthor(opt.Author, true)
	pdf.SetSubject(opt.Subject, true)
	pdf.SetLang("vi-VN")
	pdf.SetMargins(opt.Margins[3], opt.Margins[0], opt.Margins[1])
	pdf.SetCellMargin(0)
	pdf.SetAutoPageBreak(false, 0)

	d := &Doc{pdf: pdf, measurer: newTextMeasurer(), opt: opt, fontFamily: "tinos"}
	if opt.Sans {
		d.fontFamily = "noto"
	}

	d.NewPage()
	return d
}

func withDefaults(opt Options) Options {
	if opt.BodySize == 0 {
		opt.BodySize = 14
	}

	for i, usual := range [4]float64{20, 18, 20, 30} {
		if opt.Margins[i] == 0 {
			opt.Margins[i] = usual
		}
	}

	return opt
}

// fontFilesByFamilyAndStyle maps a pair of font family and style to the contents of the font file.
var fontFilesByFamilyAndStyle = map[[2]string][]byte{
	{"tinos", ""}:   fonts.TinosRegular,
	{"tinos", "B"}:  fonts.TinosBold,
	{"tinos", "I"}:  fonts.TinosItalic,
	{"tinos", "BI"}: fonts.TinosBoldItalic,
	{"noto", ""}:    fonts.NotoSansRegular,
	{"noto", "B"}:   fonts.NotoSansBold,
}

// useFont selects a font. Fonts are loaded only on first use, because loading a font takes longer than typesetting a
// typical document. fpdf does not load a font twice.
func useFont(pdf *fpdf.Fpdf, family, style string, size float64) {
	if data, ok := fontFilesByFamilyAndStyle[[2]string{family, style}]; ok {
		pdf.AddUTF8FontFromBytes(family, style, data)
	}
	pdf.SetFont(family, style, size)
}

// NewPage starts a page.
func (d *Doc) NewPage() {
	d.drawDeferredContent()
	d.startPage()
}

// NewFirstPage is like NewPage, and starts the page numbers again, as for an annex. A first page shows no number.
func (d *Doc) NewFirstPage() {
	d.drawDeferredContent()
	d.earlierPages = d.pdf.PageNo()
	d.startPage()
}

func (d *Doc) startPage() {
	d.pdf.AddPageFormat("P", fpdf.SizeType{Wd: A4.Width, Ht: A4.Height})
	d.y = d.opt.Margins[0]
	if n := d.pdf.PageNo() - d.earlierPages; n > 1 && !d.opt.Unnumbered {
		const numberSize, numberTop = 13, 10
		left, _, right, _ := d.pdf.GetMargins() // of the page, also if a column continues on it
		width, _ := d.PageSize()
		d.drawAlignedText(left, numberTop, width-left-right, strconv.Itoa(n), "", numberSize, "C")
	}
}

// PageSize returns the width and height of the current page.
func (d *Doc) PageSize() (width, height float64) { return d.pdf.GetPageSize() }

// LeftMargin returns the left margin.
func (d *Doc) LeftMargin() float64 { return d.opt.Margins[3] }

// ContentWidth returns the width between the margins.
func (d *Doc) ContentWidth() float64 {
	w, _ := d.PageSize()
	return w - d.opt.Margins[1] - d.opt.Margins[3]
}

// Y returns the vertical position of the next block.
func (d *Doc) Y() float64 {
	d.drawDeferredContent()
	return d.y
}

// RemainingHeight returns the height left on the page.
func (d *Doc) RemainingHeight() float64 {
	d.drawDeferredContent()
	_, h := d.PageSize()
	return h - d.opt.Margins[2] - d.y
}

// Pages returns the number of pages so far.
func (d *Doc) Pages() int {
	d.drawDeferredContent()
	return d.pdf.PageNo()
}

// AddBookmark adds an outline entry for the current position. The top level is 0, and a level may be at most one
// deeper than the previous one.
func (d *Doc) AddBookmark(text string, level int) {
	d.drawDeferredContent()
	d.setFont("", d.opt.BodySize)
	d.pdf.Bookmark(text, level, d.y)
}

// Canvas returns the underlying fpdf document for custom drawing. The caller should restore the colours and line width
// afterwards.
func (d *Doc) Canvas() *fpdf.Fpdf {
	d.drawDeferredContent()
	return d.pdf
}

// Write finishes the document and writes it to w as PDF/A-2b.
func (d *Doc) Write(w io.Writer) error {
	d.drawDeferredContent()
	if err := errors.Join(d.err, d.pdf.Error()); err != nil {
		return fmt.Errorf("cannot typeset %q: %w", d.opt.Title, err)
	}

	file, err := d.outputPDFA()
	if err != nil {
		return fmt.Errorf("write %q: %w", d.opt.Title, err)
	}
	if _, err := w.Write(file); err != nil {
		return fmt.Errorf("write %q: %w", d.opt.Title, err)
	}

	return nil
}

func (d *Doc) fail(format string, args ...any) {
	if d.err == nil {
		d.err = fmt.Errorf("page %d: "+format, append([]any{d.pdf.PageNo()}, args...)...)
	}
}

func (d *Doc) setFont(style string, size float64) {
	useFont(d.pdf, d.fontFamily, d.effectiveStyle(style), size)
}

// effectiveStyle returns the font style that is actually used for style. It drops italics for Noto Sans, because this
// package does not embed that font's italic faces.
func (d *Doc) effectiveStyle(style string) string {
	if d.opt.Sans {
		return strings.ReplaceAll(style, "I", "")
	}
	return style
}
