package office

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
)

// describeConversion returns the fonts, the warnings and the text of a conversion, and the PDF.
func describeConversion(t *testing.T, c *Converter, file string) (description string, pdf []byte) {
	t.Helper()
	err := c.Convert(t.Context(), file, "a", func(result document.Conversion) (err error) {
		fonts, _ := exec.CommandContext(t.Context(), "pdffonts", result.PDF).Output() // the test misses the output
		text, _ := exec.CommandContext(t.Context(), "pdftotext", "-layout", result.PDF, "-").Output()
		description = strings.Join(
			strings.Fields(fmt.Sprintf("%s lacks %v omits %v %s", fonts, result.ReplacedFonts, result.Omissions, text)),
			" ",
		)
		pdf, err = os.ReadFile(result.PDF)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return description, pdf
}

func TestConversionKeepsFontsAndValuesAndSaysWhatItOmits(t *testing.T) { // [H17c]
	c := newTestConverter(t)
	var files []string
	for file, want := range map[string][]string{
		"testdata/times-new-roman-bold.docx":           {"+Tinos-Bold ", "lacks [] omits []"},
		"testdata/times-new-roman-from-the-theme.docx": {"+Tinos ", "lacks [] omits []"},
		"testdata/total-still-to-be-calculated.xlsx":   {"Tổng 275", "omits []"},
		"testdata/two-options-on-one-slide.pptx":       {"omits [{animations 1 [1]} {slides 1 [2]}]"},
		"testdata/comment-in-word.docx":                {"{changes 9 []} {comments 1 []}"},
		writeDocx(t, paragraph(
			runInFontXML("TimesNewRomanPS-BoldMT", "Đậm")+runInFontXML("Phông Lạ", "Khác"),
		)): {"+Tinos-Bold ", "+Tinos ", "lacks [Phông Lạ]"},
	} {
		got, pdf := describeConversion(t, c, file)
		assertText(t, got, want, "DejaVu")
		if !bytes.Contains(pdf, []byte("<pdfaid:part>2<")) {
			t.Errorf("%s is not declared as PDF/A-2", file)
		}
		files = append(files, writeTempFile(t, "a.pdf", pdf))
	}

	if _, err := exec.LookPath("verapdf"); err != nil { // Debian has no package
		t.Skip("verapdf is not installed")
	}

	out, err := exec.CommandContext(t.Context(), "verapdf", append([]string{"--flavour", "2b", "--format", "text"}, files...)...).Output()
	if bytes.Count(out, []byte("PASS ")) != len(files) {
		t.Errorf("%s, %v", out, err)
	}
}

func TestVideoIsNotStoredInThePDF(t *testing.T) {
	video := `<p:pic><p:nvPicPr><p:cNvPr id="9" name="v"/><p:cNvPicPr/><p:nvPr><a:videoFile r:link="v1"/></p:nvPr></p:nvPicPr><p:blipFill/>` +
		`<p:spPr><a:xfrm><a:off x="0" y="2000000"/><a:ext cx="3000000" cy="2000000"/></a:xfrm><a:prstGeom prst="rect"/></p:spPr></p:pic>`
	parts := readParts(t, writePptx(t, textShape(0, slideTextRunXML("Phóng sự"))+video, textShape(0, slideTextRunXML("Ẩn"))))
	const links = "ppt/slides/_rels/slide1.xml.rels"

	parts[links] = strings.Replace(
		parts[links],
		"</Relationships>",
		relationshipXML("v1", "video", "../media/media1.mp4")+"</Relationships>",
		1,
	)

	parts["ppt/media/media1.mp4"] = strings.Repeat("moving pictures ", 20_000)
	got, pdf := describeConversion(t, newTestConverter(t), writeArchive(t, "x.pptx", parts))
	assertText(t, got, []string{"Phóng sự", "{media 1 [1]}"})
	if bytes.Contains(pdf, []byte("/EmbeddedFile")) || bytes.Contains(pdf, []byte("/Screen")) {
		t.Error("the PDF has the video")
	}
}

func TestOmissionsOfWorkbooksAndOpenDocuments(t *testing.T) {
	sheet := func(id, name, state string) string {
		return `<sheet r:id="` + id + `" name="` + name + `" state="` + state + `"/>`
	}

	workbook := writeArchive(t, "x.xlsx", map[string]string{
		"xl/workbook.xml": "<workbook>" + sheet("a", "Tổng", "") + sheet("b", "Nháp", "hidden") +
			sheet("c", "Trống", "hidden") + "</workbook>",
		"xl/_rels/workbook.xml.rels": relationshipsXML(
			relationshipXML("a", "worksheet", "a.xml"),
			relationshipXML("b", "worksheet", "b.xml"),
			relationshipXML("c", "worksheet", "c.xml"),
		),
		"xl/_rels/a.xml.rels": relationshipsXML(relationshipXML("n", "comments", "notes.xml")),
		"xl/notes.xml":        "<comments><comment/><comment/></comments>",
		"xl/b.xml":            `<worksheet><row><c r="A1"><v>1</v></c></row></worksheet>`,
	})

	slides := writeArchive(
		t,
		"x.odp",
		map[string]string{"content.xml": `<d><style name="h"><drawing-page-properties visibility="hidden"/></style>` +
			`<page><par preset-class="exit"/><annotation/></page><page style-name="h"><plugin/></page><page><plugin/></page></d>`},
	)

	for got, want := range map[string]string{
		fmt.Sprint(findOmissions(workbook, xlsx)): "[{comments 2 []} {sheets 1 [Nháp]}]",
		fmt.Sprint(findOmissions(slides, odp)):    "[{comments 1 []} {animations 1 [1]} {slides 1 [2]} {media 1 [3]}]",
	} {
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestCellKeepsItsFormulaOrItsValue(t *testing.T) {
	for _, c := range []struct {
		cell        string
		recalculate bool
		want        string
		isReported  bool
	}{
		{"<f>TODAY()</f><v>46000</v>", false, "<v>46000</v>", false},
		{"<f>SUM(A1:A3)</f>", false, "<f>SUM(A1:A3)</f>", false},
		{"<f>SUM(A1:A3)</f><v>12</v>", true, "<f>SUM(A1:A3)</f>", false},
		{`<f>sum('Thu(1)'!A1:A3)</f><v>12</v>`, true, "<f>sum('Thu(1)'!A1:A3)</f>", false},
		{"<f>DocSo(A1)</f><v>Mười</v>", true, "<v>Mười</v>", false},
		{"<f>DocSo(A1)</f><v>0</v>", true, "<f>DocSo(A1)</f>", true},
		{"<f>year(A1)</f><v>0</v>", true, "<f>year(A1)</f>", false},
		{"<f>[1]Sheet1!A1</f><v>12</v>", true, "<v>12</v>", false},
		{"<f>_xlfn.XLOOKUP(1,A:A,B:B)</f><v>12</v>", true, "<v>12</v>", false},
		{"<f>_xlfn.XLOOKUP(1,A:A,B:B)</f><v>0</v>", true, "<f>_xlfn.XLOOKUP(1,A:A,B:B)</f>", true},
	} {
		reported := map[string]bool{}
		got := string(editFormulas([]byte(`<c r="B4">`+c.cell+"</c>"), c.recalculate, func(cell string) { reported[cell] = true }))
		if got != `<c r="B4">`+c.want+"</c>" || reported["B4"] != c.isReported {
			t.Errorf("%s: got %s, and reported %v", c.cell, got, slices.Collect(maps.Keys(reported)))
		}
	}
}

func TestColumnHasRoomForAResultThatIsNotCalculatedYet(t *testing.T) {
	if got := fitColumnWidths("testdata/total-still-to-be-calculated.xlsx")["xl/worksheets/sheet1.xml"]; got[2] != resultWidth {
		t.Errorf("got the widths %v", got)
	}
}

func TestFontWithAnAlternativeNameIsJudgedByItsFirstName(t *testing.T) {
	c := &Converter{installedFonts: map[string]bool{}}
	used := map[string]bool{"Times New Roman Bold;Times New Roman": true, "Rockwell;Arial": true, "Rockwell": true}
	if got := c.missingFonts(used); !slices.Equal(got, []string{"Rockwell"}) {
		t.Errorf("got %q", got)
	}
}
