package deskscreen

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/text"
)

var (
	datePattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(\d{1,2})\s*[/.\-]\s*(\d{1,2})(?:\s*[/.\-]\s*(\d{4}|\d{2}))?$`)
	})
	clockPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^(\d{1,2})(?:\s*[:.hHgG]\s*(\d{2})?)?$`) })
)

// calendarDay is a date without a time.
type calendarDay struct {
	year  int
	month time.Month
	date  int
}

// relativeDays maps unaccented words such as "tomorrow" to an offset in days.
var relativeDays = map[string]int{"hom qua": -1, "hom nay": 0, "nay": 0, "mai": 1, "ngay mai": 1, "ngay kia": 2, "yesterday": -1, "today": 0, "tomorrow": 1}

// parseDay parses a date in the usual Vietnamese forms: 23/11/2026, 23-11-26, 3.1, hôm nay. Without a year, it picks
// the date nearest to now.
func parseDay(s string, now time.Time) (calendarDay, bool) {
	now = now.Local()
	if ahead, ok := relativeDays[text.Fold(strings.Join(strings.Fields(s), " "))]; ok {
		y, m, d := now.AddDate(0, 0, ahead).Date()
		return calendarDay{y, m, d}, true
	}
	m := datePattern().FindStringSubmatch(s)
	if m == nil {
		return calendarDay{}, false
	}
	d, _ := strconv.Atoi(m[1])
	mon, _ := strconv.Atoi(m[2])
	if m[3] == "" {
		return nearestDay(time.Month(mon), d, now)
	}
	y, _ := strconv.Atoi(m[3])
	if y < 100 {
		y += 2000
	}
	return validDay(y, time.Month(mon), d)
}

// validDay returns the date and whether it exists and lies in the years 2000 to 2199.
func validDay(y int, m time.Month, d int) (calendarDay, bool) {
	t := time.Date(y, m, d, 12, 0, 0, 0, time.UTC)
	if t.Day() != d || t.Month() != m || y < 2000 || y > 2199 {
		return calendarDay{}, false
	}
	return calendarDay{y, m, d}, true
}

// nearestDay returns the date with the given month and day that is closest to now.
func nearestDay(m time.Month, d int, now time.Time) (best calendarDay, ok bool) {
	least := time.Duration(math.MaxInt64)
	for y := now.Year() - 1; y <= now.Year()+1; y++ {
		if x, there := validDay(y, m, d); there {
			if far := x.at(12 * 60).Sub(now).Abs(); far < least {
				best, ok, least = x, true, far
			}
		}
	}
	return best, ok
}

// parseClock parses a time of day in the usual Vietnamese forms (08:00, 8:00, 8h30, 8h, 8) and returns the minutes
// since midnight.
func parseClock(s string) (int, bool) {
	m := clockPattern().FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	h, _ := strconv.Atoi(m[1])
	minute := 0
	if m[2] != "" {
		minute, _ = strconv.Atoi(m[2])
	}
	return h*60 + minute, h < 24 && minute < 60
}

func (d calendarDay) at(minutes int) time.Time {
	return time.Date(d.year, d.month, d.date, minutes/60, minutes%60, 0, 0, time.Local)
}

// makeDateInput makes a field accept a date. When it loses the focus, the field shows the parsed date in full.
func (s *Screen) makeDateInput(in *formInput) {
	in.validate = func(text string) string {
		if _, ok := parseDay(text, s.now()); !ok {
			return i18n.T("desk.date_bad")
		}
		return ""
	}
	in.normalize = func(text string) string {
		d, _ := parseDay(text, s.now())
		return formatDay(d.at(12 * 60))
	}
}

func validateClock(s string) string {
	if _, ok := parseClock(s); !ok {
		return i18n.T("desk.time_bad")
	}
	return ""
}

func formatDay(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return i18n.ShortDate(t.Local())
}

func formatClock(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return i18n.Clock(t.Local())
}

// formatTimeRange formats the time of a meeting, such as "08:00 - 11:30 · Thứ Hai, 23/11/2026". It shows both dates if
// they differ.
func formatTimeRange(from, to time.Time) string {
	if from.IsZero() {
		return ""
	}
	from = from.Local()
	if to.IsZero() {
		return i18n.Clock(from) + " · " + i18n.Date(from)
	}
	to = to.Local()
	if i18n.ShortDate(from) == i18n.ShortDate(to) {
		return i18n.Clock(from) + " - " + i18n.Clock(to) + " · " + i18n.Date(from)
	}
	return i18n.Clock(from) + " · " + i18n.Date(from) + " -\n" + i18n.Clock(to) + " · " + i18n.Date(to)
}
