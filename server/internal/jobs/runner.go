package jobs

import (
	"cmp"
	"context"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	// clockPollInterval and sittingPollInterval are how soon a job notices that it may run, or must stop.
	clockPollInterval   = time.Minute
	sittingPollInterval = 5 * time.Second
	// minLogInterval keeps a job that fails often, each time with another message, from filling the log.
	minLogInterval = time.Minute
	// recoveryTime is how long a run must last to clear the job's last error. Some jobs return only when they fail.
	recoveryTime = time.Minute
	// maxErrorRunes bounds protocol.JobStatus.Error.
	maxErrorRunes = 300
)

// Clock is the part of roomclock.Clock that a Runner uses.
type Clock interface {
	Now() time.Time
	IsInDoubt() bool
	AllowsDeletion() bool
}

// Runner runs jobs, each in its own goroutine, so that none can delay or end another. All fields are optional. Set them before
// Run. Status is safe for concurrent use.
type Runner struct {
	Clock       Clock       // nil means the system clock, which is then trusted
	IsInSitting func() bool // must not block
	Log         *slog.Logger

	mu      sync.Mutex
	workers []*worker
}

// Run runs the jobs until ctx ends, and returns when their current runs have returned.
func (r *Runner) Run(ctx context.Context, jobs ...Job) {
	var running sync.WaitGroup
	defer running.Wait()

	r.mu.Lock()
	defer r.mu.Unlock()

	for _, job := range jobs {
		w := &worker{Job: job, runner: r, status: protocol.JobStatus{Name: job.Name, State: protocol.JobIdle}}
		r.workers = append(r.workers, w)
		running.Go(func() { w.loop(ctx) })
	}
}

// RunOnce runs a job at once and returns its error, unless the clock does not allow it. Status does not show the run.
func (r *Runner) RunOnce(ctx context.Context, job Job) error {
	if !r.clockAllows(job.Needs) {
		return nil
	}
	_, err := job.runOnce(ctx)
	return err
}

// Status returns the state of each job, sorted by name.
func (r *Runner) Status() []protocol.JobStatus {
	r.mu.Lock()
	defer r.mu.Unlock()

	var out []protocol.JobStatus
	for _, w := range r.workers {
		out = append(out, w.status)
	}

	slices.SortFunc(out, func(a, b protocol.JobStatus) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

func (r *Runner) now() time.Time {
	if r.Clock == nil {
		return time.Now()
	}
	return r.Clock.Now()
}

func (r *Runner) clockAllows(rule ClockRule) bool {
	switch {
	case r.Clock == nil || rule == AnyTime:
		return true
	case rule == TrustedTime:
		return !r.Clock.IsInDoubt()
	}
	return r.Clock.AllowsDeletion()
}

func (r *Runner) isInSitting() bool { return r.IsInSitting != nil && r.IsInSitting() }

// worker runs one job.
type worker struct {
	Job
	runner *Runner
	status protocol.JobStatus // guarded by runner.mu

	loggedError string // the failure that was logged last
	loggedAt    time.Time
}

func (w *worker) loop(ctx context.Context) {
	pause := w.Delay
	for w.sleep(ctx, pause) {
		pause = w.runWhenAllowed(ctx)
	}
}

// sleep waits for the duration or a value from Wake. It returns false if ctx has ended.
func (w *worker) sleep(ctx context.Context, d time.Duration) bool {
	if d <= 0 {
		return ctx.Err() == nil
	}

	timer := time.NewTimer(d)
	defer timer.Stop()

	cases := []reflect.SelectCase{receiveFrom(ctx.Done()), receiveFrom(timer.C)}
	for _, wake := range w.Wake {
		cases = append(cases, receiveFrom(wake))
	}

	reflect.Select(cases)
	return ctx.Err() == nil
}

func receiveFrom[T any](c <-chan T) reflect.SelectCase {
	return reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(c)}
}

// runWhenAllowed waits until the clock and the sittings allow a run, completes one, and returns the pause before the next.
func (w *worker) runWhenAllowed(ctx context.Context) time.Duration {
	due := time.Now()
	for ctx.Err() == nil {
		mayWait := time.Since(due) < w.WaitsForSittings
		switch {
		case !w.runner.clockAllows(w.Needs):
			w.update(func(s *protocol.JobStatus) { s.State = protocol.JobAwaitsClock })
			w.sleep(ctx, clockPollInterval)
		case mayWait && w.runner.isInSitting():
			w.update(func(s *protocol.JobStatus) { s.State = protocol.JobAwaitsSittingEnd })
			w.sleep(ctx, sittingPollInterval)
		default:
			if pause, isComplete := w.run(ctx, mayWait && w.StopsForSittings); isComplete {
				return pause
			}
		}
	}

	return 0
}

// run runs the job and records the result. isComplete is false if the run failed after it was cancelled.
func (w *worker) run(ctx context.Context, stopsForSittings bool) (pause time.Duration, isComplete bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	if stopsForSittings {
		go w.cancelAtSitting(ctx, cancel)
	}

	started := w.runner.now().UTC().Truncate(time.Second)
	w.update(func(s *protocol.JobStatus) {
		s.State = protocol.JobRunning
		s.LastRun = started
	})

	recovery := time.AfterFunc(recoveryTime, w.clearErrorIfContinuous)
	pause, err := w.runOnce(ctx)
	recovery.Stop()
	if err != nil && ctx.Err() != nil {
		return 0, false
	}

	w.record(err, pause)
	return pause, true
}

func (w *worker) cancelAtSitting(ctx context.Context, cancel context.CancelFunc) {
	for !w.runner.isInSitting() {
		select {
		case <-ctx.Done():
			return
		case <-time.After(sittingPollInterval):
		}
	}
	cancel()
}

func (w *worker) clearErrorIfContinuous() {
	isContinuous := w.Every == 0 && w.RunDue == nil && len(w.Wake) == 0
	w.update(func(s *protocol.JobStatus) {
		if isContinuous && s.State == protocol.JobRunning {
			s.Error = ""
		}
	})
}

// record publishes the result of a run. It logs a failure when it begins or changes, and logs its end.
func (w *worker) record(err error, pause time.Duration) {
	var message string
	if err != nil {
		message = text.Truncate(err.Error(), maxErrorRunes)
	}

	var wasFailing bool
	w.update(func(s *protocol.JobStatus) {
		wasFailing = s.Error != ""
		s.State = protocol.JobIdle
		s.Error = message
	})

	log := cmp.Or(w.runner.Log, slog.Default())
	hasChanged := message != w.loggedError && time.Since(w.loggedAt) >= minLogInterval
	switch {
	case err == nil && wasFailing:
		log.Info("a background job works again", "job", w.Name)
	case err != nil && (!wasFailing || hasChanged):
		log.Error("a background job failed; the server will try again", "job", w.Name, "again_in", pause, "err", err)
		w.loggedError = message
		w.loggedAt = time.Now()
	}
}

func (w *worker) update(change func(*protocol.JobStatus)) {
	w.runner.mu.Lock()
	defer w.runner.mu.Unlock()
	change(&w.status)
}
