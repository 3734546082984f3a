package shell

import (
	"context"
	"time"
)

// The screen is updated every second. After stillUpdates updates without a timer on screen, it is updated only every
// stillInterval, which saves battery. Changes of the meeting do not wait for these updates.
const (
	stillUpdates  = 10
	stillInterval = 5 * time.Second
)

// TimerReporter is a View that knows whether it shows a timer. All other views are updated every second.
type TimerReporter interface {
	// ShowsTimer reports whether the screen must follow the time to the second.
	ShowsTimer() bool
}

func (s *Shell) mayShowTimer() bool {
	view, ok := s.TopView().(TimerReporter)
	ballot := s.ballotOverlay
	return !ok || view.ShowsTimer() || ballot != nil && ballot.IsShown()
}

// UpdateClocksUntilClosed triggers periodic updates until the Shell is closed, to keep clocks current. Run it in its
// own goroutine.
func (s *Shell) UpdateClocksUntilClosed() { tickClocks(s.ctx, s.timerShown, s.ScheduleUpdate) }

// keepClocksFast keeps the periodic updates at one per second, or returns to that rate.
func (s *Shell) keepClocksFast() {
	select {
	case s.timerShown <- struct{}{}:
	default:
	}
}

func tickClocks(ctx context.Context, timerShown <-chan struct{}, update func()) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for sinceTimer := 0; ; {
		select {
		case <-ctx.Done():
			return
		case <-timerShown:
			if sinceTimer >= stillUpdates {
				tick.Reset(time.Second)
			}
			sinceTimer = 0
		case <-tick.C:
			if sinceTimer++; sinceTimer == stillUpdates {
				tick.Reset(stillInterval)
			}
			update()
		}
	}
}
