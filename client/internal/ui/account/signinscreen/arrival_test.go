package signinscreen_test

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func withSeatCode(meetingID string, person meeting.PersonID) apptest.Option {
	return func(s *apptest.Setup) { s.QRCodeTarget = shell.QRCodeTarget{MeetingID: meetingID, Person: person} }
}

func expectMeeting(w *apptest.Window, title string) {
	w.T.Helper()
	if got := w.Shell.TopView().Title(); !strings.Contains(got, title) {
		w.T.Fatalf("the page is %q, want %q", got, title)
	}
}

// The code wins over the device's last user, and over a meeting that is running.
func TestSeatQRCodePreselectsPersonAndMeeting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.PublishOtherMeeting("n", meeting.Description{Title: "Họp chuyên đề", Starts: apptest.StartTime})
		c := r.Device(apptest.Guest)
		c.Device.SignOut()

		w := r.Show(c, apptest.Phone, withSeatCode("n", apptest.Member))
		w.ExpectText(memberName, i18n.T("signin.pin_prompt"))
		enterPIN(w, servertest.PIN)
		expectMeeting(w, "Họp chuyên đề")
		apptest.ExpectEqual(r, "the remembered usage", w.Controller.Device.SignIn().Usage, device.UsagePersonal)

		w.Tap(i18n.T("attendance.i_am_here"))
		if got := r.StateOf("n").Attendance.LatestEntry(apptest.Member).As; got != attendance.Present {
			r.T.Errorf("the member is recorded as %q", got)
		}

		w.Back()
		if w.PageCount() != 1 {
			r.T.Error("going back opens a meeting again")
		}
	})
}

func TestStaleQRCodeIsIgnored(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openSignIn(r, apptest.Phone, withSeatCode("gone", "gone"))
		w.ExpectText(i18n.T("signin.choose_name"))

		openPINPad(w, memberName)
		enterPIN(w, servertest.PIN)
		expectMeeting(w, apptest.MeetingTitle)
	})
}
