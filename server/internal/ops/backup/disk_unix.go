//go:build unix

package backup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// chownToDataDirOwner gives all files below root to the user who owns the data folder. The service runs as that user,
// but administrators run commands as the superuser. Without this step, the service could not read the files that those
// commands create.
func chownToDataDirOwner(dataDir, root string) error {
	info, err := os.Stat(dataDir)
	if err != nil {
		return err
	}
	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || os.Geteuid() != 0 || owner.Uid == 0 {
		return nil
	}
	return filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = os.Lchown(path, int(owner.Uid), int(owner.Gid))
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil // a temporary file of the running server
		}
		return err
	})
}

// deviceOf returns the device number of the file system that holds path.
func deviceOf(path string) (uint64, bool) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, false
	}
	s, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return 0, false
	}
	return uint64(s.Dev), true //nolint:gosec,unconvert // only compared; its type depends on the system
}

func isReadOnlyFS(err error) bool { return errors.Is(err, syscall.EROFS) }
