//go:build unix

package backup

import (
	"errors"
	"os"
	"syscall"
)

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
