package statsscreen

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"phonghop/shared/protocol"
)

func TestCalendarPeriod(t *testing.T) {
	now := time.Date(2027, 12, 31, 18, 0, 0, 0, time.UTC) // already 2028 in Vietnam
	want := []string{
		"{2028-01-01 2028-01-31}",
		"{2027-12-01 2027-12-31}",
		"{2028-01-01 2028-03-31}",
		"{2027-10-01 2027-12-31}",
		"{2028-01-01 2028-12-31}",
		"{2027-01-01 2027-12-31}",
	}

	for i, p := range presetPeriods {
		if got := fmt.Sprint(calendarPeriod(now, p.months, p.offset)); got != want[i] {
			t.Errorf("%s is %s, want %s", p.labelKey, got, want[i])
		}
	}
}

func TestSharesSortByValue(t *testing.T) {
	key := func(part, whole int) string {
		return shareCell(protocol.Share{Part: part, Whole: whole}, "stats.not_asked").SortKey
	}
	if keys := []string{key(0, 0), key(0, 9), key(40, 46), key(2, 2)}; !slices.IsSorted(keys) || keys[0] == keys[1] {
		t.Errorf("keys %q", keys)
	}
}
