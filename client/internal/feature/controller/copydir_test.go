package controller

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"testing/fstest"
)

// copyDir copies a cache directory, as a killed process would leave it. The device may still be writing, so the files count as
// the state of one moment only if two readings agree.
func copyDir(t *testing.T, source string) string {
	t.Helper()
	to := filepath.Join(t.TempDir(), "device")

	var before, files fstest.MapFS
	for files == nil || !reflect.DeepEqual(before, files) {
		before = files
		files = readFiles(t, os.DirFS(source))
	}

	if err := os.CopyFS(to, files); err != nil {
		t.Fatal(err)
	}

	return to
}

// readFiles returns the content of a directory, or nil if a file disappears while it is read.
func readFiles(t *testing.T, dir fs.FS) fstest.MapFS {
	t.Helper()
	files := fstest.MapFS{}

	err := fs.WalkDir(dir, ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		files[name] = (&fstest.MapFile{Mode: e.Type()})
		if !e.IsDir() {
			files[name].Data, err = fs.ReadFile(dir, name)
		}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) && len(files) > 0 {
		return nil
	} else if err != nil {
		t.Fatal(err)
	}

	return files
}
