package shell_test

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

// updateCounter counts the updates of a window, which ends each one by recording its address in the history.
type updateCounter struct {
	apptest.History
	count int
	// request, if set, makes the requests to package clock that a screen would repeat in each update.
	request func()
}

func newUpdateCounter() *updateCounter {
	c := &updateCounter{}
	c.OnUpdate = func() {
		if !time.Now().Equal(time.Now().Truncate(time.Minute)) { // the device reports each new minute as a change
			c.count++
		}
		render.CallIfSet(c.request)
	}
	return c
}

// during lets d pass, and returns the number of updates in it.
func (c *updateCounter) during(r *apptest.Room, d time.Duration) int {
	c.count = 0
	r.Wait(d)
	return c.count
}

// openQuietPage opens a page that does not depend on the time.
func openQuietPage(r *apptest.Room) (*apptest.Window, *updateCounter) {
	updates := newUpdateCounter()
	w := r.Open(apptest.Member, apptest.InBrowser(&updates.History))
	w.Go(route.Settings{})
	r.Wait(10 * time.Second)

	return w, updates
}

func TestTimerRedrawsOnlyItsLabel(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, updates := openQuietPage(r)
		label := widget.NewText("", widget.StyleBody)
		start := time.Now().Add(-8*time.Minute - 300*time.Millisecond)
		updates.request = func() {
			clock.Follow(label, start, func(now time.Time) { label.SetText(i18n.FormatDuration(now.Sub(start))) })
		}
		w.Shell.Update()

		if n := updates.during(r, 90*time.Second+750*time.Millisecond); n != 0 || label.Text() != "9:31" {
			r.T.Errorf("%d updates until %s, want none until 9:31", n, label.Text())
		}
		if n := updates.during(r, time.Minute); n != 1 || label.Text() != "10:31" {
			r.T.Errorf("%d updates until %s, want one for the wider label", n, label.Text())
		}

		updates.request = nil
		w.Back()
		r.Wait(time.Minute)
		if label.Text() != "10:31" {
			r.T.Error("the label of a closed page is still running")
		}
	})
}

func TestPollUpdatesTheScreenWhenItIsDue(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, updates := openQuietPage(r)
		var last time.Time
		polls := 0
		updates.request = func() {
			clock.UpdateAfter(time.Hour)
			if clock.IsPollDue(&last, 10*time.Second) {
				polls++
			}
		}

		w.Shell.Update()
		r.Wait(4 * time.Second)
		w.Shell.Update()
		if n := updates.during(r, 31*time.Second); n != 3 || polls != 4 {
			r.T.Errorf("%d updates and %d polls, want 3 and 4", n, polls)
		}
	})
}

func TestIdleLockNeedsNoUpdates(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		updates := newUpdateCounter()
		w, leaveIdle := r.OpenWithIdleLock(apptest.Member, apptest.InBrowser(&updates.History))
		w.Go(route.Settings{})
		r.Wait(10 * time.Second)

		render.NoteInput()
		if n := updates.during(r, time.Minute); n != 1 {
			r.T.Errorf("%d updates, want one after the input", n)
		}

		leaveIdle()
		if w.Shell.Stage() != device.StageLocked {
			r.T.Errorf("the stage is %q", w.Shell.Stage())
		}
	})
}
