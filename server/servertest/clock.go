package servertest

import (
	"sync/atomic"
	"time"

	"phonghop/server/internal/roomclock"
)

// clocks simulates the clocks of the server's host. At first a time server keeps the system clock right.
type clocks struct {
	advancedBy, systemError atomic.Int64 // nanoseconds
	hasNoTimeServer         atomic.Bool
}

// Now returns the true time, which is the server's unless SetSystemClockError was called.
func (c *clocks) Now() time.Time { return time.Now().Add(time.Duration(c.advancedBy.Load())) }

// AdvanceClock lets time pass.
func (c *clocks) AdvanceClock(duration time.Duration) { c.advancedBy.Add(int64(duration)) }

// SetSystemClockError disconnects the host from its time server, and makes its system clock run ahead by d.
func (c *clocks) SetSystemClockError(d time.Duration) {
	c.hasNoTimeServer.Store(true)
	c.systemError.Store(int64(d))
}

// confirmIfRight ends the doubt of a host with a time server. After a long shutdown, that server alone is not enough.
func (c *clocks) confirmIfRight(clock *roomclock.Clock) {
	if clock.IsInDoubt() && !c.hasNoTimeServer.Load() {
		_, _ = clock.Set(time.Time{}) // a confirmation cannot fail
	}
}

func (c *clocks) clockSource() roomclock.Source {
	start := time.Now()
	return roomclock.Source{
		System:    func() time.Time { return c.Now().Add(time.Duration(c.systemError.Load())) },
		Monotonic: func() time.Duration { return c.Now().Sub(start) },
		IsSynced:  func() bool { return !c.hasNoTimeServer.Load() },
	}
}
