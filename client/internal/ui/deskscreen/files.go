package deskscreen

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/words"
)

// maxFiles limits the number of files accepted at once.
const maxFiles = 1000

// Dialogs implements Files with Fyne dialogs on Window. In a web browser it uses the browser's file dialog.
type Dialogs struct{ Window fyne.Window }

var _ Files = Dialogs{}

// CanPickFolder implements Files.
func (Dialogs) CanPickFolder() bool {
	d := fyne.CurrentDevice()
	return !d.IsMobile() && !d.IsBrowser()
}

// PickFolder implements Files.
func (d Dialogs) PickFolder(chosen func([]preparing.File)) {
	open := dialog.NewFolderOpen(func(folder fyne.ListableURI, err error) {
		if err != nil || folder == nil {
			chosen(nil)
			return
		}
		uris, err := folder.List()
		if err != nil {
			chosen(nil)
			return
		}
		var files []preparing.File
		for _, u := range uris {
			if isSupportedFile(u.Name()) && len(files) < maxFiles {
				files = append(files, fileFromURI(u))
			}
		}
		chosen(files)
	}, d.Window)
	open.Resize(d.Window.Canvas().Size())
	open.Show()
}

// isSupportedFile reports whether name is a PDF, a file that the server can convert to PDF, or a ZIP archive.
func isSupportedFile(name string) bool {
	return preparing.IsZip(name) || strings.EqualFold(filepath.Ext(name), ".pdf") || preparing.IsConvertible(name)
}

// unpackArchives replaces archives by their contents and calls then with the files and the rejected names, unless the
// screen was closed meanwhile. The last argument of then names an archive that cannot be opened and the reason.
func (s *Screen) unpackArchives(files []preparing.File, rejected []string, then func(files []preparing.File, rejected []string, problem string)) {
	if !slices.ContainsFunc(files, func(f preparing.File) bool { return preparing.IsZip(f.Name) }) {
		then(files, rejected, "")
		return
	}
	go func() {
		var out []preparing.File
		problem := ""
		for _, f := range files {
			if !preparing.IsZip(f.Name) {
				out = append(out, f)
				continue
			}
			inside, code := preparing.ListZip(f)
			if code != "" {
				problem = f.Name + ": " + words.Refusal(code)
			}
			for _, one := range inside {
				if isSupportedFile(one.Name) && !preparing.IsZip(one.Name) {
					out = append(out, one)
				} else {
					rejected = append(rejected, one.Name)
				}
			}
		}
		s.lifecycle.Post(func() { then(out, rejected, problem) })
	}()
}

// fileFromURI returns the file that a URI refers to. Its size is -1 if unknown.
func fileFromURI(u fyne.URI) preparing.File {
	return preparing.File{Name: u.Name(), Size: fileSize(u), Open: func() (io.ReadCloser, error) { return storage.Reader(u) }}
}
