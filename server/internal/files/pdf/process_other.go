//go:build !linux

package pdf

import "os/exec"

// dieWithParent is a no-op on this platform. A worker exits when its input is closed.
func dieWithParent(*exec.Cmd) {}

// raiseOOMScore is a no-op on this platform.
func raiseOOMScore() {}

// residentBytes returns 0 on this platform. The limit on pdfium's own memory still applies.
func residentBytes(int) int64 { return 0 }
