package cache

import (
	"errors"
	"fmt"
	"syscall/js"
	"time"
)

// errTimeout means that the browser did not respond in time.
var errTimeout = errors.New("browser storage timed out")

// jsResult is the result of an asynchronous browser operation.
type jsResult struct {
	value js.Value
	err   error
}

// catchJS calls f and converts a JavaScript exception to an error.
func catchJS(f func()) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("browser exception: %v", r)
		}
	}()
	f()
	return nil
}

// awaitEvent waits until target fires one of successEvents or failureEvents. A timeout of 0 means no limit. It must not
// be called from a JavaScript callback, which would block the only thread.
func awaitEvent(target js.Value, timeout time.Duration, successEvents, failureEvents []string) (js.Value, error) {
	done := make(chan jsResult, len(successEvents)+len(failureEvents))
	handlers := map[string]js.Func{}
	hear := func(name string, err bool) {
		f := js.FuncOf(func(js.Value, []js.Value) any {
			o := jsResult{}
			if err {
				o.err = requestError(target)
			}
			done <- o
			return nil
		})
		handlers[name] = f
		target.Call("addEventListener", name, f)
	}

	for _, name := range successEvents {
		hear(name, false)
	}

	for _, name := range failureEvents {
		hear(name, true)
	}
	defer func() {
		for name, f := range handlers {
			target.Call("removeEventListener", name, f)
			f.Release()
		}
	}()

	o := <-withTimeout(done, timeout)
	if o.err != nil {
		return js.Undefined(), o.err
	}

	return target.Get("result"), nil
}

// withTimeout forwards the result from done, or errTimeout after the timeout.
func withTimeout(done <-chan jsResult, timeout time.Duration) <-chan jsResult {
	if timeout == 0 {
		return done
	}

	out := make(chan jsResult, 1)
	go func() {
		select {
		case o := <-done:
			out <- o
		case <-time.After(timeout):
			out <- jsResult{err: errTimeout}
		}
	}()

	return out
}

// requestError returns the error of a failed request or transaction.
func requestError(request js.Value) error {
	e := request.Get("error")
	if !e.Truthy() {
		return errors.New("browser rejected the request")
	}
	return fmt.Errorf("browser error: %s", e.Get("name").String())
}

// awaitPromise is like awaitEvent for a promise.
func awaitPromise(promise js.Value, timeout time.Duration) (js.Value, error) {
	done := make(chan jsResult, 1)
	say := func(o jsResult) {
		select {
		case done <- o:
		default:
		}
	}

	var kept, broken js.Func
	release := func() {
		kept.Release()
		broken.Release()
	}

	kept = js.FuncOf(func(_ js.Value, args []js.Value) any {
		v := js.Undefined()
		if len(args) > 0 {
			v = args[0]
		}
		say(jsResult{value: v})
		release()
		return nil
	})

	broken = js.FuncOf(func(js.Value, []js.Value) any {
		say(jsResult{err: errors.New("browser rejected the request")})
		release()
		return nil
	})

	promise.Call("then", kept, broken)
	o := <-withTimeout(done, timeout)
	return o.value, o.err
}
