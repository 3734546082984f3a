package workday

import (
	"testing"
	"time"
)

func TestIndexAgreesWithCalendar(t *testing.T) {
	entered := Calendar{
		2028: {
			OfficialNotice:    "Thông báo số 12/TB-BNV",
			DatesOff:          []string{"2028-01-25", "2028-01-26"},
			ExtraWorkingDates: []string{"2028-02-05"},
		},
	}

	for _, c := range []Calendar{defaultCalendar, entered} {
		from := parseDay("2026-01-01")
		to := parseDay("2028-12-31")
		count := c.Index(from, to)
		n := 0
		for d := from; !d.After(to); d = d.AddDate(0, 0, 1) {
			if c.IsWorkingDay(d) {
				n++
			}
			if got := count.WorkdayNumberAt(d); got != n {
				t.Fatalf("%s has the number %d, want %d", d.Format(time.DateOnly), got, n)
			}
		}

		if count.WorkdayNumberAt(from.AddDate(0, 0, -9)) != 0 || count.WorkdayNumberAt(to.AddDate(0, 0, 9)) != n {
			t.Error("beside the span")
		}
	}

	if (Index{}).WorkdayNumberAt(parseDay("2026-01-02")) != 0 {
		t.Error("nothing was counted")
	}
}
