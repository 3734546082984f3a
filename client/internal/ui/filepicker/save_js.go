package filepicker

import (
	"context"
	"errors"
	"io"
	"syscall/js"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
)

// DownloadURL makes the browser download a file straight to its disk.
func DownloadURL(name, url string) {
	a := js.Global().Get("document").Call("createElement", "a")
	a.Set("href", url)
	a.Set("download", name)
	a.Call("click")
}

// Save makes the browser download data, and calls done. The browser offers to open the file.
func (d FileDialogs) Save(name string, data []byte, done func(error)) {
	array := js.Global().Get("Uint8Array").New(len(data))
	js.CopyBytesToJS(array, data)
	url := js.Global().Get("URL").Call("createObjectURL", js.Global().Get("Blob").New([]any{array}))
	DownloadURL(name, url.String())
	js.Global().Get("URL").Call("revokeObjectURL", url)
	d.Messages.ShowSuccess(i18n.T("files.downloaded", name))
	done(nil)
}

// SaveStream fails. A browser downloads large files from their URL instead.
func (FileDialogs) SaveStream(_ string, _ func(io.WriteCloser, func(error)), done func(error)) {
	done(errors.ErrUnsupported)
}

// PickFolder chooses nothing, because a browser cannot select folders.
func (FileDialogs) PickFolder(onChosen func([]desk.File)) { onChosen(nil) }

// PickTargetFolder does nothing, because a browser cannot write to folders.
func (FileDialogs) PickTargetFolder(func(path string)) {}

// ShowSavedFolder does nothing, because a browser cannot write to folders.
func (FileDialogs) ShowSavedFolder(int, string) {}

// Print opens the browser's print dialog for a PDF. If the browser cannot render the PDF, it downloads it instead.
func (d FileDialogs) Print(name string, pdf []byte, done func(error)) {
	go func() {
		err := pdfrender.Print(context.Background(), d.PDFEngine, pdf)
		mainthread.Do(func() {
			if err != nil {
				d.Save(name, pdf, done)
				return
			}
			done(nil)
		})
	}()
}
