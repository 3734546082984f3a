package app_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/sitting/chairscreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestChairSeesWhatWaitsOnEveryScreen(t *testing.T) {
	o := screentest.VietnameseOptions(1)
	f := screentest.FakeWithAttendance(false)
	f.ReaderView.Waiting = screentest.SampleWaiting()
	f.AnnouncementRows = []requests.Announcement{{ID: "n", SenderName: "Lan", Text: "Còn 5 phút"}}

	s := screentest.New(t, f, o, screentest.PhoneSize)
	a := screentest.ScreensOf[*app.App](s)
	isOther := func(e uitest.Element) bool {
		return !strings.HasSuffix(e.Kind, "Bar") || !strings.Contains(e.Text, "12/19")
	}
	for _, open := range []func(string){a.Agenda.Open, a.Reader.Open, a.Attendance.Open, func(id string) { a.Agenda.OpenItem(id, "i2") }} {
		open("m")
		screentest.AssertWaitingIsVisible(t, s.Window.Canvas())
		if n := len(slices.DeleteFunc(uitest.VisibleElements(s.Window.Canvas()), isOther)); n != 1 {
			t.Errorf("%s has %d bars", s.TopViewTypeName(), n)
		}
	}

	s.AssertScreenshot("waiting-item-phone")
	screentest.FindAll[*chairscreen.WaitingBar](s)[0].Tapped(nil)
	if s.TopViewTypeName() != "*readerscreen.Page" {
		t.Error("a tap does not open the console")
	}
}

func TestOpenConclusionIsNotListedAsWaiting(t *testing.T) {
	for drafts, wantBars := range map[int]int{1: 0, 2: 1} {
		f := screentest.FakeWithConclusion("Thống nhất.")
		f.ConclusionView.CanApprove = true
		f.ReaderView.Waiting = agenda.WaitingForChair{Meeting: "m", DraftConclusions: drafts}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		screentest.ScreensOf[*app.App](s).Minutes.OpenConclusion("m", "i2")
		if got := len(screentest.FindAll[*chairscreen.WaitingBar](s)); got != wantBars {
			t.Errorf("%d drafts: %d bars, want %d", drafts, got, wantBars)
		}
	}
}
