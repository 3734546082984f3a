package uitest

import (
	"bytes"
	"runtime"
	"time"
)

// These limits apply only to time in which no work is running, so a slow or busy machine cannot make a test fail.
const (
	pollInterval          = 20 * time.Millisecond
	idleTimeBeforeCompare = 500 * time.Millisecond // longer than the UI's debounce timers
	maxWaitForIdleScreen  = 2 * time.Minute        // for a screen that never becomes idle
)

// RunQueuedFunc runs one function that is queued for the UI goroutine. The wait argument is the longest time to wait
// for such a function. The result reports whether a function was run.
type RunQueuedFunc func(wait time.Duration) bool

// WaitUntilIdle runs background work until no new work has arrived for the duration idleTimeBeforeCompare. It is for the
// tests of a widget that run in real time.
func WaitUntilIdle(pump RunQueuedFunc) {
	var idle time.Duration
	for deadline := time.Now().Add(maxWaitForIdleScreen); idle < idleTimeBeforeCompare && time.Now().Before(deadline); {
		idle += pollInterval
		if pump(pollInterval) || otherGoroutinesRunning() {
			idle = 0
		}
	}
}

// otherGoroutinesRunning reports whether any goroutine except the caller has work to do. It reads a dump of all stacks.
// The dump pauses running goroutines, so they appear in it as "runnable".
func otherGoroutinesRunning() bool {
	stacks := make([]byte, 1<<18)
	stacks = stacks[:runtime.Stack(stacks, true)]
	return bytes.Contains(stacks, []byte(" [runnable")) || bytes.Contains(stacks, []byte(" [GC assist"))
}
