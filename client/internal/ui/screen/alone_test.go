package screen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/running"
)

// The chair's tablet has died: whoever can go on is told on every screen, and does so by one tap.
func TestAMeetingThatNobodyRuns(t *testing.T) {
	f := inside()
	a := running.ChairAbsence{Meeting: "m", Chair: "Nguyễn Văn Minh", Since: time.Date(2026, 11, 24, 9, 41, 0, 0, time.Local)}
	f.alone = a
	o := vi(1)
	o.Consoles = Consoles{}
	s := newStand(t, f, o, tablet)
	s.looksLike("alone-tablet")
	s.push(newSettings(s.Shell))
	s.press("Để sau")
	if s.shows("mất kết nối từ") {
		t.Error("left for later, it stays")
	}
	a.Since = a.Since.Add(time.Hour)
	f.alone = a
	s.Update()
	s.press("Điều hành thay")
	if !slices.Contains(f.did, "go on m") || s.shows("mất kết nối từ") {
		t.Errorf("after the tap: %q", f.did)
	}
	a.CanPreside = true
	f.alone = a
	s.Update()
	if !s.shows("Nhận điều hành") {
		t.Error("a deputy is not offered the chair")
	}
}
