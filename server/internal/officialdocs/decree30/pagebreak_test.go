package decree30

import (
	"bytes"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/test/prereq"
)

// sampleBlocksBeforeSignatures lists the kinds of block that can precede the signatures. Each ends with the word
// "Hết".
var sampleBlocksBeforeSignatures = map[string]Block{
	"paragraph":               Paragraph("Hết"),
	"centred paragraph":       Text{Center: true, Runs: []Run{{Text: "Hết"}}},
	"paragraph of many pages": Paragraph(strings.Repeat("Các cơ quan, đơn vị báo cáo trước ngày 15. ", 85) + "Hết"),
	"table":                   Table{Columns: []Column{{Title: "Cột", Width: 1}}, Rows: [][]string{{"Một"}, {"Hai"}, {"Hết"}}},
}

// documentWithBlocksAfterLines returns the sample document with n one-line paragraphs followed by blocks.
func documentWithBlocksAfterLines(n int, blocks ...Block) Document {
	p := sampleDocument()
	p.Left = Signature{Lines: []string{"THƯ KÝ"}, Name: "Trần Thu Vân"}
	p.Body = append(slices.Repeat([]Block{Paragraph("Dòng.")}, n), blocks...)
	return p
}

// pageTexts returns the text of each page of the document's PDF.
func pageTexts(t *testing.T, p Document) []string {
	t.Helper()
	var file bytes.Buffer
	if err := p.PDF(&file); err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(t.Context(), "pdftotext", "-layout", "-", "-")
	cmd.Stdin = &file

	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	return strings.Split(strings.TrimSuffix(string(out), "\f"), "\f")
}

func TestPDFSignaturesStayWithLastBlock(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	for name, ending := range sampleBlocksBeforeSignatures {
		for n := 16; n < 26; n += 3 {
			pages := pageTexts(t, documentWithBlocksAfterLines(n, ending))
			last := pages[len(pages)-1]
			for _, want := range []string{"Hết", "THƯ KÝ", "Phan Văn Định", "Lưu: VT"} {
				if !strings.Contains(last, want) {
					t.Errorf("%s after %d lines: the last page lacks %q", name, n, want)
				}
			}
			if name == "table" && !strings.Contains(last, "Cột") {
				t.Errorf("table after %d lines: the last page lacks the header row", n)
			}
		}
	}
}

func TestPDFIsCompactedIfThatSavesTheSignaturePage(t *testing.T) {
	saved := 0
	for n := 8; n < 26; n++ {
		p := documentWithBlocksAfterLines(n, Paragraph("Hết"))
		usual := p.draw(true)
		got := p.layOut(true)
		if got.Pages() < usual.Pages() {
			saved++
		} else if got.Y() != usual.Y() {
			t.Errorf("after %d lines, the layout changed without saving a page", n)
		}
	}

	if saved < 2 {
		t.Errorf("a page was saved for %d lengths, want at least 2", saved)
	}
}

func TestPDFLabelNeverEndsPage(t *testing.T) {
	prereq.RequirePrograms(t, "pdftotext")
	label := Text{Runs: []Run{{Text: "Kết luận:", Bold: true}}}
	for n := 21; n < 26; n++ {
		first := pageTexts(t, documentWithBlocksAfterLines(n, label, Paragraph("Một."), Paragraph("Hết")))[0]
		if strings.HasSuffix(strings.TrimSpace(first), ":") {
			t.Errorf("after %d lines, the label ends the page", n)
		}
	}
}

// Word keeps a paragraph or table row on the same page as the next one only if it has the keepNext property. To keep a
// whole group together, every element of the group except the last must have keepNext.
func TestDOCXKeepsLabelsAndSignaturesWithText(t *testing.T) {
	paragraph := regexp.MustCompile(`<w:p>.*?</w:p>`)
	for name, ending := range sampleBlocksBeforeSignatures {
		all := paragraph.FindAllString(
			readXMLPart(t, docx(t, documentWithBlocksAfterLines(1, Paragraph("Như sau:"), ending, BlankLines(1))), "word/document.xml"),
			-1,
		)

		at := slices.IndexFunc(all, func(p string) bool { return strings.Contains(p, "Như sau:") })
		if !strings.Contains(all[at], "<w:keepNext/>") {
			t.Errorf("%s: the label may end a page", name)
		}

		all = paragraph.FindAllString(readXMLPart(t, docx(t, documentWithBlocksAfterLines(1, ending)), "word/document.xml"), -1)
		for _, p := range all[slices.IndexFunc(all, func(p string) bool { return strings.Contains(p, "Hết") }) : len(all)-1] {
			if !strings.Contains(p, "<w:keepNext/>") {
				t.Errorf("%s: a page may end after %s", name, p)
			}
		}
	}
}
