//go:build !linux

package postgres

import "syscall"

// setUserTimeout does nothing: TCP_USER_TIMEOUT is specific to Linux.
func setUserTimeout(string, string, syscall.RawConn) error { return nil }
