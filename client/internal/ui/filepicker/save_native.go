//go:build !js

package filepicker

import (
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
)

// DownloadURL is nil, because only a browser downloads files by itself.
var DownloadURL func(name, url string)

// Save asks where to save data, saves it, and tells the user where it is. It calls done with the result, unless the
// user cancels.
func (d FileDialogs) Save(name string, data []byte, done func(error)) {
	d.SaveStream(name, func(w io.WriteCloser, written func(error)) {
		go func() {
			_, err := w.Write(data)
			err = errors.Join(err, w.Close())
			written(session.SaveError(err))
		}()
	}, done)
}

// SaveStream is like Save, for content that is not in memory. write must not block. It must close w and then call
// written, on any goroutine. On a desktop, an existing file is replaced only if writing succeeds.
func (d FileDialogs) SaveStream(name string, write func(w io.WriteCloser, written func(error)), done func(error)) {
	if !isDesktop() {
		d.saveOnMobile(name, write, done)
		return
	}

	request := osfile.Dialog{Kind: osfile.Save, Title: i18n.T("files.save_title"), Name: filepath.Base(name)}
	if extension := filepath.Ext(name); extension != "" {
		request.Extensions = []string{extension}
	}

	d.chooseOne(request, func(path string) {
		path = withExtension(path, filepath.Ext(name))
		partialPath := filepath.Join(filepath.Dir(path), rand.Text()+".part")
		partial, err := os.Create(filepath.Clean(partialPath))
		if err != nil {
			done(session.SaveError(err))
			return
		}

		write(partial, func(err error) {
			if err == nil {
				err = session.SaveError(os.Rename(partial.Name(), path))
			}
			_ = os.Remove(partial.Name()) // it is gone after a successful rename
			mainthread.Do(func() {
				if err == nil {
					folder := folderName(filepath.Dir(path))
					d.offerToOpen(i18n.T("files.saved_in", folder), i18n.T("files.open"), path)
				}
				done(err)
			})
		})
	})
}

// withExtension restores an extension that the user has deleted from the name, because no program would open the file.
// It does not if a file with the full name exists, because the user has not agreed to replace that one.
func withExtension(path, extension string) string {
	if _, err := os.Stat(path + extension); extensionFilter([]string{extension}).matchesName(path) || err == nil {
		return path
	}
	return path + extension
}

func (d FileDialogs) saveOnMobile(name string, write func(io.WriteCloser, func(error)), done func(error)) {
	save := dialog.NewFileSave(func(w fyne.URIWriteCloser, err error) {
		switch {
		case err != nil:
			done(session.SaveError(err))
		case w != nil: // otherwise cancelled
			write(w, func(err error) {
				mainthread.Do(func() {
					if err == nil {
						d.Messages.ShowSuccess(i18n.T("files.saved", w.URI().Name()))
					}
					done(err)
				})
			})
		}
	}, d.Window)

	save.SetFileName(name)
	save.Show()
}

// ShowSavedFolder tells the user that count files were saved in a folder, and offers to open it.
func (d FileDialogs) ShowSavedFolder(count int, path string) {
	d.offerToOpen(i18n.T("ink.taken_all", count, folderName(path)), i18n.T("files.open_folder"), path)
}

func (d FileDialogs) offerToOpen(message, actionLabel, path string) {
	d.Messages.ShowSuccessWithAction(message, actionLabel, func() {
		go func() {
			if osfile.Open(path) != nil {
				mainthread.Do(func() { d.Messages.ShowToast(i18n.T("files.open_failed")) })
			}
		}()
	})
}

// folderName returns a folder's name as the user knows it.
func folderName(path string) string { return displayPath(newDiskBrowser(nil).userFolders(), path, 1) }

// Print prints a PDF on the default printer, or else opens it in a viewer, and tells the user which. Where neither is
// possible, it saves the file instead. It calls done as Save does.
func (d FileDialogs) Print(name string, pdf []byte, done func(error)) {
	go func() {
		printed, err := osfile.Print(name, pdf)
		mainthread.Do(func() {
			switch {
			case err != nil:
				d.Messages.ShowToast(i18n.T("files.cannot_print"))
				d.Save(name, pdf, done)
				return
			case printed:
				d.Messages.ShowSuccess(i18n.T("files.printed"))
			default:
				d.Messages.ShowToast(i18n.T("files.print_in_viewer"))
			}

			done(nil)
		})
	}()
}
