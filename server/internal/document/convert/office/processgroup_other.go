//go:build !unix

package office

import "os/exec"

// useProcessGroup does nothing on this platform: the program is started and killed directly.
func useProcessGroup(*exec.Cmd) error { return nil }
