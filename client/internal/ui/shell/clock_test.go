package shell

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestClocksSlowDownWithoutATimerOnScreen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var updates atomic.Int64
		timerShown := make(chan struct{})
		go tickClocks(t.Context(), timerShown, func() { updates.Add(1) })
		expect := func(when string, period time.Duration, want int64) {
			t.Helper()
			time.Sleep(period)
			synctest.Wait()
			if got := updates.Swap(0); got != want {
				t.Errorf("%s: %d updates in %v, want %d", when, got, period, want)
			}
		}
		expect("at the start", 10*time.Second, 10)
		expect("while still", time.Minute, 12)
		for range 30 {
			timerShown <- struct{}{}
			expect("while a timer runs", time.Second, 1)
		}
	})
}
