//go:build !js && !android && !ios && !mobile

package osfile

import (
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// HasDialogs reports whether Dialog.Show can work. Linux needs the program zenity.
func HasDialogs() bool {
	return os.Getenv(BuiltinDialogEnvVar) == "" && (replacedDesktop.Load() != nil || canShowDialogs())
}

// Show blocks until the user closes the dialog, and returns at least one path or an error, such as ErrCancelled.
func (d Dialog) Show() ([]string, error) {
	if desktop := replacedDesktop.Load(); desktop != nil {
		return (*desktop).Show(d)
	}

	paths, err := d.show()
	if err == nil && len(paths) == 0 {
		return nil, ErrCancelled
	}
	return paths, err
}

// printFileLifetime is how long another program has to read a file that it was asked to print or show.
const printFileLifetime = 10 * time.Minute

const printFolderPattern = "phonghop-print-*"

// printFolders holds the paths of the temporary folders that Print has created, as keys.
var printFolders sync.Map

// Print sends a PDF to the default printer. If that is not possible, it opens the PDF in the default viewer and returns
// false. It blocks for up to a few seconds. The PDF may be confidential: its temporary copy is readable only by the
// user, and is deleted after ten minutes or by RemovePrintFiles.
func Print(name string, pdf []byte) (printed bool, err error) {
	if desktop := replacedDesktop.Load(); desktop != nil {
		return (*desktop).Print(name, pdf)
	}

	folder, err := os.MkdirTemp("", printFolderPattern)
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

// ExpirePrintFiles schedules the deletion of the temporary files that a killed process has left. Call it at startup.
func ExpirePrintFiles() {
	folders, _ := fs.Glob(os.DirFS(os.TempDir()), printFolderPattern) // the pattern is valid
	for _, name := range folders {
		folder := filepath.Join(os.TempDir(), name)
		if info, err := os.Lstat(folder); err == nil {
			time.AfterFunc(printFileLifetime-time.Since(info.ModTime()), func() { removePrintFolder(folder) })
		}
	}
}
