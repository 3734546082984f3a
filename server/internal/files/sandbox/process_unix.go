//go:build unix

package sandbox

import (
	"os/exec"
	"syscall"
)

// watchdogScript runs a command and a background shell. The shell kills the process group when the pipe from the server
// closes. bubblewrap's --die-with-parent is not enough: it has no effect if the server dies before bubblewrap starts,
// and without a PID namespace it kills only LibreOffice's launcher.
const watchdogScript = `exec 3<&0; { read _ <&3; kill -9 0; } >/dev/null 2>&1 & exec "$@" </dev/null 3<&-`

// useProcessGroup makes all processes of cmd exit when cmd is killed or the server exits. Killing only LibreOffice's
// launcher would leave the main process running.
func useProcessGroup(cmd *exec.Cmd) error {
	cmd.Path = "/bin/sh"
	cmd.Args = append([]string{"/bin/sh", "-c", watchdogScript, "sh"}, cmd.Args...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	_, err := cmd.StdinPipe() // never written; stays open until the command exits
	return err
}

// RunAtLowPriority runs a command from Command with only the CPU time that other processes leave.
func RunAtLowPriority(cmd *exec.Cmd) error {
	if path, err := exec.LookPath("nice"); err == nil {
		cmd.Path = path
		cmd.Args = append([]string{path, "-n", "19"}, cmd.Args...)
	}
	return cmd.Run()
}
