package pdf

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
)

func isRed(r, g, b uint32) bool { return r > 0xb000 && g < 0x3000 && b < 0x3000 }

// signedPDF creates a PDF in which the document number and the red seal are signature fields. The PDF also has one
// hidden field. The catalog argument contains the AcroForm entry.
func signedPDF(t testing.TB, page, catalog string) string {
	t.Helper()
	const look = "/Type/XObject/Subtype/Form/BBox[0 0 80 20]/Resources<</Font<</F 5 0 R>>>>"
	field := func(name, box, more string, look int) string {
		return fmt.Sprintf("<</Type/Annot/Subtype/Widget/FT/Sig/T(%s)/Rect[%s]%s/AP<</N %d 0 R>>>>", name, box, more, look)
	}

	return writeTempFile(t, "signed.pdf", buildPDF(
		"<</Type/Catalog/Pages 2 0 R"+catalog+">>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>/Annots[6 0 R 7 0 R 8 0 R]"+page+">>",
		stream("", "BT /F 12 Tf 50 700 Td (No) Tj 60 0 Td (/UBND) Tj ET"),
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>",
		field("number", "70 696 150 716", "/F 132", 9),
		field("seal", "300 500 380 520", "/F 132", 10),
		field("secret", "100 300 180 320", "/F 34", 11),
		stream(look, "BT /F 12 Tf 10 4 Td (482) Tj ET"),
		stream(look, "1 0 0 rg 0 0 80 20 re f"),
		stream(look, "1 0 0 rg 0 0 80 20 re f BT /F 12 Tf 0 g 10 4 Td (hidden) Tj ET"),
	))
}

// Form fields must be rendered and extracted even if the AcroForm dictionary is missing.
func TestFormFieldsAreRenderedAndExtracted(t *testing.T) {
	t.Parallel()
	p := newPool(t, func(c *Config) { c.Workers = 1 })
	for _, c := range []struct{ name, page, catalog string }{
		{"signed", a4MediaBox, "/AcroForm<</SigFlags 3/Fields[6 0 R 7 0 R 8 0 R]>>"},
		{"its form is gone", a4MediaBox, ""},
		{"not of the form", a4MediaBox, "/AcroForm<</Fields[]>>"},
		{"cropped", "/MediaBox[0 0 800 900]/CropBox[20 30 595 842]", ""},
		{"turned", a4MediaBox + "/Rotate 90", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := signedPDF(t, c.page, c.catalog)
			text := readText(t, p, file, 1)
			if got := slices.Sorted(slices.Values(text.WordTexts())); !slices.Equal(got, []string{"/UBND", "482", "No"}) {
				t.Errorf("read %q", got)
			}

			picture, img := drawPage(t, p, file, 1, 800)
			reds := 0
			for y := range picture.Height {
				for x := range picture.Width {
					if r, g, b, _ := img.At(x, y).RGBA(); isRed(r, g, b) {
						reds++
					}
				}
			}

			info, err := p.Inspect(testContext(t), file)
			if err != nil {
				t.Fatal(err)
			}

			scale := 800 / float64(info.PageSizes[0].W)
			if want := 80 * 20 * scale * scale; float64(reds) < 0.9*want || float64(reds) > 1.1*want {
				t.Errorf("%d red pixels, of one seal %.0f", reds, want)
			}
		})
	}
}

// A page may inherit its fonts from the page tree.
func TestFieldOnPageWithInheritedFonts(t *testing.T) {
	t.Parallel()
	text := readText(t, newPool(t, nil), "testdata/inherited-fonts-and-a-field.pdf", 1).String()
	for _, want := range []string{"QUYẾT ĐỊNH", "ngân sách nhà nước", "482"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in %q", want, text)
		}
	}
}

func TestFieldsInTiles(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	file := signedPDF(t, a4MediaBox, "")
	_, whole := drawPage(t, p, file, 1, 1600)
	tile := document.Rect{X: 512, Y: 512, W: 512, H: 512}

	part, err := p.Draw(testContext(t), file, 1, 1600, tile)
	if err != nil {
		t.Fatal(err)
	}

	img := decode(t, part)
	if !hasPixel(img, isRed) {
		t.Error("no seal")
	}
	if at, ok := firstDifference(img, whole, tile); ok {
		t.Errorf("differs at %v", at)
	}
}
