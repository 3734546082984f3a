package signature_test

import (
	"strings"
	"testing"

	"phonghop/server/internal/files/signature/signaturetest"
)

const (
	certification = "/Reference[<</Type/SigRef/TransformMethod/DocMDP/Data 1 0 R/TransformParams<</P 2/V/1.2>>>>]"
	helvetica     = "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"
	// iTextDefaults is what iText adds to the AcroForm when it signs.
	iTextDefaults = "/DA(/Helv 0 Tf 0 g )/DR<</Font<</Helv" + helvetica + "/ZaDb<</Type/Font/Subtype/Type1/BaseFont/ZapfDingbats>>>>>>"
	emptyForm     = "<</Type/XObject/Subtype/Form/BBox[0 0 160 50]/Length 0>>\nstream\n\nendstream"
)

// Object numbers in the file that newCertifiedForm returns. Numbers 1 to 5 are those of every signaturetest file.
const (
	pagesObject = 2
	pageObject  = 3
	fontObject  = 5
	textField   = 6
	note        = 7
	formFont    = 8
	picture     = 9
	firstSeal   = 12
	unusedFrom  = 40
)

// newCertifiedForm returns a certified file with a filled text field, a note and a picture. The picture's resource name
// is one that signing changes elsewhere.
func newCertifiedForm(t *testing.T, by *signaturetest.Signer) *signaturetest.PDF {
	p := signaturetest.New(t, "To trinh")
	p.AppendUpdate(map[int]string{
		pageObject: strings.Replace(p.Object(pageObject), "/Resources<<", "/Resources<</XObject<</Fields 9 0 R>>", 1),
		textField:  "<</Type/Annot/Subtype/Widget/FT/Tx/T(amount)/V(100)/DA(/Body 12 Tf)/Rect[72 600 200 620]/P 3 0 R>>",
		note:       "<</Type/Annot/Subtype/Text/Rect[10 10 30 30]/Contents(draft)>>",
		formFont:   helvetica,
		picture:    emptyForm,
	})

	p.OtherFields = "6 0 R 7 0 R"
	p.FormEntries = "/DR<</Font<</Body 8 0 R>>>>"
	p.SignatureEntries = certification
	p.Sign(by, signedAt)
	p.FormEntries = strings.Replace(iTextDefaults, "/Font<<", "/Font<</Body 8 0 R", 1)
	p.SignatureEntries = ""

	return p
}

func replaceInObject(t *testing.T, p *signaturetest.PDF, number int, from, to string) {
	t.Helper()
	if !strings.Contains(p.Object(number), from) {
		t.Fatalf("object %d has no %q: %s", number, from, p.Object(number))
	}
	p.AppendUpdate(map[int]string{number: strings.Replace(p.Object(number), from, to, 1)})
}

func TestCountersigningIsNotAChange(t *testing.T) {
	an := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	for name, between := range map[string]func(p *signaturetest.PDF){
		"form defaults added":    func(p *signaturetest.PDF) { p.FormEntries = iTextDefaults },
		"NeedAppearances added":  func(p *signaturetest.PDF) { p.FormEntries = "/NeedAppearances false" },
		"number written as real": func(p *signaturetest.PDF) { replaceInObject(t, p, pageObject, "595", "595.0") },
		"tab order set":          func(p *signaturetest.PDF) { replaceInObject(t, p, pageObject, "/Parent", "/Tabs/S/Parent") },
	} {
		for _, entries := range []string{"", certification} {
			p := signaturetest.New(t, "To trinh")
			p.SignatureEntries = entries
			p.Sign(an, signedAt)
			p.SignatureEntries = ""
			between(p)
			p.Sign(an, signedAt)
			p.Sign(an, signedAt)
			if got := formatStates(verifyFile(t, p.Bytes())); got != "intact intact intact" {
				t.Errorf("%s, first signature with %q: %s", name, entries, got)
			}
		}
	}
}

func TestNumbersMayBeWrittenWithAnotherPrecision(t *testing.T) {
	an := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	for _, c := range []struct{ signed, later, want string }{
		{"/CropBox[0 0 594.34997559 841.95001221]", "/CropBox[0 0 594.35 841.95]", "intact"},
		{"/CropBox[0 0 594.27559 841.88976]", "/CropBox[0 0 594.28 841.89]", "intact"},
		{"/UserUnit 1.1", "/UserUnit 1.10000002", "intact"},
		{"/CropBox[0 0 594.35 841.95]", "/CropBox[0 0 594.35 841.5]", "changed"},
		{"/UserUnit 0.001", "/UserUnit 0.002", "changed"},
		{"/Amount 123456789.5", "/Amount 123456790.5", "changed"},
	} {
		p := signaturetest.New(t, "To trinh")
		replaceInObject(t, p, pageObject, "/Parent", c.signed+"/Parent")
		p.Sign(an, signedAt)
		replaceInObject(t, p, pageObject, c.signed, c.later)
		if got := formatStates(verifyFile(t, p.Bytes())); got != c.want {
			t.Errorf("%s, then %s: %s, want %s", c.signed, c.later, got, c.want)
		}
	}
}

// Each change is tested alone, and followed by a signature that makes the changes that signing tools are allowed.
func TestChangesAreFoundInACountersignedForm(t *testing.T) {
	an := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	control := newCertifiedForm(t, an)
	control.Sign(an, signedAt)
	if got := formatStates(verifyFile(t, control.Bytes())); got != "intact intact" {
		t.Fatalf("without a change: %s", got)
	}

	for name, c := range map[string]struct {
		object   int
		from, to string
	}{
		"page content":                    {4, "To trinh", "Ta trinh"},
		"page size":                       {pageObject, "595", "300"},
		"page rotation":                   {pageObject, "/Parent", "/Rotate 90/Parent"},
		"page repeated":                   {pagesObject, "[3 0 R]/Count 1", "[3 0 R 3 0 R]/Count 2"},
		"inherited crop box":              {pagesObject, "/Count", "/CropBox[0 0 100 100]/Count"},
		"font of the page":                {fontObject, "Helvetica", "Symbol"},
		"resource replaced":               {pageObject, "/F 5 0 R", "/F 8 0 R"},
		"picture named Fields":            {picture, "160", "999"},
		"field value":                     {textField, "(100)", "(900)"},
		"field hidden":                    {textField, "/Rect", "/F 2/Rect"},
		"font of the field":               {formFont, "Helvetica", "Symbol"},
		"field turned into a signature":   {textField, "/FT/Tx/T(amount)/V(100)", "/FT/Sig/T(amount)"},
		"annotation text":                 {note, "draft", "final"},
		"annotation turned into a widget": {note, "/Subtype/Text", "/Subtype/Widget/FT/Sig/T(x)"},
		"first seal":                      {firstSeal, "Seal 1", "Seal 7"},
	} {
		p := newCertifiedForm(t, an)
		replaceInObject(t, p, c.object, c.from, c.to)
		if got := formatStates(verifyFile(t, p.Bytes())); got != "changed" {
			t.Errorf("%s: %q, want changed", name, got)
		}
		p.Sign(an, signedAt)
		if got := formatStates(verifyFile(t, p.Bytes())); got != "changed intact" {
			t.Errorf("%s, then signed: %q, want changed intact", name, got)
		}
	}
}

func TestFormDefaultsCountWhenAFieldUsesThem(t *testing.T) {
	an := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	for name, entries := range map[string]string{
		"text colour":     strings.Replace(iTextDefaults, "0 g", "1 g", 1),
		"font":            strings.Replace(iTextDefaults, "Helvetica", "Symbol", 1),
		"NeedAppearances": iTextDefaults + "/NeedAppearances true",
	} {
		p := signaturetest.New(t, "To trinh")
		p.AppendUpdate(map[int]string{textField: "<</Type/Annot/Subtype/Widget/FT/Tx/T(amount)/V(100)/Rect[72 600 200 620]>>"})
		p.OtherFields = "6 0 R"
		p.FormEntries = iTextDefaults
		p.Sign(an, signedAt)
		p.FormEntries = entries
		p.Sign(an, signedAt)
		if got := formatStates(verifyFile(t, p.Bytes())); got != "changed intact" {
			t.Errorf("%s: %q, want changed intact", name, got)
		}
	}
}

func TestWidgetsCannotCoverAPage(t *testing.T) {
	an := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	const widget = "<</Type/Annot/Subtype/Widget/Parent 40 0 R/Rect[0 0 595 100]/AP<</N 43 0 R>>>>" // just below the limit
	for name, c := range map[string]struct {
		annotations string
		added       map[int]string
		want        string
	}{
		"one widget": {"41 0 R", map[int]string{unusedFrom: "<</FT/Sig/T(x)/V<<>>/Kids[41 0 R]>>", 41: widget, 43: emptyForm}, "intact"},
		"two widgets of one signature": {"41 0 R 42 0 R",
			map[int]string{unusedFrom: "<</FT/Sig/T(x)/V<<>>/Kids[41 0 R 42 0 R]>>", 41: widget, 42: widget, 43: emptyForm}, "changed"},
		"unsigned field with a background": {
			"40 0 R",
			map[int]string{unusedFrom: "<</Subtype/Widget/FT/Sig/T(x)/Rect[0 0 99 99]/MK<</BG[1]>>>>"},
			"changed",
		},
		"text field below a signature field": {
			"41 0 R",
			map[int]string{
				unusedFrom: "<</FT/Sig/T(x)/Kids[41 0 R]>>",
				41:         "<</Subtype/Widget/Parent 40 0 R/FT/Tx/V(900)/Rect[0 0 99 99]>>",
			},
			"changed",
		},
	} {
		p := signaturetest.New(t, "To trinh")
		p.Sign(an, signedAt)
		p.AppendUpdate(c.added)
		replaceInObject(t, p, pageObject, "/Annots[", "/Annots["+c.annotations)
		all := verifyFile(t, p.Bytes())
		if got := all[len(all)-1]; got.SignerName != "An" || string(got.State) != c.want {
			t.Errorf("%s: %+v, want %s", name, all, c.want)
		}
	}
}
