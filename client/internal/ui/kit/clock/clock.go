// Package clock lets screens follow the time without periodic updates. Follow redraws one label every second, and
// UpdateAfter asks for one update of the screen.
//
// Both requests last until the next update, which begins with Reset. A screen therefore repeats them whenever it loads its
// model, and has nothing to stop when it is closed. Use the package only on the main goroutine.
package clock

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
)

// Now returns the device's time, as the labels show it. Tests replace it.
var Now = time.Now

// Label is a widget.Text or a widget.Chip.
type Label interface {
	fyne.CanvasObject
	NaturalWidth() float32
}

type follower struct {
	origin time.Time
	show   func(now time.Time)
}

var (
	followers = map[Label]follower{}
	updateAt  time.Time   // zero if no update is requested
	timer     *time.Timer // nil unless the clock runs
	update    func()
)

// Start makes the clock run until stop is called. It calls requestUpdate when the screen needs an update.
func Start(requestUpdate func()) (stop func()) {
	timer = time.AfterFunc(0, func() { mainthread.Do(tick) })
	update = requestUpdate
	return func() {
		timer.Stop()
		update = nil
		timer = nil
	}
}

// Reset drops all requests.
func Reset() {
	clear(followers)
	updateAt = time.Time{}
	schedule()
}

// Follow calls show now, and then at each whole number of seconds from origin. show changes the label, and may change other
// objects whose sizes stay the same. If the label's width changes, the screen is laid out and updated.
func Follow(label Label, origin time.Time, show func(now time.Time)) {
	followers[label] = follower{origin, show}
	show(Now())
	schedule()
}

// UpdateAfter requests an update of the screen within d.
func UpdateAfter(d time.Duration) {
	if at := time.Now().Add(d); updateAt.IsZero() || at.Before(updateAt) {
		updateAt = at
		schedule()
	}
}

// IsPollDue reports whether interval has passed since *last, and then sets *last to the present. It also requests an update
// for when the next poll is due.
func IsPollDue(last *time.Time, interval time.Duration) bool {
	isDue := time.Since(*last) >= interval
	if isDue {
		*last = time.Now()
	}
	UpdateAfter(interval - time.Since(*last))
	return isDue
}

// UpdateAtNext requests an update for when a whole number of periods has passed since origin, or remains until then.
func UpdateAtNext(period time.Duration, origin time.Time) { UpdateAfter(untilNext(period, origin)) }

func untilNext(period time.Duration, origin time.Time) time.Duration {
	return period - (Now().Sub(origin)%period+period)%period
}

func schedule() {
	if timer == nil {
		return
	}

	wait := time.Until(updateAt)
	isNeeded := !updateAt.IsZero()
	for _, f := range followers {
		if d := untilNext(time.Second, f.origin); !isNeeded || d < wait {
			wait = d
			isNeeded = true
		}
	}

	timer.Stop()
	if isNeeded {
		timer.Reset(wait)
	}
}

func tick() {
	if timer == nil {
		return
	}

	needsUpdate := !updateAt.IsZero() && !time.Now().Before(updateAt)
	if needsUpdate {
		updateAt = time.Time{}
	}

	for label, f := range followers {
		width := label.NaturalWidth()
		render.WithoutLayout(label, func() { f.show(Now()) })
		if label.NaturalWidth() != width {
			render.Repaint(label)
			needsUpdate = true
		}
	}

	schedule()
	if needsUpdate {
		update()
	}
}
