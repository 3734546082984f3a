package office

import (
	"archive/zip"
	"strings"
	"testing"
)

// readParts reads a ZIP archive and returns a map from each entry's name to its content.
func readParts(t *testing.T, file string) map[string]string {
	t.Helper()
	z, err := zip.OpenReader(file)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = z.Close() }()

	out := map[string]string{}
	for _, f := range z.File {
		data, err := readZipFile(f)
		if err != nil {
			t.Fatal(err)
		}
		out[f.Name] = string(data)
	}

	return out
}

// Text in a legacy (pre-Unicode) font is converted wherever the font is set: on the text run, in a character style, in
// a paragraph style or as the document default.
func TestLegacyFontsInWord(t *testing.T) {
	run := func(properties, text string) string {
		return `<w:r><w:rPr>` + properties + `</w:rPr><w:t xml:space="preserve">` + text + `</w:t></w:r>`
	}

	parts := readParts(t, writeDocx(t,
		paragraph(
			run(`<w:rFonts w:ascii=".VnTimeH" w:hAnsi=".VnTimeH"/>`, "Uû ban nh©n d©n ")+run("", "ph\u00adêng ")+
				"<w:r><w:t>tr\u00ad</w:t>"+`<w:softHyphen/><w:t>êng</w:t></w:r>`,
		)+
			paragraph(`<w:pPr><w:pStyle w:val="Moi"/></w:pPr>`+run("", "Giữ nguyên é à ")+run(`<w:rStyle w:val="Vni"/>`, "hoäi nghò"))+
			paragraph(run(`<w:rFonts w:ascii=".VnAristote" w:hAnsi=".VnAristote"/>`, "KÝnh mêi"))+
			paragraph(run(`<w:rFonts w:asciiTheme="minorHAnsi" w:hAnsiTheme="minorHAnsi"/>`, "Đã mới µ"))))

	parts["[Content_Types].xml"] = strings.Replace(
		parts["[Content_Types].xml"],
		"</Types>",
		`<Override PartName="/word/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.styles+xml"/></Types>`,
		1,
	)

	parts["word/_rels/document.xml.rels"] = relationshipsXML(
		relationshipXML("r1", "settings", "settings.xml"),
		relationshipXML("r2", "styles", "styles.xml"),
	)
	parts["word/styles.xml"] = xmlHeader +
		`<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:style w:type="paragraph" w:default="1" w:styleId="Cu"><w:name w:val="Normal"/><w:rPr><w:rFonts w:ascii=".VnTime" w:hAnsi=".VnTime"/></w:rPr></w:style>` +
		`<w:style w:type="paragraph" w:styleId="Moi"><w:name w:val="Moi"/><w:rPr><w:rFonts w:ascii="Arial" w:hAnsi="Arial"/></w:rPr></w:style>` +
		`<w:style w:type="character" w:styleId="Goc"><w:name w:val="Goc"/><w:rPr><w:rFonts w:ascii="VNI-Times" w:hAnsi="VNI-Times"/></w:rPr></w:style><w:style w:type="character" w:styleId="Vni"><w:name w:val="Vni"/><w:basedOn w:val="Goc"/></w:style></w:styles>`
	c := newTestConverter(t)
	c.installedFonts = map[string]bool{"arial": true}
	text, _ := convertToText(t, c, writeArchive(t, "x.docx", parts))
	assertText(t, text, []string{"UỶ BAN NHÂN DÂN phường trưường", "Giữ nguyên é à hội nghị", "Đã mới µ", "Kính mời", "lacks .VnAristote"})
}

// Shared strings take their font from the cells that use them.
func TestLegacyFontsInWorkbook(t *testing.T) {
	parts := readParts(t, writeXlsx(
		t,
		`<row r="1"><c r="A1" s="1" t="s"><v>1</v></c></row><row r="2"><c r="A2" t="s"><v>0</v></c></row><row r="3"><c r="A3" s="1" t="inlineStr"><is><t>TØnh</t></is></c></row>`,
	))

	parts["[Content_Types].xml"] = strings.Replace(
		parts["[Content_Types].xml"],
		"</Types>",
		`<Override PartName="/xl/sharedStrings.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sharedStrings+xml"/></Types>`,
		1,
	)

	parts["xl/_rels/workbook.xml.rels"] = strings.Replace(
		parts["xl/_rels/workbook.xml.rels"],
		"</Relationships>",
		relationshipXML("r9", "sharedStrings", "sharedStrings.xml")+"</Relationships>",
		1,
	)

	parts["xl/sharedStrings.xml"] = xmlHeader + `<sst xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><si><t>Đã mới µ</t></si><si><r><t>Dù to¸n </t></r><r><rPr><rFont val="Arial"/></rPr><t>năm µ</t></r></si></sst>`
	parts["xl/styles.xml"] = strings.NewReplacer(
		`<fonts count="1"><font/>`,
		`<fonts count="2"><font><name val="Arial"/></font><font><name val=".VnTime"/></font>`,
		`<xf numFmtId="4"`,
		`<xf fontId="1" applyFont="1" numFmtId="4"`,
	).Replace(parts["xl/styles.xml"])

	text, _ := convertToText(t, newTestConverter(t), writeArchive(t, "x.xlsx", parts))
	assertText(t, text, []string{"Đã mới µ", "Dự toán năm µ", "Tỉnh"})
}
