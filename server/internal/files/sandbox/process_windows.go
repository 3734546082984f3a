package sandbox

import (
	"os/exec"

	"golang.org/x/sys/windows"
)

// useProcessGroup does nothing on this platform: the program is started and killed directly.
func useProcessGroup(*exec.Cmd) error { return nil }

// RunAtLowPriority runs a command from Command with only the CPU time that other processes leave.
func RunAtLowPriority(cmd *exec.Cmd) error {
	if err := cmd.Start(); err != nil {
		return err
	}
	_ = cmd.Process.WithHandle(func(handle uintptr) { // fails only if the process has already exited
		_ = windows.SetPriorityClass(windows.Handle(handle), windows.IDLE_PRIORITY_CLASS)
	})
	return cmd.Wait()
}
