package screen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/rollcall"
	"phonghop/shared/domain/meeting"
)

// A waiting guest is prompted on every screen, and can confirm or postpone.
func TestGuestCallPrompt(t *testing.T) {
	f := signedInFake()
	to := rollcall.GuestCall{Meeting: "m", Item: "i3", Number: "3", Address: meeting.SirMadam, Since: time.Date(2026, 11, 24, 9, 41, 0, 0, time.Local)}
	f.called = to
	s := newHarness(t, f, viOptions(1), tablet)
	s.assertScreenshot("called-tablet")
	if !s.shows("Mời ông, bà vào phòng họp: nội dung 3") {
		t.Error("the meeting says ông, bà")
	}
	s.tap("Để sau")
	if s.shows("vào phòng họp") {
		t.Error("left for later, it stays")
	}
	to.Address, to.Since = meeting.Comrade, to.Since.Add(time.Minute)
	f.called = to
	s.Update()
	if !s.shows("Mời đại biểu vào phòng họp: nội dung 3") {
		t.Error("a guest is never đồng chí")
	}
	s.tap("Tôi đã vào")
	if !slices.Contains(f.commands, "come in to i3 of m") || s.shows("vào phòng họp") {
		t.Errorf("after the tap: %q", f.commands)
	}
	f.called = to
	phoned := newHarness(t, f, viOptions(2), phone)
	phoned.assertScreenshot("called-phone-200")
}
