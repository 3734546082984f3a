//go:build unix

package blob

import (
	"errors"
	"os"
	"syscall"
)

// isDiskFull reports whether err means that the disk is full or a quota is exceeded.
func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// syncDir makes the entries of a directory durable.
func syncDir(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	if err := f.Sync(); err != nil && !errors.Is(err, syscall.EINVAL) {
		_ = f.Close()
		return err
	}
	return f.Close()
}
