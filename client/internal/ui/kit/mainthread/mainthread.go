// Package mainthread is the single way for other goroutines to run work on the UI goroutine.
//
// Fyne allows widgets to be changed only on its main goroutine. All other code goes through Do, so that a test can
// replace the runner and control when the work runs.
package mainthread

import (
	"bytes"
	"runtime"
	"sync/atomic"

	"fyne.io/fyne/v2"
)

// Runner runs f on the UI goroutine, in call order. It may return before f has run.
type Runner func(f func())

var (
	currentRunner atomic.Pointer[Runner]
	uiGoroutineID atomic.Pointer[string] // nil if no goroutine has claimed the UI
)

// Do schedules f on the UI goroutine and returns without waiting. It may be called from any goroutine, including the
// main one. Work submitted after Fyne has shut down is dropped.
func Do(f func()) {
	run := fyne.Do
	if r := currentRunner.Load(); r != nil {
		run = *r
	}
	run(func() {
		// After shutdown, Fyne runs this function on the caller's goroutine instead of the UI goroutine. In that case f
		// is skipped, because the windows that f uses are already destroyed.
		if o := uiGoroutineID.Load(); o == nil || *o == goroutineID() {
			f()
		}
	})
}

// ClaimCurrentGoroutine marks the calling goroutine as the UI goroutine until release is called.
func ClaimCurrentGoroutine() (release func()) {
	id := goroutineID()
	uiGoroutineID.Store(&id)
	return func() { uiGoroutineID.Store(nil) }
}

// goroutineID returns an identifier of the calling goroutine.
func goroutineID() string {
	var b [40]byte // "goroutine 18446744073709551615 ["
	id, _, _ := bytes.Cut(b[:runtime.Stack(b[:], false)], []byte(" ["))
	return string(id)
}

// ReplaceRunner installs r and returns a function that restores the previous runner. It is for tests.
func ReplaceRunner(r Runner) (restore func()) {
	previous := currentRunner.Swap(&r)
	return func() { currentRunner.Store(previous) }
}
