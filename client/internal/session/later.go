package session

import (
	"math/rand/v2"
	"time"
)

// A wish is given up only when it can never succeed. What the server could not
// do when it was asked (its disk is full, or stood still) waits on the device,
// and is given again, in its order.
const (
	laterFirst = 500 * time.Millisecond
	laterMost  = 10 * time.Second
)

// later is the wait of what was put off.
type later struct {
	waits bool
	tries int
}

// putOff has what the server put off given again after a while, and reports
// whether that is news. The caller holds the lock.
func (s *Session) putOff(code string) (news bool) {
	if code == "" || s.later.waits {
		return false
	}
	wait := min(laterFirst<<min(s.later.tries, 10), laterMost)
	wait = wait/2 + rand.N(wait/2+1) //nolint:gosec // so that devices do not come back all at once; no secret
	s.later.waits = true
	s.later.tries++
	s.all.Go(func() {
		select {
		case <-s.ctx.Done():
			return
		case <-time.After(wait):
		}
		s.change(func(e *effects) {
			s.later.waits = false
			e.add(s.replica.Retry())
		})
	})
	return s.later.tries == 1
}
