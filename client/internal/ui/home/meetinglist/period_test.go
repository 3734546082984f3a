package meetinglist

import (
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
)

func date(year int, month time.Month, day, hour int) time.Time {
	return time.Date(year, month, day, hour, 0, 0, 0, time.Local)
}

func TestPeriodAround(t *testing.T) {
	for _, c := range []struct {
		day       time.Time
		view      view
		title     string
		firstCell time.Time
		cells     int
	}{
		{date(2027, 1, 3, 0), weekView, "28/12/2026 - 03/01/2027", date(2026, 12, 28, 0), 7}, // a Sunday
		{date(2026, 11, 30, 0), monthView, "Tháng 11/2026", date(2026, 10, 26, 0), 42},
		{date(2027, 2, 14, 0), monthView, "Tháng 02/2027", date(2027, 2, 1, 0), 28},
	} {
		p := periodAround(c.day, c.view)
		if days := p.days(); p.title() != c.title || len(days) != c.cells || !days[0].Equal(c.firstCell) {
			t.Errorf("%v: %q, %d days from %v", c.day, p.title(), len(days), days[0])
		}
	}
}

func TestMeetingsOn(t *testing.T) {
	meetings := []agenda.MeetingRow{
		{ID: "b", Starts: date(2026, 11, 23, 14), Ends: date(2026, 11, 24, 11)},
		{ID: "a", Starts: date(2026, 11, 23, 0)},
		{ID: "c", Starts: date(2026, 11, 24, 19), Ends: date(2026, 11, 25, 0)},
		{ID: "undated"},
	}

	for day, want := range map[int]string{22: "", 23: "ab", 24: "bc", 25: ""} {
		got := ""
		for _, m := range meetingsOn(date(2026, 11, day, 0), meetings) {
			got += m.ID
		}
		if got != want {
			t.Errorf("day %d: got %q, want %q", day, got, want)
		}
	}
}
