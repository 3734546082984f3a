package notescreen

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

func TestExportNeverOverwrites(t *testing.T) {
	uitest.App(theme.Options{}) // it gives access to files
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
	i18n.SetLanguage(i18n.Vietnamese)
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
