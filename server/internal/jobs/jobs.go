package jobs

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"math"
	"runtime/debug"
	"time"

	"golang.org/x/sync/errgroup"
)

// Forever is a duration that never elapses.
const Forever time.Duration = math.MaxInt64

// defaultRetry is the pause after a failure of a job that has neither Retry nor Every.
const defaultRetry = time.Minute

// ClockRule states how far a job depends on the room's time.
type ClockRule int

// The clock rules. A job waits while its rule is not met.
const (
	AnyTime       ClockRule = iota
	TrustedTime             // the time is not in doubt
	DeletionByAge           // roomclock.Clock.AllowsDeletion is true
)

// Job describes background work. Its runs never overlap. All durations use the monotonic clock.
//
// A job that has neither Every nor Wake nor RunDue is run until it succeeds once. That suits work at the start, and work that
// continues until its context ends.
type Job struct {
	// Name identifies the job in the log and in the doctor's report. It is unique, in lower case with hyphens.
	Name string
	// Run does the work. It must return soon after ctx ends, and must be safe to repeat after any failure.
	Run func(ctx context.Context) error
	// RunDue is set in place of Run by a queue that knows when its next entry is due. It returns the time until then, also
	// with an error.
	RunDue func(ctx context.Context) (untilNext time.Duration, err error)

	// Delay is the pause before the first run.
	Delay time.Duration
	// Every is the pause after a successful run. Zero means that only Wake or RunDue causes another run.
	Every time.Duration
	// Retry is the pause after a failed run. It defaults to Every, or to a minute.
	Retry time.Duration
	// Wake has channels whose values end a pause early. Nil channels are ignored, and none may be closed.
	Wake []<-chan struct{}

	// Needs is the job's rule for the room's time.
	Needs ClockRule
	// WaitsForSittings is how long sittings may postpone a run that is due. Zero means that the job ignores sittings.
	WaitsForSittings time.Duration
	// StopsForSittings also cancels a run when a sitting begins during that time. The run is then repeated.
	StopsForSittings bool
}

// runOnce runs the job, and returns the pause before its next run.
func (j Job) runOnce(ctx context.Context) (pause time.Duration, err error) {
	untilNext := Forever
	err = recoverPanic(func() (err error) {
		if j.RunDue == nil {
			return j.Run(ctx)
		}
		untilNext, err = j.RunDue(ctx)
		return err
	})
	if err != nil {
		return min(untilNext, cmp.Or(j.Retry, j.Every, defaultRetry)), err
	}

	return min(untilNext, cmp.Or(j.Every, Forever)), nil
}

// Group is like sync.WaitGroup for the goroutines that a job starts itself, whose panics the Runner cannot contain.
type Group struct{ group errgroup.Group }

// Go calls f in a new goroutine.
func (g *Group) Go(f func()) {
	g.group.Go(func() error {
		return recoverPanic(func() error {
			f()
			return nil
		})
	})
}

// Wait waits for all goroutines. It returns an error if one of them panicked.
func (g *Group) Wait() error { return g.group.Wait() }

// recoverPanic calls f, and returns a panic in f as an error after logging its stack.
func recoverPanic(f func() error) (err error) {
	defer func() {
		if v := recover(); v != nil {
			slog.Error("background work panicked; please report this", "panic", v, "stack", string(debug.Stack()))
			err = fmt.Errorf("panic: %v", v)
		}
	}()
	return f()
}
