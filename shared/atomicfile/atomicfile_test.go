package atomicfile

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
)

func TestFailedWriteLeavesOnlyTheOldFile(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string, result error) error {
		return Write(filepath.Join(dir, name), ".part", func(f *os.File) error {
			_, err := f.WriteString(text)
			return errors.Join(err, result)
		})
	}

	err := errors.Join(write("a", "old", nil), write("a", "new", nil), os.Mkdir(filepath.Join(dir, "folder"), 0o700), SyncDir(dir))
	if err != nil {
		t.Fatal(err)
	}
	if err := write("a", "half", io.ErrShortWrite); !errors.Is(err, io.ErrShortWrite) || write("folder", "text", nil) == nil {
		t.Errorf("a failure was not reported: %v", err)
	}

	data, _ := os.ReadFile(filepath.Join(dir, "a"))
	if entries, _ := os.ReadDir(dir); string(data) != "new" || len(entries) != 2 {
		t.Errorf("content %q, entries %v", data, entries)
	}
}
