package screen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/attending"
	"phonghop/shared/meeting"
)

// A guest who waits outside is asked in on every screen, says by one tap that he is there, and may put it aside.
func TestAGuestIsCalledIn(t *testing.T) {
	f := inside()
	to := attending.GuestCall{Meeting: "m", Item: "i3", Number: "3", Address: meeting.SirMadam, Since: time.Date(2026, 11, 24, 9, 41, 0, 0, time.Local)}
	f.called = to
	s := newStand(t, f, vi(1), tablet)
	s.looksLike("called-tablet")
	if !s.shows("Mời ông, bà vào phòng họp: nội dung 3") {
		t.Error("the meeting says ông, bà")
	}
	s.press("Để sau")
	if s.shows("vào phòng họp") {
		t.Error("left for later, it stays")
	}
	to.Address, to.Since = meeting.Comrade, to.Since.Add(time.Minute)
	f.called = to
	s.Update()
	if !s.shows("Mời đại biểu vào phòng họp: nội dung 3") {
		t.Error("a guest is never đồng chí")
	}
	s.press("Tôi đã vào")
	if !slices.Contains(f.did, "come in to i3 of m") || s.shows("vào phòng họp") {
		t.Errorf("after the tap: %q", f.did)
	}
	f.called = to
	phoned := newStand(t, f, vi(2), phone)
	phoned.looksLike("called-phone-200")
}
