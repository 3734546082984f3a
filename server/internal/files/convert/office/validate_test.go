package office

import (
	"errors"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
)

func TestCorruptWorkbooksAreRefused(t *testing.T) {
	ok := writeXlsx(t, `<row r="1"><c r="A1" t="inlineStr"><is><t>Dự toán</t></is></c></row>`)
	if err := validateWorkbook(ok); err != nil {
		t.Fatalf("complete file: %v", err)
	}

	parts := readParts(t, ok)
	c := newTestConverter(t)
	for name, damage := range map[string]func(string) string{
		"xl/worksheets/sheet1.xml":   func(s string) string { return s[:strings.Index(s, "</row>")] },
		"xl/worksheets/sheet2.xml":   func(string) string { return "" },
		"xl/_rels/workbook.xml.rels": func(s string) string { return strings.Replace(s, "sheet1.xml", "sheet7.xml", 1) },
		"xl/workbook.xml":            func(string) string { return "<workbook" },
	} {
		before := parts[name]
		parts[name] = damage(before)
		err := c.Convert(t.Context(), writeArchive(t, "x.xlsx", parts), "x", expectNoPDF(t))
		if !errors.Is(err, &document.Refusal{Code: document.CodeBroken}) {
			t.Errorf("%s: %v", name, err)
		}
		parts[name] = before
	}
}
