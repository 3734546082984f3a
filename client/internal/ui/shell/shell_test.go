package shell_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
)

func TestWindowTitleShowsRoomScreenAndUser(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	for _, part := range []string{i18n.T("role.chair"), screentest.SampleUser.Name, "Phòng họp A"} {
		if !strings.Contains(s.Window.Title(), part) {
			t.Errorf("title %q lacks %q", s.Window.Title(), part)
		}
	}
}

func TestClockUpdatesStopOnClose(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	ended := make(chan struct{})
	go func() {
		s.UpdateClocksUntilClosed()
		close(ended)
	}()
	s.Close()
	<-ended
}

func TestScheduledUpdatesAreMergedIntoOne(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	for range 100 {
		s.ScheduleUpdate()
	}
	n := 0
	for s.RunOneQueuedFunc(0) {
		n++
	}
	if n != 1 {
		t.Errorf("100 changes at once updated the screens %d times", n)
	}
	s.ScheduleUpdate()
	if !s.RunOneQueuedFunc(0) {
		t.Error("a later change is not shown")
	}
}

// pressedWindow reports a press as the patched Fyne does.
type pressedWindow struct {
	fyne.Window
	start time.Time
}

func (w *pressedWindow) TapStart() time.Time { return w.start }

func TestScheduledUpdateWaitsForEndOfPress(t *testing.T) {
	for name, later := range map[string]time.Time{"released": {}, "a finger rests": time.Now().Add(-time.Minute)} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
			window := &pressedWindow{s.Window, time.Now().Add(time.Hour)}
			s.Window = window
			updated := false
			s.RunAfterNextUpdate(func() { updated = true })
			s.ScheduleUpdate()
			for range 3 {
				if s.RunOneQueuedFunc(time.Minute); updated {
					t.Fatal("the screen was updated during the press")
				}
			}
			for window.start = later; !updated; {
				if !s.RunOneQueuedFunc(time.Minute) {
					t.Fatal("the update was lost")
				}
			}
		})
	}
}
