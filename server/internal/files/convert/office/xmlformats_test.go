package office

import (
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"phonghop/server/internal/files/document"
)

const (
	word2003XML  = `<w:wordDocument xmlns:w="http://schemas.microsoft.com/office/word/2003/wordml"><w:body><w:p><w:r><w:t>Giấy mời họp</w:t></w:r></w:p></w:body></w:wordDocument>`
	excel2003XML = `<ss:Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><ss:Worksheet ss:Name="A"><ss:Table><ss:Row><ss:Cell><ss:Data ss:Type="String">Dự toán</ss:Data></ss:Cell></ss:Row></ss:Table></ss:Worksheet></ss:Workbook>`
)

// toFlatOPC returns an OOXML file as Word's "Save as XML" writes it. Relationships are stored as binary parts.
func toFlatOPC(t *testing.T, file string) string {
	t.Helper()
	parts := readParts(t, file)
	out := xmlHeader + `<?mso-application progid="Word.Document"?><pkg:package xmlns:pkg="http://schemas.microsoft.com/office/2006/xmlPackage">`
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		m := regexp.MustCompile(`PartName="/` + regexp.QuoteMeta(name) + `" ContentType="([^"]+)"`).
			FindStringSubmatch(parts["[Content_Types].xml"])
		if m != nil {
			out += fmt.Sprintf(`<pkg:part pkg:name="/%s" pkg:contentType="%s"><pkg:xmlData>%s</pkg:xmlData></pkg:part>`,
				name, m[1], strings.TrimPrefix(parts[name], xmlHeader))
		} else if strings.HasSuffix(name, ".rels") {
			out += fmt.Sprintf(
				"<pkg:part pkg:name=\"/%s\" pkg:contentType=\"application/vnd.openxmlformats-package.relationships+xml\"><pkg:binaryData>\r\n %s\r\n</pkg:binaryData></pkg:part>",
				name,
				base64.StdEncoding.EncodeToString([]byte(parts[name])),
			)
		}
	}

	return out + "</pkg:package>"
}

// xmlSamples returns single XML files as programs export them under Word and Excel names.
func xmlSamples(t *testing.T) []officeSample {
	t.Helper()
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).
		NewEncoder().
		String(`<?xml version="1.0" encoding="UTF-16"?>` + excel2003XML)
	if err != nil {
		t.Fatal(err)
	}

	sample := func(name, content, want string) officeSample {
		return officeSample{name: name, file: writeTempFile(t, "x.doc", []byte(content)), wantPages: 1, wantTexts: []string{want}}
	}

	return []officeSample{
		sample(
			"Flat OPC with legacy text",
			toFlatOPC(t, writeDocx(t, paragraph(runInFontXML(".VnTime", "Uû ban &amp; x·")))),
			"Uỷ ban & xã",
		),
		sample("Excel 2003 XML in UTF-16", utf16, "Dự toán"),
		sample("Word 2003 XML without a prolog", word2003XML, "Giấy mời họp"),
		sample(
			"Excel 2003 XML after empty lines, wrongly declared as UTF-16",
			"\r\n\r\n"+`<?xml version="1.0" encoding="utf-16"?><!-- <html> -->`+excel2003XML,
			"Dự toán",
		),
	}
}

func TestOtherXMLIsNotAnOfficeFile(t *testing.T) {
	for _, content := range []string{
		"",
		xmlHeader + "<Workbook/>",
		xmlHeader + `<invoice>` + word2003XML + `</invoice>`,
		`<html xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">Workbook`,
	} {
		if got := detectXMLFormat([]byte(content)); got != formatUnknown {
			t.Errorf("%q is detected as %s", content, got)
		}
	}
}

func TestUnpackFlatOPC(t *testing.T) {
	whole := toFlatOPC(t, writeDocx(t, paragraph(plainTextRunXML("Giấy mời"))))
	for name, c := range map[string]struct {
		content string
		want    document.Code
	}{
		"followed by a web page": {whole + "\n<!DOCTYPE html><p>&nbsp;", ""},
		"truncated":              {strings.TrimSuffix(whole, "</pkg:package>"), document.CodeBroken},
		"bad base64":             {strings.Replace(whole, "<pkg:binaryData>", "<pkg:binaryData>*", 1), document.CodeBroken},
		"no main part":           {strings.ReplaceAll(whole, ".main+xml", "+xml"), document.CodeNotPDF},
	} {
		r := &conversion{dir: t.TempDir(), format: flatOPC}
		err := errors.Join(r.copyInputFile(writeTempFile(t, "x.doc", []byte(c.content))), r.toDOCX(t.Context()))
		if (c.want != "" && !errors.Is(err, &document.Refusal{Code: c.want})) ||
			(c.want == "" && (err != nil || r.format != docx || r.savedAt.IsZero())) {
			t.Errorf("%s: format %s, saved at %v, error %v, want %q", name, r.format, r.savedAt, err, c.want)
		}
	}
}
