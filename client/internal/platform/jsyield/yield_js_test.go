package jsyield

import (
	"runtime"
	"sync"
	"syscall/js"
	"testing"
	"time"
)

// Pending browser work must be done when Yield returns, even while other goroutines are busy. A short sleep would not
// return to the event loop in that case.
func TestYieldRunsEventLoop(t *testing.T) {
	global := js.Global()
	global.Set("came", 0)
	// A microtask runs as soon as Go returns to the browser.
	hear := global.Get("Function").New("queueMicrotask(() => { came++ })")
	busy := func(d time.Duration) {
		for from := time.Now(); time.Since(from) < d; {
			runtime.Gosched()
		}
	}
	var wg sync.WaitGroup
	for i := range 3 {
		wg.Go(func() {
			for range 5 {
				before := global.Get("came").Int()
				hear.Invoke()
				Yield()
				if got := global.Get("came").Int(); got <= before {
					t.Errorf("the browser had come round %d times, and has %d times now", before, got)
				}
				busy(time.Duration(3+4*i) * time.Millisecond) // some goroutines are busy while another yields
			}
		})
	}
	wg.Wait()
}
