package session

import (
	"math/rand/v2"
	"time"
)

// The session drops a command only if the command can never succeed. If the server temporarily cannot execute commands
// because its disk is full or stalled, the commands stay on the device and are resent in order.
const (
	minRetryDelay = 500 * time.Millisecond
	maxRetryDelay = 10 * time.Second
)

// commandRetryState is the backoff state for commands that the server deferred.
type commandRetryState struct {
	scheduled bool
	attempts  int
}

// scheduleRetry schedules a resend of the commands that the server could not execute yet. It returns true only for the
// first of several consecutive failures. The caller holds s.mu.
func (s *Session) scheduleRetry(code string) (changed bool) {
	if code == "" || s.retry.scheduled {
		return false
	}

	wait := min(minRetryDelay<<min(s.retry.attempts, 10), maxRetryDelay)
	wait = wait/2 + rand.N(wait/2+1) //nolint:gosec // jitter, not security-sensitive
	s.retry.scheduled = true
	s.retry.attempts++

	s.wg.Go(func() {
		select {
		case <-s.ctx.Done():
			return
		case <-time.After(wait):
		}
		s.update(func(e *followUpActions) {
			s.retry.scheduled = false
			e.add(s.replica.Retry())
		})
	})

	return s.retry.attempts == 1
}
