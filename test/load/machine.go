package main

import (
	"cmp"
	"context"
	"maps"
	"net"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
)

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// isLocalHost reports whether host is a loopback address.
func isLocalHost(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || (ip != nil && ip.IsLoopback())
}

// commandOutput returns a program's output, or "" if it fails.
func commandOutput(ctx context.Context, name string, args ...string) string {
	out, err := exec.CommandContext(ctx, name, args...).Output() //nolint:gosec // a fixed set of programs
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(out))
}

func gitCommit(ctx context.Context) string {
	return cmp.Or(commandOutput(ctx, "git", "describe", "--always", "--dirty"), "an unknown commit")
}

// moduleVersion returns the version of a dependency, or "latest".
func moduleVersion(ctx context.Context, module string) string {
	return cmp.Or(commandOutput(ctx, "go", "list", "-m", "-f", "{{.Version}}", module), "latest")
}

// versions returns the versions of Go and of the compared programs.
func (r *benchRun) versions() map[string]string {
	out := map[string]string{"Go": strings.TrimPrefix(runtime.Version(), "go")}
	if r.isInstalledByServerName["centrifuge"] {
		out["centrifuge"] = strings.TrimPrefix(centrifugeVersion, "v")
	}

	if r.isInstalledByServerName["node"] {
		out["socket.io"] = socketIOVersion
		out["y-websocket"] = yWebsocketVersion
	}

	return out
}

func describeMachine() Machine {
	m := Machine{
		Cores:                    runtime.NumCPU(),
		System:                   runtime.GOOS + "/" + runtime.GOARCH,
		Processor:                "unknown",
		CoresUsedByOtherPrograms: -1,
	}

	data, _ := os.ReadFile("/proc/cpuinfo")
	for line := range strings.Lines(string(data)) {
		if name, value, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(name) == "model name" {
			m.Processor = strings.TrimSpace(value)
			break
		}
	}

	before, ok := systemBusyCPUSeconds()
	if !ok {
		return m
	}

	begin := time.Now()
	time.Sleep(time.Second)
	after, _ := systemBusyCPUSeconds()
	m.CoresUsedByOtherPrograms = (after - before) / time.Since(begin).Seconds()

	return m
}

// systemBusyCPUSeconds returns the CPU time used since boot, including steal time.
func systemBusyCPUSeconds() (seconds float64, ok bool) {
	data, err := os.ReadFile("/proc/stat")
	if err != nil {
		return 0, false
	}
	return parseBusySeconds(string(data))
}

// parseBusySeconds sums the "cpu" line of /proc/stat, which counts hundredths of a second, except for idle and iowait.
func parseBusySeconds(text string) (seconds float64, ok bool) {
	fields := strings.Fields(text)
	if len(fields) < 9 || fields[0] != "cpu" {
		return 0, false
	}

	hundredths := 0
	for i, f := range fields[1:9] {
		n, err := strconv.Atoi(f)
		if err != nil {
			return 0, false
		}
		if i != 3 && i != 4 {
			hundredths += n
		}
	}

	return float64(hundredths) / 100, true
}
