package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// These helpers read Linux's /proc. A process or thread that has exited counts as zero.

func readProc(path string) string {
	text, _ := os.ReadFile(path) //nolint:gosec // a path under /proc
	return string(text)
}

func threadDirs(pid int) []string {
	dirs, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid)) // the pattern is valid
	return dirs
}

// threadTimes returns how long the threads of a process have run, and how long they have waited for a core. It counts
// only threads whose name starts with namePrefix.
func threadTimes(pid int, namePrefix string) (running, waiting time.Duration) {
	for _, dir := range threadDirs(pid) {
		var ran, waited time.Duration
		if namePrefix == "" || strings.HasPrefix(readProc(dir+"/comm"), namePrefix) {
			_, _ = fmt.Sscan(readProc(dir+"/schedstat"), &ran, &waited)
		}
		running, waiting = running+ran, waiting+waited
	}
	return running, waiting
}

// threadDemand returns the sum of threadTimes. Unlike CPU time, it grows as fast on a loaded machine as on an idle one.
func threadDemand(pid int, namePrefix string) time.Duration {
	running, waiting := threadTimes(pid, namePrefix)
	return running + waiting
}

// processTree returns a process and its descendants.
func processTree(pid int) []int {
	all := []int{pid}
	for _, dir := range threadDirs(pid) {
		for field := range strings.FieldsSeq(readProc(dir + "/children")) {
			child, _ := strconv.Atoi(field)
			all = append(all, processTree(child)...)
		}
	}
	return all
}

// waitUntilSteady waits for a period in which a counter changes by less than limit.
func waitUntilSteady[T ~int64](t testing.TB, period time.Duration, limit T, counter func() T) {
	t.Helper()
	const timeout = 30 * time.Minute // recognising the text of the scans takes minutes
	deadline := time.Now().Add(timeout)
	before := counter()
	for time.Now().Before(deadline) {
		time.Sleep(period)
		after := counter()
		if max(after-before, before-after) < limit {
			return
		}
		before = after
	}

	t.Fatalf("still busy after %v", timeout)
}

var residentPattern = regexp.MustCompile(`VmRSS:\s*(\d+) kB`)

// residentMB returns the resident memory of a process.
func residentMB(t testing.TB, pid int) float64 {
	t.Helper()
	match := residentPattern.FindStringSubmatch(readProc(fmt.Sprintf("/proc/%d/status", pid)))
	if match == nil {
		t.Fatalf("process %d has exited", pid)
	}
	kB, err := strconv.ParseFloat(match[1], 64)
	check(t, err)
	return kB * 1024 / 1e6
}
