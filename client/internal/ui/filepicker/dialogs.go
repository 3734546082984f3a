package filepicker

import (
	"io"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/admin"
)

// FileDialogs implements Files with Fyne dialogs on Window. In a web browser it uses the browser's file dialog.
type FileDialogs struct {
	Window fyne.Window
	// Extensions lists the file types that Pick offers, such as ".cer". If it is nil, Pick offers documents.
	Extensions []string
}

// CanPickFolder implements Files.
func (FileDialogs) CanPickFolder() bool {
	d := fyne.CurrentDevice()
	return !d.IsMobile() && !d.IsBrowser()
}

// PickFolder implements Files.
func (d FileDialogs) PickFolder(onChosen func([]admin.File)) {
	open := dialog.NewFolderOpen(func(folder fyne.ListableURI, err error) {
		if err != nil || folder == nil {
			onChosen(nil)
			return
		}
		uris, err := folder.List()
		if err != nil {
			onChosen(nil)
			return
		}
		var files []admin.File
		for _, u := range uris {
			if IsSupportedFileType(u.Name()) {
				files = append(files, FileFromURI(u))
			}
		}
		onChosen(files)
	}, d.Window)
	open.Resize(d.Window.Canvas().Size())
	open.Show()
}

// FileFromURI returns the file that a URI refers to. Its size is -1 if unknown.
func FileFromURI(u fyne.URI) admin.File {
	return admin.File{Name: u.Name(), Size: fileSize(u), Open: func() (io.ReadCloser, error) { return storage.Reader(u) }}
}
