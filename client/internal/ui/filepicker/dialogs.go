package filepicker

import (
	"io"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/platform/pdfrender"
)

// FileDialogs opens, saves and prints files with the dialogs of the operating system or the browser. On a desktop that
// has none, it shows the built-in chooser over Window. Call its methods on the main goroutine; they also call their
// callbacks there.
type FileDialogs struct {
	Window fyne.Window
	// Extensions lists the file types that Pick offers, such as ".cer". If it is nil, Pick offers documents.
	Extensions []string
	// Messages tells the user where a file went. It is needed only for saving and printing.
	Messages Messages
	// PDFEngine renders the pages that a browser prints. It is nil on other platforms.
	PDFEngine pdfrender.Engine
}

// Messages is implemented by shell.Shell.
type Messages interface {
	ShowSuccess(text string)
	ShowSuccessWithAction(text, actionLabel string, action func())
	ShowToast(text string)
}

// WithExtensions returns dialogs whose Pick offers only the given file types.
func (d FileDialogs) WithExtensions(extensions ...string) FileDialogs {
	d.Extensions = extensions
	return d
}

// CanPickFolder reports whether PickFolder is available.
func (FileDialogs) CanPickFolder() bool { return isDesktop() }

func isDesktop() bool { return !fyne.CurrentDevice().IsMobile() && !fyne.CurrentDevice().IsBrowser() }

// extensions returns the file types that Pick offers.
func (d FileDialogs) extensions() []string {
	if d.Extensions != nil {
		return d.Extensions
	}
	return append([]string{".pdf", ".zip"}, desk.ConvertibleExtensions...)
}

// FileFromURI returns the file that a URI refers to. Its size is -1 if unknown.
func FileFromURI(u fyne.URI) desk.File {
	return desk.File{Name: u.Name(), Size: fileSize(u), Open: func() (io.ReadCloser, error) { return storage.Reader(u) }}
}
