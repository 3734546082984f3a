//go:build unix

package main

import (
	"os"
	"syscall"
)

// pause suspends (on) or resumes the process, to simulate a suspended machine.
func pause(p *os.Process, on bool) error {
	if on {
		return p.Signal(syscall.SIGSTOP)
	}
	return p.Signal(syscall.SIGCONT)
}
