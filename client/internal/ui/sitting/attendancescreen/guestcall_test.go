package attendancescreen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// A guest who is called into the meeting room sees a prompt on every screen. The guest can confirm or postpone
// entering.
func TestGuestCallPrompt(t *testing.T) {
	f := screentest.SignedInFake()
	to := rollcall.RequestForGuestToEnter{
		Meeting:       "m",
		Item:          "i3",
		ItemNumber:    "3",
		FormOfAddress: meeting.SirMadam,
		Since:         time.Date(2026, 11, 24, 9, 41, 0, 0, time.Local),
	}

	f.GuestCall = to
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.AssertScreenshot("called-tablet")
	if !s.ShowsText("Mời ông, bà vào phòng họp: nội dung 3") {
		t.Error("the prompt does not use the meeting's form of address (ông, bà)")
	}

	s.Tap("Để sau")
	if s.ShowsText("vào phòng họp") {
		t.Error("the prompt remains after being postponed")
	}

	for _, stage := range []device.SignInStage{device.StageLocked, device.StageSignIn} {
		f.CurrentSignInStage = stage
		s.Update()
		f.CurrentSignInStage = device.StageSignedIn
		s.Update()
		if shown := s.ShowsText("vào phòng họp"); shown != (stage == device.StageSignIn) {
			t.Errorf("after the stage %s, the postponed prompt is shown: %t", stage, shown)
		}
	}

	to.FormOfAddress = meeting.Comrade
	to.Since = to.Since.Add(time.Minute)
	f.GuestCall = to
	s.Update()
	if !s.ShowsText("Mời đại biểu vào phòng họp: nội dung 3") {
		t.Error("a guest must be addressed as đại biểu, not đồng chí")
	}

	s.Tap("Tôi đã vào")
	if !slices.Contains(f.RecordedCommands, "come in to i3 of m") || s.ShowsText("vào phòng họp") {
		t.Errorf("commands after the tap: %q", f.RecordedCommands)
	}

	f.GuestCall = to
	phoned := screentest.New(t, f, screentest.VietnameseOptions(2), screentest.PhoneSize)
	phoned.AssertScreenshot("called-phone-200")
}
