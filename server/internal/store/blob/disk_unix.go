//go:build unix

package blob

import (
	"errors"
	"syscall"
)

// IsDiskFull reports whether err means that the disk is full or a quota is exceeded.
func IsDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}
