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

// processTreeDemand returns the threadDemand of a process and its descendants.
func processTreeDemand(pid int) time.Duration {
	sum := threadDemand(pid, "")
	for _, dir := range threadDirs(pid) {
		for field := range strings.FieldsSeq(readProc(dir + "/children")) {
			child, _ := strconv.Atoi(field)
			sum += processTreeDemand(child)
		}
	}
	return sum
}

// waitUntilCPUIsIdle waits for a period in which used changes by less than a share of the period. It reports whether
// that happened within ten minutes.
func waitUntilCPUIsIdle(period time.Duration, share float64, used func() time.Duration) bool {
	for deadline, before := time.Now().Add(10*time.Minute), used(); time.Now().Before(deadline); {
		time.Sleep(period)
		after := used()
		if (after - before).Abs().Seconds() < share*period.Seconds() {
			return true
		}
		before = after
	}
	return false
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
