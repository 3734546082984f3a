package office

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/files/document"
	"phonghop/test/prereq"
)

// writeSampleWorkbook writes a workbook with a library instead of Excel, and returns its path. The file resembles the
// workbooks that other programs export.
func writeSampleWorkbook(t *testing.T) string {
	t.Helper()
	f := excelize.NewFile()
	for n := range 30 {
		cell, err := excelize.CoordinatesToCellName(n+1, 1)
		if err == nil {
			err = f.SetCellValue("Sheet1", cell, fmt.Sprintf("Quý %d", n+1))
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	path := filepath.Join(t.TempDir(), "x.xlsx")
	if err := f.SaveAs(path); err != nil {
		t.Fatal(err)
	}

	return path
}

// waitForWarmProcess waits until the pre-warmed LibreOffice is ready.
func (c *Converter) waitForWarmProcess(t testing.TB) {
	t.Helper()
	c.prewarmer.mu.Lock()
	w := c.prewarmer.idleProcess
	c.prewarmer.mu.Unlock()

	for until := time.Now().Add(time.Minute); w != nil && time.Now().Before(until); time.Sleep(50 * time.Millisecond) {
		if time.Since(w.startedAt) < minStartupTime || w.socketName() == "" {
			continue
		}
		if conn, err := w.connect(t.Context()); err == nil {
			_ = conn.Close() // nothing was sent
			return
		}
	}

	t.Fatal("no prewarmed process is ready")
}

// The converter uses an idle LibreOffice process that was started in advance. A file with a date field is the
// exception: it needs a new process whose clock is set to the time the file was last saved.
func TestWarmProcessConvertsNextFile(t *testing.T) {
	c := newTestConverter(t)
	if len(c.sandbox.bwrapPrefix) == 0 {
		prereq.SkipOrFailIfMissing(t, errors.New("bubblewrap cannot create a sandbox on this system"))
	}

	c.prewarmer.closed = false
	t.Cleanup(c.Close)
	c.prewarmer.start()
	c.waitForWarmProcess(t)
	first := c.prewarmer.idleProcess.dir

	if text, _ := convertToText(t, c, writeDocx(t, paragraph(
		`<w:fldSimple w:instr=" DATE \@ &quot;dd/MM/yyyy&quot; "/>`,
	))); c.sandbox.faketimePath != "" {
		assertText(t, text, []string{"09/05/2026"})
	}

	if c.prewarmer.idleProcess == nil || c.prewarmer.idleProcess.dir != first {
		t.Error("a conversion with a date used the prewarmed process that has none")
	}

	c.libreOfficePath = "/nowhere" // no new process can start
	text, _ := convertToText(t, c, writeDocx(t, paragraph(plainTextRunXML("Tờ trình"))))
	assertText(t, text, []string{"Tờ trình"})
	if _, err := os.Stat(first); !os.IsNotExist(err) {
		t.Error("the process got no request or is still running")
	}

	c.Close()
	if left, _ := filepath.Glob(filepath.Join(c.dir, "run-*")); len(left) > 0 {
		t.Errorf("leftover files = %v, want none", left)
	}
}

// BenchmarkConvertWord converts a ten-page document and reports the time relative to running LibreOffice directly. The
// metric x-first is measured without a pre-warmed process, and x-second with one.
func BenchmarkConvertWord(b *testing.B) {
	c := newTestConverter(b)
	page := strings.Repeat(
		paragraph(plainTextRunXML(
			"Căn cứ Luật Tổ chức chính quyền địa phương, Ủy ban nhân dân trình Hội đồng nhân dân xem xét, quyết định.",
		)),
		18,
	)

	from := writeDocx(b, page+strings.Repeat(paragraph(`<w:r><w:br w:type="page"/></w:r>`)+page, 9))
	timed := func(f func() error) time.Duration {
		begun := time.Now()
		if err := f(); err != nil {
			b.Fatal(err)
		}
		return time.Since(begun)
	}

	ours := func() error { return c.Convert(b.Context(), from, "x", func(document.Conversion) error { return nil }) }
	var bare, first, second time.Duration
	for b.Loop() {
		bare += timed(func() error {
			return exec.CommandContext(
				b.Context(),
				c.libreOfficePath,
				"-env:UserInstallation=file://"+b.TempDir(),
				"--headless",
				"--convert-to",
				"pdf",
				"--outdir",
				b.TempDir(),
				from,
			).Run() //nolint:gosec // LibreOffice
		})

		first += timed(ours)
		if len(c.sandbox.bwrapPrefix) > 0 {
			c.prewarmer.closed = false
			c.prewarmer.start()
			c.waitForWarmProcess(b)
			c.prewarmer.closed = true // do not start another
			second += timed(ours)
		}
	}

	b.ReportMetric(float64(first)/float64(bare), "x-first")
	b.ReportMetric(float64(second)/float64(bare), "x-second")
}
