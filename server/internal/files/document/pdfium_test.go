package document_test

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/files/pdf/pdftest"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

func TestMain(m *testing.M) {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain())
	}
	if ocr.IsWorker(os.Args) {
		os.Exit(ocr.WorkerMain())
	}
	document.NewTestStore = func(t testing.TB) document.Store { return sqlitetest.New(t).Documents() }
	os.Exit(m.Run())
}

// newPdfiumService creates a Service that renders with pdfium.
func newPdfiumService(t testing.TB, options ...func(*document.Config)) *document.Service {
	t.Helper()
	blobs, err := blob.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	// compilation is slow under the race detector
	pool, err := pdf.NewPool(pdf.Config{CacheDir: pdftest.CacheDir(), StartTimeout: 15 * time.Minute})
	if err != nil {
		t.Fatal(err)
	}

	config := document.Config{Store: sqlitetest.New(t).Documents(), Blobs: blobs, Renderer: pool, CacheDir: t.TempDir()}
	for _, apply := range options {
		apply(&config)
	}

	s, err := document.New(config)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
		if err := pool.Close(); err != nil {
			t.Error(err)
		}
	})

	return s
}

// textPDF generates a PDF with the given number of text pages.
func textPDF(t testing.TB, pages int) []byte {
	t.Helper()
	doc := fpdf.New("P", "mm", "A4", "")
	doc.SetFont("Times", "", 13)

	for n := 1; n <= pages; n++ {
		doc.AddPage()
		for line := range 40 {
			doc.CellFormat(
				0,
				6,
				fmt.Sprintf("Page %d line %d: revenue and expenditure of the year, by sector and by ward.", n, line),
				"",
				1,
				"L",
				false,
				0,
				"",
			)
		}
	}

	var out bytes.Buffer
	if err := doc.Output(&out); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

func TestUploadAndRenderWithPdfium(t *testing.T) {
	t.Parallel()
	s := newPdfiumService(t)

	doc, err := s.Upload(t.Context(), "report.pdf", bytes.NewReader(textPDF(t, 12)))
	if err != nil {
		t.Fatal(err)
	}
	if doc.Info.PageCount() != 12 {
		t.Fatalf("%d pages", doc.Info.PageCount())
	}

	for _, width := range document.Widths {
		page, err := s.Page(t.Context(), doc.Hash, 12, width)
		if err != nil {
			t.Fatal(err)
		}
		if page.Width != width || page.ContentType != "image/png" {
			t.Errorf("%d px wide, %s", page.Width, page.ContentType)
		}
	}

	for _, width := range document.TileWidths {
		w, h := document.PixelSize(doc.Info.PageSizes[0], width)
		for _, at := range [][2]int{{0, 0}, {(w - 1) / document.TileSize, (h - 1) / document.TileSize}} {
			if _, err := s.Tile(t.Context(), doc.Hash, 1, width, at[0], at[1]); err != nil {
				t.Errorf("tile %v at %d: %v", at, width, err)
			}
		}
	}

	if err := s.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}

	text, err := s.Text(t.Context(), doc.Hash, 7)
	if err != nil || !strings.HasPrefix(text.String(), "Page 7 line 0: revenue and expenditure") {
		t.Errorf("text %.80q, %v", text.String(), err)
	}
}

func TestPdfiumRefusesNonPDF(t *testing.T) {
	t.Parallel()
	s := newPdfiumService(t)
	_, err := s.Upload(t.Context(), "picture.pdf", strings.NewReader("\x89PNG\r\n\x1a\n"))
	if !errors.Is(err, &document.Refusal{Code: document.CodeNotPDF}) {
		t.Errorf("Upload() error = %v", err)
	}
}

// BenchmarkUploadToFirstImage measures the time from the first byte of a new 300-page file to its first page image at
// 800 px.
func BenchmarkUploadToFirstImage(b *testing.B) {
	s := newPdfiumService(b)
	file := textPDF(b, 300)
	if _, err := s.Upload(b.Context(), "warm.pdf", bytes.NewReader(textPDF(b, 1))); err != nil {
		b.Fatal(err)
	}
	if err := s.WaitIdle(b.Context()); err != nil {
		b.Fatal(err)
	}

	var put time.Duration
	i := 0
	for b.Loop() {
		i++
		fresh := append(bytes.Clone(file), fmt.Sprintf("%%%d\n", i)...)
		started := time.Now()

		doc, err := s.Upload(b.Context(), "report.pdf", bytes.NewReader(fresh))
		if err != nil {
			b.Fatal(err)
		}

		put += time.Since(started)
		if _, err := s.Page(b.Context(), doc.Hash, 1, document.WidthSmall); err != nil {
			b.Fatal(err)
		}

		b.StopTimer()
		if err := s.Delete(b.Context(), doc.Hash); err != nil {
			b.Fatal(err)
		}

		b.StartTimer()
	}

	b.ReportMetric(float64(put.Milliseconds())/float64(b.N), "ms-upload")
}

// BenchmarkPrefetch measures background rendering at 800 px and text extraction for a 300-page file.
func BenchmarkPrefetch(b *testing.B) {
	s := newPdfiumService(b)
	file := textPDF(b, 300)
	i := 0
	for b.Loop() {
		i++
		_, err := s.Upload(b.Context(), "report.pdf", bytes.NewReader(append(bytes.Clone(file), fmt.Sprintf("%%%d\n", i)...)))
		if err != nil {
			b.Fatal(err)
		}
		if err := s.WaitIdle(b.Context()); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkCachedPage(b *testing.B) {
	s := newPdfiumService(b)
	doc, err := s.Upload(b.Context(), "report.pdf", bytes.NewReader(textPDF(b, 1)))
	if err != nil {
		b.Fatal(err)
	}

	for b.Loop() {
		if _, err := s.Page(b.Context(), doc.Hash, 1, document.WidthLarge); err != nil {
			b.Fatal(err)
		}
	}
}

// scannedPDF generates a PDF with one page for each character in the pages argument. "-" gives a blank page and "T"
// gives a text page. Any other character gives an image of random noise, with the character as the seed.
func scannedPDF(t testing.TB, pages string) []byte {
	t.Helper()
	doc := fpdf.New("P", "mm", "A4", "")
	doc.SetFont("Times", "", 13)

	for _, p := range pages {
		doc.AddPage()
		switch p {
		case '-':
		case 'T':
			doc.MultiCell(0, 6, strings.Repeat("A cover sheet that says which papers lie below it, and for whom. ", 9), "", "L", false)
		default:
			img := image.NewGray(image.Rect(0, 0, 60, 80))
			random := rand.New(rand.NewPCG(uint64(p), 1)) //nolint:gosec // equal characters give equal pages
			for i := range img.Pix {
				img.Pix[i] = uint8(random.Uint64()) //nolint:gosec // low 8 bits
			}

			var data bytes.Buffer
			if err := png.Encode(&data, img); err != nil {
				t.Fatal(err)
			}

			doc.RegisterImageOptionsReader(string(p), fpdf.ImageOptions{ImageType: "PNG"}, &data)
			doc.ImageOptions(string(p), 10, 10, 190, 0, false, fpdf.ImageOptions{}, 0, "")
		}
	}

	var out bytes.Buffer
	if err := doc.Output(&out); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

func TestScannedPagesAreMatchedByAppearance(t *testing.T) {
	t.Parallel()
	s := newPdfiumService(t)
	var hashes []string
	for _, pages := range []string{"AB-CD", "TAB-XD"} {
		doc, err := s.Upload(t.Context(), "scan.pdf", bytes.NewReader(scannedPDF(t, pages)))
		if err != nil {
			t.Fatal(err)
		}
		hashes = append(hashes, doc.Hash)
	}

	m, err := s.ReanchorMap(t.Context(), hashes[0], hashes[1])
	if err != nil || fmt.Sprint(m.Pages) != "[2 3 4 0 6]" {
		t.Errorf("pages %v, %v", m.Pages, err)
	}
	if m, err = s.ReanchorMap(t.Context(), hashes[0], hashes[0]); err != nil || fmt.Sprint(m.Pages) != "[1 2 3 4 5]" {
		t.Errorf("map to the same document: pages = %v, %v", m.Pages, err)
	}

	_, err = s.ReanchorMap(t.Context(), hashes[0], strings.Repeat("0", 64))
	if !errors.Is(err, &document.Refusal{Code: document.CodeNotFound}) {
		t.Errorf("map to an unknown document: %v", err)
	}
}

func TestPreviewRendersAPageAndKeepsNothing(t *testing.T) {
	cacheDir := t.TempDir()
	s := newPdfiumService(t, func(c *document.Config) { c.CacheDir = cacheDir })

	img, pages, err := s.Preview(t.Context(), textPDF(t, 3), 2, 457)
	if err != nil || pages != 3 || img.Width != 457 {
		t.Fatalf("%d pages, width %d, error %v", pages, img.Width, err)
	}
	if left, _ := os.ReadDir(cacheDir + "/" + document.TempDirName); len(left) > 0 {
		t.Errorf("files are left: %v", left)
	}
}
