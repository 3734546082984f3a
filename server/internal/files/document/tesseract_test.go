package document_test

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/pdf/pdftest"
	"phonghop/server/internal/files/sandbox"
	"phonghop/test/prereq"
)

func TestScansHaveNoTextBeforeRecognition(t *testing.T) {
	s := newPdfiumService(t)
	for _, name := range []string{"scan.pdf", "scan-read-as-english.pdf"} {
		data, err := os.ReadFile(filepath.Join("testdata", name))
		if err != nil {
			t.Fatal(err)
		}

		doc, err := s.Upload(t.Context(), name, strings.NewReader(string(data)))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := s.Text(t.Context(), doc.Hash, 1); err != nil || got.Scan != document.ScanPending || len(got.Lines) > 0 {
			t.Errorf("%s: %q in state %d, %v", name, got.String(), got.Scan, err)
		}
	}
}

// The page is turned with /Rotate, so its image is sideways or upside down as displayed.
func TestTesseractReadsScanInEveryOrientation(t *testing.T) {
	engine, err := ocr.Open(t.TempDir(), sandbox.Optional, slog.New(slog.DiscardHandler))
	if err == nil && !engine.IsAvailable() {
		prereq.SkipOrFailIfMissing(t, errors.New("tesseract-ocr-vie"))
	}

	pool, poolErr := pdf.NewPool(pdf.Config{CacheDir: pdftest.CacheDir(), StartTimeout: 15 * time.Minute})
	if err := errors.Join(err, poolErr); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = pool.Close() }()

	engine.UseNormalPriority()
	file := filepath.Join("testdata", "scan-read-as-english.pdf")
	size := document.Size{W: 595, H: 842}
	var want document.Box // of the first word
	for turns := range 4 {
		lines, err := engine.Recognize(t.Context(), size, func(width int) (document.Image, error) {
			return pool.Draw(t.Context(), file, 1, width, document.Rect{})
		})

		got := document.Text{Lines: lines}.String()
		if err != nil || len(lines) != 6 || !strings.HasPrefix(got, "QUYẾT ĐỊNH\n") || !strings.Contains(got, "ngân sách nhà nước") {
			t.Fatalf("%d quarter turns: %q, %v", turns, got, err)
		}

		box := lines[0].Words[0].Box
		if turns == 0 {
			typed, err := pool.Text(t.Context(), file, 1)
			if err != nil {
				t.Fatal(err)
			}
			want = typed.Lines[0].Words[0].Box
		}

		if union := box.Union(want); union.W > min(box.W, want.W)+10 || union.H > min(box.H, want.H)+10 {
			t.Errorf("%d quarter turns: the first word is at %v, want about %v", turns, box, want)
		}

		turned := filepath.Join(t.TempDir(), "turned.pdf")
		if err := pool.Rotate(t.Context(), file, turned, nil, 90); err != nil {
			t.Fatal(err)
		}

		file = turned
		want = document.Box{X: size.H - box.Y - box.H, Y: box.X, W: box.H, H: box.W}
		size = document.Size{W: size.H, H: size.W}
	}
}
