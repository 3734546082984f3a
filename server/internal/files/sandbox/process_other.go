//go:build !unix && !windows

package sandbox

import "os/exec"

// useProcessGroup does nothing on this platform: the program is started and killed directly.
func useProcessGroup(*exec.Cmd) error { return nil }

// RunAtLowPriority runs the command; this platform has no priorities.
func RunAtLowPriority(cmd *exec.Cmd) error { return cmd.Run() }
