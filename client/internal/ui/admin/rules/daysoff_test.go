package rules

import (
	"slices"
	"testing"

	"phonghop/shared/domain/workday"
)

func TestDaysOffFormatRoundTrip(t *testing.T) {
	for year := 2026; year < 2036; year++ {
		days := workday.Calendar(nil).ScheduleFor(year).DatesOff
		if got, ok := parseDays(formatDays(days), year); !ok || !slices.Equal(got, days) {
			t.Errorf("%s came back as %v", formatDays(days), got)
		}
	}

	if got, ok := parseDays("1/1; 4.2–6.2, 30/04/2028 đến 1/5", 2028); !ok || formatDays(got) != "01/01, 04/02 - 06/02, 30/04 - 01/05" {
		t.Errorf("%v %t", got, ok)
	}

	for _, bad := range []string{"30/02", "1/1/2027", "6/2 - 4/2", "Tết", "1/1 2/1"} {
		if got, ok := parseDays(bad, 2028); ok {
			t.Errorf("%q is read as %v", bad, got)
		}
	}
}
