package deskscreen

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
)

// maxFiles limits the number of files accepted at once. File choosers do not apply it, so that the desk can report
// how many files were left out.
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
func (d Dialogs) PickFolder(chosen func([]admin.File)) {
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
		var files []admin.File
		for _, u := range uris {
			if isSupportedFile(u.Name()) {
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
	return admin.IsZip(name) || strings.EqualFold(filepath.Ext(name), ".pdf") || admin.IsConvertible(name)
}

// unpackArchives replaces archives by their contents and calls then with the files and the rejected names, unless the
// screen was closed meanwhile. The last argument of then names an archive that cannot be opened and the reason.
func (s *Screen) unpackArchives(files []admin.File, rejected []string, then func(files []admin.File, rejected []string, problem string)) {
	if !slices.ContainsFunc(files, func(f admin.File) bool { return admin.IsZip(f.Name) }) {
		then(files, rejected, "")
		return
	}
	go func() {
		var out []admin.File
		problem := ""
		for _, f := range files {
			if !admin.IsZip(f.Name) {
				out = append(out, f)
				continue
			}
			inside, code := admin.ListZip(f)
			if code != "" {
				problem = f.Name + ": " + i18n.Refusal(code)
			}
			for _, one := range inside {
				if isSupportedFile(one.Name) && !admin.IsZip(one.Name) {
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
func fileFromURI(u fyne.URI) admin.File {
	return admin.File{Name: u.Name(), Size: fileSize(u), Open: func() (io.ReadCloser, error) { return storage.Reader(u) }}
}
