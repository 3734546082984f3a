package session

import (
	"context"
	"math/rand/v2"
	"time"
)

// The session drops a command only if the command can never succeed. If the server temporarily cannot execute commands
// because its disk is full or stalled, the commands stay on the device and are resent in order.
const (
	minRetryDelay = 500 * time.Millisecond
	maxRetryDelay = 10 * time.Second
)

// commandRetrier resends the commands that the server deferred, with backoff. Callers hold the session lock.
type commandRetrier struct {
	background *background
	replica    *localReplica
	update     updateFunc

	scheduled bool
	attempts  int
}

// schedule schedules a resend of the commands that the server could not execute yet. It returns true only for the
// first of several consecutive failures.
func (r *commandRetrier) schedule(code string) (isFirst bool) {
	if code == "" || r.scheduled {
		return false
	}

	wait := min(minRetryDelay<<min(r.attempts, 10), maxRetryDelay)
	wait = wait/2 + rand.N(wait/2+1) //nolint:gosec // jitter, not security-sensitive
	r.scheduled = true
	r.attempts++

	r.background.Go(func(ctx context.Context) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
		r.update(func(e *followUpActions) {
			r.scheduled = false
			e.add(r.replica.Retry())
		})
	})

	return r.attempts == 1
}

// resetBackoff shortens the next delay after the server has executed a command.
func (r *commandRetrier) resetBackoff() { r.attempts = 0 }
