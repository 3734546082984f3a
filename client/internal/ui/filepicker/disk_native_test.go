//go:build !js

package filepicker

import (
	"os"
	"path/filepath"
	"testing"
)

func TestDiskBrowserList(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"b.pdf", "a.PDF", "c.docx", "d.JPG", "x.HEIC", "y.dwg", ".hidden.pdf"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("%PDF"), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	if err := os.Mkdir(filepath.Join(dir, "Downloads"), 0o700); err != nil {
		t.Fatal(err)
	}

	browser := diskBrowser{dir, FileDialogs{}.extensions()}
	l, err := browser.List(dir)
	if err != nil ||
		len(l.Folders) != 1 ||
		len(l.Files) != 5 ||
		l.Files[0].File.Name != "a.PDF" ||
		l.Files[0].File.Size != 4 ||
		l.ParentPath != filepath.Dir(dir) {
		t.Errorf("%+v %v", l, err)
	}

	if p := browser.Roots(); len(p) < 2 || p[0].Path != filepath.Join(dir, "Downloads") {
		t.Errorf("%+v", p)
	}
	if _, err := browser.List(filepath.Join(dir, "none")); err == nil {
		t.Error("no error for a missing folder")
	}
}
