package shell_test

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// timedView calls onModel whenever its model is loaded.
type timedView struct {
	shell.BaseView
	label   *widget.Text
	onModel func()
	updates int
}

func (v *timedView) Model() any {
	v.updates++
	render.CallIfSet(v.onModel)
	return 0
}
func (v *timedView) Draw() fyne.CanvasObject { return v.label }
func (v *timedView) Title() string           { return "" }

// withClocks shows a timedView with running clocks. wait lets time pass, and returns the number of updates in it.
func withClocks(t *testing.T, do func(s *screentest.Harness, v *timedView, wait func(time.Duration) int)) {
	synctest.Test(t, func(t *testing.T) {
		frozen := clock.Now
		clock.Now = time.Now
		defer func() { clock.Now = frozen }()

		f := screentest.SignedInFake()
		f.MeetingsView.Running = nil
		f.MeetingsView.Upcoming = nil // their covers would load in the background
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		v := &timedView{label: widget.NewText("", widget.StyleBody)}
		s.StartClocks()
		s.Push(v)

		wait := func(d time.Duration) int {
			v.updates = 0
			for end := time.Now().Add(d); s.RunOneQueuedFunc(time.Until(end)); {
			}
			return v.updates
		}

		wait(time.Millisecond)
		do(s, v, wait)
	})
}

func TestTimerRedrawsOnlyItsLabel(t *testing.T) {
	withClocks(t, func(s *screentest.Harness, v *timedView, wait func(time.Duration) int) {
		start := time.Now().Add(-8*time.Minute - 300*time.Millisecond)
		v.onModel = func() {
			clock.Follow(v.label, start, func(now time.Time) { v.label.SetText(i18n.FormatDuration(now.Sub(start))) })
		}
		s.Update()
		if n := wait(90*time.Second + 750*time.Millisecond); n != 0 || v.label.Text() != "9:31" {
			t.Errorf("%d updates until %s, want none until 9:31", n, v.label.Text())
		}
		if n := wait(time.Minute); n != 1 || v.label.Text() != "10:31" {
			t.Errorf("%d updates until %s, want one for the wider label", n, v.label.Text())
		}

		s.Pop()
		wait(time.Minute)
		if v.label.Text() != "10:31" {
			t.Error("the label of a closed view is still running")
		}
	})
}

func TestPollUpdatesTheScreenWhenItIsDue(t *testing.T) {
	withClocks(t, func(s *screentest.Harness, v *timedView, wait func(time.Duration) int) {
		var last time.Time
		polls := 0
		v.onModel = func() {
			clock.UpdateAfter(time.Hour)
			if clock.IsPollDue(&last, 10*time.Second) {
				polls++
			}
		}

		s.Update()
		wait(4 * time.Second)
		s.Update()
		if n := wait(31 * time.Second); n != 3 || polls != 4 {
			t.Errorf("%d updates and %d polls, want 3 and 4", n, polls)
		}
	})
}

func TestIdleLockNeedsNoUpdates(t *testing.T) {
	withClocks(t, func(s *screentest.Harness, _ *timedView, wait func(time.Duration) int) {
		render.NoteInput()
		if n := wait(time.Minute); n != 1 {
			t.Errorf("%d updates, want one after the input", n)
		}
		s.Fake.IsIdle = true
		wait(5 * time.Second)
		if s.Stage() != device.StageLocked {
			t.Errorf("the stage is %q", s.Stage())
		}
	})
}
