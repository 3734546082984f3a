//go:build !js

package filepicker

import (
	"errors"
	"os"
	"path/filepath"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/driver"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
)

// The state that all dialogs of the program share. It is used only on the main goroutine.
var (
	lastFolder         string // where the next dialog starts; "" for the default
	systemDialogIsOpen bool
)

// Pick selects one file or, on a desktop, several if multiple is true. onChosen gets no files if the user cancels.
func (d FileDialogs) Pick(multiple bool, onChosen func([]desk.File)) {
	if !isDesktop() {
		d.pickOnMobile(onChosen)
		return
	}

	request := osfile.Dialog{Kind: osfile.OpenMany, Title: i18n.T("files.choose"), Extensions: d.extensions()}
	if !multiple {
		request.Kind = osfile.OpenOne
		request.Title = i18n.T("files.choose_file")
	}

	d.choose(request, func(paths []string) {
		var files []desk.File
		for _, path := range paths {
			files = append(files, FileFromURI(storage.NewFileURI(path)))
		}
		onChosen(files)
	})
}

// pickOnMobile uses Fyne's dialog, which on Android and iOS is the system's.
func (d FileDialogs) pickOnMobile(onChosen func([]desk.File)) {
	open := dialog.NewFileOpen(func(r fyne.URIReadCloser, err error) {
		if err != nil || r == nil {
			onChosen(nil)
			return
		}
		uri := r.URI()
		_ = r.Close() // the file is reopened for each upload attempt
		onChosen([]desk.File{FileFromURI(uri)})
	}, d.Window)

	open.SetFilter(extensionFilter(d.extensions()))
	open.Show()
}

// PickFolder is like Pick, but selects all supported files of a folder.
func (d FileDialogs) PickFolder(onChosen func([]desk.File)) {
	d.choose(osfile.Dialog{Kind: osfile.Folder, Title: i18n.T("files.choose_folder")}, func(paths []string) {
		if len(paths) == 0 {
			onChosen(nil)
			return
		}

		browser := newDiskBrowser(d.extensions())
		go func() { // the folder may be on a slow drive
			listing, _ := browser.List(paths[0]) // an unreadable folder has no files
			var files []desk.File
			for _, f := range listing.Files {
				files = append(files, f.File)
			}
			mainthread.Do(func() { onChosen(files) })
		}()
	})
}

// PickKeyFile selects a PKCS #12 file on a desktop, and calls onChosen with its path unless the user cancels.
func (d FileDialogs) PickKeyFile(onChosen func(path string)) {
	d.chooseOne(osfile.Dialog{Kind: osfile.OpenOne, Title: i18n.T("files.choose_file"), Extensions: []string{".p12", ".pfx"}}, onChosen)
}

// PickTargetFolder selects a folder on a desktop, and calls onChosen with its path unless the user cancels.
func (d FileDialogs) PickTargetFolder(onChosen func(path string)) {
	d.chooseOne(osfile.Dialog{Kind: osfile.Folder, Title: i18n.T("files.choose_folder")}, onChosen)
}

func (d FileDialogs) chooseOne(request osfile.Dialog, onChosen func(path string)) {
	d.choose(request, func(paths []string) {
		if len(paths) > 0 {
			onChosen(paths[0])
		}
	})
}

// choose shows a desktop dialog and calls onChosen with the chosen paths, or with none if the user cancels.
func (d FileDialogs) choose(request osfile.Dialog, onChosen func(paths []string)) {
	request.Folder = startFolder()
	request.FilterName = i18n.T("files.suitable")
	remember := func(paths []string) {
		if len(paths) > 0 {
			lastFolder = filepath.Dir(paths[0])
		}
		onChosen(paths)
	}

	showBuiltin := layer.KeepLevel(func() { d.showBuiltinDialog(request, remember) })
	switch {
	case !osfile.HasDialogs():
		showBuiltin()
	case systemDialogIsOpen: // not every system blocks the window behind its dialog
		onChosen(nil)
	default:
		systemDialogIsOpen = true
		request.Parent = windowHandle(d.Window)
		go func() {
			paths, err := request.Show()
			mainthread.Do(func() {
				systemDialogIsOpen = false
				if err != nil && !errors.Is(err, osfile.ErrCancelled) {
					showBuiltin()
					return
				}
				remember(paths)
			})
		}()
	}
}

func startFolder() string {
	if lastFolder != "" {
		return lastFolder
	}
	if roots := newDiskBrowser(nil).userFolders(); len(roots) > 0 {
		return roots[0].Path
	}
	return ""
}

// windowHandle returns the value for osfile.Dialog.Parent.
func windowHandle(w fyne.Window) (handle uintptr) {
	if native, ok := w.(driver.NativeWindow); ok {
		native.RunNative(func(context any) {
			switch c := context.(type) {
			case driver.WindowsWindowContext:
				handle = c.HWND
			case driver.X11WindowContext:
				handle = c.WindowHandle
			}
		})
	}

	return handle
}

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
