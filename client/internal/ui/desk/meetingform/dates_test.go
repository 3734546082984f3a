package meetingform

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/workday"
)

func sampleStart() time.Time { return time.Date(2026, 11, 23, 8, 0, 0, 0, time.Local) }

func TestGuessNextTitleAndStart(t *testing.T) {
	at := func(y int, m time.Month, d int) time.Time { return time.Date(y, m, d, 8, 0, 0, 0, time.Local) }
	for _, c := range []struct {
		name, title  string
		starts, now  time.Time
		want         string
		wantedStarts time.Time
	}{
		{
			"two months",
			"Phiên họp tháng 11, nhiệm vụ tháng 12/2026",
			at(2026, 11, 23),
			at(2026, 11, 25),
			"Phiên họp tháng 12, nhiệm vụ tháng 01/2027",
			at(2026, 12, 28),
		},
		{
			"a month on, the fourth Monday",
			"Phiên họp thường kỳ tháng 11",
			at(2026, 11, 23),
			at(2026, 11, 25),
			"Phiên họp thường kỳ tháng 12",
			at(2026, 12, 28),
		},
		{"over the new year", "Phiên họp tháng 12/2026", at(2026, 12, 8), at(2026, 12, 9), "Phiên họp tháng 01/2027", at(2027, 1, 12)},
		{
			"a fifth Monday",
			"Phiên họp tháng 11 năm 2026",
			at(2026, 11, 30),
			at(2026, 12, 1),
			"Phiên họp tháng 12 năm 2026",
			at(2026, 12, 28),
		},
		{"long ago", "Phiên họp tháng 3", at(2026, 3, 2), at(2026, 11, 25), "Phiên họp tháng 12", at(2026, 12, 7)},
		{"a week on", "Giao ban tuần 48", at(2026, 11, 23), at(2026, 11, 25), "Giao ban tuần 49", at(2026, 11, 30)},
		{"a month that is not the meeting's", "Báo cáo tháng 10", at(2026, 11, 23), at(2026, 11, 25), "Báo cáo tháng 10", at(2026, 11, 30)},
		{"still to come", "Họp Ban Chỉ đạo", at(2026, 12, 23), at(2026, 11, 25), "Họp Ban Chỉ đạo", at(2026, 12, 30)},
		{"no time", "Phiên họp tháng 11", time.Time{}, at(2026, 11, 25), "Phiên họp tháng 11", time.Time{}},
	} {
		if title, starts := guessNextTitleAndStart(c.title, c.starts, c.now); title != c.want || !starts.Equal(c.wantedStarts) {
			t.Errorf("%s: %q %v, want %q %v", c.name, title, starts, c.want, c.wantedStarts)
		}
	}
}

func TestParseTimeRange(t *testing.T) {
	for _, c := range []struct{ day, from, last, to, field, want string }{
		{"", "", "", "", "", ""},
		{"23/11/2026", "8:00", "", "", "", "08:00 · Thứ Hai, 23/11/2026"},
		{"23/11/2026", "8:00", "", "11:30", "", "08:00 - 11:30 · Thứ Hai, 23/11/2026"},
		{"23/11/2026", "8:00", "24/11/2026", "11:30", "", "08:00 · Thứ Hai, 23/11/2026 -\n11:30 · Thứ Ba, 24/11/2026"},
		{"", "8:00", "", "", "day", ""},
		{"", "", "24/11/2026", "", "day", ""},
		{"23/11/2026", "", "", "", "from", ""},
		{"23/11/2026", "8:00", "24/11/2026", "", "to", ""},
		{"23/11/2026", "8:00", "", "8:00", "to", ""},
		{"23/11/2026", "8:00", "22/11/2026", "9:00", "to", ""},
	} {
		from, to, field, message := parseTimeRange(sampleStart(), c.day, c.from, c.last, c.to)
		if field != c.field || (message == "") != (field == "") {
			t.Errorf("%+v: %q, %q", c, field, message)
		}
		if got := i18n.FormatTimeRange(from, to); field == "" && got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestTimeRangeIsLocalised(t *testing.T) {
	i18n.SetLanguage(i18n.English)
	defer i18n.SetLanguage(i18n.Vietnamese)
	got := i18n.FormatTimeRange(sampleStart(), sampleStart().Add(time.Hour))
	if got != "08:00 - 09:00 · Monday, 23/11/2026" {
		t.Error(got)
	}
}

func TestCopyIsNotProposedForAHoliday(t *testing.T) {
	april := func(day int) time.Time { return time.Date(2025, 4, day, 8, 0, 0, 0, workday.VietnamTimeZone) }
	var calendar workday.Calendar
	if got := avoidDayOff(calendar, april(23), april(30)); !got.After(april(31)) || !calendar.IsWorkingDay(got) {
		t.Errorf("30 April became %v", got)
	}
	if got := avoidDayOff(calendar, april(13), april(20)); !got.Equal(april(20)) {
		t.Errorf("a Sunday series moved to %v", got)
	}
}
