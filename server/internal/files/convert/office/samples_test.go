package office

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

const (
	wordNamespaces        = ` xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="` + relationshipsNamespace + `"`
	wordContentTypePrefix = "application/vnd.openxmlformats-officedocument.wordprocessingml."
	pageBreak             = `<w:r><w:br w:type="page"/></w:r>`
)

// docxPart is an extra part of a Word document, referenced from the body as x0, x1 and so on.
type docxPart struct{ name, text string }

// writeDocxWithParts writes a Word document with extra parts.
func writeDocxWithParts(t *testing.T, body string, pieces ...docxPart) string {
	t.Helper()
	var links []string
	types := ""
	for n, p := range pieces {
		format := strings.TrimRight(p.name, "0123456789")
		links = append(links, relationshipXML(fmt.Sprintf("x%d", n), format, p.name+".xml"))
		types += `<Override PartName="/word/` + p.name + `.xml" ContentType="` + wordContentTypePrefix + format + `+xml"/>`
	}

	from := readParts(t, writeDocx(t, body, links...))
	from["[Content_Types].xml"] = strings.Replace(from["[Content_Types].xml"], "</Types>", types+"</Types>", 1)
	for _, p := range pieces {
		from["word/"+p.name+".xml"] = xmlHeader + p.text
	}

	return writeArchive(t, "x.docx", from)
}

func runInFontXML(font, text string) string {
	return strings.ReplaceAll(plainTextRunXML(text), "Times New Roman", font)
}

// wordSamples returns files as written by Word and compatible programs.
func wordSamples(t *testing.T) []officeSample {
	t.Helper()
	root := func(name, body string) string {
		return "<w:" + name + wordNamespaces + ">" + body + "</w:" + name + ">"
	}

	grid := func(width int, cells ...string) string {
		out := fmt.Sprintf(
			`<w:tbl><w:tblPr><w:tblW w:w="0" w:type="auto"/></w:tblPr><w:tblGrid><w:gridCol w:w="%d"/><w:gridCol w:w="%[1]d"/></w:tblGrid><w:tr>`,
			width,
		)
		for _, c := range cells {
			out += fmt.Sprintf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/></w:tcPr>%s</w:tc>`, width, c)
		}
		return out + `</w:tr></w:tbl>`
	}

	changed := paragraph(
		plainTextRunXML("Điều 1 ")+
			`<w:del w:id="1" w:author="A"><w:r><w:delText>đã xóa </w:delText></w:r></w:del><w:ins w:id="2" w:author="A">`+
			plainTextRunXML("mới thêm ")+
			`</w:ins><w:moveFrom w:id="3" w:author="A">`+plainTextRunXML("chỗ cũ ")+`</w:moveFrom>`+plainTextRunXML("và ")+
			`<w:moveTo w:id="4" w:author="A">`+plainTextRunXML("chỗ mới")+`</w:moveTo>`,
	) +
		paragraph(
			`<w:commentRangeStart w:id="0"/>`+plainTextRunXML("Điều 2")+
				`<w:commentRangeEnd w:id="0"/><w:r><w:commentReference w:id="0"/></w:r>`,
		)

	box := `<w:txbxContent>` + paragraph(plainTextRunXML("CÔNG VĂN ĐẾN số 15")) + `</w:txbxContent>`
	shape := `<w:r><mc:AlternateContent xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"><mc:Choice Requires="wps"><w:drawing><wp:inline xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"><wp:extent cx="2000000" cy="600000"/><wp:docPr id="1" name="x"/><a:graphic xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"><a:graphicData uri="http://schemas.microsoft.com/office/word/2010/wordprocessingShape"><wps:wsp xmlns:wps="http://schemas.microsoft.com/office/word/2010/wordprocessingShape"><wps:cNvSpPr txBox="1"/><wps:spPr><a:xfrm><a:off x="0" y="0"/><a:ext cx="2000000" cy="600000"/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></wps:spPr><wps:txbx>` +
		box + `</wps:txbx><wps:bodyPr/></wps:wsp></a:graphicData></a:graphic></wp:inline></w:drawing></mc:Choice><mc:Fallback><w:pict><v:shape xmlns:v="urn:schemas-microsoft-com:vml" style="width:150pt;height:40pt"><v:textbox>` + box + `</v:textbox></v:shape></w:pict></mc:Fallback></mc:AlternateContent></w:r>`
	article := func(level int, text string) string {
		return paragraph(
			fmt.Sprintf(`<w:pPr><w:numPr><w:ilvl w:val="%d"/><w:numId w:val="1"/></w:numPr></w:pPr>`, level) + plainTextRunXML(text),
		)
	}

	level := func(n int, form, text string) string {
		return fmt.Sprintf(
			`<w:lvl w:ilvl="%d"><w:start w:val="1"/><w:numFmt w:val="%s"/><w:suff w:val="space"/><w:lvlText w:val="%s"/></w:lvl>`,
			n,
			form,
			text,
		)
	}

	note := func(id, format, text string) string {
		return `<w:footnote w:id="` + id + `"` + format + `>` + paragraph(text) + `</w:footnote>`
	}

	macros := readParts(t, writeDocx(t, paragraph(plainTextRunXML("Tờ trình về ")+complexWordFieldXML("NUMPAGES", "12"))))
	for name, text := range macros { // other prefixes, as some programs write them, and macros
		text = strings.ReplaceAll(
			text,
			"openxmlformats-officedocument.wordprocessingml.document.main",
			"ms-word.document.macroEnabled.main",
		)
		if strings.HasPrefix(name, "word/") && !strings.HasSuffix(name, ".rels") {
			text = strings.NewReplacer("<w:", "<ns0:", "</w:", "</ns0:", " w:", " ns0:", "xmlns:w=", "xmlns:ns0=").Replace(text)
		}
		macros[name] = text
	}

	strict := readParts(t, writeDocx(
		t,
		paragraph(plainTextRunXML("Quyết định số 12"))+changed[:strings.Index(changed, "<w:p><w:commentRange")],
	))
	for name, text := range strict {
		strict[name] = strings.NewReplacer(
			relationshipsNamespace,
			"http://purl.oclc.org/ooxml/officeDocument/relationships",
			"http://schemas.openxmlformats.org/wordprocessingml/2006/main",
			"http://purl.oclc.org/ooxml/wordprocessingml/main",
		).Replace(text)
	}

	remarks := docxPart{
		"comments",
		root("comments", `<w:comment w:id="0" w:author="A">`+paragraph(plainTextRunXML("ý kiến riêng"))+`</w:comment>`),
	}
	changes := []string{"Điều 1 mới thêm và chỗ mới"}
	hidden := []string{"đã xóa", "chỗ cũ", "ý kiến riêng"}

	return []officeSample{
		{
			name:      "Word: header, footer and another first page",
			wantPages: 2,
			wantTexts: []string{"mở đầu 1 \fHỘI ĐỒNG NHÂN DÂN TỈNH phần sau Trang 2"},
			file: writeDocxWithParts(
				t,
				paragraph(plainTextRunXML("mở đầu")+pageBreak)+paragraph(plainTextRunXML("phần sau"))+
					`<w:sectPr><w:headerReference w:type="default" r:id="x0"/><w:footerReference w:type="default" r:id="x1"/><w:footerReference w:type="first" r:id="x2"/><w:pgSz w:w="11906" w:h="16838"/><w:titlePg/></w:sectPr>`,
				docxPart{"header1", root("hdr", paragraph(plainTextRunXML("HỘI ĐỒNG NHÂN DÂN TỈNH")))},
				docxPart{"footer1", root("ftr", paragraph(plainTextRunXML("Trang ")+complexWordFieldXML("PAGE", "9")))},
				docxPart{"footer2", root("ftr", paragraph(complexWordFieldXML("PAGE", "9")))},
			),
		},
		{
			name:          "Word: tracked changes and comments",
			wantPages:     1,
			wantTexts:     append([]string{"Điều 2"}, changes...),
			unwantedTexts: hidden,
			file:          writeDocxWithParts(t, changed, remarks),
		},
		{
			name:      "Word: a table in a table",
			wantPages: 1,
			wantTexts: []string{"Thu 1.200 Chi 950"},
			file: writeDocxWithParts(
				t,
				grid(
					4000,
					paragraph(plainTextRunXML("Thu")),
					grid(1800, paragraph(plainTextRunXML("1.200")), paragraph(plainTextRunXML("Chi 950")))+"<w:p/>",
				)+
					"<w:p/>",
			),
		},
		{
			name:      "Word: a box of text",
			wantPages: 1,
			wantTexts: []string{"trước CÔNG VĂN ĐẾN số 15 sau"},
			file:      writeDocxWithParts(t, paragraph(plainTextRunXML("trước"))+paragraph(shape)+paragraph(plainTextRunXML("sau"))),
		},
		{
			name:      "Word: numbered articles",
			wantPages: 1,
			wantTexts: []string{"Điều 1. Phạm vi a) xã b) phường Điều 2. Hiệu lực"},
			file: writeDocxWithParts(t, article(0, "Phạm vi")+article(1, "xã")+article(1, "phường")+article(0, "Hiệu lực"),
				docxPart{
					"numbering",
					root(
						"numbering",
						`<w:abstractNum w:abstractNumId="0">`+level(0, "decimal", "Điều %1.")+
							level(1, "lowerLetter", "%2)")+`</w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>`,
					),
				}),
		},
		{
			name:      "Word: footnotes",
			wantPages: 1,
			wantTexts: []string{"Dự toán1 năm 2027", "1 Đã trừ phần bổ sung"},
			file: writeDocxWithParts(
				t,
				paragraph(
					plainTextRunXML("Dự toán")+
						`<w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:footnoteReference w:id="2"/></w:r>`+
						plainTextRunXML(" năm 2027"),
				),
				docxPart{
					"footnotes",
					root(
						"footnotes",
						note("0", ` w:type="separator"`, "<w:r><w:separator/></w:r>")+
							note("1", ` w:type="continuationSeparator"`, "<w:r><w:continuationSeparator/></w:r>")+
							note("2", "", `<w:r><w:footnoteRef/></w:r>`+plainTextRunXML(" Đã trừ phần bổ sung")),
					),
				},
			),
		},
		{
			name:          "Word: document property and mail merge fields",
			wantPages:     1,
			unwantedTexts: []string{"Error"},
			wantTexts:     []string{"Kính gửi ông Nguyễn Văn A: Tờ trình số 12, xem Phụ lục 2 trang 7, mục lục trang 1"},
			file: writeDocxWithParts(
				t,
				paragraph(
					plainTextRunXML("Kính gửi ")+complexWordFieldXML(`IF "Nam" = "Nam" "ông" "bà"`, "ông")+
						plainTextRunXML(" ")+complexWordFieldXML("MERGEFIELD Ten", "Nguyễn Văn A")+plainTextRunXML(": ")+
						complexWordFieldXML("TITLE", "Tờ trình")+plainTextRunXML(" số ")+
						complexWordFieldXML("DOCPROPERTY So", "12")+plainTextRunXML(", xem ")+
						complexWordFieldXML(`REF _Ref1 \h`, "Phụ lục 2")+plainTextRunXML(" trang ")+
						complexWordFieldXML(`PAGEREF _Ref1 \h`, "7")+plainTextRunXML(", mục lục trang ")+
						complexWordFieldXML(`PAGEREF _Toc1 \h`, "3"),
				)+
					paragraph(`<w:bookmarkStart w:id="7" w:name="_Toc1"/>`+plainTextRunXML("Điều 1")+`<w:bookmarkEnd w:id="7"/>`),
			),
		},
		{
			name:      "Word: forms to fill in",
			wantPages: 1,
			wantTexts: []string{"Hà Nội, ngày 9 tháng 5 năm 2026", "Độ mật: Thường"},
			file: writeDocxWithParts(
				t,
				paragraph(
					plainTextRunXML("Hà Nội, ")+
						`<w:sdt><w:sdtPr><w:date w:fullDate="2026-05-09T00:00:00Z"><w:dateFormat w:val="dd/MM/yyyy"/><w:lid w:val="vi-VN"/></w:date></w:sdtPr><w:sdtContent>`+
						plainTextRunXML("ngày 9 tháng 5 năm 2026")+`</w:sdtContent></w:sdt>`,
				)+
					paragraph(
						plainTextRunXML("Độ mật: ")+
							`<w:sdt><w:sdtPr><w:dropDownList><w:listItem w:displayText="Mật" w:value="1"/><w:listItem w:displayText="Thường" w:value="2"/></w:dropDownList></w:sdtPr><w:sdtContent>`+
							plainTextRunXML("Thường")+`</w:sdtContent></w:sdt>`,
					),
			),
		},
		{
			name:      "Google Docs",
			wantPages: 1,
			wantTexts: []string{"Kế hoạch chuyển đổi số", "Cổng dịch vụ công", "lacks Montserrat"},
			file: writeDocxWithParts(
				t,
				paragraph(`<w:pPr><w:rPr/></w:pPr><w:r w:rsidDel="00000000" w:rsidR="00000000" w:rsidRPr="00000000"><w:rPr><w:rFonts w:ascii="Montserrat" w:cs="Montserrat" w:eastAsia="Montserrat" w:hAnsi="Montserrat"/><w:rtl w:val="0"/></w:rPr><w:t xml:space="preserve">Kế hoạch chuyển đổi số</w:t></w:r>`)+
					paragraph(`<w:hyperlink w:anchor="a">`+plainTextRunXML("Cổng dịch vụ công")+`</w:hyperlink>`)+
					`<w:sectPr><w:pgSz w:h="16834" w:w="11909" w:orient="portrait"/><w:pgNumType w:start="1"/></w:sectPr>`,
			),
		},
		{
			name:          "WPS Office",
			wantPages:     1,
			wantTexts:     []string{"Thông báo kết luận của Chủ tịch Ủy ban"},
			unwantedTexts: []string{"lacks"},
			file: writeDocxWithParts(
				t,
				paragraph(`<w:r><w:rPr><w:rFonts w:hint="default" w:ascii="Times New Roman" w:hAnsi="Times New Roman" w:eastAsia="SimSun" w:cs="Times New Roman"/><w:lang w:val="vi-VN" w:eastAsia="zh-CN"/></w:rPr><w:t>Thông báo kết luận của Chủ tịch Ủy ban</w:t></w:r>`)+
					`<w:sectPr><w:pgSz w:w="11906" w:h="16838"/><w:cols w:space="720" w:num="1"/><w:docGrid w:type="lines" w:linePitch="312" w:charSpace="0"/></w:sectPr>`,
			),
		},
		{
			name:      "macro-enabled file with custom namespace prefixes",
			wantPages: 1,
			wantTexts: []string{"Tờ trình về 12"},
			file:      writeArchive(t, "x.docm", macros),
		},
		{
			name:          "Word: strict Open XML",
			wantPages:     1,
			wantTexts:     append([]string{"Quyết định số 12"}, changes...),
			unwantedTexts: hidden,
			file:          writeArchive(t, "x.docx", strict),
		},
		{
			name:          "Word 97, in TCVN3",
			saveAs:        formatDOC,
			wantPages:     1,
			wantTexts:     append([]string{"UỶ BAN NHÂN DÂN phường", "lacks UTM Avo", "Hà Nội, 08/05/2026"}, changes...),
			unwantedTexts: hidden,
			file: writeDocxWithParts(
				t,
				changed+paragraph(plainTextRunXML("Hà Nội, ")+complexWordFieldXML(`DATE \@ "dd/MM/yyyy"`, "9/5/2026"))+
					paragraph(
						runInFontXML(".VnTimeH", "Uû ban nh©n d©n ")+runInFontXML(".VnTime", "ph\u00adêng")+
							runInFontXML("UTM Avo", " số 5"),
					),
				remarks,
			),
		},
		{
			name:      "rich text in two fonts",
			wantPages: 1,
			wantTexts: []string{"Tờ trình Uỷ ban", "lacks UVN Bay Buom"},
			file: writeTempFile(
				t,
				"x.doc",
				[]byte(`{\rtf1\ansi\ansicpg1252\uc1{\fonttbl{\f0\froman\fcharset0 Times New Roman;}{\f1\fnil\fcharset0 .VnTime;}{\f2\fnil\fcharset0 UVN Bay Buom;}}\f0 T\u7901? tr\'ecnh \f1 U\'fb ban \f2 x}`),
			),
		},
		{
			name:          "LibreOffice Writer",
			saveAs:        odt,
			wantPages:     1,
			wantTexts:     append([]string{"lacks UTM Avo", "UỶ BAN", "Hà Nội, 08/05/2026"}, changes...),
			unwantedTexts: hidden,
			file: writeDocxWithParts(
				t,
				changed+paragraph(plainTextRunXML("Hà Nội, ")+complexWordFieldXML(`DATE \@ "dd/MM/yyyy"`, "9/5/2026"))+
					paragraph(runInFontXML("UTM Avo", "số 5 ")+runInFontXML(".VnTimeH", "Uû ban")),
				remarks,
			),
		},
	}
}

// excelSamples returns files as written by Excel and compatible programs.
func excelSamples(t *testing.T) []officeSample {
	t.Helper()
	text := func(cell, text string) string {
		return `<c r="` + cell + `" t="inlineStr"><is><t>` + text + `</t></is></c>`
	}

	named := func(name, range_ string) func(map[string]string) {
		return func(p map[string]string) {
			p["xl/workbook.xml"] = strings.Replace(
				p["xl/workbook.xml"],
				"</sheets>",
				`</sheets><definedNames><definedName name="_xlnm.`+name+`" localSheetId="0">'Dự toán'!`+range_+
					`</definedName></definedNames>`,
				1,
			)
		}
	}

	book := func(rows string, change func(map[string]string)) string {
		p := maps.Clone(readParts(t, writeXlsx(t, rows)))
		if change != nil {
			change(p)
		}
		return writeArchive(t, "x.xlsx", p)
	}

	long := `<row r="1">` + text("A1", "STT") + `</row>`
	for n := 2; n <= 70; n++ {
		long += fmt.Sprintf(`<row r="%d"><c r="A%d"><v>%d</v></c></row>`, n, n, n)
	}

	rare := singleCellWorkbook(t, "UTM Avo", "Tờ trình về dự toán")
	return []officeSample{
		{
			name:          "Excel: an area to print, hidden rows and columns",
			wantPages:     1,
			wantTexts:     []string{"trong vùng"},
			unwantedTexts: []string{"ngoài vùng", "dòng ẩn", "cột ẩn", "số nháp"},
			file: book(
				`<row r="1">`+text("A1", "trong vùng")+text("C1", "cột ẩn")+text("F1", "ngoài vùng")+
					`</row><row r="2" hidden="1">`+text("A2", "dòng ẩn")+`</row>`,
				func(p map[string]string) {
					named("Print_Area", "$A$1:$D$3")(p)
					p["xl/worksheets/sheet1.xml"] = strings.Replace(
						p["xl/worksheets/sheet1.xml"],
						"</cols>",
						`<col min="3" max="3" width="12" hidden="1"/></cols>`,
						1,
					)
				},
			),
		},
		{
			name:      "Excel: titles on each page",
			wantPages: 2,
			wantTexts: []string{"STT 2 3", "STT 58"},
			file:      book(long, named("Print_Titles", "$1:$1")),
		},
		{
			name:          "Excel: a sum in a column as wide as it is in Calibri",
			wantPages:     1,
			wantTexts:     []string{"1.234.567.890,50"},
			unwantedTexts: []string{"#"},
			file:          singleCellWorkbook(t, "Calibri", 1234567890.5),
		},
		{name: "Excel: a font that is not there", wantPages: 1, wantTexts: []string{"Tờ trình", "lacks UTM Avo"}, file: rare},
		{name: "workbook written by a library", wantPages: 1, wantTexts: []string{"Quý 1 ", "Quý 30"}, file: writeSampleWorkbook(t)},
		{
			name:          "Excel 97",
			saveAs:        xls,
			wantPages:     1,
			wantTexts:     []string{"Tờ trình về dự toán", "dự toán 08/05/2026", "Ngày in 08/05/2026"},
			unwantedTexts: []string{"số nháp", "19/03/2026"},
			file: book(
				`<row r="1">`+text("A1", "Tờ trình về dự toán")+`</row><row r="2"><c r="B2" s="2"><f>TODAY()</f><v>46100</v></c></row>`,
				nil,
			),
		},
		{name: "LibreOffice Calc", saveAs: ods, wantPages: 1, wantTexts: []string{"Tờ trình về dự toán", "lacks UTM Avo"}, file: rare},
	}
}

func singleCellWorkbook(t *testing.T, font string, value any) string {
	t.Helper()
	f := excelize.NewFile()
	style, err := f.NewStyle(&excelize.Style{Font: &excelize.Font{Family: font, Size: 11}, NumFmt: 4})
	path := filepath.Join(t.TempDir(), "x.xlsx")

	err = errors.Join(
		err,
		f.SetCellValue("Sheet1", "A1", value),
		f.SetCellStyle("Sheet1", "A1", "A1", style),
		f.SetColWidth("Sheet1", "A", "A", 14.86),
		f.SaveAs(path),
	)
	if err != nil {
		t.Fatal(err)
	}

	return path
}
