package apptest

import (
	"os"
	"path/filepath"
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
)

// dropWindow keeps the handler for dropped files, which Fyne's test window discards.
type dropWindow struct {
	fyne.Window
	onDropped func(fyne.Position, []fyne.URI)
}

// SetOnDropped implements fyne.Window.
func (d *dropWindow) SetOnDropped(handler func(fyne.Position, []fyne.URI)) { d.onDropped = handler }

// Drop drops files on the window. Several may have the same name.
func (w *Window) Drop(files ...File) {
	w.T.Helper()
	root := w.T.TempDir()
	copies := map[string]int{}

	var uris []fyne.URI
	for _, f := range files {
		copies[f.Name]++
		path := filepath.Join(root, strconv.Itoa(copies[f.Name]), f.Name)
		w.Must(os.MkdirAll(filepath.Dir(path), 0o700))
		w.Must(os.WriteFile(path, f.Data, 0o600))
		uris = append(uris, storage.NewFileURI(path))
	}

	if handler := w.Shell.Window.(*dropWindow).onDropped; handler != nil {
		handler(fyne.Position{}, uris)
	}
	w.Wait(ActionTime)
}
