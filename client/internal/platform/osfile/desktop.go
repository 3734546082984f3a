//go:build !js && !android && !ios && !mobile

package osfile

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"github.com/ncruces/zenity"
)

// HasDialogs reports whether Dialog.Show can work. Linux needs one of the programs zenity, qarma and matedialog.
func HasDialogs() bool { return os.Getenv(BuiltinDialogEnvVar) == "" && zenity.IsAvailable() }

// Show blocks until the user closes the dialog, and returns at least one path or an error, such as ErrCancelled.
func (d Dialog) Show() (paths []string, err error) {
	var path string
	switch options := d.options(); d.Kind {
	case OpenMany:
		paths, err = zenity.SelectFileMultiple(options...)
	case Save:
		path, err = zenity.SelectFileSave(append(options, zenity.ConfirmOverwrite())...)
	case Folder:
		path, err = zenity.SelectFile(append(options, zenity.Directory())...)
	default:
		path, err = zenity.SelectFile(options...)
	}
	if path != "" {
		paths = []string{path}
	}
	if errors.Is(err, zenity.ErrCanceled) || err == nil && len(paths) == 0 {
		return nil, ErrCancelled
	}
	return paths, err
}

func (d Dialog) options() []zenity.Option {
	start := d.Name
	if d.Folder != "" { // without a name, the trailing separator marks a folder
		start = filepath.Clean(d.Folder) + string(filepath.Separator) + d.Name
	}
	options := []zenity.Option{zenity.Title(d.Title), zenity.Filename(start)}
	if len(d.Extensions) > 0 {
		filter := zenity.FileFilter{Name: d.FilterName, CaseFold: true}
		for _, extension := range d.Extensions {
			filter.Patterns = append(filter.Patterns, "*"+extension)
		}
		options = append(options, filter)
	}
	switch {
	case d.Parent == 0:
	case runtime.GOOS == "windows":
		options = append(options, zenity.Attach(d.Parent))
	default:
		options = append(options, zenity.Attach(int(d.Parent)), zenity.Modal()) //nolint:gosec // X11 window IDs have 29 bits
	}
	return options
}

// printFileLifetime is how long another program has to read a file that it was asked to print or show.
const printFileLifetime = 10 * time.Minute

// printFolders holds the paths of the temporary folders that Print has created, as keys.
var printFolders sync.Map

// Print sends a PDF to the default printer. If that is not possible, it opens the PDF in the default viewer and returns
// false. It blocks for up to a few seconds. The PDF may be confidential: its temporary copy is readable only by the
// user, and is deleted after ten minutes or by RemovePrintFiles.
func Print(name string, pdf []byte) (printed bool, err error) {
	folder, err := os.MkdirTemp("", "phonghop-print-")
	if err != nil {
		return false, err
	}
	printFolders.Store(folder, true)
	time.AfterFunc(printFileLifetime, func() { removePrintFolder(folder) })
	path := filepath.Join(folder, filepath.Base(name))
	if err := os.WriteFile(path, pdf, 0o600); err != nil {
		return false, err
	}
	if printFile(path) == nil {
		return true, nil
	}
	return false, Open(path)
}

// removePrintFolder deletes a folder. Windows refuses while a viewer has the file open; RemovePrintFiles then retries.
func removePrintFolder(folder string) {
	if os.RemoveAll(folder) == nil {
		printFolders.Delete(folder)
	}
}

// RemovePrintFiles deletes the temporary files of Print. Call it before the program exits.
func RemovePrintFiles() {
	printFolders.Range(func(key, _ any) bool {
		if folder, ok := key.(string); ok {
			removePrintFolder(folder)
		}
		return true
	})
}
