package generator

import (
	"bytes"
	"log/slog"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
	"phonghop/test/prereq"
)

// pdfText extracts the text of a PDF with pdftotext.
func pdfText(t *testing.T, file string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "pdftotext", "-nopgbrk", file, "-").Output()
	if err != nil {
		t.Fatal(err)
	}
	return string(out)
}

// placedWord is a word and its position on a page, in points.
type placedWord struct {
	text string
	page int
	x, y float64
}

var wordPattern = regexp.MustCompile(`<word xMin="([0-9.]+)" yMin="([0-9.]+)".*>(.*)</word>`)

func pdfWords(t *testing.T, file string) (out []placedWord) {
	t.Helper()
	output, err := exec.CommandContext(t.Context(), "pdftotext", "-bbox", file, "-").Output()
	if err != nil {
		t.Fatal(err)
	}

	page := 0
	for line := range strings.Lines(string(output)) {
		if strings.Contains(line, "<page ") {
			page++
		}

		if m := wordPattern.FindStringSubmatch(line); m != nil {
			x, errX := strconv.ParseFloat(m[1], 64)
			y, errY := strconv.ParseFloat(m[2], 64)
			if errX != nil || errY != nil {
				t.Fatal(line)
			}
			out = append(out, placedWord{m[3], page, x, y})
		}
	}

	return out
}

// assertSameLayout compares the words of two rendered documents. Each word must be at about the same position on the
// page in both documents.
func assertSameLayout(t *testing.T, one, other []placedWord) {
	t.Helper()
	for _, w := range one {
		if !slices.ContainsFunc(other, func(o placedWord) bool {
			return o.text == w.text && o.page == w.page && math.Abs(o.x-w.x) < 6 && math.Abs(o.y-w.y) < 20
		}) {
			t.Errorf("%+v is not there in the other file", w)
		}
	}
}

// LibreOffice renders the DOCX with the same words at the same positions as the PDF.
func TestDOCXAndPDFHaveSameLayout(t *testing.T) {
	prereq.SkipInQuickTier(t, "LibreOffice")
	prereq.RequirePrograms(t, "soffice", "pdftotext")

	dir := t.TempDir()
	if looks := os.Getenv("PHONGHOP_PAPERS"); looks != "" {
		dir = looks
	}

	c, err := office.Open(t.TempDir(), nil, sandbox.Optional, slog.New(slog.NewTextHandler(t.Output(), nil)))
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(c.Close)
	paper, err := sampleMeeting(t).Minutes()
	if err != nil {
		t.Fatal(err)
	}

	printed := filepath.Join(dir, "printed.pdf")
	worked := filepath.Join(dir, "worked.docx")
	for file, write := range map[string]func(*bytes.Buffer) error{
		printed: func(b *bytes.Buffer) error { return paper.PDF(b) }, worked: func(b *bytes.Buffer) error { return paper.DOCX(b) },
	} {
		var b bytes.Buffer
		if err := write(&b); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, b.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	want, got := sortedWords(pdfText(t, printed)), ""
	if err := c.Convert(t.Context(), worked, "Tờ trình 5.doc", func(result document.Conversion) error {
		pdf := result.PDF
		got = sortedWords(pdfText(t, pdf))
		assertSameLayout(t, pdfWords(t, printed), pdfWords(t, pdf))
		if os.Getenv("PHONGHOP_PAPERS") == "" {
			return nil
		}

		data, err := os.ReadFile(pdf)
		if err != nil {
			return err
		}

		return os.WriteFile(filepath.Join(dir, "worked.pdf"), data, 0o600)
	}); err != nil {
		t.Fatal(err)
	}

	if got != want {
		t.Errorf("LibreOffice has on its pages\n%s\nand the PDF\n%s", got, want)
	}
}

// sortedWords sorts the words, because the reading order of columns varies.
func sortedWords(text string) string {
	return strings.Join(slices.Sorted(slices.Values(strings.Fields(text))), " ")
}
