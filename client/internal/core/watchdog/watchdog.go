// Package watchdog detects when a component of the client hangs and writes a goroutine dump for diagnosis. Dumps
// contain function names but no user data such as names, texts or PINs.
package watchdog

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"time"
)

// ResponsivenessProbe checks that one component responds. Its Ping function must return immediately. When the
// component has handled the ping, the callback that was passed to Ping must be called, on any goroutine.
type ResponsivenessProbe struct {
	Component string
	Ping      func(answered func())
}

const (
	probeInterval            = 5 * time.Second // each round wakes an idle client
	maxUnansweredProbeRounds = 3               // counted in rounds, so that device sleep does not count
	maxDumpFiles             = 5               // maximum number of files in the report directory
	maxDumpBytes             = 4 << 20
)

// probeState is a probe and its progress.
type probeState struct {
	ResponsivenessProbe
	answers         chan struct{}
	roundsSincePing int // 0 means that the next ping is due
	hangReported    bool
}

// Watch runs the probes every five seconds until ctx ends. It calls the report callback once when a component has not
// answered for maxUnansweredProbeRounds rounds, and once more when that component answers again.
func Watch(ctx context.Context, probes []ResponsivenessProbe, report func(component string, hung bool)) {
	all := make([]*probeState, len(probes))
	for i, q := range probes {
		all[i] = &probeState{ResponsivenessProbe: q, answers: make(chan struct{}, 1)}
	}

	tick := time.NewTicker(probeInterval)
	defer tick.Stop()

	for {
		for _, a := range all {
			a.tick(report)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

func (a *probeState) tick(report func(component string, hung bool)) {
	select {
	case <-a.answers:
		if a.hangReported {
			report(a.Component, false)
		}
		a.roundsSincePing = 0
		a.hangReported = false
	default:
	}

	if a.roundsSincePing == 0 {
		a.Ping(func() { a.answers <- struct{}{} })
	}

	a.roundsSincePing++
	if a.roundsSincePing > maxUnansweredProbeRounds && !a.hangReported {
		a.hangReported = true
		report(a.Component, true)
	}
}

// NewHangReporter returns a callback for Watch that writes goroutine dumps to dir and a line to log. Only the newest
// few dumps are retained. If dir is "", dumps go to log.
func NewHangReporter(dir string, now func() time.Time, log io.Writer) func(component string, hung bool) {
	return func(part string, stopped bool) {
		at := now().Format("2006-01-02T15-04-05")
		if !stopped {
			_, _ = fmt.Fprintf(log, "phonghop: %s: %s answers again\n", at, part)
			return
		}

		text := append(fmt.Appendf(nil, "%s: %s does not answer. Goroutine dump:\n\n", at, part), goroutineDump()...)
		if dir != "" {
			name := filepath.Join(dir, "stuck-"+at+".txt")
			if err := os.WriteFile(name, text, 0o600); err == nil {
				_, _ = fmt.Fprintf(log, "phonghop: %s: %s does not answer: see %s\n", at, part, name)
				deleteOldDumps(dir)
				return
			}
		}

		_, _ = log.Write(text)
	}
}

// deleteOldDumps deletes all but the newest maxDumpFiles dumps.
func deleteOldDumps(dir string) {
	names, err := filepath.Glob(filepath.Join(dir, "stuck-*.txt"))
	if err != nil || len(names) <= maxDumpFiles {
		return
	}
	slices.Sort(names)
	for _, name := range names[:len(names)-maxDumpFiles] {
		_ = os.Remove(name) // retried after the next dump
	}
}

// goroutineDump returns the stack traces of all goroutines.
func goroutineDump() []byte {
	for size := 64 << 10; ; size *= 4 {
		text := make([]byte, size)
		if n := runtime.Stack(text, true); n < size || size >= maxDumpBytes {
			return text[:n]
		}
	}
}
