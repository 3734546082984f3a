package office

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"phonghop/server/internal/files/convert/textcheck"
	"phonghop/server/internal/files/document"
)

// checkLosses compares a converted file with its source.
func checkLosses(t *testing.T, result document.Conversion, want []string) {
	t.Helper()
	if len(result.SourceText) == 0 && len(want) == 0 { // the format is not checked
		return
	}

	text, err := exec.CommandContext(t.Context(), "pdftotext", "-raw", result.PDF, "-").Output()
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	pages := strings.Split(strings.TrimSuffix(string(text), "\f"), "\f")
	for _, added := range textcheck.FindAdditions(result.SourceText, result.GeneratedText, pages) {
		got = append(got, "added: "+added.Words)
	}

	for _, loss := range textcheck.Compare(result.SourceText, string(text)) {
		got = append(got, loss.Ref+": "+loss.Words)
	}

	if !slices.Equal(got, want) {
		t.Errorf("losses = %q, want %q in: %s", got, want, text)
	}
}

// damageSamples returns files that LibreOffice alone converts wrongly.
func damageSamples(t *testing.T) []officeSample {
	t.Helper()
	const typed = "Công tác năm 2027 của xã Hà Bình: ông Hòa và bà Thúy quản lý 120 m² đất. "
	const name = "5 Tờ trình & phụ lục.doc"
	lastRow := []string{"Tổng cộng", "8.234.567.000 9.234.567.000 999.888.777.003"}
	fileNames := paragraph(plainTextRunXML("Tệp: ") + complexWordFieldXML(`FILENAME \p`, "cũ.doc"))
	sheet := func(rows, header string) string {
		parts := readParts(t, writeXlsx(t, rows))
		parts["xl/worksheets/sheet1.xml"] = strings.Replace(parts["xl/worksheets/sheet1.xml"], "Ngày in &amp;D", escapeXML(header), 1)
		return writeArchive(t, "x.xlsx", parts)
	}

	wideRow := func(open string) (row string) {
		for n := range 25 {
			row += fmt.Sprintf("%s1.000.000.%03d", open, n)
		}
		return row
	}

	export := func(text string) string { return writeTempFile(t, "x.xls", []byte(text)) }
	slideRun := func(font, text string) string {
		return `<a:r><a:rPr><a:` + font + `/></a:rPr><a:t>` + text + `</a:t></a:r>`
	}

	symbols := writePptx(
		t,
		textShape(
			1,
			slideTextRunXML("x")+slideRun(`latin typeface="Symbol"`, "\uf0a3")+
				slideRun(`sym typeface="Symbol"`, "5 tăng \uf0b1 2 ")+slideRun(`latin typeface="Symbol"`, "a"),
		)+
			textShape(2, slideRun(`latin typeface=".VnTime"/><a:sym typeface="Symbol"`, "Uû ban \uf0ae x·")),
	)

	return []officeSample{
		{
			name:          "Unicode in legacy fonts",
			file:          "testdata/unicode-in-a-legacy-font.docx",
			wantPages:     1,
			wantTexts:     []string{strings.Repeat(typed, 3) + "Công tác năm 2027"},
			unwantedTexts: []string{"lacks"},
		},
		{name: "wide HTML table", file: "testdata/wide-table-as-html.xls", wantPages: 1, wantTexts: lastRow},
		{name: "HTML table without an html element", file: "testdata/table-without-html-tag.xls", wantPages: 1, wantTexts: lastRow},
		{
			name:      "HTML table with fixed widths and a large font",
			wantPages: 1,
			wantTexts: []string{"1.000.000.024", "Uỷ ban"},
			file: export(
				`<style>.x{font-size:16pt;font-weight:bold;font-family:Arial}</style><div><font face=".VnTime">Uû ban</font><table width=2500><tr>` +
					wideRow(`<td class=x width=100>`) + `</table></div>`,
			),
		},
		{
			name:      "tab-separated table",
			file:      export("Mã" + wideRow("\t") + "\r\n007" + wideRow("\t")),
			wantPages: 1,
			wantTexts: []string{"Mã", "007 1.000.000.000", "1.000.000.024"},
		},
		{
			name:      "Excel 2003 XML",
			wantPages: 1,
			wantTexts: []string{"Dự toán", "1.000.000.024"},
			file: export(
				`<?xml version="1.0"?><?mso-application progid="Excel.Sheet"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="A"><Table>` +
					strings.Repeat(`<Column ss:Width="90"/>`, 26) + `<Row><Cell><Data ss:Type="String">Dự toán` +
					wideRow(`</Data></Cell><Cell><Data ss:Type="String">`) + `</Data></Cell></Row></Table></Worksheet></Workbook>`,
			),
		},
		{
			name:      "Word 2003 XML",
			wantPages: 1,
			wantTexts: []string{"Giấy mời họp"},
			file:      export(`<?xml version="1.0" encoding="UTF-8"?><?mso-application progid="Word.Document"?><w:wordDocument xmlns:w="http://schemas.microsoft.com/office/word/2003/wordml"><w:body><w:p><w:r><w:t>Giấy mời họp</w:t></w:r></w:p></w:body></w:wordDocument>`),
		},
		{
			name:      "Word 97 form with dotted lines",
			file:      "testdata/dotted-lines.doc",
			wantPages: 1,
			wantTexts: []string{"Họ tên người nhận:.....", "Địa chỉ liên hệ:....."},
		},
		{name: "Word 97: file name", saveAs: formatDOC, file: writeDocx(t, fileNames), wantPages: 1, wantTexts: []string{"Tệp: " + name}},
		{
			name:      "Word: file name without stored text",
			wantPages: 1,
			wantTexts: []string{name + " và " + name},
			file: writeDocx(t, paragraph(
				`<w:fldSimple w:instr="FILENAME"/>`+plainTextRunXML(" và ")+complexWordFieldXML("FILENAME", ""),
			)),
		},
		{
			name:      "Excel: file name and legacy text in the header",
			wantPages: 1,
			wantTexts: []string{name, "Biểu số 1"},
			file:      sheet(`<row r="1"><c r="A1"><v>7</v></c></row>`, `&L&9&Z&F&R&".VnTime,Bold"BiÓu sè 1`),
		},
		{
			name:       "Excel: a number wider than its column",
			wantPages:  1,
			wantTexts:  []string{"###"},
			wantLosses: []string{"Dự toán!A2: 123456789012,50"},
			file:       sheet(`<row r="2"><c r="A2" s="1"><v>123456789012.5</v></c><c r="B2" s="1"><v>2.675</v></c></row>`, ""),
		},
		{
			name:       "Word: a table wider than the page",
			wantPages:  1,
			wantLosses: []string{"1: Tổng 950"},
			file: writeDocx(
				t,
				`<w:tbl><w:tblPr><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="14000"/><w:gridCol w:w="2000"/></w:tblGrid><w:tr><w:tc>`+
					paragraph(plainTextRunXML("Thu"))+`</w:tc><w:tc>`+paragraph(plainTextRunXML("Tổng 950"))+`</w:tc></w:tr></w:tbl>`+
					paragraph(`<w:r><w:rPr><w:vanish/></w:rPr><w:t>chữ ẩn</w:t></w:r>`),
			),
		},
		{
			name:      "Excel: an export without column widths",
			wantPages: 1,
			wantTexts: []string{"Sở Tài nguyên và Môi trường 01/01/2024 123.456.789.012,50"},
			file: withoutColumnWidths(t, sheet(
				`<row r="1"><c r="A1" t="str"><v>Sở Tài nguyên và Môi trường</v></c><c r="B1" t="str"><v>01/01/2024</v></c><c r="C1" s="1"><v>123456789012.5</v></c></row>`,
				"",
			)),
		},
		{name: "PowerPoint: the Symbol font", wantPages: 1, wantTexts: []string{"x≤5 tăng ± 2 α", "Uỷ ban → xã"}, file: symbols},
		{name: "PowerPoint 97: the Symbol font", saveAs: ppt, wantPages: 1, wantTexts: []string{"x≤5"}, file: symbols},
		{
			name:      "PowerPoint: WordArt and Wingdings are no loss",
			wantPages: 1,
			wantTexts: []string{"thu"},
			file: writePptx(
				t,
				strings.Replace(
					textShape(1, slideTextRunXML("Phần 01")),
					"<a:bodyPr/>",
					`<a:bodyPr><a:prstTxWarp prst="textArchUp"><a:avLst/></a:prstTxWarp></a:bodyPr>`,
					1,
				)+
					textShape(2, slideTextRunXML("thu")+slideRun(`latin typeface="Wingdings"`, "\uf0e0")+slideTextRunXML("chi")),
			),
		},
		{
			name:       "PowerPoint: text below the slide",
			wantPages:  1,
			wantLosses: []string{"1: Kiến nghị"},
			file:       writePptx(t, textShape(1, slideTextRunXML("Kết quả"))+textShape(9, slideTextRunXML("Kiến nghị"))),
		},
	}
}

func TestDOCXThatWrapsHTMLIsConverted(t *testing.T) {
	line := strings.Repeat("Giấy mời ", 600) + "a=b"
	archive := "MIME-Version: 1.0\nContent-Type: multipart/related;\n    boundary=\"part\"\n\n--part\nContent-Type: text/html\n" +
		"Content-Transfer-Encoding: quoted-printable\n\n<p>" + strings.Replace(line, "=", "=\n=3D", 1) + "</p>\n--part--\n"
	for body, accepted := range map[string]bool{"": true, paragraph(plainTextRunXML("x")): false, `<w:altChunk r:id="r9"/>`: false} {
		parts := readParts(t, writeDocx(t, body+`<w:altChunk r:id="r9"/>`, relationshipXML("r9", "aFChunk", "/word/page.mht")))
		parts["word/page.mht"] = archive
		r := &conversion{dir: t.TempDir(), format: docx, decoder: newTextDecoder()}
		err := errors.Join(r.copyInputFile(writeArchive(t, "x.docx", parts)), r.validateAndEditBeforeConversion())
		if (err == nil) != accepted || (accepted && (r.format != formatHTML || len(r.sourceText) != 1 || r.sourceText[0].Text != line)) {
			t.Errorf("%q: error = %v, format %s, %d passages", body, err, r.format, len(r.sourceText))
		}
	}
}

func withoutColumnWidths(t *testing.T, workbook string) string {
	t.Helper()
	const sheet = "xl/worksheets/sheet1.xml"
	parts := readParts(t, workbook)
	parts[sheet] = regexp.MustCompile(`<cols>.*</cols>`).ReplaceAllString(parts[sheet], "")
	return writeArchive(t, "x.xlsx", parts)
}

// compoundFile returns a minimal Office 97-2003 container with up to three streams, given as name and content.
func compoundFile(streams ...string) []byte {
	const sector, sectorsPerStream, endOfChain, none = 512, 8, 0xfffffffe, 0xffffffff
	out := make([]byte, (3+len(streams)/2*sectorsPerStream)*sector)
	put := func(at int, values ...uint32) {
		for i, v := range values {
			binary.LittleEndian.PutUint32(out[at+4*i:], v)
		}
	}

	entry := func(n int, name string, kind byte, sibling, child, start, size uint32) {
		at := 2*sector + 128*n
		for i, unit := range utf16.Encode([]rune(name)) {
			binary.LittleEndian.PutUint16(out[at+2*i:], unit)
		}
		out[at+64], out[at+66] = byte(2*len(name)+2), kind //nolint:gosec // short names
		put(at+68, none, sibling, child)
		put(at+116, start, size)
	}

	copy(out, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
	copy(out[24:], "\x3e\x00\x03\x00\xfe\xff\x09\x00\x06\x00")
	copy(out[80:2*sector], bytes.Repeat([]byte{0xff}, 2*sector))
	put(44, 1, 1, 0, 4096, endOfChain, 0, endOfChain, 0, 0)
	put(sector, 0xfffffffd, endOfChain)
	entry(0, "Root Entry", 5, none, 1, endOfChain, 0)

	for n := uint32(0); int(2*n) < len(streams); n++ {
		start, sibling := 2+n*sectorsPerStream, n+2
		if int(2*n+2) == len(streams) {
			sibling = none
		}
		entry(int(n+1), streams[2*n], 2, sibling, none, start, sectorsPerStream*sector)
		put(sector+4*int(start), start+1, start+2, start+3, start+4, start+5, start+6, start+7, endOfChain)
		copy(out[(start+1)*sector:], streams[2*n+1])
	}

	return out
}

func TestPresentationWithPasswordIsDetected(t *testing.T) {
	for token, want := range map[string]fileFormat{"\xdf\xc4\xd1\xf3": formatEncrypted, "\x5f\xc0\x91\xe3": ppt} {
		file := writeTempFile(t, "x.ppt", compoundFile("Current User", strings.Repeat("\x00", 12)+token, "PowerPoint Document", ""))
		if got, err := detectFormat(file); got != want || err != nil {
			t.Errorf("format = %q, error = %v, want %q", got, err, want)
		}
	}
}

func TestWorkbookWithPasswordIsRefusedAsEncrypted(t *testing.T) {
	const bof = "\x09\x08\x10\x00\x00\x06\x05\x00" + "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"
	if isEncryptedWorkbook(writeTempFile(t, "x.xls", compoundFile("Workbook", bof))) {
		t.Error("a workbook without a password is detected as encrypted")
	}

	file := writeTempFile(t, "x.xls", compoundFile("Workbook", bof+"\x2f\x00\x36\x00\x01\x00\x01\x00\x01\x00"+strings.Repeat("\x07", 48)))
	err := newTestConverter(t).Convert(t.Context(), file, "x.xls", expectNoPDF(t))
	if !errors.Is(err, &document.Refusal{Code: document.CodeEncrypted}) {
		t.Errorf("error = %v", err)
	}
}

func TestFormatNumber(t *testing.T) {
	for _, c := range [][3]string{
		{"1250", "General", "1250"}, {"12.5", "General", ""}, {"1999.6", "#,##0", "2000"}, {"2.675", "0.00", "2,68"}, {"0", "0", ""},
		{"-1500", `_(* #,##0_);_(* \(#,##0\);_(* "-"??_);_(@_)`, "1500"}, {"-5", "0;;", ""}, {"7", `#,##0\ "đồng"`, "7"},
		{"46100", "dd/mm/yyyy", ""}, {"5000000", "#,##0,,", ""}, {"1.5", "0%", ""}, {"NaN", "0", ""},
	} {
		if got := formatNumber(c[0], c[1]); got != c[2] {
			t.Errorf("formatNumber(%s, %s) = %q, want %q", c[0], c[1], got, c[2])
		}
	}
}
