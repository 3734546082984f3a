package datefmt

import (
	"testing"
	"time"
)

func TestForms(t *testing.T) {
	at := time.Date(2026, time.September, 5, 8, 5, 0, 0, time.FixedZone("", 7*3600))
	for _, c := range [][2]string{
		{Date(at), "05/09/2026"}, {Time(at), "08:05"}, {TimeAndDate(at), "08:05, 05/09/2026"}, {Stamp(at), "08:05 05/09/2026"},
		{Date(time.Time{}), ""}, {Day("2026-09-05"), "05/09/2026"}, {Day("2026-02-30"), "2026-02-30"}, {Day(""), ""},
		{LongTimeAndDate(at), "08 giờ 05, ngày 05 tháng 9 năm 2026"}, {LongDate(at.AddDate(0, 5, 20)), "ngày 25 tháng 02 năm 2027"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
