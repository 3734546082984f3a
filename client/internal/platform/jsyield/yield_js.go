// Package jsyield lets long computations yield to the browser's event loop.
package jsyield

import (
	"sync"
	"syscall/js"
)

var (
	mu                sync.Mutex
	waitingGoroutines []chan struct{} // in FIFO order

	// messagePort posts messages that the browser delivers from its event loop. Timers do not work here, because the
	// Go runtime fires them without returning to the browser.
	messagePort = sync.OnceValue(func() js.Value {
		channel := js.Global().Get("MessageChannel").New()
		channel.Get("port1").Set("onmessage", js.FuncOf(func(js.Value, []js.Value) any {
			wakeNextGoroutine()
			return nil
		}))
		return channel.Get("port2")
	})
)

// Yield lets the browser handle input and render, which it can do only while no Go code runs. It must not be called
// from a JavaScript callback.
func Yield() {
	turn := make(chan struct{})
	mu.Lock()
	waitingGoroutines = append(waitingGoroutines, turn)
	mu.Unlock()
	messagePort().Call("postMessage", js.Null())
	<-turn
}

func wakeNextGoroutine() {
	mu.Lock()
	defer mu.Unlock()
	if len(waitingGoroutines) > 0 {
		close(waitingGoroutines[0])
		waitingGoroutines = waitingGoroutines[1:]
	}
}
