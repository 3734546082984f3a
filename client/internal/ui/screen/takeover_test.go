package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// fakeWithColleagueMeetings returns a fake with two meetings of other secretaries.
func fakeWithColleagueMeetings() *fakeActions {
	f := signedInFake()
	f.others = []admin.TakeoverCandidate{
		{ID: "x", Title: "Họp chuyên đề về phòng chống thiên tai", PhaseKey: "meetings.draft", Starts: monday.AddDate(0, 0, 2), Secretaries: []string{"Vũ Thu Hà"}},
		{ID: "y", Title: "Giao ban tuần", PhaseKey: "meetings.published", Starts: monday.AddDate(0, 0, 7), Secretaries: []string{"Vũ Thu Hà", "Trần Văn Bình"}},
	}
	return f
}

func TestTakeoverIsShownToFormerSecretary(t *testing.T) {
	f := signedInFake()
	f.meetings.Coming[0].TakenOver = agenda.Takeover{Name: "Vũ Thu Hà", At: monday}
	if s := newHarness(t, f, viOptions(1), tablet); !s.shows(i18n.T("takeover.told", "Vũ Thu Hà", i18n.ShortDate(monday))) {
		t.Error("nobody is told")
	}
}

func TestAMeetingIsTakenOver(t *testing.T) {
	f, o, desk := fakeWithColleagueMeetings(), viOptions(1), ""
	o.Consoles.Desk = func(id string, _ fyne.Window, _ Navigation) Console {
		desk = id
		return fakeConsole{widget.NewText(id, widget.StyleBody)}
	}
	s := newHarness(t, f, o, tablet)
	s.tap(i18n.T("takeover.title"))
	s.tap("Giao ban tuần")
	f.commands = nil
	s.tapDialogButton(i18n.T("takeover.yes"))
	s.expectCommands("take over y")
	for s.runPending(0) {
	}
	if _, ok := s.top().(*consoleView); !ok || desk != "y" {
		t.Errorf("taking over leads to %T of %q", s.top(), desk)
	}
	s = newHarness(t, signedInFake(), viOptions(1), tablet)
	if s.shows(i18n.T("takeover.title")) {
		t.Error("there is nothing to take over")
	}
}
