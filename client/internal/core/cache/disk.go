//go:build !js

package cache

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"phonghop/shared/atomicfile"
)

// DefaultMemoryBytes is the default limit on the total size of document pages in an in-memory store.
const DefaultMemoryBytes = 256 << 20

// Open opens the store below dir, creating directories if needed. maxBytes limits the total size of the cached pages; 0
// means DefaultDiskBytes. If dir is empty, the store is in memory. If dir is unusable, Open still returns a store, but
// writes to that store fail.
func Open(dir string, maxBytes int64) *Store {
	if dir == "" {
		if maxBytes == 0 {
			maxBytes = DefaultMemoryBytes
		}
		return NewMemory(maxBytes)
	}

	if maxBytes == 0 {
		maxBytes = DefaultDiskBytes
	}

	dir = filepath.Join(dir, storeName)
	return newStore(disk{dir, newKeyStore(dir)}, maxBytes, time.Now)
}

// RequestPersistence does nothing, because a disk is always persistent.
func (s *Store) RequestPersistence() {}

// disk is a backend that stores files in a directory.
type disk struct {
	dir  string
	keys *keyStore
}

// tempSuffix marks files that are still being written.
const tempSuffix = ".new"

func (d disk) path(name string) string { return filepath.Join(d.dir, filepath.FromSlash(name)) }

func (d disk) list() ([]fileInfo, error) {
	var out []fileInfo
	err := filepath.WalkDir(d.dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			if path == filepath.Join(d.dir, keysDir) {
				return filepath.SkipDir
			}
			return nil //nolint:nilerr // treat unreadable entries as missing
		}

		if strings.HasSuffix(path, tempSuffix) {
			return ignoreError(os.Remove(path))
		}

		info, err := e.Info()
		rel, relErr := filepath.Rel(d.dir, path)
		if err == nil && relErr == nil && info.Mode().IsRegular() {
			out = append(out, fileInfo{name: filepath.ToSlash(rel), size: info.Size(), lastUsed: info.ModTime()})
		}

		return nil
	})

	return out, err
}

func ignoreError(error) error { return nil }

func (d disk) read(name string) ([]byte, error) { return os.ReadFile(d.path(name)) }

func (d disk) write(name string, data []byte, durable bool) error {
	return d.writeAtomic(name, data, durable, os.Rename)
}

func (d disk) create(name string, data []byte) error {
	return d.writeAtomic(name, data, true, func(from, to string) error {
		err := os.Link(from, to) // unlike rename, link never replaces a file
		if err == nil || errors.Is(err, fs.ErrExist) {
			return errors.Join(err, os.Remove(from))
		}
		if _, exists := os.Lstat(to); exists == nil {
			return errors.Join(fs.ErrExist, os.Remove(from))
		}
		return os.Rename(from, to) // the file system has no hard links
	})
}

// writeAtomic writes a temporary file and calls moveFile to move it to its final path.
func (d disk) writeAtomic(name string, data []byte, durable bool, moveFile func(from, to string) error) (err error) {
	path := d.path(name)
	f, err := createTempIn(filepath.Dir(path))
	if errors.Is(err, fs.ErrNotExist) {
		f, err = createTempIn(filepath.Dir(path)) // the empty directory was removed concurrently
	}
	if err != nil {
		return fmt.Errorf("cannot write cache file: %w", err)
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("cannot write cache file: %w", err)
			_ = os.Remove(f.Name())
		}
	}()

	_, err = f.Write(data)
	if err == nil && durable {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err = moveFile(f.Name(), path); err != nil {
		return err
	}
	if durable {
		_ = atomicfile.SyncDir(filepath.Dir(path)) // not every system can
	}

	return nil
}

func createTempIn(dir string) (*os.File, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	return os.CreateTemp(dir, "*"+tempSuffix)
}

func (d disk) touch(name string, at time.Time) { _ = os.Chtimes(d.path(name), at, at) }

func (d disk) remove(name string) error {
	err := os.Remove(d.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	// Remove the document's directory if it is now empty.
	_ = os.Remove(filepath.Dir(d.path(name)))
	return err
}
