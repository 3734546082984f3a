package sandbox

import (
	"os/exec"

	"golang.org/x/sys/windows"
)

// useProcessGroup does nothing on this platform: the program is started and killed directly.
func useProcessGroup(*exec.Cmd) error { return nil }

// LowerPriority makes a command from Command use only the CPU time that other processes leave.
func LowerPriority(cmd *exec.Cmd) {
	cmd.SysProcAttr = &windows.SysProcAttr{CreationFlags: windows.IDLE_PRIORITY_CLASS}
}
