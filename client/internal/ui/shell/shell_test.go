package shell_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

var meetingPage = route.Meeting{ID: apptest.MeetingID}

func TestWindowTitleShowsRoomScreenAndUser(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Chair)
		w.Go(meetingPage)

		title := w.Shell.Window.Title()
		for _, part := range []string{i18n.T("role.chair"), apptest.MeetingTitle, "Đỗ Khắc Tường", "Phòng họp số 1"} {
			if !strings.Contains(title, part) {
				r.T.Errorf("title %q lacks %q", title, part)
			}
		}
	})
}

func TestScheduledUpdatesAreMergedIntoOne(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, updates := openQuietPage(r)
		for range 100 {
			w.Shell.ScheduleUpdate()
		}
		if n := updates.during(r, 0); n != 1 {
			r.T.Errorf("100 changes at once updated the screens %d times", n)
		}

		w.Shell.ScheduleUpdate()
		if updates.during(r, 0) != 1 {
			r.T.Error("a later change is not shown")
		}
	})
}

func TestUpdatesAndRepliesWaitForEndOfPress(t *testing.T) {
	for name, endPress := range map[string]func(*apptest.Room, *uitest.Press){
		"released":       func(_ *apptest.Room, press *uitest.Press) { press.Start = time.Time{} },
		"a finger rests": func(r *apptest.Room, _ *uitest.Press) { r.Wait(2 * time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				updates := newUpdateCounter()
				w := r.Open(apptest.Member, apptest.InBrowser(&updates.History))
				r.Stall()
				w.Tap("Bình")
				w.Tap(i18n.T("erase.own_title")) // a page that shows the reply to a request
				reply := i18n.T("erase.no_files")

				press := uitest.ReportPress(r.T, w.Shell.Window, time.Now())
				updates.count = 0
				w.Shell.ScheduleUpdate()
				r.Reconnect()
				w.ExpectNoText(reply)
				if updates.count > 0 {
					r.T.Error("an update during the press")
				}

				endPress(r, press)
				r.Wait(100 * time.Millisecond)
				w.ExpectText(reply)
				if updates.count == 0 {
					r.T.Error("no update after the press")
				}
			})
		})
	}
}

func TestPageThatStartsWithAFormFocusesItsField(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.Go(route.PollEditor{})
		w.Type("Kế hoạch")
		if got := apptest.FindAll[*input.TextField](w)[0].Text(); got != "Kế hoạch" {
			r.T.Errorf("what the user types first is lost: the field has %q", got)
		}
	})
}

// A reply must find the screens in the state that the changes before it have led to.
func TestUpdatePrecedesALaterReplyAfterAPress(t *testing.T) {
	for name, start := range map[string]time.Time{"released": {}, "a finger rests": apptest.StartTime.Add(-time.Minute)} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				w, updates := openQuietPage(r)
				press := uitest.ReportPress(r.T, w.Shell.Window, time.Now())
				var order []string
				updates.request = func() { order = append(order, "update") }

				w.Shell.ScheduleUpdate()
				w.Shell.ScreenHost().Lifecycle.RunOnMainThread(func() { order = append(order, "reply") })
				r.Wait(200 * time.Millisecond)
				if len(order) > 0 {
					r.T.Fatalf("%s during the press", order)
				}

				press.Start = start
				r.Wait(100 * time.Millisecond)
				apptest.ExpectEqual(r, "the order after the press", slices.Compact(order), []string{"update", "reply"})
			})
		})
	}
}

func TestClosedScreenGetsNoReplies(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Member)
		for _, c := range []struct {
			name    string
			leave   func()
			replies int
		}{
			{"staying", func() {}, 1},
			{"going back", w.Back, 0},
			{"opening a place", func() { w.OpenPlace(shell.PlaceLibrary) }, 0},
		} {
			w.OpenPlace(shell.PlaceHome)
			w.Go(route.Settings{})
			replies := 0
			r.Stall()
			w.Shell.ScreenHost().Send(protocol.GetMe.At().Call, func(error) { replies++ })

			c.leave()
			r.Reconnect()
			apptest.ExpectEqual(r, "the number of replies after "+c.name, replies, c.replies)
		}
	})
}
