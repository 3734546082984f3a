package jspromise

import (
	"errors"
	"syscall/js"
)

// Await blocks until the promise settles and returns its value or rejection reason. It must not be called from a
// JavaScript callback, which would block the only thread.
func Await(promise js.Value) (js.Value, error) {
	type outcome struct {
		value js.Value
		err   error
	}
	done := make(chan outcome, 1)
	onFulfilled := js.FuncOf(func(_ js.Value, args []js.Value) any {
		done <- outcome{value: args[0]}
		return nil
	})
	defer onFulfilled.Release()

	onRejected := js.FuncOf(func(_ js.Value, args []js.Value) any {
		done <- outcome{err: errors.New(js.Global().Call("String", args[0]).String())}
		return nil
	})
	defer onRejected.Release()

	promise.Call("then", onFulfilled, onRejected)
	o := <-done
	return o.value, o.err
}
