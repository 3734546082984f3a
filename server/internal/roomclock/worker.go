package roomclock

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

const (
	// saveInterval is how often the last good time is stored.
	saveInterval = 5 * time.Minute
	// checkInterval is how often a clock that nobody reads looks for a jump, and asks whether a time server has answered.
	checkInterval = 15 * time.Second
	saveTimeout   = 5 * time.Second
)

const recordKey kvstore.Key[record] = "clock"

// record is what the clock remembers between runs.
type record struct {
	// LastGood is a time that had certainly been reached when the record was saved.
	LastGood time.Time `json:"last_good"`
	// SystemCorrection is the room's time minus the system time, so that a correction outlasts a restart.
	SystemCorrection time.Duration `json:"system_correction,omitempty"`
	Periods          []period      `json:"periods,omitempty"`
}

func load(ctx context.Context, store kvstore.Store, log *slog.Logger) (r record, err error) {
	r, _, err = recordKey.Get(ctx, store)
	if errors.Is(err, kvstore.ErrDecode) {
		log.Warn("the clock's record is unreadable; check the server's time")
		return record{}, nil
	}
	if err != nil {
		return r, fmt.Errorf("read the clock's record: %w", err)
	}

	return r, nil
}

// Change describes what happened to a clock since the last Change. The zero value means that only its Problem changed.
type Change struct {
	// Step is by how much the room's time was set. IsAutomatic is false if an administrator did that.
	Step        time.Duration
	IsAutomatic bool
	// Shifts lists the recorded times that have become wrong, in the order in which they must be moved.
	Shifts []Shift
	// DevicesMustReconnect means that the devices must learn the room's time, or report their own again.
	DevicesMustReconnect bool
}

// Shift says that the room times from From to To, inclusive, must be moved by By.
type Shift struct {
	From, To time.Time
	By       time.Duration
}

// worker saves a Clock's record and calls its listeners.
type worker struct {
	isSimulated bool
	store       kvstore.Store
	log         *slog.Logger
	wakeUp      chan struct{}
	stop        func()

	publishMu sync.Mutex // taken before Clock.mu; guards the fields below
	listeners []func(Change)
	published protocol.ClockProblem
	savedAt   time.Duration // monotonic
}

func (w *worker) wake() {
	select {
	case w.wakeUp <- struct{}{}:
	default:
	}
}

// OnChange adds a listener. Listeners run one at a time, in the order in which they were added, after the record was
// saved. They may block, and may call every method except Report, Set, OnChange and Close. A change that happens before the
// first listener is added is kept for it.
func (c *Clock) OnChange(f func(Change)) {
	c.publishMu.Lock()
	defer c.publishMu.Unlock()
	c.listeners = append(c.listeners, f)
}

func (c *Clock) start(store kvstore.Store, log *slog.Logger) {
	quit := make(chan struct{})
	done := make(chan struct{})
	c.store = store
	c.log = log
	c.wakeUp = make(chan struct{}, 1)
	c.stop = sync.OnceFunc(func() {
		close(quit)
		<-done
	})
	c.published = c.problem()
	c.warn(c.published)
	c.save()

	go func() {
		defer close(done)

		ticker := time.NewTicker(checkInterval)
		defer ticker.Stop()

		for {
			select {
			case <-quit:
				return
			case <-ticker.C:
			case <-c.wakeUp:
			}
			c.Check()
		}
	}()
}

// Check looks at the system clock and the time server at once, and calls the listeners if something has changed.
func (c *Clock) Check() {
	c.lockAndObserve()
	c.weighEvidence()
	c.mu.Unlock()
	c.publish()
}

// Close saves the record and stops calling the listeners. The clock can still be read.
func (c *Clock) Close() {
	if c.isSimulated {
		return
	}
	c.stop()
	c.publishMu.Lock()
	defer c.publishMu.Unlock()
	c.listeners = nil
	c.save()
}

// publish saves the record if it has changed or is due, and gives the pending change to the listeners.
func (c *Clock) publish() {
	c.publishMu.Lock()
	defer c.publishMu.Unlock()

	c.mu.Lock()
	change := c.pending
	problem := c.problem()
	step := c.unappliedStep

	if len(c.listeners) > 0 {
		c.pending = Change{}
	}
	c.mu.Unlock()

	changed := problem != c.published || change.DevicesMustReconnect || len(change.Shifts) > 0
	if changed || c.source.Monotonic()-c.savedAt >= saveInterval {
		c.save()
	}
	if !changed {
		return
	}

	if problem != c.published {
		c.published = problem
		c.warn(problem)
	}

	for _, f := range c.listeners {
		f(change)
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	c.unappliedStep -= step
}

func (c *Clock) warn(problem protocol.ClockProblem) {
	switch {
	case problem == protocol.ClockUnverified:
		c.log.Info("the time is not verified yet; deadlines and deletions wait for a device on another machine, or an administrator")
	case problem != "":
		c.log.Warn("the server's time may be wrong; confirm or correct it in the administration", "problem", problem,
			"room", c.Now().Format(time.RFC3339), "system", c.source.System().Format(time.RFC3339))
	}
}

// save stores the record. After a failure, the next start doubts more than necessary.
func (c *Clock) save() {
	if c.isSimulated {
		return
	}

	c.savedAt = c.lockAndObserve()
	r := record{LastGood: c.origin.Add(c.savedAt).UTC(), SystemCorrection: roundStep(c.origin.Sub(c.systemOrigin))}
	if c.doubt != "" {
		c.updateOpenPeriod()
		r.LastGood = c.lowerOrigin.Add(c.savedAt).UTC()
		if c.doubt != protocol.ClockUnverified && c.doubt != protocol.ClockDisputed { // nothing says that the system clock is the wrong one
			r.SystemCorrection = 0
		}
	}

	r.Periods = slices.Clone(c.periods)
	c.mu.Unlock()

	if err := c.putRecord(r); err != nil {
		c.log.Warn("cannot save the last good time", "err", err)
	}
}

func (c *Clock) putRecord(r record) error {
	ctx, cancel := context.WithTimeout(context.Background(), saveTimeout)
	defer cancel()

	return recordKey.Put(ctx, c.store, r, kvstore.Metadata{At: r.LastGood})
}
