// Package signaturetest builds and signs PDF files for tests, with temporary keys and CAs.
package signaturetest

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
)

// PDF is a one-page PDF file that changes by incremental updates.
type PDF struct {
	t                  testing.TB
	data               []byte
	objects            map[int]string // current version of each object
	xrefOffset         int            // offset of the last xref table
	fieldObjectNumbers []int
	emptyFieldNumber   int // object number; 0 if none

	// Raw PDF text that Sign and AddEmptyField add to the objects that they write.
	SignatureEntries string // entries of the signature dictionary
	FormEntries      string // entries of the AcroForm
	OtherFields      string // references in the form's /Fields and the page's /Annots

	// Appearance is what Sign draws. If it is zero, Sign draws a seal in an empty place.
	Appearance Appearance
}

// Appearance is raw PDF text for a signature's widget. Content has the coordinates of the page, the font /F, and a graphics
// state /T with 40 % opacity.
type Appearance struct{ Rect, Content, Entries string }

// Numbers of the objects that every file has.
const (
	catalogObjectNumber = iota + 1
	pages
	page
	content
	font
)

// New creates a PDF with one line of Latin text.
func New(t testing.TB, text string) *PDF {
	p := &PDF{t: t, data: []byte("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"), objects: map[int]string{}}
	p.AppendUpdate(map[int]string{
		catalogObjectNumber: "<</Type/Catalog/Pages 2 0 R>>",
		pages:               "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		page:                "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>",
		content:             stream(text),
		font:                "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
	})

	return p
}

func stream(text string) string {
	s := "BT /F 24 Tf 72 700 Td (" + text + ") Tj ET"
	return fmt.Sprintf("<</Length %d>>\nstream\n%s\nendstream", len(s), s)
}

// Bytes returns a copy of the current file.
func (p *PDF) Bytes() []byte { return bytes.Clone(p.data) }

// AppendUpdate appends an update that adds or replaces objects.
func (p *PDF) AppendUpdate(objects map[int]string) {
	var b bytes.Buffer
	b.Write(p.data)

	at := map[int]int{}
	for _, n := range slices.Sorted(maps.Keys(objects)) {
		p.objects[n] = objects[n]
		at[n] = b.Len()
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", n, objects[n])
	}

	before := ""
	if p.xrefOffset > 0 {
		before = fmt.Sprintf("/Prev %d", p.xrefOffset)
	}

	p.xrefOffset = b.Len()
	b.WriteString("xref\n0 1\n0000000000 65535 f \n")
	for _, n := range slices.Sorted(maps.Keys(at)) {
		fmt.Fprintf(&b, "%d 1\n%010d 00000 n \n", n, at[n])
	}

	fmt.Fprintf(&b, "trailer\n<</Size %d/Root 1 0 R%s>>\nstartxref\n%d\n%%%%EOF\n", p.nextObjectNumber(), before, p.xrefOffset)
	p.data = b.Bytes()
}

func (p *PDF) nextObjectNumber() int { return slices.Max(slices.Collect(maps.Keys(p.objects))) + 1 }

// Object returns the current text of an object.
func (p *PDF) Object(number int) string { return p.objects[number] }

// SetText replaces the text of the page.
func (p *PDF) SetText(text string) { p.AppendUpdate(map[int]string{content: stream(text)}) }

const maxSignatureBytes = 8 << 10

// AddEmptyField adds an unsigned field, which the next Sign uses.
func (p *PDF) AddEmptyField() {
	p.emptyFieldNumber = p.nextObjectNumber()
	p.fieldObjectNumbers = append(p.fieldObjectNumbers, p.emptyFieldNumber)
	catalogObject, pageObject := p.catalogAndPage()
	p.AppendUpdate(map[int]string{
		catalogObjectNumber: catalogObject,
		page:                pageObject,
		p.emptyFieldNumber:  p.fieldObject(p.emptyFieldNumber, ""),
	})
}

// catalogAndPage returns the catalog and page objects with the current fields.
func (p *PDF) catalogAndPage() (catalogObject, pageObject string) {
	var refs strings.Builder
	refs.WriteString(p.OtherFields)
	for _, f := range p.fieldObjectNumbers {
		fmt.Fprintf(&refs, " %d 0 R", f)
	}
	pageObject, _, _ = strings.Cut(strings.TrimSuffix(p.objects[page], ">>"), "/Annots")
	return fmt.Sprintf("<</Type/Catalog/Pages 2 0 R/AcroForm<</SigFlags 3/Fields[%s]%s>>>>",
		refs.String(), p.FormEntries), fmt.Sprintf("%s/Annots[%s]>>", pageObject, refs.String())
}

func (p *PDF) fieldObject(number int, more string) string {
	left := 40 + 200*slices.Index(p.fieldObjectNumbers, number)
	return fmt.Sprintf("<</Type/Annot/Subtype/Widget/FT/Sig/T(s%d)/F 132/Rect[%d 100 %d 150]/P 3 0 R%s>>", number, left, left+160, more)
}

// Sign adds a signature with a visible seal.
func (p *PDF) Sign(by *Signer, at time.Time) {
	p.t.Helper()
	p.SignWith(func(data []byte) []byte { return by.sign(p.t, data, at) })
}

// SignWith is like Sign, but takes the CMS message for the signed bytes from a function.
func (p *PDF) SignWith(sign func(data []byte) []byte) {
	p.t.Helper()
	next := p.nextObjectNumber()
	field := p.emptyFieldNumber
	p.emptyFieldNumber = 0

	if field == 0 {
		field = next
		p.fieldObjectNumbers = append(p.fieldObjectNumbers, field)
		next++
	}

	catalogObject, pageObject := p.catalogAndPage()
	seal := fmt.Sprintf("0.8 0 0 RG 2 w 1 1 158 48 re S 0.8 0 0 rg BT /F 12 Tf 10 20 Td (Seal %d) Tj ET", len(p.fieldObjectNumbers))
	widget := p.fieldObject(field, fmt.Sprintf("/V %d 0 R/AP<</N %d 0 R>>", next, next+1))

	box := "[0 0 160 50]"
	if a := p.Appearance; a.Rect != "" {
		widget = fmt.Sprintf("<</Type/Annot/Subtype/Widget/FT/Sig/T(s%d)%s/Rect%s/P 3 0 R/V %d 0 R/AP<</N %d 0 R>>>>",
			field, cmp.Or(a.Entries, "/F 132"), a.Rect, next, next+1)
		seal = a.Content
		box = a.Rect
	}

	const ranges = "/ByteRange[0 0000000000 0000000000 0000000000]"
	p.AppendUpdate(map[int]string{
		catalogObjectNumber: catalogObject,
		page:                pageObject,
		field:               widget,
		next: "<</Type/Sig/Filter/Adobe.PPKLite/SubFilter/adbe.pkcs7.detached" + p.SignatureEntries +
			ranges + "/Contents<" + strings.Repeat("0", 2*maxSignatureBytes) + ">>>",
		next + 1: fmt.Sprintf(
			"<</Type/XObject/Subtype/Form/BBox%s/Resources<</Font<</F 5 0 R>>/ExtGState<</T<</ca 0.4>>>>>>/Length %d>>\nstream\n%s\nendstream",
			box,
			len(seal),
			seal,
		),
	})

	from := bytes.LastIndex(p.data, []byte("/Contents<0000")) + len("/Contents")
	to := from + 2*maxSignatureBytes + 2
	said := fmt.Sprintf("/ByteRange[0 %010d %010d %010d]", from, to, len(p.data)-to)
	copy(p.data[bytes.LastIndex(p.data, []byte(ranges)):], said)

	signature := sign(slices.Concat(p.data[:from], p.data[to:]))
	if len(signature) > maxSignatureBytes {
		p.t.Fatalf("a signature of %d bytes", len(signature))
	}

	copy(p.data[from+1:], fmt.Sprintf("%x", signature))
}
