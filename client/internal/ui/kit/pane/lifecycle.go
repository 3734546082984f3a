package pane

import (
	"sync/atomic"

	"phonghop/client/internal/ui/kit/mainthread"
)

// Lifecycle tracks whether a screen is still in use. Callbacks from other goroutines are dropped after it ends.
type Lifecycle struct {
	ended atomic.Bool
}

// NewLifecycle returns an active lifecycle.
func NewLifecycle() *Lifecycle { return &Lifecycle{} }

// RunOnMainThread calls f on the main goroutine unless the lifecycle has ended by then. It may be called from any
// goroutine.
func (l *Lifecycle) RunOnMainThread(f func()) {
	mainthread.DoAfterTap(func() {
		if !l.HasEnded() {
			f()
		}
	})
}

// MainThreadCallback wraps f so that a controller can call it from any goroutine. f receives the error on the main
// goroutine.
func (l *Lifecycle) MainThreadCallback(f func(error)) func(err error) {
	return func(err error) {
		l.RunOnMainThread(func() { f(err) })
	}
}

// End ends the lifecycle. It is idempotent.
func (l *Lifecycle) End() { l.ended.Store(true) }

// HasEnded reports whether End has been called.
func (l *Lifecycle) HasEnded() bool { return l.ended.Load() }
