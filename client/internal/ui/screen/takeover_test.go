package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// colleagues keep two meetings.
func colleagues() *fake {
	f := inside()
	f.others = []preparing.TakeoverCandidate{
		{ID: "x", Title: "Họp chuyên đề về phòng chống thiên tai", PhaseKey: "meetings.draft", Starts: monday.AddDate(0, 0, 2), Secretaries: []string{"Vũ Thu Hà"}},
		{ID: "y", Title: "Giao ban tuần", PhaseKey: "meetings.published", Starts: monday.AddDate(0, 0, 7), Secretaries: []string{"Vũ Thu Hà", "Trần Văn Bình"}},
	}
	return f
}

// Who kept a meeting that a colleague has taken over is told so in the list.
func TestATakeoverIsTold(t *testing.T) {
	f := inside()
	f.meetings.Coming[0].TakenOver = agenda.Takeover{Name: "Vũ Thu Hà", At: monday}
	if s := newStand(t, f, vi(1), tablet); !s.shows(words.T("takeover.told", "Vũ Thu Hà", words.ShortDate(monday))) {
		t.Error("nobody is told")
	}
}

func TestAMeetingIsTakenOver(t *testing.T) {
	f, o, desk := colleagues(), vi(1), ""
	o.Consoles.Desk = func(id string, _ fyne.Window, _ Leads) Console {
		desk = id
		return console{widget.NewText(id, widget.StyleBody)}
	}
	s := newStand(t, f, o, tablet)
	s.press(words.T("takeover.title"))
	s.press("Giao ban tuần")
	f.did = nil
	s.answer(words.T("takeover.yes"))
	s.wants("take over y")
	for s.run(0) {
	}
	if _, ok := s.top().(*consoleView); !ok || desk != "y" {
		t.Errorf("taking over leads to %T of %q", s.top(), desk)
	}
	s = newStand(t, inside(), vi(1), tablet)
	if s.shows(words.T("takeover.title")) {
		t.Error("there is nothing to take over")
	}
}
