//go:build unix

package main

import (
	"os"
	"syscall"
)

// setSuspended suspends or resumes the process, to simulate a suspended machine.
func setSuspended(p *os.Process, suspend bool) error {
	if suspend {
		return p.Signal(syscall.SIGSTOP)
	}
	return p.Signal(syscall.SIGCONT)
}
