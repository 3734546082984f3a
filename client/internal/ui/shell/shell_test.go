package shell_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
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
