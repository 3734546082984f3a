//go:build unix

package sqlite

import (
	"errors"
	"syscall"
)

// isDiskFull reports whether err means that the disk is full or a quota is exceeded.
func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}
