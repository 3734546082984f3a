package pdf

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"testing"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"phonghop/server/internal/files/pdf/pdftest"
)

var cacheDir = pdftest.CacheDir()

// stubFileDir holds the files of stubFile.
var stubFileDir string

func TestMain(m *testing.M) {
	if IsWorker(os.Args) {
		os.Exit(WorkerMain())
	}
	if len(os.Args) == 2 && os.Args[1] == stubArg {
		os.Exit(stubWorker())
	}

	folder, err := os.MkdirTemp("", "worker-")
	if err != nil {
		panic(err)
	}

	stubFileDir = folder
	workerCommand = sync.OnceValues(func() ([]string, error) { return buildWorkerWithoutRace(folder) })
	code := m.Run()
	_ = os.RemoveAll(folder)
	os.Exit(code)
}

// workerCommand returns the command that starts a worker process in tests. A nil command means that the test binary
// acts as the worker.
var workerCommand func() ([]string, error)

// buildWorkerWithoutRace builds a worker binary without the race detector, if the tests run with the detector. A worker
// that has the detector takes seconds to start. The tests of other packages still run workers with the detector.
func buildWorkerWithoutRace(folder string) ([]string, error) {
	info, _ := debug.ReadBuildInfo()
	if info == nil || !slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		return nil, nil
	}

	program := filepath.Join(folder, "worker.exe")
	build := exec.Command("go", "build", "-trimpath", "-race=false", "-ldflags=-w", "-o", program, "./pdftest/worker") //nolint:gosec // a fixed program
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("build a worker: %w\n%s", err, out)
	}

	return []string{program}, nil
}

// newPool creates a pool that is closed when the test ends.
func newPool(t testing.TB, change func(*Config)) *Pool {
	t.Helper()
	command, err := workerCommand()
	if err != nil {
		t.Fatal(err)
	}

	config := Config{WorkerCommand: command, CacheDir: cacheDir, Timeout: time.Minute, StartTimeout: 15 * time.Minute}
	if change != nil {
		change(&config)
	}

	p, err := NewPool(config)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := p.Close(); err != nil {
			t.Error(err)
		}
	})

	return p
}

func writeTempFile(t testing.TB, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// textPDF creates a document with text pages, an outline and a title.
func textPDF(t testing.TB, pages int) string {
	t.Helper()
	doc := fpdf.New("P", "mm", "A4", "")
	doc.SetTitle("Bao cao kinh te", true)
	doc.SetFont("Times", "", 13)

	for n := 1; n <= pages; n++ {
		doc.AddPage()
		doc.Bookmark(fmt.Sprintf("Chapter %d", n), 0, -1)
		doc.Bookmark(fmt.Sprintf("Section %d.1", n), 1, -1)

		for line := range 45 {
			doc.CellFormat(
				0,
				5.8,
				fmt.Sprintf("Page %d line %d: the committee considered the budget estimate for the year.", n, line),
				"",
				1,
				"L",
				false,
				0,
				"",
			)
		}
	}

	path := filepath.Join(t.TempDir(), "text.pdf")
	if err := doc.OutputFileAndClose(path); err != nil {
		t.Fatal(err)
	}

	return path
}

// corpusFiles returns the sample PDF files in the directory that the environment variable PHONGHOP_CORPUS specifies.
// The default is a directory beside the repository. If there are no files, it skips the test.
func corpusFiles(t testing.TB) []string {
	t.Helper()
	dir := os.Getenv("PHONGHOP_CORPUS")
	if dir == "" {
		dir = "../../../../../shared/corpus/pdfjs"
	}

	files, err := filepath.Glob(filepath.Join(dir, "*.pdf"))
	if err != nil {
		t.Fatal(err)
	}
	if len(files) == 0 {
		t.Skip("set PHONGHOP_CORPUS to a directory of PDF files")
	}

	return files
}

func testContext(t testing.TB) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}
