package session

import (
	"context"
	"sync"
)

// background runs the goroutines of a session until the session is closed.
type background struct {
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

func newBackground() *background {
	ctx, cancel := context.WithCancel(context.Background())
	return &background{ctx: ctx, cancel: cancel}
}

// Context returns a context that is done once stop has been called.
func (b *background) Context() context.Context { return b.ctx }

// Go calls run in a new goroutine. run must return soon after its context is done.
func (b *background) Go(run func(ctx context.Context)) {
	b.wg.Go(func() { run(b.ctx) })
}

// stop cancels the goroutines, calls unblock for those that do not watch their context, and waits for all of them.
func (b *background) stop(unblock func()) {
	b.cancel()
	unblock()
	b.wg.Wait()
}

// signal wakes a loop. Signals that arrive while the loop is busy wake it only once.
type signal chan struct{}

func newSignal() signal { return make(signal, 1) }

// send wakes the loop. It does not block.
func (s signal) send() {
	select {
	case s <- struct{}{}:
	default:
	}
}

// isPending reports whether the loop has yet to receive a signal.
func (s signal) isPending() bool { return len(s) > 0 }
