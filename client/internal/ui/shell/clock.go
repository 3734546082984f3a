package shell

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
)

// idleCheckInterval is the longest delay of the idle lock.
const idleCheckInterval = 5 * time.Second

// StartClocks runs package clock and the checks of the idle lock until the Shell is closed.
func (s *Shell) StartClocks() {
	s.stopClock = clock.Start(s.ScheduleUpdate)
	go func() {
		tick := time.NewTicker(idleCheckInterval)
		defer tick.Stop()
		for {
			select {
			case <-s.ctx.Done():
				return
			case <-tick.C:
				mainthread.DoAfterTap(s.checkIdle)
			}
		}
	}()
}

// checkIdle updates the screen only after input, which may have uncovered a prompt without changing a model.
func (s *Shell) checkIdle() {
	if s.IsClosed() || s.signInStage != device.StageSignedIn {
		return
	}

	if render.HasInput() {
		s.Update()
	} else {
		s.router.LockIfIdle()
	}
}
