package screen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
)

// The QR code on a seat preselects its occupant and opens their meeting, even if another meeting is running.
func TestSeatQRCodePreselectsPersonAndMeeting(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	f.signIn.Last = "ha"
	o := viOptions(1)
	o.Arrival = Arrival{Meeting: "n", Person: "hoa"}
	s := newHarness(t, f, o, phone)
	if in, ok := s.top().(*signInPage); !ok || in.chosen != "hoa" || !in.shared {
		t.Errorf("offered: %+v", s.top())
	}
	exists := fakeWithAttendance(false)
	f.stage, f.meetings, f.meeting = device.StageSignedIn, exists.meetings, exists.meeting
	f.meetings.Direct = "m"
	s.Update()
	if at, ok := s.top().(*agendaPage); !ok || at.id != "n" {
		t.Fatalf("led to %+v", s.top())
	}
	f.commands = nil
	s.tap(i18n.T("attendance.i_am_here"))
	s.expectCommands("here n")
	s.pop() // going back to the list must not reopen the meeting
	s.Update()
	if _, ok := s.top().(*meetingsPage); !ok {
		t.Errorf("back to %+v", s.top())
	}
}

// An unknown meeting or person in the QR code falls back to the normal navigation.
func TestStaleQRCodeIsIgnored(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	o := viOptions(1)
	o.Arrival = Arrival{Meeting: "gone", Person: "gone"}
	s := newHarness(t, f, o, phone)
	if in, ok := s.top().(*signInPage); !ok || in.chosen != "" {
		t.Errorf("offered: %+v", s.top())
	}
	f.stage, f.meetings, f.meeting = device.StageSignedIn, agenda.MeetingsView{Direct: "m"}, fakeWithAttendance(false).meeting
	s.Update()
	if at, ok := s.top().(*agendaPage); !ok || at.id != "m" {
		t.Errorf("led to %+v", s.top())
	}
}
