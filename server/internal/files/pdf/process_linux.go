package pdf

import (
	"bytes"
	"os"
	"os/exec"
	"strconv"
	"syscall"
)

// dieWithParent makes the kernel kill the worker when its parent exits.
func dieWithParent(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}

// raiseOOMScore makes the OOM killer choose this worker before the server. Failure is ignored.
func raiseOOMScore() {
	_ = os.WriteFile("/proc/self/oom_score_adj", []byte("500"), 0)
}

// residentBytes returns the resident memory of a process, or 0 if it is unknown.
func residentBytes(pid int) int64 {
	data, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/statm")
	if err != nil {
		return 0
	}

	fields := bytes.Fields(data)
	if len(fields) < 2 {
		return 0
	}

	pages, err := strconv.ParseInt(string(fields[1]), 10, 64)
	if err != nil {
		return 0
	}

	return pages * int64(os.Getpagesize())
}
