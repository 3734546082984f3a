package apptest

import (
	"os"
	"path/filepath"
	"sync"
	"testing"

	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/uitest"
)

// File is a file of the user's device.
type File struct {
	Name string
	Data []byte
}

// Desktop stands in for the dialogs and the printer of the operating system. The user saves every file under the proposed name, and
// cancels other dialogs unless Choose was called. Its methods skip the test in the build for tablets, which has other dialogs.
type Desktop struct {
	t *testing.T

	mu      sync.Mutex
	chosen  []string // the answer to the next dialog
	saved   []string
	printed []File
}

// Choose makes the user choose files, or their folder, in the next dialog. It returns their paths.
func (d *Desktop) Choose(files ...File) (paths []string) {
	d.t.Helper()
	uitest.RequireDesktop(d.t)

	folder := d.t.TempDir()
	for _, f := range files {
		path := filepath.Join(folder, f.Name)
		if err := os.WriteFile(path, f.Data, 0o600); err != nil {
			d.t.Fatal(err)
		}
		paths = append(paths, path)
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	d.chosen = paths
	return paths
}

// TakeSaved returns the files that were saved since the last call.
func (d *Desktop) TakeSaved() (files []File) {
	d.t.Helper()
	uitest.RequireDesktop(d.t)
	d.mu.Lock()
	defer d.mu.Unlock()

	for _, path := range d.saved {
		if data, err := os.ReadFile(filepath.Clean(path)); err == nil { // a failed download leaves no file
			files = append(files, File{filepath.Base(path), data})
		}
	}
	d.saved = nil

	return files
}

// TakePrinted returns the files that were printed since the last call.
func (d *Desktop) TakePrinted() []File {
	d.t.Helper()
	uitest.RequireDesktop(d.t)
	d.mu.Lock()
	defer d.mu.Unlock()

	files := d.printed
	d.printed = nil
	return files
}

// Show implements osfile.Desktop.
func (d *Desktop) Show(dialog osfile.Dialog) ([]string, error) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if dialog.Kind == osfile.Save {
		path := filepath.Join(d.t.TempDir(), dialog.Name)
		d.saved = append(d.saved, path)
		return []string{path}, nil
	}

	paths := d.chosen
	d.chosen = nil
	switch {
	case len(paths) == 0:
		return nil, osfile.ErrCancelled
	case dialog.Kind == osfile.Folder:
		return []string{filepath.Dir(paths[0])}, nil
	case dialog.Kind == osfile.OpenOne:
		return paths[:1], nil
	}

	return paths, nil
}

// Print implements osfile.Desktop.
func (d *Desktop) Print(name string, pdf []byte) (printed bool, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.printed = append(d.printed, File{name, pdf})
	return true, nil
}
