package pdf

import (
	"fmt"
	"strings"
	"testing"
)

// The test covers letters that no fallback font has, and fonts with a pre-Unicode encoding.
func TestMissingGlyphsAreReported(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	for name, c := range map[string]struct {
		file string
		want bool
	}{
		"font with a metric-compatible substitute": {unembeddedFontPDF(t, "TimesNewRomanPSMT", "Ủy ban nhân dân"), false},
		"an unknown one":                 {unembeddedFontPDF(t, "Calibri", "Ủy ban nhân dân"), false},
		"font with a custom encoding":    {unembeddedFontPDF(t, ".VnTime", "ñy ban"), true},
		"glyphs missing from every font": {unembeddedFontPDF(t, "SimSun", "会议 Ủy ban"), true},
		"a file with its own fonts":      {textPDF(t, 1), false},
		"in a form on a late page":       {nestedFormPDF(t, 30, ".VnTime"), true},
		"all there on a late page":       {nestedFormPDF(t, 30, "ArialMT"), false},
	} {
		info, err := p.Inspect(testContext(t), c.file)
		if err != nil {
			t.Fatal(err)
		}
		if info.MissingGlyphs != c.want {
			t.Errorf("%s: lacks letters: %v", name, info.MissingGlyphs)
		}
	}
}

// nestedFormPDF creates a file whose last page has nested form XObjects, as stamping and merging tools write them.
func nestedFormPDF(t *testing.T, pages int, typeface string) string {
	t.Helper()
	objects := []string{"<</Type/Catalog/Pages 2 0 R>>", "",
		stream("/Type/XObject/Subtype/Form/BBox[0 0 300 60]/Resources<</XObject<</X 4 0 R>>>>", "/X Do"),
		stream("/Type/XObject/Subtype/Form/BBox[0 0 300 60]/Resources<</Font<</F 5 0 R>>>>", "BT /F 20 Tf 20 20 Td (SAO Y) Tj ET"),
		"<</Type/Font/Subtype/TrueType/Encoding/WinAnsiEncoding/BaseFont/" + typeface + ">>",
		stream("", "/X Do")}

	var kids strings.Builder
	for n := 1; n <= pages; n++ {
		show := ""
		if n == pages {
			show = "/Contents 6 0 R/Resources<</XObject<</X 3 0 R>>>>"
		}
		objects = append(objects, "<</Type/Page/Parent 2 0 R/MediaBox[0 0 300 60]"+show+">>")
		fmt.Fprintf(&kids, "%d 0 R ", len(objects))
	}

	objects[1] = fmt.Sprintf("<</Type/Pages/Kids[%s]/Count %d>>", kids.String(), pages)
	return writeTempFile(t, "stamped.pdf", buildPDF(objects...))
}
