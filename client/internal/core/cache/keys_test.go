//go:build !js

package cache

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const secretText = "tối mật"

// readTree reads all files under dir, keyed by relative path.
func readTree(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	out := map[string][]byte{}

	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		name, err := filepath.Rel(dir, path)
		if err == nil {
			out[name], err = os.ReadFile(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return out
}

// restoreFiles writes files back, as if from a disk image.
func restoreFiles(t *testing.T, dir string, files map[string][]byte, except string) {
	t.Helper()
	for name, data := range files {
		path := filepath.Join(dir, name)
		if except != "" && strings.HasPrefix(name, except) {
			continue
		}
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, data, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
}

func assertReadable(t *testing.T, a *Area, wantRecord, wantPage bool) {
	t.Helper()
	if got, ok := a.LoadRecord("r"); ok != wantRecord || (ok && string(got) != secretText) {
		t.Errorf("the record: %q %v, want it: %v", got, ok, wantRecord)
	}
	if got, ok := a.GetDocumentPart("doc", "p1"); ok != wantPage || (ok && string(got) != secretText) {
		t.Errorf("the page: %q %v, want it: %v", got, ok, wantPage)
	}
}

// Wipe destroys the key, so files that someone recovers from the disk cannot be decrypted.
func TestFilesAreUnreadableWithoutKey(t *testing.T) {
	dir := t.TempDir()
	s := Open(dir, 1<<20)

	a, other := s.Area("x"), s.Area("y")
	for _, a := range []*Area{a, other} {
		if err := errors.Join(a.SaveRecord("r", []byte(secretText)), a.PutDocumentPart("doc", "p1", []byte(secretText))); err != nil {
			t.Fatal(err)
		}
	}

	files := readTree(t, filepath.Join(dir, storeName))
	if len(files) != 6 {
		t.Errorf("%d files", len(files))
	}

	for name, data := range files {
		if bytes.Contains(data, []byte(secretText)) {
			t.Errorf("%s is not encrypted", name)
		}
	}

	copied := t.TempDir()
	restoreFiles(t, filepath.Join(copied, storeName), files, "")
	assertReadable(t, Open(copied, 1<<20).Area("x"), true, true)
	copied = t.TempDir()
	restoreFiles(t, filepath.Join(copied, storeName), files, keysDir)
	assertReadable(t, Open(copied, 1<<20).Area("x"), false, false)

	if err := a.DeleteAllExcept(); err != nil {
		t.Fatal(err)
	}

	restoreFiles(t, filepath.Join(dir, storeName), files, keysDir) // simulate recovering deleted files
	s = Open(dir, 1<<20)
	assertReadable(t, s.Area("x"), false, false)
	assertReadable(t, s.Area("y"), true, true)
}

// Wipe re-encrypts the records that it keeps with a new key. Other Store instances on the same directory must not be
// able to use the old key afterwards.
func TestWipeRotatesKeyOfSurvivingRecords(t *testing.T) {
	dir := t.TempDir()
	a := Open(dir, 1<<20).Area("x")
	window := Open(dir, 1<<20).Area("x")
	for _, a := range []*Area{a, window} {
		if err := errors.Join(a.SaveRecord("r", []byte(secretText)), a.PutDocumentPart("doc", "p1", []byte(secretText))); err != nil {
			t.Fatal(err)
		}
	}

	files := readTree(t, filepath.Join(dir, storeName))
	if err := a.DeleteAllExcept("r", "never there"); err != nil {
		t.Fatal(err)
	}

	assertReadable(t, a, true, false)
	if err := window.SaveRecord("late", []byte("wish")); err != nil {
		t.Fatal(err)
	}

	a = Open(dir, 1<<20).Area("x")
	assertReadable(t, a, true, false)
	if got, ok := a.LoadRecord("late"); !ok || string(got) != "wish" {
		t.Errorf("data that another instance saved after the wipe: %q %v", got, ok)
	}

	restoreFiles(t, filepath.Join(dir, storeName), files, keysDir)
	assertReadable(t, Open(dir, 1<<20).Area("x"), false, false)
}

func TestTemporaryKeyErrorKeepsFiles(t *testing.T) {
	dir := t.TempDir()
	a := Open(dir, 1<<20).Area("x")
	if err := errors.Join(a.SaveRecord("r", []byte(secretText)), a.PutDocumentPart("doc", "p1", []byte(secretText))); err != nil {
		t.Fatal(err)
	}

	place := filepath.Join(dir, storeName, keysDir, a.dir)
	found, err := os.ReadDir(place)
	if err != nil || len(found) != 1 {
		t.Fatal(found, err)
	}

	file := filepath.Join(place, found[0].Name())
	aside := filepath.Join(t.TempDir(), "key")
	if err := errors.Join(os.Rename(file, aside), os.Mkdir(file, 0o700)); err != nil {
		// the read fails with an error other than fs.ErrNotExist
		t.Fatal(err)
	}

	b := Open(dir, 1<<20).Area("x")
	assertReadable(t, b, false, false)
	if err := b.SaveRecord("more", nil); err == nil {
		t.Error("saved without a key")
	}
	if err := errors.Join(os.Remove(file), os.Rename(aside, file)); err != nil {
		t.Fatal(err)
	}

	assertReadable(t, b, true, true)
}

// Builds before 0.1.0 kept their store directly in the directory. Its commands and tokens must not reach a server.
func TestPreReleaseStoreIsIgnoredAndUnchanged(t *testing.T) {
	dir := t.TempDir()
	earlier := newStore(disk{dir, newKeyStore(dir)}, 1<<20, time.Now).Area("x")

	err := errors.Join(earlier.SaveRecord("r", []byte(secretText)), earlier.PutDocumentPart("doc", "p1", []byte(secretText)))
	if err != nil {
		t.Fatal(err)
	}

	area := Open(dir, 1).Area("x")
	assertReadable(t, area, false, false)
	if err := errors.Join(area.SaveRecord("r", []byte("new")), area.DeleteAllExcept()); err != nil {
		t.Fatal(err)
	}

	assertReadable(t, newStore(disk{dir, newKeyStore(dir)}, 1<<20, time.Now).Area("x"), true, true)
}

func TestUnencryptedFileOnDiskIsRejected(t *testing.T) {
	dir := t.TempDir()
	s := newStore(disk{dir, newKeyStore(dir)}, 1<<20, time.Now)
	area := s.Area("x")

	err := errors.Join(area.SaveRecord("r", nil), s.backend.write(area.recordPath("r"), addChecksum([]byte("r\nforged")), true))
	if err != nil {
		t.Fatal(err)
	}
	if data, ok := area.LoadRecord("r"); ok {
		t.Errorf("LoadRecord returned %q", data)
	}
}

// BenchmarkEncryption compares the cost of plain and encrypted pages.
func BenchmarkEncryption(b *testing.B) {
	page := make([]byte, 300<<10)
	for _, sealed := range []bool{false, true} {
		d := disk{b.TempDir(), nil}
		var m storageBackend = struct{ storageBackend }{d} // hides the sealer methods
		if sealed {
			d.keys = newKeyStore(d.dir)
			m = d
		}

		a := newStore(m, 1<<30, time.Now).Area("x")
		b.Run(fmt.Sprint("put/sealed=", sealed), func(b *testing.B) {
			b.SetBytes(int64(len(page)))
			for b.Loop() {
				if err := a.PutDocumentPart("doc", "p1", page); err != nil {
					b.Fatal(err)
				}
			}
		})

		b.Run(fmt.Sprint("get/sealed=", sealed), func(b *testing.B) {
			b.SetBytes(int64(len(page)))
			for b.Loop() {
				if _, ok := a.GetDocumentPart("doc", "p1"); !ok {
					b.Fatal("not there")
				}
			}
		})
	}
}
