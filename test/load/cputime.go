package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"phonghop/test/harness"
)

// cpuSeconds returns the total CPU time of the processes and their children, in seconds. It returns 0 on systems that
// have no /proc.
func cpuSeconds(all ...*harness.Process) (seconds float64) {
	ids := map[string]bool{}
	for _, p := range all {
		if p != nil {
			ids[strconv.Itoa(p.PID())] = true
		}
	}

	files, _ := filepath.Glob("/proc/[0-9]*/stat") // the pattern is valid
	for _, name := range files {
		text, err := os.ReadFile(name) //nolint:gosec // a path under /proc
		if err != nil {
			continue // the process has exited
		}
		id, parent, hundredths := parseProcStat(string(text))
		if ids[id] || ids[parent] {
			seconds += hundredths / 100
		}
	}

	return seconds
}

// parseProcStat parses /proc/PID/stat. It returns the PID, the parent's PID, and the CPU time of the process and its
// exited children in hundredths of a second.
func parseProcStat(text string) (pid, parentPID string, centiseconds float64) {
	pid, _, _ = strings.Cut(text, " ")
	fields := strings.Fields(text[strings.LastIndexByte(text, ')')+1:]) // the name may contain spaces
	if len(fields) < 15 {
		return pid, "", 0
	}

	for _, f := range fields[11:15] {
		n, err := strconv.ParseFloat(f, 64)
		if err != nil {
			return pid, "", 0
		}
		centiseconds += n
	}

	return pid, fields[1], centiseconds
}
