package office

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
	"phonghop/test/prereq"
)

// newTestConverter creates a Converter that runs the real LibreOffice.
func newTestConverter(t testing.TB) *Converter {
	t.Helper()
	prereq.SkipInQuickTier(t, "LibreOffice")
	prereq.RequirePrograms(t, "soffice", "pdftotext")
	log := slog.New(slog.NewTextHandler(t.Output(), nil))

	c, err := Open(filepath.Join(t.TempDir(), "Phòng họp & 1"), &fakeImageConverter{}, sandbox.Optional, log)
	if err != nil {
		t.Fatal(err)
	}

	c.prewarmer.closed = true // most tests convert one file
	return c
}

// writeArchive writes a ZIP file with the given parts.
func writeArchive(t testing.TB, name string, parts map[string]string) string {
	t.Helper()
	var out bytes.Buffer

	z := zip.NewWriter(&out)
	for _, first := range []bool{true, false} { // OpenDocument requires mimetype first and uncompressed
		for name, text := range parts {
			if (name == "mimetype") != first {
				continue
			}

			h := &zip.FileHeader{Name: name, Method: zip.Deflate}
			if first {
				h.Method = zip.Store
			}

			w, err := z.CreateHeader(h)
			if err == nil {
				_, err = w.Write([]byte(text))
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}

	return writeTempFile(t, name, out.Bytes())
}

func writeTempFile(t testing.TB, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

const (
	xmlHeader                  = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>`
	relationshipsNamespace     = `http://schemas.openxmlformats.org/officeDocument/2006/relationships`
	corePropertiesXML          = xmlHeader + `<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties" xmlns:dcterms="http://purl.org/dc/terms/" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"><dcterms:modified xsi:type="dcterms:W3CDTF">2026-05-08T18:30:00Z</dcterms:modified></cp:coreProperties>`
	corePropertiesContentType  = `<Override PartName="/docProps/core.xml" ContentType="application/vnd.openxmlformats-package.core-properties+xml"/>`
	corePropertiesRelationship = `<Relationship Id="core" Type="http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties" Target="docProps/core.xml"/>`
)

func relationshipsXML(list ...string) string {
	return xmlHeader + `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">` + strings.Join(list, "") + `</Relationships>`
}

func relationshipXML(id, relType, target string) string {
	return `<Relationship Id="` + id + `" Type="` + relationshipsNamespace + "/" + relType + `" Target="` + target + `"/>`
}

func contentTypes(main, mainType string, more ...string) string {
	return xmlHeader +
		`<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/><Override PartName="/` +
		main + `" ContentType="application/vnd.openxmlformats-officedocument.` + mainType + `.main+xml"/>` + strings.Join(more, "") + `</Types>`
}

// writeDocx writes a Word document with the given body.
func writeDocx(t testing.TB, body string, links ...string) string {
	t.Helper()
	return writeArchive(t, "x.docx", map[string]string{
		"[Content_Types].xml": contentTypes(
			"word/document.xml",
			"wordprocessingml.document",
			`<Override PartName="/word/settings.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.settings+xml"/>`,
			corePropertiesContentType,
		),
		"_rels/.rels": relationshipsXML(
			relationshipXML("r1", "officeDocument", "word/document.xml"),
			corePropertiesRelationship,
		),
		"docProps/core.xml":            corePropertiesXML,
		"word/_rels/document.xml.rels": relationshipsXML(append(links, relationshipXML("r1", "settings", "settings.xml"))...),
		"word/settings.xml":            xmlHeader + `<w:settings xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"/>`,
		"word/document.xml": xmlHeader +
			`<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="` + relationshipsNamespace +
			`"><w:body>` + body + `</w:body></w:document>`,
	})
}

func paragraph(runs string) string { return "<w:p>" + runs + "</w:p>" }

func plainTextRunXML(text string) string {
	return `<w:r><w:rPr><w:rFonts w:ascii="Times New Roman" w:hAnsi="Times New Roman"/></w:rPr><w:t xml:space="preserve">` + text + `</w:t></w:r>`
}

// availableSandboxes returns the command prefix of every sandbox that works on this system. The list also has a nil
// entry, which stands for running without a sandbox.
func availableSandboxes(c *Converter) [][]string {
	out := [][]string{nil}
	for _, isolation := range sandbox.IsolationLevels {
		if bwrap, err := sandbox.BubblewrapWith(c.dir, isolation); err == nil {
			out = append(out, bwrap)
		}
	}
	return out
}

// Each word is rendered in a single font, with all its glyphs.
func TestVietnameseInCommonOfficeFonts(t *testing.T) {
	c := newTestConverter(t)
	var body string
	for _, font := range []string{"Times New Roman", "Arial", "Calibri", "Cambria"} {
		body += paragraph(strings.ReplaceAll(plainTextRunXML("Ủy ban nhân dân phường"), "Times New Roman", font))
	}

	err := c.Convert(t.Context(), writeDocx(t, body), "Tờ trình 5.doc", func(result document.Conversion) error {
		pdf := result.PDF
		out, err := exec.CommandContext(t.Context(), "pdffonts", pdf).Output()
		for _, line := range strings.Split(string(out), "\n")[2:] {
			if line != "" && !strings.Contains(line, "Tinos") && !strings.Contains(line, "Arimo") && !strings.Contains(line, "Carlito") {
				t.Errorf("another font: %s", line)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func complexWordFieldXML(instruction, result string) string {
	mark := func(format string) string { return `<w:r><w:fldChar w:fldCharType="` + format + `"/></w:r>` }
	return mark("begin") + `<w:r><w:instrText xml:space="preserve"> ` + instruction + ` </w:instrText></w:r>` +
		mark("separate") + plainTextRunXML(result) + mark("end")
}

// convertToText converts a file and returns its text and page count.
func convertToText(t testing.TB, c *Converter, from string) (text string, pages int) {
	t.Helper()
	err := c.Convert(t.Context(), from, "Tờ trình 5.doc", func(result document.Conversion) error {
		pdf := result.PDF
		data, err := exec.CommandContext(t.Context(), "pdftotext", "-layout", pdf, "-").Output()
		text = string(data)
		for _, font := range result.ReplacedFonts {
			text += "lacks " + font
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return text, strings.Count(text, "\f")
}

func assertText(t testing.TB, text string, want []string, unwanted ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(text, w) {
			t.Errorf("%q is not on the page: %s", w, text)
		}
	}

	for _, w := range unwanted {
		if strings.Contains(text, w) {
			t.Errorf("%q is on the page: %s", w, text)
		}
	}
}

// A date field in an official document keeps its stored date, regardless of the day of the upload.
func TestWordFieldsKeepStoredText(t *testing.T) {
	c := newTestConverter(t)
	text, _ := convertToText(t, c, writeDocx(t,
		paragraph(plainTextRunXML("Hà Nội, ")+complexWordFieldXML(`DATE \@ "d/M/yyyy"`, "ngày 9 tháng 5 năm 2026"))+
			paragraph(
				plainTextRunXML("Ký: ")+`<w:fldSimple w:instr=" TIME \@ &quot;HH:mm&quot; ">`+plainTextRunXML("07:45")+`</w:fldSimple>`,
			)+
			paragraph(plainTextRunXML("Tổng số trang: ")+complexWordFieldXML("NUMPAGES", "17"))+
			paragraph(plainTextRunXML("Tệp: ")+complexWordFieldXML("FILENAME", "Tờ trình 12.docx"))+
			paragraph(plainTextRunXML("In ngày ")+complexWordFieldXML(`PRINTDATE \@ "d/M/yyyy"`, "8/5/2026"))+
			paragraph(plainTextRunXML("Trang ")+complexWordFieldXML("PAGE", "9"))+
			paragraph(
				`<w:del w:id="1" w:author="A"><w:r><w:delText>đoạn đã xóa</w:delText></w:r></w:del><w:ins w:id="2" w:author="A">`+
					plainTextRunXML("đoạn mới thêm")+`</w:ins>`,
			)))

	assertText(
		t,
		text,
		[]string{"ngày 9 tháng 5 năm 2026", "07:45", "trang: 17", "Tờ trình 12.docx", "In ngày 8/5/2026", "Trang 1", "đoạn mới thêm"},
		"đoạn đã xóa",
	)
}

func TestEmptyDateFieldShowsSaveDate(t *testing.T) {
	c := newTestConverter(t)
	prereq.RequirePrograms(t, "faketime")
	text, _ := convertToText(t, c, writeDocx(t, paragraph(`<w:fldSimple w:instr=" DATE \@ &quot;dd/MM/yyyy&quot; "/>`)))
	assertText(t, text, []string{"09/05/2026"}) // 18:30 UTC is the next day in Vietnam
}

// Converting one file twice gives identical PDFs. Uploading the file again can therefore repair a stored PDF that is
// damaged.
func TestConversionIsDeterministic(t *testing.T) {
	c := newTestConverter(t)
	from := writeDocx(t, paragraph(plainTextRunXML("Tờ trình")))
	var outputs [2][]byte
	for i := range outputs {
		if i == 1 && len(c.sandbox.bwrapPrefix) > 0 { // also with a pre-warmed process
			c.prewarmer.closed = false
			t.Cleanup(c.Close)
			c.prewarmer.start()
			c.waitForWarmProcess(t)
		}

		err := c.Convert(t.Context(), from, "Tờ trình 5.doc", func(result document.Conversion) (err error) {
			pdf := result.PDF
			outputs[i], err = os.ReadFile(pdf) //nolint:gosec // path from the converter
			return err
		})
		if err != nil {
			t.Fatal(err)
		}

		time.Sleep(time.Second) // so that timestamps would differ
	}

	if !bytes.Equal(outputs[0], outputs[1]) || !bytes.Contains(outputs[0], []byte("(D:20000101000000")) {
		t.Error("two documents")
	}
}

func TestLinkedResourcesAreNotLoaded(t *testing.T) {
	c := newTestConverter(t)
	var requests atomic.Int32
	s := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	t.Cleanup(s.Close)

	link := `<Relationship Id="r9" Type="` + relationshipsNamespace + `/image" Target="` + s.URL + `/x.png" TargetMode="External"/>`
	body := paragraph(`<w:r><w:pict><v:shape xmlns:v="urn:schemas-microsoft-com:vml" style="width:50pt;height:50pt"><v:imagedata r:link="r9"/></v:shape></w:pict></w:r>`) +
		paragraph(plainTextRunXML("Nội dung"))
	for _, bwrap := range availableSandboxes(c) { // also without a sandbox
		c.sandbox.bwrapPrefix = bwrap
		text, _ := convertToText(t, c, writeDocx(t, body, link))
		assertText(t, text, []string{"Nội dung"})
	}

	if n := requests.Load(); n != 0 {
		t.Errorf("asked %d times", n)
	}
}

// writeXlsx writes a workbook whose second sheet is hidden.
func writeXlsx(t testing.TB, rows string) string {
	t.Helper()
	sheet := func(rows string) string {
		return xmlHeader +
			`<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><cols><col min="2" max="2" width="12"/></cols><sheetData>` +
			rows +
			`</sheetData><pageMargins left="0.7" right="0.7" top="0.75" bottom="0.75" header="0.3" footer="0.3"/><headerFooter><oddHeader>Ngày in &amp;D</oddHeader></headerFooter></worksheet>`
	}

	override := func(name, format string) string {
		return `<Override PartName="/xl/` + name + `" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.` + format + `+xml"/>`
	}

	return writeArchive(t, "x.xlsx", map[string]string{
		"[Content_Types].xml": contentTypes(
			"xl/workbook.xml",
			"spreadsheetml.sheet",
			override("worksheets/sheet1.xml", "worksheet"),
			override("worksheets/sheet2.xml", "worksheet"),
			override("styles.xml", "styles"),
			corePropertiesContentType,
		),
		"_rels/.rels": relationshipsXML(
			relationshipXML("r1", "officeDocument", "xl/workbook.xml"),
			corePropertiesRelationship,
		),
		"docProps/core.xml": corePropertiesXML,
		"xl/_rels/workbook.xml.rels": relationshipsXML(
			relationshipXML("r1", "worksheet", "worksheets/sheet1.xml"),
			relationshipXML("r2", "worksheet", "worksheets/sheet2.xml"),
			relationshipXML("r3", "styles", "styles.xml"),
		),
		"xl/workbook.xml": xmlHeader +
			`<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="` + relationshipsNamespace +
			`"><sheets><sheet name="Dự toán" sheetId="1" r:id="r1"/><sheet name="Nháp" sheetId="2" state="hidden" r:id="r2"/></sheets></workbook>`,
		"xl/styles.xml": xmlHeader +
			`<styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><fonts count="1"><font/></fonts><fills count="1"><fill/></fills><borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="3"><xf/><xf numFmtId="4" applyNumberFormat="1"/><xf numFmtId="14" applyNumberFormat="1"/></cellXfs></styleSheet>`,
		"xl/worksheets/sheet1.xml": sheet(rows),
		"xl/worksheets/sheet2.xml": sheet(`<row r="1"><c r="A1" t="inlineStr"><is><t>số nháp</t></is></c></row>`),
	})
}

// In the PDF, a wide sheet fits the width of one page and numbers use Vietnamese formatting. A formula for the current
// date shows the date when the file was last saved.
func TestWorkbookKeepsValuesAndFitsPage(t *testing.T) {
	var cells strings.Builder
	for i := range 30 {
		name := string(rune('A' + i%26))
		if i >= 26 {
			name = "A" + name
		}
		fmt.Fprintf(&cells, `<c r="%s1" t="inlineStr"><is><t>Cột %d</t></is></c>`, name, i+1)
	}

	rows := `<row r="1">` + cells.String() + `</row><row r="2"><c r="A2" s="1"><v>1234.5</v></c><c r="B2" s="2"><f>TODAY()</f><v>46100</v></c></row>`
	text, pages := convertToText(t, newTestConverter(t), writeXlsx(t, rows))
	assertText(t, text, []string{"Cột 1 ", "Cột 30", "1.234,50", "19/03/2026", "Ngày in 09/05/2026"}, "số nháp")
	if pages != 1 {
		t.Errorf("%d pages: %s", pages, text)
	}

}

// An HTML file with a .doc extension keeps its first line. An RTF file is converted to DOCX and then to PDF. Concurrent
// conversions do not affect each other.
func TestHTMLAndRTFFilesWithDocExtension(t *testing.T) {
	c := newTestConverter(t)
	var all sync.WaitGroup
	defer all.Wait()

	for name, tc := range map[string]struct{ text, want string }{
		"rich text": {`{\rtf1\ansi\uc1 T\u7901? tr\'ecnh}`, "Tờ trình"},
		"more text": {`{\rtf1\ansi\uc1 B\u225?o c\u225?o}`, "Báo cáo"},
		"HTML": {
			"<html><head><meta charset=\"utf-8\"></head><body><p>CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM</p><p>Độc lập</p></body></html>",
			"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM",
		},
	} {
		from := writeTempFile(t, "x.doc", []byte(tc.text))
		all.Go(func() {
			err := c.Convert(t.Context(), from, "Tờ trình 5.doc", func(result document.Conversion) error {
				pdf := result.PDF
				text, err := exec.CommandContext(t.Context(), "pdftotext", pdf, "-").Output()
				assertText(t, string(text), []string{tc.want})
				if pages := bytes.Count(text, []byte("\f")); pages != 1 {
					t.Errorf("%s: %d pages", name, pages)
				}
				return err
			})
			if err != nil {
				t.Errorf("%s: %v", name, err)
			}
		})
	}
}

func TestUnconvertibleFilesAreRefused(t *testing.T) {
	ok := writeDocx(t, paragraph(plainTextRunXML("x")))
	data, err := os.ReadFile(ok) //nolint:gosec // test file
	if err != nil {
		t.Fatal(err)
	}

	noMain := writeArchive(t, "x.docx", map[string]string{
		"[Content_Types].xml": contentTypes("word/document.xml", "wordprocessingml.document"),
	})
	sealed := writeArchive(t, "x.odt", map[string]string{
		"mimetype":              "application/vnd.oasis.opendocument.text",
		"META-INF/manifest.xml": "<manifest:encryption-data/>",
	})

	secret := filepath.Join(t.TempDir(), "x.xlsx")
	if err := excelize.NewFile().SaveAs(secret, excelize.Options{Password: "1"}); err != nil {
		t.Fatal(err)
	}

	page := writeDocx(t, paragraph(plainTextRunXML("x"))+`<w:altChunk r:id="r9"/>`, relationshipXML("r9", "aFChunk", "page.mht"))
	c := newTestConverter(t)
	for name, want := range map[string]struct {
		file string
		code document.Code
	}{
		"nothing":      {writeTempFile(t, "x.docx", nil), document.CodeNotPDF},
		"text":         {writeTempFile(t, "x.docx", []byte("chữ")), document.CodeNotPDF},
		"a sound":      {writeTempFile(t, "x.docx", []byte("RIFF\x00\x00\x00\x00WAVEfmt ")), document.CodeNotPDF},
		"cut off":      {writeTempFile(t, "x.docx", data[:len(data)/2]), document.CodeNotPDF},
		"no text":      {noMain, document.CodeBroken},
		"encrypted":    {sealed, document.CodeEncrypted},
		"a password":   {secret, document.CodeEncrypted},
		"HTML in Word": {page, document.CodeBroken},
	} {
		if err := c.Convert(t.Context(), want.file, "x", expectNoPDF(t)); !errors.Is(err, &document.Refusal{Code: want.code}) {
			t.Errorf("%s: %v", name, err)
		}
	}

	c.libreOfficePath = ""
	if err := c.Convert(t.Context(), ok, "x", expectNoPDF(t)); !errors.Is(err, &document.Refusal{Code: document.CodeLibreOfficeMissing}) {
		t.Errorf("without LibreOffice: %v", err)
	}
	if left, _ := filepath.Glob(filepath.Join(c.dir, "run-*")); len(left) > 0 {
		t.Errorf("leftover files = %v, want none", left)
	}
}

// expectNoPDF returns a callback that fails the test if it is called.
func expectNoPDF(t *testing.T) func(document.Conversion) error {
	return func(document.Conversion) error {
		t.Error("a PDF was written, want none")
		return nil
	}
}

func TestCancelLeavesNoProcess(t *testing.T) {
	c := newTestConverter(t)
	for _, bwrap := range availableSandboxes(c) {
		c.sandbox.bwrapPrefix = bwrap
		find := func(pattern string) string {
			out, _ := exec.CommandContext(t.Context(), "pgrep", "-f", pattern).Output() // fails if nothing matches
			return string(out)
		}
		running := func() string { return find(c.dir) }
		ctx, cancel := context.WithCancel(t.Context())

		go func() { // wait for the main process, a grandchild
			for ctx.Err() == nil && find(`^\S*soffice\.bin .*`+c.dir) == "" {
				time.Sleep(10 * time.Millisecond)
			}
			cancel()
		}()

		err := c.Convert(ctx, writeDocx(t, strings.Repeat(paragraph(plainTextRunXML("Nội dung")), 2000)), "x", expectNoPDF(t))
		cancel()
		if !errors.Is(err, context.Canceled) {
			t.Fatalf("want the process to be killed, got: %v", err)
		}

		for until := time.Now().Add(10 * time.Second); running() != "" && time.Now().Before(until); {
			// killed processes take a moment to exit
			time.Sleep(10 * time.Millisecond)
		}

		if left := running(); left != "" {
			t.Errorf("still running: %s", left)
		}
	}
}
