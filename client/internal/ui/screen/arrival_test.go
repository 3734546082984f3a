package screen

import (
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/words"
)

// The code on a seat offers its person's name, and leads him into its meeting, where one tap says that he is there. Another meeting
// that runs does not stand in the way.
func TestTheCodeOnASeatLeadsToItsPerson(t *testing.T) {
	f := &fake{stage: device.StageSignIn, signIn: signInView()}
	f.signIn.Last = "ha"
	o := vi(1)
	o.Arrival = Arrival{Meeting: "n", Person: "hoa"}
	s := newStand(t, f, o, phone)
	if in, ok := s.top().(*signIn); !ok || in.chosen != "hoa" || !in.shared {
		t.Errorf("offered: %+v", s.top())
	}
	there := rolled(false)
	f.stage, f.meetings, f.meeting = device.StageSignedIn, there.meetings, there.meeting
	f.meetings.Direct = "m"
	s.Update()
	if at, ok := s.top().(*agendaPage); !ok || at.id != "n" {
		t.Fatalf("led to %+v", s.top())
	}
	f.did = nil
	s.press(words.T("attendance.i_am_here"))
	s.wants("here n")
	s.pop() // who goes back to the list stays there
	s.Update()
	if _, ok := s.top().(*meetings); !ok {
		t.Errorf("back to %+v", s.top())
	}
}

// A meeting that is not for this person is no reason to lead him nowhere, nor is a name that is not there.
func TestAnOldCodeLeadsWhereOneGoesAnyway(t *testing.T) {
	f := &fake{stage: device.StageSignIn, signIn: signInView()}
	o := vi(1)
	o.Arrival = Arrival{Meeting: "gone", Person: "gone"}
	s := newStand(t, f, o, phone)
	if in, ok := s.top().(*signIn); !ok || in.chosen != "" {
		t.Errorf("offered: %+v", s.top())
	}
	f.stage, f.meetings, f.meeting = device.StageSignedIn, agenda.MeetingsView{Direct: "m"}, rolled(false).meeting
	s.Update()
	if at, ok := s.top().(*agendaPage); !ok || at.id != "m" {
		t.Errorf("led to %+v", s.top())
	}
}
