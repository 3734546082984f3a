package a11y

import (
	"time"

	"phonghop/client/internal/ui/kit/mainthread"
)

// An update waits until nothing has been painted for settleDelay. A blinking cursor paints without pause, and a page may
// never arrive, so the wait is limited.
const (
	settleDelay          = 100 * time.Millisecond
	checkInterval        = 150 * time.Millisecond
	maxDelayWhenPainting = time.Second
	maxDelayWhenBusy     = 3 * time.Second
)

// debouncer calls run once after a series of requests. It has no timer while nothing is requested.
type debouncer struct {
	run         func()
	isBusy      func() bool // reports that the user is waiting for a frame or a page
	isPending   bool
	first, last time.Time // of the pending requests
}

func (d *debouncer) request() {
	d.last = time.Now()
	if !d.isPending {
		d.isPending = true
		d.first = d.last
		d.checkLater()
	}
}

func (d *debouncer) checkLater() {
	time.AfterFunc(checkInterval, func() { mainthread.Do(d.check) })
}

func (d *debouncer) check() {
	waited := time.Since(d.first)
	isSettling := waited < maxDelayWhenPainting && time.Since(d.last) < settleDelay
	if isSettling || (waited < maxDelayWhenBusy && d.isBusy()) {
		d.checkLater()
		return
	}
	d.isPending = false
	d.run()
}
