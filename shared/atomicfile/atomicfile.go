// Package atomicfile replaces files so that a reader, or a crash, never sees half of one.
package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
)

// Write creates or replaces the file at path with what fill writes, with owner-only permissions. After an error the file is
// unchanged. A crash can leave a temporary file whose name ends in suffix. To survive a power failure, fill must end with
// Sync, and the caller must then call SyncDir.
func Write(path, suffix string, fill func(*os.File) error) error {
	temp, err := WriteTemp(path, suffix, fill)
	if err != nil {
		return err
	}
	return Commit(temp, path)
}

// WriteTemp is the first half of Write. It returns the name of the temporary file, which is next to path.
func WriteTemp(path, suffix string, fill func(*os.File) error) (temp string, err error) {
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+".*"+suffix)
	if err != nil {
		return "", err
	}
	if err := errors.Join(fill(f), f.Close()); err != nil {
		return "", errors.Join(err, os.Remove(f.Name()))
	}
	return f.Name(), nil
}

// Commit is the second half of Write. It renames temp to path, or removes it if that fails.
func Commit(temp, path string) error {
	if err := os.Rename(temp, path); err != nil {
		return errors.Join(err, os.Remove(temp))
	}
	return nil
}

// SyncDir makes the creation, renaming and removal of a directory's entries durable. It does nothing on Windows, where NTFS
// journals them, and on file systems that cannot sync a directory, such as some network shares.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}

	d, err := os.Open(dir) //nolint:gosec // the caller chooses the directory
	if err != nil {
		return err
	}
	if err = d.Sync(); errors.Is(err, syscall.EINVAL) || errors.Is(err, errors.ErrUnsupported) {
		err = nil
	}

	return errors.Join(err, d.Close())
}
