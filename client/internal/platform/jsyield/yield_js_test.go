package jsyield

import (
	"runtime"
	"sync"
	"syscall/js"
	"testing"
	"time"
)

// When Yield returns, the browser must have run its pending work, even if other goroutines are busy. A short sleep
// would not achieve this, because Go would run the busy goroutines and not return control to the browser.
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
