package roomclock

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// Tolerance is the largest difference between two clocks that agree. Devices without internet drift by minutes.
const Tolerance = 5 * time.Minute

const (
	// maxRestartGap is the longest time since the last good time that needs no support at a start. It covers a crash
	// just before the record was due, and a reboot.
	maxRestartGap = saveInterval + 10*time.Minute
	// maxIgnoredDrift is the change of the system clock that is not worth following.
	maxIgnoredDrift = time.Second
)

// Errors of Clock.Set.
var (
	// ErrCountdownRunning reports that a trusted time cannot be changed now, because that would end or prolong a vote.
	ErrCountdownRunning = errors.New("a vote is counting down")
	// ErrImplausibleTime reports a time outside the years 2000 to 2199.
	ErrImplausibleTime = errors.New("the time is not plausible")
)

func isPlausible(t time.Time) bool { return t.Year() >= 2000 && t.Year() <= 2199 }

// Source reads the host's clocks.
type Source struct {
	// System returns the system time, which may be wrong and may jump.
	System func() time.Time
	// Monotonic returns the time since an arbitrary moment. It never jumps, but may stop while the host sleeps.
	Monotonic func() time.Duration
	// IsSynced reports whether a time server sets the system time.
	IsSynced func() bool
}

// Host returns the Source of this machine.
func Host() Source {
	start := time.Now()
	return Source{
		System:    time.Now,
		Monotonic: func() time.Duration { return time.Since(start) },
		IsSynced: func() bool {
			synced, _ := IsSystemClockSynced()
			return synced
		},
	}
}

// Clock is a room's clock. It is safe for concurrent use.
//
// Its fields hold clocks as origins: the time that a clock shows minus the monotonic time. An origin changes only if its
// clock is set.
type Clock struct {
	source       Source
	steadyOrigin time.Time
	worker

	mu           sync.Mutex
	origin       time.Time // of the room's time
	systemOrigin time.Time // at the last reading
	// lowerOrigin is that of the earliest possible true time. It is zero until the first doubt.
	lowerOrigin time.Time
	doubt       protocol.ClockProblem // "" if the time is trusted
	// verifiedAt is the monotonic time from which devices can no longer put a trusted time in doubt.
	verifiedAt time.Duration
	// unappliedStep is a step forward that the listeners have not handled yet.
	unappliedStep  time.Duration
	originByPerson map[string]time.Time // of the device that each person connected last
	holdCount      int
	periods        []period // oldest first; in doubt, the last one is open
	pending        Change   // not yet given to the listeners
}

// Simulated returns a clock that always trusts now and stores nothing, for sample data and tests. It needs no Close.
func Simulated(now func() time.Time) *Clock {
	start := now().Round(0)
	source := Source{
		System:    now,
		Monotonic: func() time.Duration { return now().Round(0).Sub(start) },
		IsSynced:  func() bool { return true },
	}
	return &Clock{source: source, steadyOrigin: start, origin: start, worker: worker{isSimulated: true}}
}

// Open starts a room's clock from its stored record. A missing or unreadable record is treated like a first start. The
// caller must call Close.
func Open(ctx context.Context, source Source, store kvstore.Store, log *slog.Logger) (*Clock, error) {
	saved, err := load(ctx, store, log)
	if err != nil {
		return nil, err
	}

	c := &Clock{source: source, periods: saved.Periods, originByPerson: map[string]time.Time{}, verifiedAt: never}
	elapsed := source.Monotonic()
	system := source.System().Round(0)
	start, doubt := saved.startTime(system)
	c.origin = start.Add(-elapsed)
	c.systemOrigin = system.Add(-elapsed)
	c.steadyOrigin = start.Add(-elapsed)

	if doubt != "" {
		c.beginDoubt(doubt, saved.LastGood.Add(-elapsed))
	}

	c.weighEvidence()
	c.start(store, log)
	return c, nil
}

// startTime returns the best guess of the time at a start, and the reason to doubt it, if any.
func (r record) startTime(system time.Time) (time.Time, protocol.ClockProblem) {
	if r.LastGood.IsZero() {
		return system, ""
	}

	guesses := []time.Time{system.Add(r.SystemCorrection), system} // the system clock may have been corrected meanwhile
	guesses = slices.DeleteFunc(guesses, func(t time.Time) bool { return t.Sub(r.LastGood) < -Tolerance })
	if len(guesses) == 0 {
		return r.LastGood, protocol.ClockBehind
	}

	best := slices.MinFunc(guesses, time.Time.Compare)
	if guesses[0].Sub(r.LastGood) <= maxOrdinaryGap {
		best = guesses[0]
	}
	if best.Sub(r.LastGood) <= maxRestartGap && !slices.ContainsFunc(r.Periods, period.isOpen) {
		return best, ""
	}

	return best, protocol.ClockUnverified
}

// Reading is the room's time together with its status.
type Reading struct {
	Time time.Time
	// Period identifies the current period of doubt, which began at Since. It is "" if the time is trusted.
	Period string
	Since  time.Time
}

// Read returns the room's time. In doubt it is the best guess, and advances with the monotonic clock.
func (c *Clock) Read() Reading {
	elapsed := c.lockAndObserve()
	defer c.mu.Unlock()

	r := Reading{Time: c.origin.Add(elapsed)}
	if c.doubt != "" {
		open := c.periods[len(c.periods)-1]
		r.Period = open.ID
		r.Since = open.From
	}

	return r
}

// Now returns the time of Read. It has no monotonic reading.
func (c *Clock) Now() time.Time { return c.Read().Time }

// IsInDoubt reports whether the time may be wrong. Nothing irreversible may happen by itself while it is.
func (c *Clock) IsInDoubt() bool { return c.Read().Period != "" }

// AllowsDeletion reports whether data may be deleted, or an account locked, for its age. The time must be trusted and not
// ahead of the system clock, so that an administrator cannot delete the audit log by setting the room's time.
func (c *Clock) AllowsDeletion() bool {
	c.lockAndObserve()
	defer c.mu.Unlock()
	return c.doubt == "" && (c.isSimulated || c.origin.Sub(c.systemOrigin) <= Tolerance)
}

// Earliest returns the earliest possible true time. It equals Now if the time is trusted.
func (c *Clock) Earliest() time.Time { return c.EarliestFor(time.Time{}) }

// EarliestFor returns the time against which the age of something is measured that was recorded at the room time
// recorded. In doubt, only the time that the monotonic clock has counted adds to that age.
func (c *Clock) EarliestFor(recorded time.Time) time.Time {
	elapsed := c.lockAndObserve()
	defer c.mu.Unlock()
	if c.doubt == "" || !recorded.Before(c.periods[len(c.periods)-1].From) {
		return c.origin.Add(elapsed - c.unappliedStep) // or what has not been shifted yet would expire
	}
	return c.lowerOrigin.Add(elapsed)
}

// Steady returns a time that is never set, for durations that are kept only in memory.
func (c *Clock) Steady() time.Time { return c.steadyOrigin.Add(c.source.Monotonic()) }

// Correction returns what must be added to the times of a period of doubt. ok is false while that is unknown. The
// correction of a period that the clock has forgotten is 0.
func (c *Clock) Correction(periodID string) (by time.Duration, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.IndexFunc(c.periods, func(p period) bool { return p.ID == periodID }); i >= 0 {
		return c.periods[i].Correction, !c.periods[i].isOpen()
	}
	return 0, true
}

// Hold keeps a trusted time from being set while on is true, for the countdown of a vote. Calls nest.
func (c *Clock) Hold(on bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if on {
		c.holdCount++
	} else {
		c.holdCount--
	}
}

// Set records an administrator's word that the time is now t, or that it is right if t is zero. It returns by how much
// the time changed, or ErrImplausibleTime or ErrCountdownRunning. The listeners have run when it returns.
func (c *Clock) Set(t time.Time) (by time.Duration, err error) {
	if !t.IsZero() && !isPlausible(t) {
		return 0, ErrImplausibleTime
	}

	elapsed := c.lockAndObserve()
	target := c.origin
	if !t.IsZero() {
		target = t.Round(0).Add(-elapsed)
	}
	if agree(target, c.systemOrigin) && !c.isSimulated { // a lasting difference of minutes would break TOTP
		target = c.systemOrigin
	}

	by = roundStep(target.Sub(c.origin))
	if by != 0 && c.doubt == "" && c.holdCount > 0 {
		c.mu.Unlock()
		return 0, ErrCountdownRunning
	}

	clear(c.originByPerson)
	c.trust(target, false)
	c.verifiedAt = 0
	c.mu.Unlock()
	c.publish()

	return by, nil
}

// lockAndObserve locks c.mu, reacts to a change of the system clock, and returns the monotonic time.
func (c *Clock) lockAndObserve() (elapsed time.Duration) {
	c.mu.Lock()
	elapsed = c.source.Monotonic()
	if c.isSimulated {
		return elapsed
	}

	system := c.source.System().Round(0).Add(-elapsed)
	if c.source.Monotonic()-elapsed > maxIgnoredDrift/10 { // the goroutine was interrupted between the readings
		return elapsed
	}

	switch jump := system.Sub(c.systemOrigin); {
	case jump.Abs() <= maxIgnoredDrift: // too small to act on
	case c.doubt == "" && agree(system, c.origin):
		if c.holdCount == 0 {
			c.origin = system
			c.systemOrigin = system
			c.wake() // this may end ClockSystemDiffers
		}
	case jump.Abs() > Tolerance:
		c.onSystemJump(system)
	default:
		c.systemOrigin = system
	}

	return elapsed
}

// onSystemJump handles a system clock that was set, or a host that slept. The two look the same, and after a sleep the
// devices' earlier reports are as late as the room's time. So the devices must report again.
func (c *Clock) onSystemJump(system time.Time) {
	if c.doubt == "" {
		c.beginDoubt(protocol.ClockJumped, c.origin)
	} else if system.After(c.systemOrigin) { // after a sleep, the earlier times have another error than the later ones
		c.updateOpenPeriod()
		c.periods[len(c.periods)-1].EndedByJump = true
		c.beginDoubt(c.doubt, c.lowerOrigin)
	}

	c.systemOrigin = system
	clear(c.originByPerson)
	c.pending.DevicesMustReconnect = true
	c.wake()
}

func agree(a, b time.Time) bool { return a.Sub(b).Abs() <= Tolerance }

// roundStep rounds a change of the time to whole seconds, and ignores one that is too small to matter.
func roundStep(d time.Duration) time.Duration {
	if d.Abs() <= maxIgnoredDrift {
		return 0
	}
	return d.Round(time.Second)
}

// NotBefore returns now, or last if that is slightly later. It keeps the times of a log in order when the clock follows
// a small adjustment. After a larger correction, times step back.
func NotBefore(now, last time.Time) time.Time {
	if last.After(now) && agree(now, last) {
		return last
	}
	return now
}
