//go:build !linux

package postgres

import "syscall"

// setTCPUserTimeout does nothing: TCP_USER_TIMEOUT is specific to Linux.
func setTCPUserTimeout(string, string, syscall.RawConn) error { return nil }
