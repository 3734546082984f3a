package shell_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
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

func TestScheduledUpdatesAreMergedIntoOne(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView.Running = nil
	f.MeetingsView.Upcoming = nil // their covers would load in the background
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.RunQueuedWork()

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

func TestUpdatesAndRepliesWaitForEndOfPress(t *testing.T) {
	for name, later := range map[string]time.Time{"released": {}, "a finger rests": time.Now().Add(-time.Minute)} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
			press := uitest.ReportPress(t, s.Window, time.Now().Add(time.Hour))
			var order []string
			v := &timedView{label: widget.NewText("", widget.StyleBody)}
			s.Push(v)
			s.Update()
			v.onModel = func() { order = append(order, "update") }
			s.ScheduleUpdate()
			s.Host.Lifecycle.RunOnMainThread(func() { order = append(order, "reply") })

			for range 3 {
				s.RunOneQueuedFunc(time.Minute)
				if len(order) > 0 {
					t.Fatalf("%s during the press", order)
				}
			}

			for press.Start = later; !slices.Equal(slices.Compact(slices.Clone(order)), []string{"update", "reply"}); {
				if !s.RunOneQueuedFunc(time.Minute) {
					t.Fatalf("after the press: %s", order)
				}
			}
		})
	}
}

type idleConsole struct{}

func (idleConsole) Refresh() {}
func (idleConsole) Close()   {}

func TestConsoleThatStartsWithAFormFocusesItsField(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	field := input.NewTextField("", "")
	s.PushConsole("consultation.title", func() shell.Console {
		s.Host.Stack.Push(pane.Page{Object: field, InitialFocus: field.Focusable()})
		return idleConsole{}
	})
	if s.Window.Canvas().Focused() != field.Focusable() {
		t.Error("what the user types first is lost")
	}
}
