package mainthread

import (
	"time"

	"fyne.io/fyne/v2"
)

const (
	// releasePollInterval is how often postponed work checks whether the press has ended.
	releasePollInterval = 30 * time.Millisecond
	// maxTapDuration limits how long a press postpones work, because a thumb may rest on a control.
	maxTapDuration = 3 * time.Second
)

// postponed holds the work that waits for the end of a tap, oldest first. Only the UI goroutine uses it.
var postponed []func()

// DoAfterTap is like Do, but waits up to 3 seconds while a control is being pressed. Use it for work that may rebuild the
// screen, because a tap on a control that has been replaced is lost. Calls run in order.
func DoAfterTap(f func()) {
	Do(func() {
		if len(postponed) == 0 && !isTapping() {
			f()
			return
		}
		postponed = append(postponed, f)
		if len(postponed) == 1 {
			runPostponed()
		}
	})
}

func runPostponed() {
	if isTapping() {
		time.AfterFunc(releasePollInterval, func() { Do(runPostponed) })
		return
	}

	all := postponed
	postponed = nil
	for _, f := range all {
		f()
	}
}

func isTapping() bool { return time.Since(TapStart()) < maxTapDuration }

// TapStart returns when the press on a control began that is in progress or being delivered as a tap. It is zero if there
// is none, and always without the patched Fyne. Call it on the UI goroutine.
func TapStart() (latest time.Time) {
	app := fyne.CurrentApp()
	if app == nil {
		return latest
	}

	for _, window := range app.Driver().AllWindows() {
		if w, ok := window.(interface{ TapStart() time.Time }); ok && w.TapStart().After(latest) {
			latest = w.TapStart()
		}
	}

	return latest
}
