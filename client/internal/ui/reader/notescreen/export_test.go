package notescreen

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestExportAll(t *testing.T) {
	uitest.RequireDesktop(t)
	f := sampleFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := openPanel(s)
	if !s.ShowsText(i18n.T("ink.take_all")) {
		t.Errorf("the screen does not show %q", i18n.T("ink.take_all"))
	}

	dir := t.TempDir()
	list, err := storage.ListerForURI(storage.NewFileURI(dir))
	if err != nil {
		t.Fatal(err)
	}

	r.exportAll(exportFolder{list})
	r.exportAll(exportFolder{list})
	if n := strings.Count(strings.Join(f.RecordedCommands, "\n"), "take all home"); n != 1 {
		t.Fatalf("the export started %d times", n)
	}

	f.OnExportProgress(annotations.DownloadProgress{TotalCount: 3, AttemptedCount: 1})
	s.RunQueuedWork()
	if !s.ShowsText(i18n.T("ink.taking_all", 2, 3)) {
		t.Errorf("the screen does not show %q", i18n.T("ink.taking_all", 2, 3))
	}

	f.OnExportProgress(annotations.DownloadProgress{
		TotalCount:     3,
		AttemptedCount: 3,
		FailedTitles:   []string{"Phụ lục 1"},
		ErrorCode:      "network",
		Finished:       true,
	})

	s.RunQueuedWork()
	if !s.ShowsText(i18n.T("ink.take_all")) {
		t.Errorf("the screen does not show %q", i18n.T("ink.take_all"))
	}
	if !s.ShowsText(i18n.T("ink.taken_some", 2, 3, "Phụ lục 1", i18n.Refusal("network"))) {
		t.Errorf("the screen does not show %q", i18n.T("ink.taken_some", 2, 3, "Phụ lục 1", i18n.Refusal("network")))
	}
	if r.exportProgress != nil {
		t.Error("the export is still marked as running")
	}

	s.RunOneQueuedFunc(time.Millisecond)
}

func TestExportNeverOverwrites(t *testing.T) {
	screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), fyne.NewSize(360, 640))
	dir := t.TempDir()

	list, err := storage.ListerForURI(storage.NewFileURI(dir))
	if err != nil {
		t.Fatal(err)
	}

	write := func(text string, keep bool) {
		t.Helper()
		file, err := exportFolder{list}.Create("2 Tờ trình.pdf")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(file, text); err != nil {
			t.Fatal(err)
		}

		if !keep {
			file.Discard()
		} else if err := file.Close(); err != nil {
			t.Fatal(err)
		}
	}

	write("first", true)
	write("half", false)
	write("second", true)

	for name, want := range map[string]string{"2 Tờ trình.pdf": "first", "2 Tờ trình (2).pdf": "second"} {
		if got, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(got) != want {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}

	if all, _ := os.ReadDir(dir); len(all) != 2 {
		t.Errorf("%d files", len(all))
	}
}

func TestExportSummary(t *testing.T) {
	screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), fyne.NewSize(360, 640))
	if got := exportSummary(annotations.DownloadProgress{ErrorCode: "not_found", Finished: true}); got != i18n.Refusal("not_found") {
		t.Error(got)
	}

	many := exportSummary(annotations.DownloadProgress{
		TotalCount:     9,
		AttemptedCount: 9,
		FailedTitles:   []string{"a", "b", "c", "d", "e"},
		ErrorCode:      "network",
	})
	if !strings.Contains(many, "a; b; c; …") || strings.Contains(many, "d;") {
		t.Error(many)
	}
}
