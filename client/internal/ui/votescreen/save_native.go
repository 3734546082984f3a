//go:build !js

package votescreen

import (
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
)

// NewSaver returns a Saver that asks for the location in Fyne's file dialog.
func NewSaver(on fyne.Window) Saver { return newDialogSaver(on, func(fyne.URI) {}) }

// NewPrintSaver is like NewSaver, for documents to be printed: on a desktop it also opens the saved file in the system
// viewer.
func NewPrintSaver(on fyne.Window) Saver { return newDialogSaver(on, openInViewer) }

func newDialogSaver(on fyne.Window, then func(fyne.URI)) Saver {
	return func(name string, data []byte, done func(error)) {
		save := dialog.NewFileSave(func(w fyne.URIWriteCloser, err error) {
			if err != nil {
				done(err)
				return
			}
			if w == nil {
				return // cancelled
			}
			done(writeAndClose(w, data, then))
		}, on)
		save.SetFileName(name)
		save.Resize(on.Canvas().Size())
		save.Show()
	}
}

// writeAndClose writes a file and calls then if that succeeded.
func writeAndClose(w fyne.URIWriteCloser, data []byte, then func(fyne.URI)) error {
	_, err := w.Write(data)
	if closed := w.Close(); err == nil {
		err = closed
	}
	if err == nil {
		then(w.URI())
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
