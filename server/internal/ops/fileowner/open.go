package fileowner

import (
	"errors"
	"os"
)

// OpenFile opens a file of a data folder like [os.OpenFile], and creates it with owner-only permissions. If this process
// runs as root, it fails if path is a symbolic link, because the service's user may have put it there. Links among the
// folders of path are still followed.
func OpenFile(path string, flag int) (*os.File, error) {
	return os.OpenFile(path, flag|noFollowFlag(), 0o600) //nolint:gosec // the caller chooses the file
}

// WriteFile is like [os.WriteFile], but opens the file with [OpenFile].
func WriteFile(path string, data []byte) error {
	f, err := OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	return errors.Join(err, f.Close())
}
