//go:build !js

package filepicker

import (
	"os"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/admin"
)

// Pick implements Files. Fyne's dialog can select only one file.
func (d FileDialogs) Pick(onChosen func([]admin.File)) {
	open := dialog.NewFileOpen(func(r fyne.URIReadCloser, err error) {
		if err != nil || r == nil {
			onChosen(nil)
			return
		}
		uri := r.URI()
		_ = r.Close() // the file is reopened for each upload attempt
		onChosen([]admin.File{FileFromURI(uri)})
	}, d.Window)
	open.SetFilter(supportedFileFilter{})
	if d.Extensions != nil {
		open.SetFilter(storage.NewExtensionFileFilter(d.Extensions))
	}
	open.SetView(dialog.ListView) // the grid cuts names off after a few letters
	open.Resize(d.Window.Canvas().Size())
	open.Show()
}

// PickKeyFile selects a PKCS #12 file on a desktop, and calls onChosen with its path unless the user cancels.
func (d FileDialogs) PickKeyFile(onChosen func(path string)) {
	open := dialog.NewFileOpen(func(r fyne.URIReadCloser, err error) {
		if err == nil && r != nil {
			_ = r.Close() // the file is read each time that it signs
			onChosen(r.URI().Path())
		}
	}, d.Window)
	open.SetFilter(storage.NewExtensionFileFilter([]string{".p12", ".pfx"}))
	open.SetView(dialog.ListView) // the grid cuts names off after a few letters
	open.Resize(d.Window.Canvas().Size())
	open.Show()
}

// supportedFileFilter limits the file dialog to supported files.
type supportedFileFilter struct{}

func (supportedFileFilter) Matches(u fyne.URI) bool { return IsSupportedFileType(u.Name()) }

// fileSize returns the size of a local file in bytes, or -1 if u is not a local file.
func fileSize(u fyne.URI) int64 {
	if u.Scheme() != "file" {
		return -1
	}
	info, err := os.Stat(u.Path())
	if err != nil {
		return -1
	}
	return info.Size()
}
