package jobs_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/shared/protocol"
)

// room is a Runner with a clock and sittings that the test controls. It is also the Runner's log.
type room struct {
	t      *testing.T
	runner *jobs.Runner
	start  time.Time

	inDoubt, isSetAhead, inSitting atomic.Bool

	mu   sync.Mutex
	runs []string // the times of the calls of note
	log  strings.Builder
}

func (r *room) Now() time.Time       { return time.Now() }
func (r *room) IsInDoubt() bool      { return r.inDoubt.Load() }
func (r *room) AllowsDeletion() bool { return !r.inDoubt.Load() && !r.isSetAhead.Load() }

func (r *room) Write(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.log.Write(p)
}

func withRoom(t *testing.T, test func(r *room)) {
	synctest.Test(t, func(t *testing.T) {
		r := &room{t: t, start: time.Now()}
		r.runner = &jobs.Runner{Clock: r, IsInSitting: r.inSitting.Load, Log: slog.New(slog.NewTextHandler(r, nil))}
		test(r)
	})
}

func (r *room) run(all ...jobs.Job) { go r.runner.Run(r.t.Context(), all...) }

// note records a run, and returns how many there have been.
func (r *room) note() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.runs = append(r.runs, time.Since(r.start).String())
	return len(r.runs)
}

func (r *room) succeed(context.Context) error {
	r.note()
	return nil
}

// after lets time pass, and checks the times of all runs so far.
func (r *room) after(d time.Duration, want string) {
	r.t.Helper()
	time.Sleep(d)
	synctest.Wait()

	r.mu.Lock()
	defer r.mu.Unlock()
	if got := strings.Join(r.runs, " "); got != want {
		r.t.Fatalf("runs at %q, want %q", got, want)
	}
}

// wantStatus checks the first job's status.
func (r *room) wantStatus(state, err string) {
	r.t.Helper()
	if got := r.runner.Status()[0]; got.State != state || got.Error != err {
		r.t.Fatalf("status = %+v, want %s and %q", got, state, err)
	}
}

func TestScheduleWithDelayRetryAndWake(t *testing.T) {
	withRoom(t, func(r *room) {
		wake := make(chan struct{}, 1)
		r.run(jobs.Job{
			Delay: time.Second,
			Every: 10 * time.Second,
			Retry: 3 * time.Second,
			Wake:  []<-chan struct{}{nil, wake},
			Run: func(context.Context) error {
				if r.note() == 2 {
					return errors.New("disk full")
				}
				return nil
			},
		})

		r.after(12*time.Second, "1s 11s")
		r.wantStatus(protocol.JobIdle, "disk full")
		r.after(4*time.Second, "1s 11s 14s")
		r.wantStatus(protocol.JobIdle, "")

		wake <- struct{}{}
		r.after(11*time.Second, "1s 11s 14s 16s 26s")
		if got := r.runner.Status()[0].LastRun.Sub(r.start); got != 26*time.Second {
			t.Errorf("last run after %v", got)
		}
	})
}

func TestQueueRunsWhenItsNextEntryIsDue(t *testing.T) {
	withRoom(t, func(r *room) {
		r.run(jobs.Job{Every: 20 * time.Second, RunDue: func(context.Context) (time.Duration, error) {
			if r.note() == 1 {
				return 5 * time.Second, nil
			}
			return time.Hour, nil
		}})
		r.after(30*time.Second, "0s 5s 25s")
	})
}

func TestPanicOrHangStopsNoOtherJob(t *testing.T) {
	withRoom(t, func(r *room) {
		r.run(
			jobs.Job{Name: "a", RunDue: func(context.Context) (time.Duration, error) {
				if r.note() == 1 {
					panic("no such task")
				}
				return jobs.Forever, nil
			}},
			jobs.Job{Name: "b", Run: func(ctx context.Context) error {
				<-ctx.Done()
				return ctx.Err()
			}},
			jobs.Job{Name: "c", Delay: time.Second, Run: r.succeed},
		)

		r.after(2*time.Second, "0s 1s")
		r.wantStatus(protocol.JobIdle, "panic: no such task")
		r.after(time.Hour, "0s 1s 1m0s")
		r.wantStatus(protocol.JobIdle, "")
	})
}

func TestGroupReturnsAPanicAsAnError(t *testing.T) {
	var g jobs.Group
	g.Go(func() {})
	g.Go(func() { panic("no such webhook") })
	if err := g.Wait(); err == nil || err.Error() != "panic: no such webhook" {
		t.Error(err)
	}
}

func TestJobWaitsForTheClockThatItNeeds(t *testing.T) {
	withRoom(t, func(r *room) {
		r.inDoubt.Store(true)
		r.isSetAhead.Store(true)
		r.run(
			jobs.Job{Name: "a", Needs: jobs.DeletionByAge, Run: r.succeed},
			jobs.Job{Name: "b", Needs: jobs.TrustedTime, Run: r.succeed},
			jobs.Job{Name: "c", Run: r.succeed},
		)

		r.after(90*time.Second, "0s")
		r.inDoubt.Store(false)
		r.after(time.Minute, "0s 2m0s")
		r.wantStatus(protocol.JobAwaitsClock, "")
		r.isSetAhead.Store(false)
		r.after(time.Minute, "0s 2m0s 3m0s")
	})
}

func TestSittingCancelsAndPostponesARunForALimitedTime(t *testing.T) {
	withRoom(t, func(r *room) {
		r.run(jobs.Job{WaitsForSittings: time.Hour, StopsForSittings: true, Run: func(ctx context.Context) error {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-time.After(time.Minute):
				return r.succeed(ctx)
			}
		}})

		r.after(time.Second, "")
		r.inSitting.Store(true)
		r.after(30*time.Minute, "")
		r.wantStatus(protocol.JobAwaitsSittingEnd, "")
		r.after(time.Hour, "1h1m0s")
	})
}

func TestContinuousJobRecoversWithoutReturning(t *testing.T) {
	withRoom(t, func(r *room) {
		r.run(jobs.Job{Retry: time.Second, Run: func(ctx context.Context) error {
			if r.note() == 1 {
				return errors.New("connection refused")
			}
			<-ctx.Done()
			return ctx.Err()
		}})

		r.after(2*time.Second, "0s 1s")
		r.wantStatus(protocol.JobRunning, "connection refused")
		r.after(time.Minute, "0s 1s")
		r.wantStatus(protocol.JobRunning, "")
	})
}

func TestRepeatedFailuresDoNotFillTheLog(t *testing.T) {
	withRoom(t, func(r *room) {
		r.run(
			jobs.Job{Name: "same", Every: time.Second, Run: func(context.Context) error { return errors.New("refused") }},
			jobs.Job{Name: "varying", Every: time.Second, Run: func(context.Context) error { return fmt.Errorf("port %d", r.note()) }},
		)
		time.Sleep(150 * time.Second)

		r.mu.Lock()
		defer r.mu.Unlock()
		if log := r.log.String(); strings.Count(log, "job=same") != 1 || strings.Count(log, "job=varying") != 3 {
			t.Error(log)
		}
	})
}
