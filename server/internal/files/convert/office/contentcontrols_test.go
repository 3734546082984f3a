package office

import (
	"os/exec"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/convert/textcheck"
)

const feeListXML = `<w:dropDownList><w:listItem w:displayText="Xe máy" w:value="1"/>` +
	`<w:listItem w:displayText="Ô tô" w:value="2"/></w:dropDownList>`

func controlXML(properties, content string) string {
	return "<w:sdt><w:sdtPr>" + properties + "</w:sdtPr><w:sdtContent>" + content + "</w:sdtContent></w:sdt>"
}

func textParagraph(text string) string { return paragraph(plainTextRunXML(text)) }

// feeFormXML has a list after a text control, which makes LibreOffice 7.4 show the fee as 120.000.
func feeFormXML() string {
	return paragraph(plainTextRunXML("Biểu phí số ")+controlXML("<w:text/>", plainTextRunXML("12"))) +
		controlXML(feeListXML, textParagraph("Ô tô")) + textParagraph("20.000 đồng một lượt")
}

func TestContentControlsAreReplacedByTheirContent(t *testing.T) {
	list := func(content string) string { return controlXML(feeListXML, content) }
	text := func(content string) string { return controlXML("<w:text/>", content) }
	for _, c := range []struct{ name, from, want string }{
		{"block", list("<w:p/><w:p/>"), "<w:p/><w:p/>"},
		{"inline", "<w:p>" + list("<w:r/>") + "</w:p>", "<w:p><w:r/></w:p>"},
		{"row and cell", list("<w:tr>" + list("<w:tc/>") + "</w:tr>"), "<w:tr><w:tc/></w:tr>"},
		{"placeholder of a combo box", controlXML("<w:showingPlcHdr/><w:comboBox/>", "<w:r/>"), "<w:r/>"},
		{"in another control", text(list("<w:r/>")), "<w:r/>"},
		{"around another control", list(text("<w:r/>")), "<w:r/>"},
		{"picture", controlXML("<w:picture/>", "<w:r><w:drawing/></w:r>"), "<w:r><w:drawing/></w:r>"},
		{"text box", "<w:txbxContent>" + list("<w:p/>") + "</w:txbxContent>", "<w:txbxContent><w:p/></w:txbxContent>"},
		{"empty", "<w:sdt><w:sdtPr><w:comboBox/></w:sdtPr><w:sdtEndPr/><w:sdtContent/></w:sdt><w:p/>", "<w:p/>"},
		{"bound text", controlXML("<w:dataBinding/><w:text/>", "<w:r/>"), controlXML("<w:dataBinding/><w:text/>", "<w:r/>")},
		{"bound list", controlXML("<w:dataBinding/>"+feeListXML, "<w:r/>"), "<w:r/>"},
		{"bound lines", controlXML("<w:dataBinding/><w:text/>", "<w:r><w:br/></w:r>"), "<w:r><w:br/></w:r>"},
		{"without content", "<w:sdt><w:sdtPr><w:comboBox/></w:sdtPr></w:sdt><w:p/>", "<w:p/>"},
		{
			"own namespace",
			`<a>` + strings.Replace(list("<x:r/>"), "<w:sdt>", `<w:sdt xmlns:x="y">`, 1) + "</a>",
			`<a xmlns:x="y"><x:r/></a>`,
		},
	} {
		got := string(unwrapContentControls([]byte(c.from)))
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestEveryWordPartWithTextIsRepaired(t *testing.T) {
	editors := wordEditors(wordStyles{}, fileNameField{}, newTextDecoder())
	from := controlXML(feeListXML, "<w:p><w:r><w:rPr><w:webHidden/></w:rPr></w:r></w:p>")
	for _, part := range []string{"document", "header1", "footer2", "footnotes", "endnotes"} {
		got := string(editors("word/" + part + ".xml")([]byte(from)))
		if got != "<w:p><w:r><w:rPr></w:rPr></w:r></w:p>" {
			t.Errorf("%s: %s", part, got)
		}
	}
}

// formSamples returns Word files with content controls, and with text that LibreOffice generates.
func formSamples(t *testing.T) []officeSample {
	t.Helper()
	cell := func(text string) string { return "<w:tc>" + textParagraph(text) + "</w:tc>" }
	table := func(rows string) string {
		return `<w:tbl><w:tblGrid><w:gridCol w:w="3000"/><w:gridCol w:w="3000"/></w:tblGrid>` + rows + "</w:tbl>"
	}
	part := func(name, root, content string) docxPart {
		return docxPart{name, "<w:" + root + wordNamespaces + ">" + content + "</w:" + root + ">"}
	}
	number := paragraph(plainTextRunXML("Số ") + controlXML("<w:text/>", plainTextRunXML("12")))
	placeholder := `<w:showingPlcHdr/><w:comboBox><w:listItem w:value="Choose an item."/></w:comboBox>`
	listCell := "<w:tr>" + controlXML(placeholder, cell("Chọn loại xe")) + cell("30.000") + "</w:tr>"
	webHidden := paragraph(
		plainTextRunXML("Xã ") + `<w:r><w:rPr><w:webHidden/></w:rPr><w:t>không</w:t></w:r>` + plainTextRunXML(" thu phí"),
	)

	item := paragraph(`<w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr>` + plainTextRunXML("Phạm vi"))
	numbering := `<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="41"/><w:numFmt w:val="decimal"/>` +
		`<w:lvlText w:val="Điều %1."/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>`
	note := paragraph(plainTextRunXML("Năm 2027") + `<w:r><w:footnoteReference w:id="2"/></w:r>`)
	noteText := `<w:footnote w:id="2">` + paragraph("<w:r><w:footnoteRef/></w:r>"+plainTextRunXML("365 ngày")) + "</w:footnote>"
	rows := "<w:tr><w:trPr><w:tblHeader/></w:trPr>" + cell("Đơn vị") + cell("Dự toán 2028") + "</w:tr>" +
		strings.Repeat("<w:tr>"+cell("Thôn")+cell("5.000")+"</w:tr>", 70)
	header := paragraph(plainTextRunXML("Dự thảo, trang ") + complexWordFieldXML("PAGE", "1"))
	section := `<w:sectPr><w:headerReference w:type="default" r:id="x0"/><w:pgNumType w:start="70"/></w:sectPr>`
	generated := writeDocxWithParts(t, item+item+note+table(rows)+section,
		part("header1", "hdr", header), part("numbering", "numbering", numbering), part("footnotes", "footnotes", noteText))

	const multiLine = `<w:text w:multiLine="1"/>`
	lines := `<w:r><w:t>Tổ 1</w:t><w:br/><w:t>20.000 đồng</w:t></w:r>`
	tabbed := `<w:r><w:t>Tổ 1</w:t><w:tab/><w:t>20.000 đồng</w:t></w:r>`
	separated := func(name, body string) officeSample {
		file := writeDocx(t, body+textParagraph("Hết"))
		return officeSample{name: "Word: " + name, file: file, wantPages: 1, wantTexts: []string{"Tổ 1 20.000 đồng"}}
	}
	checkBox := `<w14:checkbox xmlns:w14="http://schemas.microsoft.com/office/word/2010/wordml"><w14:checked w14:val="1"/></w14:checkbox>`
	contents := `<w:docPartObj><w:docPartGallery w:val="Table of Contents"/></w:docPartObj>`
	otherKinds := controlXML(contents, paragraph(complexWordFieldXML("TOC", "Phần một 7"))) +
		paragraph(controlXML(checkBox, plainTextRunXML("☒"))+plainTextRunXML(" Đồng ý"))

	return []officeSample{
		separated("a break in an inline control", paragraph(plainTextRunXML("Nơi: ")+controlXML(multiLine, lines))),
		separated("a break in a paragraph control", controlXML(multiLine, paragraph(lines))),
		separated("a break in a cell control", table(
			"<w:tr>"+cell("Phí")+controlXML(multiLine, "<w:tc>"+paragraph(lines)+"</w:tc>")+"</w:tr>",
		)),
		separated("a break in a rich text control", controlXML("", paragraph(lines))),
		separated("a tab in a control", controlXML("<w:text/>", paragraph(tabbed))),
		{name: "Word: contents and a check box", file: writeDocx(t, otherKinds), wantPages: 1, wantTexts: []string{"Phần một 7 ☒ Đồng ý"}},
		{name: "Word: a drop-down list", file: writeDocx(t, feeFormXML()), wantPages: 1, wantTexts: []string{"Ô tô 20.000 đồng"}},
		{name: "Word: a combo box cell", file: writeDocx(t, number+table(listCell)), wantPages: 1, wantTexts: []string{"loại xe 30.000"}},
		{
			name:      "Word: text that is hidden on the web",
			file:      writeDocx(t, webHidden),
			wantPages: 1,
			wantTexts: []string{"Xã không thu phí"},
		},
		{name: "Word: generated text is no addition", file: generated, wantPages: 2, wantTexts: []string{"Điều 42.", "trang 71"}},
	}
}

func TestFigureThatLibreOfficeChangesIsReported(t *testing.T) {
	r := &conversion{converter: newTestConverter(t), dir: t.TempDir(), format: docx, decoder: newTextDecoder()}
	file := writeDocx(t, feeFormXML())
	if err := r.copyInputFile(file); err != nil {
		t.Fatal(err)
	}

	r.sourceText = readSourceText(file, docx)
	r.generatedText = readGeneratedText(file, docx, r.sourceText)

	convertBatch(t, r.converter, "pdf", "pdf", []*conversion{r}, time.Time{}) // without the repairs

	text, err := exec.CommandContext(t.Context(), "pdftotext", r.currentFilePath(), "-").Output()
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(text), "120.000") {
		t.Skip("this version of LibreOffice converts the form correctly")
	}

	checkLosses(t, r.result(), []string{"added: 120.000"})
}

func TestFiguresThatMergeAcrossABreakOrTabAreReported(t *testing.T) {
	for _, separator := range []string{"br", "cr", "tab"} {
		file := writeDocx(t, paragraph("<w:r><w:t>Tổ 1</w:t><w:"+separator+"/><w:t>20.000 đồng</w:t></w:r>"))
		got := textcheck.FindAdditions(readSourceText(file, docx), textcheck.Generated{}, []string{"Tổ 120.000 đồng"})
		if len(got) != 1 || got[0].Words != "120.000" {
			t.Errorf("%s: got %v", separator, got)
		}
	}
}
