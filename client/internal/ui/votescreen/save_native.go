//go:build !js

package votescreen

import (
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
)

// NewSaver returns a FileSaver that asks for the location in Fyne's file dialog.
func NewSaver(window fyne.Window) FileSaver { return newDialogSaver(window, func(fyne.URI) {}) }

// NewPrintSaver is like NewSaver, for documents to be printed: on a desktop it also opens the saved file in the system
// viewer.
func NewPrintSaver(window fyne.Window) FileSaver { return newDialogSaver(window, openInViewer) }

func newDialogSaver(window fyne.Window, onSaved func(fyne.URI)) FileSaver {
	return func(name string, data []byte, done func(error)) {
		save := dialog.NewFileSave(func(w fyne.URIWriteCloser, err error) {
			if err != nil {
				done(err)
				return
			}
			if w == nil {
				return // cancelled
			}
			done(writeAndClose(w, data, onSaved))
		}, window)
		save.SetFileName(name)
		save.SetView(dialog.ListView) // the grid cuts names off after a few letters
		save.Resize(window.Canvas().Size())
		save.Show()
	}
}

// writeAndClose writes a file and calls onSaved if that succeeded.
func writeAndClose(w fyne.URIWriteCloser, data []byte, onSaved func(fyne.URI)) error {
	_, err := w.Write(data)
	if closed := w.Close(); err == nil {
		err = closed
	}
	if err == nil {
		onSaved(w.URI())
	}
	return err
}

// openInViewer opens a file in the system viewer. Errors are ignored, because the file is already saved.
func openInViewer(file fyne.URI) {
	if fyne.CurrentDevice().IsMobile() {
		return
	}
	path := file.Path()
	if !strings.HasPrefix(path, "/") {
		path = "/" + path // starts with a Windows drive letter
	}
	_ = fyne.CurrentApp().OpenURL(&url.URL{Scheme: file.Scheme(), Path: path})
}
