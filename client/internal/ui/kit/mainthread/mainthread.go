// Package mainthread is the single way for other goroutines to run work on the UI goroutine.
//
// Fyne allows widgets to be changed only on its main goroutine. All other code goes through Do, so that a test can
// replace the runner and control when the work runs.
package mainthread

import (
	"bytes"
	"runtime"
	"sync"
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
	held.Lock()
	isHeld := held.isActive
	if isHeld {
		held.work = append(held.work, f)
	}
	held.Unlock()

	if !isHeld {
		submit(f)
	}
}

// held is the work that waits for the release of Hold.
var held struct {
	sync.Mutex
	isActive bool
	work     []func()
}

// Hold makes Do keep all work until release is called. Hold the work until Fyne's event loop has started: before that, Fyne's
// desktop and browser driver runs a function at once, in the middle of the code that scheduled it.
func Hold() (release func()) {
	held.Lock()
	defer held.Unlock()

	held.isActive = true
	return func() {
		for more := true; more; { // work that arrives meanwhile keeps its place in the order
			held.Lock()
			work := held.work
			more = len(work) > 0
			held.work = nil
			held.isActive = more
			held.Unlock()
			for _, f := range work {
				submit(f)
			}
		}
	}
}

func submit(f func()) {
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
