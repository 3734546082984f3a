//go:build !js

package votescreen

import (
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
)

func TestFileOpensOnlyAfterSuccessfulSave(t *testing.T) {
	path := filepath.Join(t.TempDir(), "Phiếu PIN.pdf")
	open := func() fyne.URIWriteCloser {
		w, err := storage.Writer(storage.NewFileURI(path))
		if err != nil {
			t.Fatal(err)
		}
		return w
	}
	seen := ""
	then := func(u fyne.URI) {
		data, err := os.ReadFile(u.Path())
		if err != nil {
			t.Error(err)
		}
		seen = string(data)
	}
	if err := writeAndClose(open(), []byte("%PDF"), then); err != nil || seen != "%PDF" {
		t.Errorf("%q, opened with %q", err, seen)
	}
	seen = ""
	w := open()
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := writeAndClose(w, []byte("%PDF"), then); err == nil || seen != "" {
		t.Errorf("what was not written: %q, opened with %q", err, seen)
	}
}
