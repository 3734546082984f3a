package homescreen

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

func TestClockPrompt(t *testing.T) { // [E13] [E16]
	f := screentest.SignedInFake()
	f.MeetingsView.Maintenance.Clock = agenda.ClockAlert{Problem: protocol.ClockDisputed, Offset: 7 * time.Hour}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText("Đề nghị báo quản trị viên") || s.ShowsText("Dùng giờ thiết bị") {
		t.Error("a secretary is not sent to the administrator")
	}

	f.MeetingsView.CanAdminister = true
	s.Update()
	s.AssertScreenshot("clock-in-doubt")
	if !s.ShowsText(datefmt.TimeAndDate(clock.Now().Add(7 * time.Hour).Local())) {
		t.Error("the room's time is not shown")
	}

	for i, label := range []string{"Dùng giờ thiết bị", "Giờ phòng họp đúng"} {
		before := len(f.RecordedCommands)
		chosen := clock.Now().Add(time.Duration(7*i) * time.Hour)
		s.Tap(label)
		if len(f.RecordedCommands) > before || !s.DialogShowsText("có đúng là "+datefmt.TimeAndDate(chosen.Local())) {
			t.Fatalf("%q does not ask first, with its time", label)
		}
		s.TapDialogButton("Đúng")
	}

	sent := slices.DeleteFunc(slices.Clone(f.RecordedCommands), func(c string) bool { return !strings.HasPrefix(c, "PUT /v1/clock") })
	want := []string{"PUT /v1/clock {Now:" + clock.Now().UTC().Format("2006-01-02T15:04") + "}", "PUT /v1/clock {}"}
	if !slices.Equal(sent, want) {
		t.Errorf("sent %q, want %q", sent, want)
	}

	f.MeetingsView.Maintenance.Clock.Problem = protocol.ClockSystemDiffers
	s.Update()
	if s.ShowsText("Giờ phòng họp đúng") {
		t.Error("a mere warning interrupts the work")
	}
}
