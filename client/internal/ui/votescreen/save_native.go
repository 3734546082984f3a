//go:build !js

package votescreen

import (
	"net/url"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"

	"phonghop/client/internal/device"
)

// SaveOn lets the person choose where a file goes, in the toolkit's dialog.
func SaveOn(on fyne.Window) Saver { return saver(on, func(fyne.URI) {}) }

// PrintOn does so for papers that are to be printed: on a desktop the device's own viewer has them open at once.
func PrintOn(on fyne.Window) Saver { return saver(on, view) }

func saver(on fyne.Window, then func(fyne.URI)) Saver {
	return func(name string, data []byte, done func(code string)) {
		save := dialog.NewFileSave(func(w fyne.URIWriteCloser, err error) {
			if err != nil {
				done(device.ErrorCode(err))
				return
			}
			if w == nil {
				return // given up
			}
			done(keepIn(w, data, then))
		}, on)
		save.SetFileName(name)
		save.Resize(on.Canvas().Size())
		save.Show()
	}
}

// keepIn writes a file; then is called once all of it is there.
func keepIn(w fyne.URIWriteCloser, data []byte, then func(fyne.URI)) (code string) {
	_, err := w.Write(data)
	if closed := w.Close(); err == nil {
		err = closed
	}
	if err == nil {
		then(w.URI())
	}
	return device.ErrorCode(err)
}

// view opens a file in the device's own viewer. Where there is none it stays where it was saved.
func view(file fyne.URI) {
	if fyne.CurrentDevice().IsMobile() {
		return
	}
	path := file.Path()
	if !strings.HasPrefix(path, "/") {
		path = "/" + path // of a drive
	}
	_ = fyne.CurrentApp().OpenURL(&url.URL{Scheme: file.Scheme(), Path: path})
}
