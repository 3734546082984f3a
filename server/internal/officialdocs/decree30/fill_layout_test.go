package decree30

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/officialdocs/decree30/decree30test"
	"phonghop/shared/protocol"
	"phonghop/test/spec"
)

func sampleMinutes() Document {
	return Document{
		Head:       Head{Issuer: []string{"ỦY BAN NHÂN DÂN", "XÃ TÂN MINH"}, Number: "07/BB"},
		Recipients: []string{"Như trên", "Lưu: VT"},
		Body: []Block{
			Heading{"I. THÀNH PHẦN THAM DỰ", 1}, Paragraph("- Ông An;"), Paragraph("- Bà Bình."),
			Heading{"II. NỘI DUNG", 1}, Heading{"Nội dung 1", 2}, Paragraph("Đã họp."),
		},
	}
}

func fillBody(t *testing.T, p Document, body string) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := Fill(&out, customTemplate(t, body), p.Fields()); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func runXML(text string) string { return `<w:r><w:t>` + text + `</w:t></w:r>` }

func TestFillKeepsLines(t *testing.T) {
	for content, want := range map[string]string{
		runXML("Dự họp: {{thành phần tham dự}}"):                "Dự họp: |- Ông An;|- Bà Bình.",
		runXML("- {{thành phần tham dự}}."):                     "- Ông An;|- Bà Bình.",
		runXML("- {{nơi nhận}}"):                                "- Như trên;|- Lưu: VT.",
		runXML("Nơi nhận: {{nơi nhận}}"):                        "Nơi nhận: |- Như trên;|- Lưu: VT.",
		`<w:pPr><w:numPr/></w:pPr>` + runXML("{{nơi nhận}}"):    "Như trên;|Lưu: VT.",
		runXML("{{cơ quan}}"):                                   "ỦY BAN NHÂN DÂN|XÃ TÂN MINH",
		runXML("{{cơ quan}} kính mời"):                          "ỦY BAN NHÂN DÂN XÃ TÂN MINH kính mời",
		runXML("{{số}} {") + runXML("{lạ}") + runXML("} {{số}"): "07/BB ………… …………số}",
		runXML("{{số}} {{người ký}}{{địa điểm}}"):               "07/BB …………",
	} {
		text := decree30test.DOCXText(t, fillBody(t, sampleMinutes(), `<w:p>`+content+`</w:p>`))
		if got := strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "|"); got != want {
			t.Errorf("%s\n got %q\nwant %q", content, got, want)
		}
	}
}

func TestFillKeepsHeadingsBoldAndMarkupValid(t *testing.T) {
	got := readXMLPart(
		t,
		fillBody(t, sampleMinutes(), `<w:p><w:pPr><w:pStyle w:val="A"/><w:pageBreakBefore/></w:pPr><w:bookmarkStart w:id="0"/>`+
			`<w:r><w:rPr><w:rFonts w:ascii="X"/><w:sz w:val="26"/></w:rPr><w:t>{{nội dung}}</w:t></w:r><w:bookmarkEnd w:id="0"/></w:p>`+
			`<w:p><w:hyperlink>`+runXML("{{nơi nhận}}")+`</w:hyperlink></w:p>`+
			`<w:p><w:pPr><w:sectPr/></w:pPr>`+runXML("{{nơi nhận}}")+`</w:p>`+
			`<w:p>`+runXML("{{")+`<w:r><w:txbxContent><w:p>`+runXML("{{số}}")+`</w:p></w:txbxContent></w:r>`+runXML("số}}")+`</w:p>`),
		"word/document.xml",
	)

	for want, count := range map[string]int{
		`<w:bookmarkStart`:                   1,
		`<w:bookmarkEnd`:                     1,
		`<w:sectPr`:                          1,
		`<w:pageBreakBefore`:                 1,
		`<w:br/>`:                            2,
		"07/BB":                              2,
		"{":                                  0,
		`<w:pStyle w:val="A"/><w:keepNext/>`: 1,
		`<w:rFonts w:ascii="X"/><w:b/><w:bCs/><w:sz w:val="26"/></w:rPr><w:t xml:space="preserve">Nội dung 1<`: 1,
		`<w:rFonts w:ascii="X"/><w:sz w:val="26"/></w:rPr><w:t xml:space="preserve">Đã họp.<`:                  1,
	} {
		if n := strings.Count(got, want); n != count {
			t.Errorf("%s occurs %d times, want %d, in\n%s", want, n, count, got)
		}
	}
}

func TestFillTemplateFromAnotherProgram(t *testing.T) {
	template, err := os.ReadFile("testdata/minutes-template.docx")
	var out bytes.Buffer
	if err := errors.Join(err, Fill(&out, template, sampleMinutes().Fields())); err != nil {
		t.Fatal(err)
	}

	text := decree30test.DOCXText(t, out.Bytes())
	for _, want := range []string{"dự: \n- Ông An;\n- Bà Bình.\n", "\n- Như trên;\n- Lưu: VT."} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from %q", want, text)
		}
	}

	body := readXMLPart(t, out.Bytes(), "word/document.xml")
	before, _, _ := strings.Cut(body, ">Nội dung 1<")

	heading := before[strings.LastIndex(before, "<w:r>"):]
	if !strings.Contains(heading, "<w:b/>") || strings.Count(body, "<w:bookmarkStart") != 1 {
		t.Errorf("want a bold heading and one bookmark in\n%s", body)
	}
}

func TestEveryDocumentHasBodyField(t *testing.T) {
	got := decree30test.DOCXText(t, fillBody(t, sampleDocument(), `<w:p>`+runXML("{{số}}")+`</w:p><w:p>`+runXML("{{nội dung}}")+`</w:p>`))
	for _, want := range []string{"1. Về dự toán", "STT", "Thu tiền sử dụng đất", "Hết./."} {
		if !strings.Contains(got, want) {
			t.Errorf("the body lacks %q", want)
		}
	}
}

func TestUnknownFieldsInAllParts(t *testing.T) {
	parts := []string{"document", "header1", "footer2", "footnotes"}
	var template, filled bytes.Buffer

	z := zip.NewWriter(&template)
	for _, name := range parts {
		f, err := z.Create("word/" + name + ".xml")
		if err == nil {
			_, err = io.WriteString(f, `<w:p>`+runXML("{{SỐ}} {{chủ toạ}} {{lạ}} {")+runXML("{"+name+"}}")+`</w:p>`)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if err := errors.Join(z.Close(), Fill(&filled, template.Bytes(), sampleMinutes().Fields())); err != nil {
		t.Fatal(err)
	}

	for _, name := range parts {
		if got := readXMLPart(t, filled.Bytes(), "word/"+name+".xml"); strings.ContainsAny(got, "{}") {
			t.Errorf("a field remains in %s", got)
		}
	}

	unknown, err := UnknownFields(template.Bytes(), protocol.TemplateFields(protocol.DraftMinutes))
	want := []string{"{{lạ}}", "{{document}}", "{{header1}}", "{{footer2}}", "{{footnotes}}"}
	if err != nil || !slices.Equal(unknown, want) {
		t.Errorf("UnknownFields = %q, %v, want %q", unknown, err, want)
	}
}

func TestFieldNamesMatchSpec(t *testing.T) { // [H32]
	_, rule, _ := strings.Cut(spec.Text(t), "**[H32]**")
	rule, _, _ = strings.Cut(rule, "\n\n")
	var listed []string
	for _, field := range fieldPattern.FindAllStringSubmatch(rule, -1) {
		listed = append(listed, field[1])
	}

	slices.Sort(listed)
	var all []string
	for _, kind := range protocol.TemplateKinds() {
		all = append(all, protocol.TemplateFields(kind)...)
	}

	if want := slices.Compact(slices.Sorted(slices.Values(all))); !slices.Equal(slices.Compact(listed), want) {
		t.Errorf("the specification lists %q, want %q", listed, want)
	}
}

func TestUnknownFieldsDependOnKindAndPlace(t *testing.T) {
	template := customTemplate(
		t,
		`<w:p>`+runXML("{{số}} {{chủ tọa}}")+`<w:r><v:textpath style="" string="Số {{Số}}"/><a:t>{{người ký}}</a:t></w:r></w:p>`,
	)
	unknown, err := UnknownFields(template, protocol.TemplateFields(protocol.DraftNotice))
	if want := []string{"{{chủ tọa}}", "{{Số}}", "{{người ký}}"}; err != nil || !slices.Equal(unknown, want) {
		t.Errorf("UnknownFields = %q, %v, want %q", unknown, err, want)
	}
}

func TestFillKeepsTablesAndCentering(t *testing.T) {
	table := Table{Columns: []Column{{Title: "Tên", Width: 1}}, Rows: [][]string{{"An"}}}
	doc := Document{Body: []Block{Text{Center: true, Runs: []Run{{Text: "Giữa"}}}, table, table, Paragraph("Sau"), Paragraph("Hết")}}
	field := `<w:r><w:rPr><w:rFonts w:ascii="X"/></w:rPr><w:t>{{toàn văn}}</w:t></w:r>`
	for body, wantCounts := range map[string]map[string]int{
		`<w:p><w:pPr><w:keepNext/><w:jc w:val="both"/><w:rPr/></w:pPr>` + field + `</w:p>`: {
			"<w:tbl>": 2, `<w:keepNext/><w:ind w:firstLine="0"/><w:jc w:val="center"/><w:rPr/>`: 1, `<w:rFonts w:ascii="X"/><w:sz`: 2,
			`<w:pPr><w:jc w:val="both"/><w:rPr/></w:pPr>`: 1, // only "Sau" may end a page
		},
		`<w:p><w:hyperlink>` + field + `</w:hyperlink></w:p>`: {"<w:tbl>": 0, ">An<": 2},
	} {
		got := readXMLPart(t, fillBody(t, doc, body), "word/document.xml")
		for want, count := range wantCounts {
			if n := strings.Count(got, want); n != count {
				t.Errorf("%s occurs %d times, want %d, in\n%s", want, n, count, got)
			}
		}
	}
}
