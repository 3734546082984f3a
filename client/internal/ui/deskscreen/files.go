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

// mostFiles bounds how many files are taken at once.
const mostFiles = 1000

// Dialogs chooses files with the toolkit's dialogs over a window. In a browser the browser's own dialog is used.
type Dialogs struct{ Window fyne.Window }

var _ Files = Dialogs{}

// Folders implements Files.
func (Dialogs) Folders() bool {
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
			if readable(u.Name()) && len(files) < mostFiles {
				files = append(files, fileOf(u))
			}
		}
		chosen(files)
	}, d.Window)
	open.Resize(d.Window.Canvas().Size())
	open.Show()
}

// readable reports whether a name is that of a file of which the server can show pages, or of an archive of such files.
func readable(name string) bool {
	return preparing.IsZip(name) || strings.EqualFold(filepath.Ext(name), ".pdf") || preparing.IsConvertible(name)
}

// unpack puts in the place of archives what is in them, and calls then with that and the names of what is not taken, unless the
// screen is left meanwhile. wrong says which archive cannot be opened, and why.
func (s *Screen) unpack(files []preparing.File, refused []string, then func(files []preparing.File, refused []string, wrong string)) {
	if !slices.ContainsFunc(files, func(f preparing.File) bool { return preparing.IsZip(f.Name) }) {
		then(files, refused, "")
		return
	}
	go func() {
		var out []preparing.File
		wrong := ""
		for _, f := range files {
			if !preparing.IsZip(f.Name) {
				out = append(out, f)
				continue
			}
			inside, code := preparing.ListZip(f)
			if code != "" {
				wrong = f.Name + ": " + words.Refusal(code)
			}
			for _, one := range inside {
				if readable(one.Name) && !preparing.IsZip(one.Name) {
					out = append(out, one)
				} else {
					refused = append(refused, one.Name)
				}
			}
		}
		s.life.Post(func() { then(out, refused, wrong) })
	}()
}

// fileOf makes a file of what an address names. Its size is not known before it is read.
func fileOf(u fyne.URI) preparing.File {
	return preparing.File{Name: u.Name(), Size: sizeOf(u), Open: func() (io.ReadCloser, error) { return storage.Reader(u) }}
}
