package blob

import (
	"errors"
	"syscall"
)

// IsDiskFull reports whether err means that the disk is full or a quota is exceeded.
func IsDiskFull(err error) bool {
	const (
		handleDiskFull = syscall.Errno(39)
		diskFull       = syscall.Errno(112)
		quotaExceeded  = syscall.Errno(1295)
	)
	return errors.Is(err, handleDiskFull) || errors.Is(err, diskFull) || errors.Is(err, quotaExceeded)
}
