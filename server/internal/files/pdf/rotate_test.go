package pdf

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/files/document"
)

// Rotating a page by 90 degrees swaps its width and height and moves the bounding boxes of its words. Four such
// rotations restore the original page.
func TestRotate(t *testing.T) {
	p := newPool(t, nil)
	file := textPDF(t, 3)

	before, err := p.Inspect(testContext(t), file)
	if err != nil {
		t.Fatal(err)
	}

	turn := func(file string, pages []int, degrees int) (string, document.Info) {
		t.Helper()
		out := filepath.Join(t.TempDir(), "turned.pdf")
		if err := p.Rotate(testContext(t), file, out, pages, degrees); err != nil {
			t.Fatal(err)
		}

		info, err := p.Inspect(testContext(t), out)
		if err != nil {
			t.Fatal(err)
		}

		checkWithQPDF(t, out)
		return out, info
	}

	one, info := turn(file, []int{2}, 90)
	s := info.PageSizes
	if s[0] != before.PageSizes[0] || s[1].W != before.PageSizes[1].H || s[1].H != before.PageSizes[1].W || s[2] != before.PageSizes[2] {
		t.Errorf("after rotating page 2: %v, before: %v", s, before.PageSizes)
	}

	words, err := p.Text(testContext(t), one, 2)
	if err != nil {
		t.Fatal(err)
	}

	was, err := p.Text(testContext(t), file, 2)
	if err != nil || len(words.WordTexts()) != len(was.WordTexts()) {
		t.Fatalf("%d words, before %d, %v", len(words.WordTexts()), len(was.WordTexts()), err)
	}

	for _, line := range words.Lines {
		for _, w := range line.Words {
			if b := w.Box; b.X < 0 || b.Y < 0 || b.X+b.W > info.PageSizes[1].W+1 || b.Y+b.H > info.PageSizes[1].H+1 {
				t.Errorf("a word is outside the rotated page: %+v", w)
			}
		}
	}

	if _, info := turn(one, []int{2}, -90); info.PageSizes[1] != before.PageSizes[1] {
		t.Errorf("after rotating back: %v", info.PageSizes[1])
	}
	if _, info := turn(file, nil, 270); info.PageSizes[0].W != before.PageSizes[0].H || info.PageSizes[2].W != before.PageSizes[2].H {
		t.Errorf("after rotating all pages: %v", info.PageSizes)
	}

	// The worker rotated the pages in its memory. A later request for the original file must still see unrotated pages.
	if again, err := p.Inspect(testContext(t), file); err != nil || again.PageSizes[1] != before.PageSizes[1] {
		t.Errorf("the file itself is %v now, %v", again.PageSizes, err)
	}
}

func TestRotateKeepsSignedBytes(t *testing.T) {
	p := newPool(t, nil)
	file := signedPDF(t, a4MediaBox, "/AcroForm<</SigFlags 3/Fields[6 0 R]/X<</ByteRange[0 9 20 9]>>>>")

	out := filepath.Join(t.TempDir(), "turned.pdf")
	if err := p.Rotate(testContext(t), file, out, nil, 90); err != nil {
		t.Fatal(err)
	}

	was, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	is, err := os.ReadFile(out)
	if err != nil || !bytes.HasPrefix(is, was) {
		t.Errorf("input of %d bytes changed to %d bytes, error = %v", len(was), len(is), err)
	}
	if info, err := p.Inspect(testContext(t), out); err != nil || info.PageSizes[0].W <= info.PageSizes[0].H {
		t.Errorf("after rotating: %+v, %v", info.PageSizes, err)
	}
}

func TestRotateRefusesInvalidInput(t *testing.T) {
	p := newPool(t, nil)
	out := filepath.Join(t.TempDir(), "turned.pdf")

	err := p.Rotate(testContext(t), textPDF(t, 2), out, []int{3}, 90)
	if !errors.Is(err, &document.Refusal{Code: document.CodeNoSuchPage}) {
		t.Error(err)
	}
	if err := p.Rotate(testContext(t), writeTempFile(t, "x.pdf", []byte("no PDF")), out, nil, 90); err == nil {
		t.Error("rotating a non-PDF file succeeded, want an error")
	}
}
