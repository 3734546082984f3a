package workday

import (
	"testing"
	"time"
)

// defaultCalendar has no schedules entered by an office, so it uses only the built-in holidays.
var defaultCalendar Calendar

func parseDay(s string) time.Time {
	t, err := time.ParseInLocation(time.DateOnly, s, VietnamTimeZone)
	if err != nil {
		panic(err)
	}
	return t.Add(17 * time.Hour)
}

func TestWorkingDays(t *testing.T) {
	for date, want := range map[string]bool{
		"2026-11-25": true,
		"2026-11-28": false,
		"2026-11-29": false,
		"2026-01-01": false,
		"2026-04-30": false,
		"2026-05-01": false,
		"2026-09-01": false,
		"2026-09-02": false,
		"2026-09-03": true,
		"2026-11-24": false,
		"2027-11-24": false,
		"2029-11-26": false,
		// Swapped days: a Monday is off and a Saturday is a working day instead.
		"2026-08-31": false,
		"2026-08-22": true,
		"2026-01-02": false,
		"2026-01-10": true,
		// New Year's Day is 17 February: the day before it, the day itself and the next three days are off.
		"2026-02-13": true,
		"2026-02-16": false,
		"2026-02-17": false,
		"2026-02-20": false,
		"2026-02-23": true,
		// The Hùng Kings' day is a Sunday, so Monday is off.
		"2026-04-26": false,
		"2026-04-27": false,
		"2026-04-28": true,
		// Lunar New Year 2027 is on a Saturday. The days off are 4 to 10 February and 2 and 3 September.
		"2027-02-03": true,
		"2027-02-04": false,
		"2027-02-05": false,
		"2027-02-09": false,
		"2027-02-10": false,
		"2027-02-11": true,
		"2027-02-12": true,
		"2027-09-01": true,
		"2027-09-02": false,
		"2027-09-03": false,
		// Lunar New Year is on 23 January 2031 and on 8 February 2035.
		"2031-01-23": false,
		"2031-01-24": false,
		"2035-02-08": false,
		"2035-04-17": false,
		// The holiday on 1 May 2027 is a Saturday, so the following Monday is off.
		"2027-05-03": false,
		"2027-05-04": true,
		// The table has no lunar holidays for 2045.
		"2045-01-02": false,
		"2045-01-03": true,
	} {
		if got := defaultCalendar.IsWorkingDay(parseDay(date)); got != want {
			t.Errorf("%s is a working day: %t", date, got)
		}
	}

	if defaultCalendar.HasHolidaySchedule(parseDay("2028-01-01")) ||
		!defaultCalendar.HasHolidaySchedule(parseDay("2026-01-01")) ||
		!defaultCalendar.HasHolidaySchedule(parseDay("2027-12-31")) {
		t.Error("years that are known")
	}
}

func TestCountingWorkingDays(t *testing.T) {
	for _, c := range []struct {
		from string
		n    int
		want string
	}{
		{"2026-11-25", 1, "2026-11-26"}, {"2026-11-25", 3, "2026-11-30"}, {"2026-11-27", 1, "2026-11-30"}, {"2026-11-28", 1, "2026-11-30"},
		{"2026-12-31", 1, "2027-01-04"}, {"2027-02-03", 1, "2027-02-11"}, {"2026-11-25", 0, "2026-11-25"},
	} {
		if got := defaultCalendar.AddWorkdays(parseDay(c.from), c.n); !got.Equal(parseDay(c.want)) {
			t.Errorf("%d working days from %s: %s", c.n, c.from, got)
		}
		if defaultCalendar.IsWorkingDay(parseDay(c.from)) {
			if back := defaultCalendar.SubtractWorkdays(parseDay(c.want), c.n); !back.Equal(parseDay(c.from)) {
				t.Errorf("%d working days before %s: %s", c.n, c.want, back)
			}
		}
	}

	if got := defaultCalendar.NextWorkday(parseDay("2026-11-28")); !got.Equal(parseDay("2026-11-30")) {
		t.Errorf("after a Saturday: %s", got)
	}
}

func TestDaysUseVietnamTime(t *testing.T) {
	// Friday evening in London is Saturday in Vietnam.
	at := time.Date(2026, 11, 27, 18, 0, 0, 0, time.UTC)
	if defaultCalendar.IsWorkingDay(at) {
		t.Error("it is a working day")
	}
	if got, want := defaultCalendar.NextWorkday(at), time.Date(2026, 11, 30, 1, 0, 0, 0, VietnamTimeZone); !got.Equal(want) {
		t.Errorf("next %s", got)
	}
}

// A holiday schedule that the office enters for a year completely replaces the built-in holidays of that year. Other
// years are not affected.
func TestCustomScheduleReplacesBuiltinHolidays(t *testing.T) {
	c := Calendar{
		2028: {
			OfficialNotice:    "Thông báo số 12/TB-BNV",
			DatesOff:          []string{"2028-01-25", "2028-01-26"},
			ExtraWorkingDates: []string{"2028-02-05"},
		},
	}

	for date, want := range map[string]bool{
		"2028-01-25": false,
		"2028-01-27": true,
		"2028-02-05": true,
		"2028-02-06": false,
		"2028-09-01": true,
		"2029-09-03": false,
		"2027-02-04": false,
	} {
		if got := c.IsWorkingDay(parseDay(date)); got != want {
			t.Errorf("%s is a working day: %t", date, got)
		}
	}

	if !c.HasHolidaySchedule(parseDay("2028-06-01")) || c.HasHolidaySchedule(parseDay("2029-06-01")) {
		t.Error("years that are known")
	}
	if got := c.AddWorkdays(parseDay("2028-01-24"), 1); !got.Equal(parseDay("2028-01-27")) {
		t.Errorf("one working day: %s", got)
	}
}

// The form for entering a holiday schedule is prefilled with the built-in schedule. Saving the prefilled values must
// not change which days are working days.
func TestBuiltinScheduleRoundTrips(t *testing.T) {
	for year := 2024; year < 2040; year++ {
		c := Calendar{year: defaultCalendar.ScheduleFor(year)}
		for d := time.Date(year, time.January, 1, 12, 0, 0, 0, VietnamTimeZone); d.Year() == year; d = d.AddDate(0, 0, 1) {
			if c.IsWorkingDay(d) != defaultCalendar.IsWorkingDay(d) {
				t.Fatal(d)
			}
		}
	}
}
