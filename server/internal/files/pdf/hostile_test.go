package pdf

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/server/internal/files/document"
)

func TestInspect(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)

	info, err := p.Inspect(testContext(t), textPDF(t, 3))
	if err != nil {
		t.Fatal(err)
	}
	if info.Title != "Bao cao kinh te" || info.PageCount() != 3 || len(info.Outline) != 6 {
		t.Fatalf("info = %+v", info)
	}
	if s := info.PageSizes[0]; s.W < 595 || s.W > 596 || s.H < 841 || s.H > 842 {
		t.Errorf("A4 is %+v", s)
	}
	if e := info.Outline[3]; e != (document.OutlineEntry{Title: "Section 2.1", Page: 2, Level: 1}) {
		t.Errorf("outline entry %+v", e)
	}
}

func TestInspectRefusals(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)

	whole, err := os.ReadFile(textPDF(t, 3))
	if err != nil {
		t.Fatal(err)
	}

	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 9, 9))); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		name string
		data []byte
		code document.Code
	}{
		{"no bytes", nil, document.CodeEmpty},
		{"a picture", picture.Bytes(), document.CodeNotPDF},
		{"text", []byte(strings.Repeat("not a document ", 1000)), document.CodeNotPDF},
		{"only a header", []byte("%PDF-1.7\n"), document.CodeBroken},
		{"cut in the first object", whole[:60], document.CodeBroken},
		{"zeros after the header", append([]byte("%PDF-1.7\n"), make([]byte, 1<<20)...), document.CodeBroken},
		{"a password", protectedPDF(t), document.CodeEncrypted},
		{"no pages", buildPDF("<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[]/Count 0>>"), document.CodeBroken},
		{"nothing but blanks", bytes.Repeat([]byte(" \n"), 1000), document.CodeNotPDF},
		{"a program behind a comment", []byte("%!PS-Adobe-3.0\n%%BoundingBox: 0 0 1 1\nshowpage\n"), document.CodeNotPDF},
		{"5,001 pages", pdfWithPageCount(5001), document.CodeTooManyPages},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := p.Inspect(testContext(t), writeTempFile(t, "file.pdf", c.data))
			wantCode(t, err, c.code)
		})
	}

	info, err := p.Inspect(testContext(t), writeTempFile(t, "file.pdf", pdfWithPageCount(5000)))
	if err != nil || info.PageCount() != 5000 {
		t.Errorf("5,000 pages: %d, %v", info.PageCount(), err)
	}
}

// A PDF is accepted even if its header is missing or comes after white space, because common PDF viewers open such
// files.
func TestMissingOrIndentedHeaderIsAccepted(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)

	whole, err := os.ReadFile(textPDF(t, 2))
	if err != nil {
		t.Fatal(err)
	}

	_, body, _ := bytes.Cut(whole, []byte("\n"))
	for name, data := range map[string][]byte{
		"behind blanks":       slices.Concat(bytes.Repeat([]byte("\r\n \x00"), 5000), whole),
		"behind other bytes":  slices.Concat(bytes.Repeat([]byte("x"), 1000), whole),
		"missing":             slices.Concat([]byte("%\xe2\xe3\xcf\xd3\n"), body),
		"missing, some lines": slices.Concat([]byte("%\xe2\xe3\xcf\xd3\r\n\r\n"), body),
	} {
		info, err := p.Inspect(testContext(t), writeTempFile(t, "file.pdf", data))
		if err != nil || info.PageCount() != 2 {
			t.Errorf("%s: %d pages, %v", name, info.PageCount(), err)
		}
	}
}

func protectedPDF(t testing.TB) []byte {
	t.Helper()
	doc := fpdf.New("P", "mm", "A4", "")
	doc.SetProtection(fpdf.CnProtectPrint, "user", "owner")
	doc.AddPage()

	var out bytes.Buffer
	if err := doc.Output(&out); err != nil {
		t.Fatal(err)
	}

	return out.Bytes()
}

func pdfWithPageCount(n int) []byte {
	var kids strings.Builder
	objects := []string{"<</Type/Catalog/Pages 2 0 R>>", ""}
	for i := range n {
		fmt.Fprintf(&kids, "%d 0 R ", i+3)
		objects = append(objects, "<</Type/Page/Parent 2 0 R/MediaBox[0 0 100 100]>>")
	}
	objects[1] = fmt.Sprintf("<</Type/Pages/Kids[%s]/Count %d>>", kids.String(), n)
	return buildPDF(objects...)
}

func TestWrongPageCountIsIgnored(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	file := writeTempFile(t, "file.pdf", buildPDF("<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 4000>>", "<</Type/Page/Parent 2 0 R/MediaBox[0 0 100 100]>>"))

	info, err := p.Inspect(testContext(t), file)
	if err != nil {
		t.Fatal(err)
	}
	if info.PageCount() != 1 {
		t.Errorf("%d pages", info.PageCount())
	}
}

func TestCyclicOutlineTerminates(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	file := writeTempFile(t, "file.pdf", buildPDF("<</Type/Catalog/Pages 2 0 R/Outlines 4 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>", "<</Type/Page/Parent 2 0 R/MediaBox[0 0 100 100]>>",
		"<</Type/Outlines/First 5 0 R/Last 6 0 R/Count 2>>",
		"<</Title(a)/Parent 4 0 R/Next 6 0 R/First 5 0 R/Dest[3 0 R/Fit]>>",
		"<</Title(b)/Parent 4 0 R/Next 5 0 R/Dest[3 0 R/Fit]>>"))

	info, err := p.Inspect(testContext(t), file)
	if err != nil {
		t.Fatal(err)
	}
	if len(info.Outline) > document.MaxOutlineEntries {
		t.Errorf("%d entries", len(info.Outline))
	}
}

// A truncated PDF may be either refused or read, but it must not crash the worker process.
func TestTruncatedFileDoesNotKillWorker(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)

	whole, err := os.ReadFile(textPDF(t, 3))
	if err != nil {
		t.Fatal(err)
	}

	for i := 1; i < 12; i++ {
		file := writeTempFile(t, "cut.pdf", whole[:len(whole)*i/12])
		if _, err := p.Inspect(testContext(t), file); err != nil {
			wantCode(t, err, document.CodeBroken)
			continue
		}
		for page := 1; page <= 3; page++ {
			if _, err := p.Draw(testContext(t), file, page, 200, document.Rect{}); err != nil {
				wantRefusal(t, file, err)
			}
		}
	}
}

// A page over the memory limit is refused, and the next document still works.
func TestMemoryLimit(t *testing.T) {
	t.Parallel()
	p := newPool(t, func(c *Config) {
		c.MemoryLimitBytes = 32 << 20
		c.Workers = 1
	})
	_, err := p.Draw(testContext(t), textPDF(t, 1), 1, 3200, document.Rect{}) // the bitmap alone exceeds the limit
	wantCode(t, err, document.CodeNeedsTooMuchMemory)
	drawPage(t, p, textPDF(t, 1), 1, 800)
}

func wantRefusal(t testing.TB, file string, err error) {
	t.Helper()
	for _, code := range []document.Code{document.CodeEncrypted, document.CodeBroken, document.CodeEmpty, document.CodeNotPDF,
		document.CodeTooManyPages, document.CodeTimeout, document.CodeNeedsTooMuchMemory} {
		if strings.HasPrefix(err.Error(), string(code)) {
			return
		}
	}
	t.Errorf("%s: %v", filepath.Base(file), err)
}

// Every file in the corpus is either rendered or refused.
func TestCorpusFilesAreRenderedOrRefused(t *testing.T) {
	files := corpusFiles(t)
	p := newPool(t, func(c *Config) { c.Timeout = 60 * time.Second })
	var mu sync.Mutex

	count := map[string]int{}
	var wg sync.WaitGroup
	work := make(chan string)
	for range 2 {
		wg.Go(func() {
			for file := range work {
				verdict := renderOrRefuse(t, p, file)
				mu.Lock()
				count[verdict]++
				mu.Unlock()
			}
		})
	}

	for _, file := range files {
		work <- file
	}

	close(work)
	wg.Wait()
	t.Log(count)
	if count["drawn"]*10 < len(files)*9 {
		t.Errorf("only %d of %d files are drawn", count["drawn"], len(files))
	}
}

// renderOrRefuse inspects a file, renders its first and last page and extracts their text. It returns "drawn" or the
// error code.
func renderOrRefuse(t *testing.T, p *Pool, file string) string {
	started := time.Now()
	defer func() {
		if took := time.Since(started); took > 20*time.Second {
			t.Logf("%s took %v", filepath.Base(file), took)
		}
	}()

	verdict := func(err error) string {
		wantRefusal(t, file, err)
		t.Logf("%s: %v", filepath.Base(file), err)
		code, _, _ := strings.Cut(err.Error(), ":")
		return code
	}

	info, err := p.Inspect(testContext(t), file)
	if err != nil {
		return verdict(err)
	}

	for _, page := range []int{1, info.PageCount()} {
		picture, err := p.Draw(testContext(t), file, page, 800, document.Rect{})
		if err != nil {
			return verdict(err)
		}
		if picture.Width < 1 || len(picture.Data) == 0 {
			t.Errorf("%s: an empty picture", file)
		}
		if _, err := p.Text(testContext(t), file, page); err != nil {
			return verdict(err)
		}
	}

	return "drawn"
}
