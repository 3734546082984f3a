package pdf

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

// buildPDF builds a PDF from objects numbered from 1. The first is the catalog.
func buildPDF(objects ...string) []byte {
	var out bytes.Buffer
	out.WriteString("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n")

	var offsets []int
	for i, o := range objects {
		offsets = append(offsets, out.Len())
		fmt.Fprintf(&out, "%d 0 obj\n%s\nendobj\n", i+1, o)
	}

	start := out.Len()
	fmt.Fprintf(&out, "xref\n0 %d\n0000000000 65535 f \n", len(objects)+1)
	for _, at := range offsets {
		fmt.Fprintf(&out, "%010d 00000 n \n", at)
	}

	fmt.Fprintf(&out, "trailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(objects)+1, start)
	return out.Bytes()
}

func stream(dict, data string) string {
	return fmt.Sprintf("<<%s/Length %d>>\nstream\n%s\nendstream", dict, len(data), data)
}

// onePagePDF builds a one-page PDF from page dictionary entries and a content stream. The page's font /F is Helvetica.
// Its character codes A, B, C and so on stand for the given runes.
func onePagePDF(page, content string, runes ...rune) []byte {
	var cmap strings.Builder
	fmt.Fprintf(
		&cmap,
		"/CIDInit /ProcSet findresource begin 12 dict begin begincmap /CMapName /X def /CMapType 2 def 1 begincodespacerange <00> <FF> endcodespacerange %d beginbfchar\n",
		len(runes),
	)

	for i, r := range runes {
		fmt.Fprintf(&cmap, "<%02X> <%04X>\n", 'A'+i, r)
	}

	cmap.WriteString("endbfchar endcmap end end")
	unicode := ""
	if len(runes) > 0 {
		unicode = "/ToUnicode 6 0 R"
	}

	return buildPDF(
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>"+page+">>",
		stream("", content),
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding"+unicode+">>",
		stream("", cmap.String()),
	)
}

func onePageFile(t testing.TB, page, content string, runes ...rune) string {
	t.Helper()
	return writeTempFile(t, "page.pdf", onePagePDF(page, content, runes...))
}
