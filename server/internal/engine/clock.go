package engine

import (
	"sync"
	"time"
)

// clock provides the time that is sent to devices and written to the log. It normally follows the system clock, which
// may jump. During a vote countdown, it ignores such jumps and advances monotonically.
type clock struct {
	systemNow func() time.Time
	startedAt time.Time // base for monotonic time

	mu                      sync.Mutex
	systemTimeAtLastSync    time.Time     // system time at the last sync
	monotonicTimeAtLastSync time.Duration // monotonic time of the last sync
	ignoreSystemClockCount  int           // number of meetings with a running countdown
}

func newClock(system func() time.Time) *clock {
	return &clock{systemNow: system, startedAt: time.Now(), systemTimeAtLastSync: system().Round(0)}
}

func (c *clock) now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	elapsed := time.Since(c.startedAt)
	if c.ignoreSystemClockCount == 0 {
		c.systemTimeAtLastSync, c.monotonicTimeAtLastSync = c.systemNow().Round(0), elapsed // Round strips the monotonic reading
	}
	return c.systemTimeAtLastSync.Add(elapsed - c.monotonicTimeAtLastSync)
}

// setIgnoreSystemClock makes the clock stop following the system clock (true) or follow it again (false). Calls nest:
// each call with true needs a matching call with false.
func (c *clock) setIgnoreSystemClock(enabled bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if enabled {
		c.ignoreSystemClockCount++
	} else {
		c.ignoreSystemClockCount--
	}
}
