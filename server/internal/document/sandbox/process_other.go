//go:build !unix && !windows

package sandbox

import "os/exec"

// useProcessGroup does nothing on this platform: the program is started and killed directly.
func useProcessGroup(*exec.Cmd) error { return nil }

// LowerPriority does nothing on this platform.
func LowerPriority(*exec.Cmd) {}
