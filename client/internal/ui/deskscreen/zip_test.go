package deskscreen

import (
	"archive/zip"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/ui/kit/i18n"
)

// A dropped archive is unpacked, and its files are uploaded to their items in agenda order.
func TestAnArchiveIsOpened(t *testing.T) {
	path := filepath.Join(t.TempDir(), "Tài liệu.zip")
	out, err := os.Create(path) //nolint:gosec // the test's own temporary file
	if err != nil {
		t.Fatal(err)
	}
	z := zip.NewWriter(out)
	for _, name := range []string{"3. Bao cao.pdf", "2/Phụ lục.xlsx", "ghi âm.mp3"} {
		if _, err := z.Create(name); err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.DropFiles([]fyne.URI{storage.NewFileURI(path)})
		synctest.Wait()
		if !b.showsText(i18n.T("desk.unsupported_drop") + ": ghi âm.mp3") {
			t.Error("what is not taken is not named")
		}
		b.press(i18n.N("desk.files_send", 2))
		b.wantCalls("attach Phụ lục.xlsx to i2", "attach 3. Bao cao.pdf to i3")
	})
}
