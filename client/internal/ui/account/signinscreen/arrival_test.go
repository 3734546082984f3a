package signinscreen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// The QR code on a seat preselects the person who is assigned to that seat. The app then opens the meeting in the QR
// code, even if a different meeting is running.
func TestSeatQRCodePreselectsPersonAndMeeting(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	f.SignInView.LastSignedInPerson = "ha"
	o := screentest.VietnameseOptions(1)
	o.QRCodeTarget = shell.QRCodeTarget{MeetingID: "n", Person: "hoa"}

	s := screentest.New(t, f, o, screentest.PhoneSize)
	if in, ok := s.TopView().(*signInPage); !ok || in.selectedPersonID != "hoa" || in.deviceUsage() != device.UsageShared {
		t.Errorf("wrong person preselected: %+v", s.TopView())
	}

	exists := screentest.FakeWithAttendance(false)
	f.CurrentSignInStage = device.StageSignedIn
	f.MeetingsView = exists.MeetingsView
	f.MeetingView = exists.MeetingView
	f.MeetingsView.AutoOpenID = "m"
	s.Update()
	if at, ok := s.TopView().(*agendascreen.Page); !ok || at.MeetingID != "n" {
		t.Fatalf("top view = %+v", s.TopView())
	}

	f.RecordedCommands = nil
	s.Tap(i18n.T("attendance.i_am_here"))
	s.ExpectCommands("here n")
	s.Pop() // going back to the list must not reopen the meeting
	s.Update()
	if _, ok := s.TopView().(*homescreen.Page); !ok {
		t.Errorf("top view after going back = %+v", s.TopView())
	}
}

// If the QR code refers to an unknown meeting or person, the app ignores that reference and shows its usual screens.
func TestStaleQRCodeIsIgnored(t *testing.T) {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
	o := screentest.VietnameseOptions(1)
	o.QRCodeTarget = shell.QRCodeTarget{MeetingID: "gone", Person: "gone"}

	s := screentest.New(t, f, o, screentest.PhoneSize)
	if in, ok := s.TopView().(*signInPage); !ok || in.selectedPersonID != "" {
		t.Errorf("wrong person preselected: %+v", s.TopView())
	}

	f.CurrentSignInStage = device.StageSignedIn
	f.MeetingsView = agenda.MeetingsView{AutoOpenID: "m"}
	f.MeetingView = screentest.FakeWithAttendance(false).MeetingView
	s.Update()
	if at, ok := s.TopView().(*agendascreen.Page); !ok || at.MeetingID != "m" {
		t.Errorf("top view = %+v", s.TopView())
	}
}
