package decree30

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/server/typeset"
	"phonghop/test/prereq"
)

// sampleDocument uses every element of the format and has several pages.
func sampleDocument() Document {
	p := Document{
		Title:   "Thông báo",
		Author:  "Phòng họp",
		Created: time.Date(2026, 11, 24, 11, 30, 0, 0, time.UTC),
		Head: Head{
			Superior:     []string{"ỦY BAN NHÂN DÂN", "THÀNH PHỐ HẢI LAM"},
			Issuer:       []string{"VĂN PHÒNG"},
			Number:       "07/TB-VP",
			PlaceAndDate: "Hải Lam, ngày 05 tháng 02 năm 2026",
		},
		Kind:       "THÔNG BÁO",
		Subject:    []string{"Kết luận phiên họp"},
		Right:      Signature{Lines: []string{"TL. CHỦ TỊCH", "CHÁNH VĂN PHÒNG"}, Name: "Phan Văn Định"},
		Recipients: []string{"Như trên", "Lưu: VT"},
	}

	p.Body = []Block{
		Heading{Text: "1. Về dự toán", Level: 1},
		LabeledParagraph("Địa điểm", "Phòng họp <số 1> & \"2\""),
		Table{
			Columns: []Column{{Title: "STT", Width: 1, Center: true}, {Title: "Nội dung", Width: 5}},
			Rows:    [][]string{{"1", "Thu tiền sử dụng đất"}},
		},
		BlankLines(2),
	}

	for range 16 {
		p.Body = append(p.Body, Paragraph(
			"Các cơ quan, đơn vị tập trung hoàn thành các chỉ tiêu của năm, báo cáo Ủy ban nhân dân thành phố trước ngày 15 hằng tháng.",
		))
	}

	p.Body = append(p.Body, Paragraph("Hết./."))
	return p
}

// readXMLPart returns a part of the file and checks that it is well-formed.
func readXMLPart(t *testing.T, file []byte, name string) string {
	t.Helper()
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}

	f, err := z.Open(name)
	if err != nil {
		t.Fatal(err)
	}

	data, err := io.ReadAll(f)
	if err != nil {
		t.Fatal(err)
	}

	for d := xml.NewDecoder(bytes.NewReader(data)); ; {
		if _, err := d.Token(); errors.Is(err, io.EOF) {
			return string(data)
		} else if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
}

func docx(t *testing.T, p Document) []byte {
	t.Helper()
	var out, again bytes.Buffer
	if err := errors.Join(p.DOCX(&out), p.DOCX(&again)); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(out.Bytes(), again.Bytes()) {
		t.Error("the same paper gives other bytes")
	}

	return out.Bytes()
}

// numericAttr returns the numeric value of an element's attribute.
func numericAttr(t *testing.T, text, element, attribute string) float64 {
	t.Helper()
	found := regexp.MustCompile(`<w:` + element + ` [^>]*w:` + attribute + `="(\d+)"`).FindStringSubmatch(text)
	if found == nil {
		t.Fatalf("no %s with %s", element, attribute)
	}
	n, _ := strconv.ParseFloat(found[1], 64)
	return n
}

func assertInRange(t *testing.T, what string, got, least, limit float64) {
	t.Helper()
	if got < least-0.02 || got > limit+0.02 {
		t.Errorf("%s: %.2f, allowed are %.1f to %.1f", what, got, least, limit)
	}
}

// Checks Appendix I of Decree 30/2020, point by point.
func TestFormatFollowsDecree30(t *testing.T) {
	file := docx(t, sampleDocument())
	text := readXMLPart(t, file, "word/document.xml")
	styles := readXMLPart(t, file, "word/styles.xml")

	const mm = 25.4 / 1440
	for side, allowed := range map[string][2]float64{"top": {20, 25}, "bottom": {20, 25}, "left": {30, 35}, "right": {15, 20}} {
		assertInRange(t, side+" margin", numericAttr(t, text, "pgMar", side)*mm, allowed[0], allowed[1])
	}

	assertInRange(t, "width", numericAttr(t, text, "pgSz", "w")*mm, 210, 210)
	assertInRange(t, "height", numericAttr(t, text, "pgSz", "h")*mm, 297, 297)
	body := styles[strings.Index(styles, `w:styleId="BodyText"`):]
	assertInRange(t, "first line", numericAttr(t, body, "ind", "firstLine")*mm, 10, 12.7)
	assertInRange(t, "between paragraphs", numericAttr(t, body, "spacing", "after")/20, 6, 12)
	assertInRange(t, "between lines", numericAttr(t, body, "spacing", "line")/240, 1, 1.5)
	assertInRange(t, "type", numericAttr(t, styles, "sz", "val")/2, 13, 14)
	if !strings.Contains(body[:strings.Index(body, "</w:style>")], `<w:jc w:val="both"/>`) {
		t.Error("running text is not justified")
	}

	for _, kind := range []string{"ascii", "hAnsi", "eastAsia", "cs"} {
		if !strings.Contains(styles, `w:`+kind+`="Times New Roman"`) {
			t.Errorf("the font of %s is another one", kind)
		}
	}

	first := readXMLPart(t, file, "word/header2.xml")
	next := readXMLPart(t, file, "word/header1.xml")
	if !strings.Contains(text, "<w:titlePg/>") || strings.Contains(first, "PAGE") ||
		!strings.Contains(next, " PAGE ") || !strings.Contains(next, `<w:jc w:val="center"/>`) {
		t.Error("pages are not numbered from the second on, in the middle")
	}

	if !strings.Contains(readXMLPart(t, file, "word/settings.xml"), "<w:doNotExpandShiftReturn/>") {
		t.Error("a line that ends by hand is stretched")
	}

	for _, name := range []string{"[Content_Types].xml", "_rels/.rels", "docProps/core.xml", "word/_rels/document.xml.rels"} {
		readXMLPart(t, file, name)
	}

	for _, c := range []struct {
		words        string
		least, most  float64
		bold, italic bool
	}{
		{officialCountryName, 12, 13, true, false},
		{motto, 13, 14, true, false},
		{"THÀNH PHỐ HẢI LAM", 12, 13, false, false},
		{"VĂN PHÒNG", 12, 13, true, false},
		{"Số: 07/TB-VP", 13, 13, false, false},
		{"Hải Lam, ngày 05 tháng 02 năm 2026", 13, 14, false, true},
		{"THÔNG BÁO", 13, 14, true, false},
		{"Kết luận phiên họp", 13, 14, true, false},
		{"CHÁNH VĂN PHÒNG", 13, 14, true, false},
		{"Phan Văn Định", 13, 14, true, false},
		{"Nơi nhận:", 12, 12, true, true},
		{"- Lưu: VT.", 11, 11, false, false},
	} {
		end := strings.Index(text, ">"+c.words+"</w:t>")
		if end < 0 {
			t.Errorf("%q is not there, or not alone", c.words)
			continue
		}

		run := text[strings.LastIndex(text[:end], "<w:r>"):end]
		size := sampleDocument().fontSize()
		if strings.Contains(run, "<w:sz ") {
			size = numericAttr(t, run, "sz", "val") / 2
		}

		assertInRange(t, c.words, size, c.least, c.most)
		if strings.Contains(run, "<w:b/>") != c.bold || strings.Contains(run, "<w:i/>") != c.italic {
			t.Errorf("%q: %s", c.words, run)
		}
	}
}

func TestMottoUnderlineMatchesTextWidth(t *testing.T) {
	assertInRange(t, "the motto", typeset.New(typeset.Options{}).TextWidth(motto, "B", letterheadFontSize), mottoWidth-0.5, mottoWidth+0.5)
}

// The PDF respects the margins, and has page numbers at the top centre from page 2.
func TestPrintedPages(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	file := filepath.Join(t.TempDir(), "a.pdf")

	var out bytes.Buffer
	if err := errors.Join(sampleDocument().PDF(&out), os.WriteFile(file, out.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}

	data, err := exec.CommandContext(t.Context(), "pdftotext", "-bbox", file, "-").Output()
	if err != nil {
		t.Fatal(err)
	}

	pages := strings.Split(string(data), "<page ")[1:]
	if len(pages) != 2 {
		t.Fatalf("%d pages", len(pages))
	}

	word := regexp.MustCompile(`xMin="([\d.]+)" yMin="([\d.]+)" xMax="([\d.]+)" yMax="([\d.]+)">([^<]*)<`)
	for i, p := range pages {
		var above []string
		for _, w := range word.FindAllStringSubmatch(p, -1) {
			at := make([]float64, 4)
			for k := range at {
				n, _ := strconv.ParseFloat(w[k+1], 64)
				at[k] = n * 25.4 / 72
			}

			if at[1] < marginTop-2 {
				above = append(above, w[5])
				assertInRange(t, "the page's number", (at[0]+at[2])/2, marginLeft+textWidth/2-1, marginLeft+textWidth/2+1)
				continue
			}

			assertInRange(t, w[5]+" from the left", at[0], marginLeft, 210)
			assertInRange(t, w[5]+" to the right", at[2], 0, 210-marginRight+0.5)
			assertInRange(t, w[5]+" to the foot", at[3], 0, 297-marginBottom+1)
		}

		if want := [][]string{nil, {"2"}}[i]; !slices.Equal(above, want) {
			t.Errorf("page %d has %q above it", i+1, above)
		}
	}
}
