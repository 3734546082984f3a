package agendascreen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// When the chair's device goes offline, users who can continue the meeting are prompted on every screen.
func TestAbsentChairPrompt(t *testing.T) {
	f := screentest.SignedInFake()
	a := chair.ChairAbsence{
		Meeting:      "m",
		MeetingTitle: "Phiên họp thường kỳ tháng 11",
		ItemNumber:   "2",
		ChairName:    "Nguyễn Văn Minh",
		Since:        time.Date(2026, 11, 24, 9, 41, 0, 0, time.Local),
	}

	f.ChairAbsenceToReturn = a
	o := screentest.VietnameseOptions(1)
	o.Consoles = shell.ConsoleConstructors{}
	o.PickFiles = nil
	s := screentest.New(t, f, o, screentest.TabletSize)
	s.AssertScreenshot("alone-tablet")
	s.OpenSettings()
	s.Tap("Để sau")
	if s.ShowsText("mất kết nối từ") {
		t.Error("the prompt remains after being postponed")
	}

	a.Since = a.Since.Add(time.Hour)
	f.ChairAbsenceToReturn = a
	s.Update()
	s.Tap("Điều hành thay")
	if !slices.Contains(f.RecordedCommands, "go on m") || s.ShowsText("mất kết nối từ") {
		t.Errorf("commands after the tap: %q", f.RecordedCommands)
	}

	a.UserCanPreside = true
	f.ChairAbsenceToReturn = a
	s.Update()
	if !s.ShowsText("Nhận điều hành") {
		t.Error("a deputy is not offered the chair")
	}
}
