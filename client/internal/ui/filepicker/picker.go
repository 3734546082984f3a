package filepicker

import (
	"path/filepath"
	"slices"
	"strings"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

// Picker chooses files for one screen. Use it only on the main goroutine.
type Picker struct {
	Dialogs FileDialogs
	// LastFolder is the folder in which the built-in chooser opens next, or "" for the default.
	LastFolder string
	host       *pane.Host
}

// New creates a picker that opens its pages on host.
func New(host *pane.Host, files FileDialogs) *Picker { return &Picker{Dialogs: files, host: host} }

// SupportsFileDrop reports whether files can be dropped on the window.
func SupportsFileDrop() bool {
	return isDesktop()
}

// PickFiles lets the user choose files, and calls onChosen with the selection, which may be empty. If the user leaves
// the page first, onChosen is not called.
func (fp *Picker) PickFiles(multiple bool, onChosen func([]desk.File)) {
	if b := fp.Dialogs.Browser(); b != nil {
		fp.openFileBrowser(&fileBrowserPage{browser: b, multiSelect: multiple, onChosen: fp.closeBrowserThen(onChosen)})
		return
	}
	fp.Dialogs.Pick(multiple, onChosen)
}

// PickFolder is like PickFiles, but selects all files of a folder.
func (fp *Picker) PickFolder(onChosen func([]desk.File)) {
	if b := fp.Dialogs.Browser(); b != nil {
		fp.openFileBrowser(&fileBrowserPage{
			browser:               b,
			multiSelect:           true,
			selectAllOnFolderOpen: true,
			onChosen:              fp.closeBrowserThen(onChosen),
		})
		return
	}

	fp.Dialogs.PickFolder(onChosen)
}

func (fp *Picker) closeBrowserThen(onChosen func([]desk.File)) func([]FileEntry) {
	return func(entries []FileEntry) {
		var files []desk.File
		for _, e := range entries {
			files = append(files, e.File)
		}
		fp.host.Back()
		onChosen(files)
	}
}

// MaxFiles is the maximum number of files accepted at once. The file choosers return all selected files and do not
// apply this limit. The caller applies it, and can therefore tell the user how many files were left out.
const MaxFiles = 1000

// IsSupportedFileType reports whether name is a PDF, a file that the server can convert to PDF, or a ZIP archive.
func IsSupportedFileType(name string) bool {
	return desk.IsZip(name) || strings.EqualFold(filepath.Ext(name), ".pdf") || desk.IsConvertible(name)
}

// UnpackArchives replaces each ZIP archive in files with the files inside it. It then calls done with the resulting
// files and the names of the rejected files, unless the screen has been closed. If an archive cannot be opened,
// errorText gives its name and the reason.
func (fp *Picker) UnpackArchives(files []desk.File, rejected []string, done func(files []desk.File, rejected []string, errorText string)) {
	if !slices.ContainsFunc(files, func(f desk.File) bool { return desk.IsZip(f.Name) }) {
		done(files, rejected, "")
		return
	}

	go func() {
		var out []desk.File
		problem := ""
		for _, f := range files {
			if !desk.IsZip(f.Name) {
				out = append(out, f)
				continue
			}

			inside, err := desk.ListZip(f)
			if err != nil {
				problem = f.Name + ": " + i18n.ErrorMessage(err)
			}

			for _, one := range inside {
				if IsSupportedFileType(one.Name) && !desk.IsZip(one.Name) {
					out = append(out, one)
				} else {
					rejected = append(rejected, one.Name)
				}
			}
		}

		fp.host.Lifecycle.RunOnMainThread(func() { done(out, rejected, problem) })
	}()
}
