package form

import (
	"testing"
	"time"
)

// testNow is in mid-December, so that a date without a year can fall in this year or the next.
var testNow = time.Date(2026, time.December, 18, 9, 0, 0, 0, time.Local)

func TestParseDate(t *testing.T) {
	for text, want := range map[string]Date{
		"23/11/2026":       {2026, time.November, 23},
		"3.1.2027":         {2027, time.January, 3},
		"03 - 02 - 2028":   {2028, time.February, 3},
		"29/2/2028":        {2028, time.February, 29},
		"29/2/2027":        {},
		"31/04/2026":       {},
		"23/11":            {2026, time.November, 23},
		"23/11/26":         {2026, time.November, 23},
		"18/12":            {2026, time.December, 18},
		"5.1":              {2027, time.January, 5},
		"Hôm  nay":         {2026, time.December, 18},
		"ngày mai":         {2026, time.December, 19},
		"hom qua":          {2026, time.December, 17},
		"31/4":             {},
		"nay mai":          {},
		"0/1/2026":         {},
		"1/13/2026":        {},
		"":                 {},
		"23/11/2026 08:00": {},
		"1/1/1999":         {},
	} {
		if got, ok := ParseDate(text, testNow); got != want || ok != (want != Date{}) {
			t.Errorf("%q: %v, %t", text, got, ok)
		}
	}
}

func TestParseTimeOfDay(t *testing.T) {
	for text, want := range map[string]int{
		"08:00":  480,
		"8:05":   485,
		"8h30":   510,
		"8h":     480,
		"13g15":  795,
		"8":      480,
		"23:59":  1439,
		"0:00":   0,
		"24:00":  -1,
		"8:60":   -1,
		"8:5":    -1,
		"":       -1,
		"sáng":   -1,
		"-1:00":  -1,
		"108:00": -1,
	} {
		got, ok := ParseTimeOfDay(text)
		if (want < 0 && ok) || (want >= 0 && (!ok || got != want)) {
			t.Errorf("%q: %d, %t", text, got, ok)
		}
	}
}

// Parsing never panics, and parsed values survive formatting and parsing again.
func FuzzParseDateAndTimeOfDay(f *testing.F) {
	f.Add("23/11/2026", "8h30")
	f.Add("9999999999/1/2026", "99:99")
	f.Fuzz(func(t *testing.T, d, c string) {
		if x, ok := ParseDate(d, testNow); ok {
			if again, ok := ParseDate(FormatDate(x.AtMinuteOfDay(720)), testNow); !ok || again != x {
				t.Errorf("%q became %v", d, again)
			}
		}
		if m, ok := ParseTimeOfDay(c); ok && (m < 0 || m >= 24*60) {
			t.Errorf("%q: %d minutes", c, m)
		}
	})
}
