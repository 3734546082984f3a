package typeset

import (
	"bytes"
	"errors"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/test/prereq"
)

// pdfWithEveryFeature returns a PDF with all font styles, an outline, a table, transparency, and characters that the
// fonts lack.
func pdfWithEveryFeature(t *testing.T, opt Options) []byte {
	t.Helper()
	var picture, out bytes.Buffer
	if err := png.Encode(&picture, image.NewNRGBA(image.Rect(0, 0, 4, 4))); err != nil {
		t.Fatal(err)
	}

	d := New(opt)
	d.DrawLetterhead(Letterhead{Issuer: []string{"ỦY BAN NHÂN DÂN"}, Draft: true})
	d.Section("I. NỘI DUNG", 0)
	d.Text("Thường, **đậm, __cả hai__**, __nghiêng__, 5\u00a0m² … " + Sanitize("Nguye\u0302\u0303n 会议 ✅ 😀 \x01 \uf0b7"))
	d.DrawTable(Table{Columns: []Column{{Title: "Họ và tên", Width: 1}}}, []Row{{Cells: []string{"An"}}})
	d.RegisterImage("picture", picture.Bytes())
	d.DrawImage("picture", 10, 10, 5, 5)
	d.NewPage()
	d.Canvas().SetAlpha(0.5, "Normal")
	d.DrawSignatureBlock(Signature{Lines: []string{"CHỦ TỊCH"}, Name: "An", Recipients: []string{"Lưu: VT"}})
	if err := d.Write(&out); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

var fullMetadata = Options{
	Title:   "Biên bản <1> & (2)",
	Author:  "Văn phòng",
	Subject: "Phiên họp",
	Date:    time.Date(2026, 11, 24, 8, 0, 0, 0, time.UTC),
}

func TestOutputIsDeterministicAndKeepsItsInfo(t *testing.T) {
	file := pdfWithEveryFeature(t, fullMetadata)
	if !bytes.Equal(file, pdfWithEveryFeature(t, fullMetadata)) {
		t.Error("the same calls gave different bytes")
	}
	trailer := regexp.MustCompile(`/Info (\d+) 0 R\n/ID \[<\w{32}> <\w{32}>\]`).FindSubmatch(file)
	if trailer == nil || !bytes.Contains(file, []byte("\n"+string(trailer[1])+" 0 obj\n<<\n/Producer")) {
		t.Errorf("the trailer lacks the ID or the information dictionary:\n%s", file[len(file)-200:])
	}
}

func TestOutputIsPDFA2b(t *testing.T) {
	prereq.SkipInQuickTier(t, "veraPDF")
	if _, err := exec.LookPath("verapdf"); err != nil { // not prereq.RequirePrograms, because Debian has no package
		t.Skip("verapdf is not installed; .ci/run all installs it if micromamba is present")
	}

	serif := filepath.Join(t.TempDir(), "serif.pdf")
	sans := filepath.Join(t.TempDir(), "sans.pdf")

	err := errors.Join(
		os.WriteFile(serif, pdfWithEveryFeature(t, fullMetadata), 0o600),
		os.WriteFile(sans, pdfWithEveryFeature(t, Options{Sans: true}), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}

	out, err := exec.CommandContext(t.Context(), "verapdf", "--flavour", "2b", "--format", "text", "--verbose", serif, sans).
		CombinedOutput()
	if err != nil || strings.Count(string(out), "PASS ") != 2 {
		t.Errorf("verapdf: %v\n%s", err, out)
	}
}
