package screen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/chair"
)

// When the chair's device goes offline, users who can continue the meeting are prompted on every screen.
func TestUnattendedMeetingPrompt(t *testing.T) {
	f := signedInFake()
	a := chair.ChairAbsence{Meeting: "m", Chair: "Nguyễn Văn Minh", Since: time.Date(2026, 11, 24, 9, 41, 0, 0, time.Local)}
	f.alone = a
	o := viOptions(1)
	o.Consoles = Consoles{}
	s := newHarness(t, f, o, tablet)
	s.assertScreenshot("alone-tablet")
	s.push(newSettingsPage(s.Shell))
	s.tap("Để sau")
	if s.shows("mất kết nối từ") {
		t.Error("left for later, it stays")
	}
	a.Since = a.Since.Add(time.Hour)
	f.alone = a
	s.Update()
	s.tap("Điều hành thay")
	if !slices.Contains(f.commands, "go on m") || s.shows("mất kết nối từ") {
		t.Errorf("after the tap: %q", f.commands)
	}
	a.CanPreside = true
	f.alone = a
	s.Update()
	if !s.shows("Nhận điều hành") {
		t.Error("a deputy is not offered the chair")
	}
}
