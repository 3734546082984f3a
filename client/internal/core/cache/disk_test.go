//go:build !js

package cache

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// forEachPersistentBackend runs a test on every backend that survives a restart.
func forEachPersistentBackend(t *testing.T, test func(t *testing.T, newOpener func() storeOpener)) {
	t.Helper()
	t.Run("disk", func(t *testing.T) {
		test(t, func() storeOpener {
			dir, err := os.MkdirTemp(t.TempDir(), "cache")
			if err != nil {
				t.Fatal(err)
			}
			return func(limit int64) *Store { return Open(dir, limit) }
		})
	})
}

func TestTempFilesAreCleanedUp(t *testing.T) {
	dir := t.TempDir()
	leftover := filepath.Join(dir, storeName, "half"+tempSuffix)
	if err := errors.Join(os.Mkdir(filepath.Dir(leftover), 0o700), os.WriteFile(leftover, []byte("half"), 0o600)); err != nil {
		t.Fatal(err)
	}

	Open(dir, 1<<20)
	if _, err := os.Stat(leftover); !errors.Is(err, fs.ErrNotExist) {
		t.Error("an incomplete file was not deleted")
	}
}

func TestCorruptFilesAreDeleted(t *testing.T) {
	for name, spoil := range map[string]func([]byte) []byte{
		"bit": func(b []byte) []byte {
			b[len(b)-1] ^= 1
			return b
		},
		"short": func(b []byte) []byte { return b[:len(b)/2] },
		"empty": func([]byte) []byte { return nil },
		"other": func([]byte) []byte { return bytes.Repeat([]byte("x"), 100) },
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			a := Open(dir, 1<<20).Area("x")
			if err := errors.Join(a.SaveRecord("r", []byte("record")), a.PutDocumentPart("doc", "p1", []byte("page"))); err != nil {
				t.Fatal(err)
			}

			err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
				if err != nil || e.IsDir() {
					return err
				}
				data, err := os.ReadFile(path)
				if err != nil {
					return err
				}
				return os.WriteFile(path, spoil(data), 0o600)
			})
			if err != nil {
				t.Fatal(err)
			}

			if _, ok := a.LoadRecord("r"); ok {
				t.Error("a corrupt record was returned")
			}
			if _, ok := a.GetDocumentPart("doc", "p1"); ok || a.HasDocumentPart("doc", "p1") {
				t.Error("a corrupt page was returned")
			}
			if err := a.PutDocumentPart("doc", "p1", []byte("again")); err != nil {
				t.Fatal(err)
			}
			if got, ok := a.GetDocumentPart("doc", "p1"); !ok || string(got) != "again" {
				t.Errorf("fetched again: %q %v", got, ok)
			}
		})
	}
}

func TestRenamedRecordIsRejected(t *testing.T) {
	dir := t.TempDir()
	s := Open(dir, 1<<20)

	a := s.Area("x")
	if err := errors.Join(a.SaveRecord("one", []byte("1")), a.SaveRecord("two", []byte("2"))); err != nil {
		t.Fatal(err)
	}

	data, err := os.ReadFile(filepath.Join(dir, storeName, filepath.FromSlash(a.recordPath("one"))))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, storeName, filepath.FromSlash(a.recordPath("two"))), data, 0o600); err != nil {
		t.Fatal(err)
	}
	if got, ok := a.LoadRecord("two"); ok {
		t.Errorf("got %q", got)
	}
}

func TestNothingRemainsInTheDirectoryAfterAWipe(t *testing.T) {
	dir := t.TempDir()
	a := Open(dir, 1<<20).Area("x")
	if err := errors.Join(a.SaveRecord("r", []byte("tối mật")), a.PutDocumentPart("doc", "p1", []byte("tối mật"))); err != nil {
		t.Fatal(err)
	}
	if err := Open(dir, 1<<20).Area("x").DeleteAllExcept(); err != nil {
		t.Fatal(err)
	}

	_ = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			t.Errorf("left behind: %s", path)
		}
		return nil
	})
}

func TestUnusableDirectoryFailsOnlyWrites(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}

	a := Open(filepath.Join(file, "below"), 0).Area("x")
	if err := a.SaveRecord("r", nil); err == nil {
		t.Error("kept nowhere")
	}
	if _, ok := a.LoadRecord("r"); ok {
		t.Error("there")
	}
}

func FuzzUnseal(f *testing.F) {
	f.Add([]byte("PHC1"))
	f.Add(addChecksum([]byte("page")))
	f.Fuzz(func(t *testing.T, raw []byte) {
		if data, ok := verifyChecksum(raw); ok && !bytes.Equal(addChecksum(data), raw) {
			t.Errorf("%x was accepted as a valid file", raw)
		}
	})
}
