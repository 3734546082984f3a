package form

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/datefmt"
	"phonghop/shared/text"
)

var (
	datePattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(\d{1,2})\s*[/.\-]\s*(\d{1,2})(?:\s*[/.\-]\s*(\d{4}|\d{2}))?$`)
	})
	timeOfDayPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^(\d{1,2})(?:\s*[:.hHgG]\s*(\d{2})?)?$`) })
)

// Date is a date without a time.
type Date struct {
	year  int
	month time.Month
	day   int
}

// dayOffsetsByWord maps unaccented words such as "tomorrow" to an offset in days.
var dayOffsetsByWord = map[string]int{
	"hom qua":   -1,
	"hom nay":   0,
	"nay":       0,
	"mai":       1,
	"ngay mai":  1,
	"ngay kia":  2,
	"yesterday": -1,
	"today":     0,
	"tomorrow":  1,
}

// ParseDate parses a date in the usual Vietnamese forms: 23/11/2026, 23-11-26, 3.1, hôm nay. Without a year, it picks
// the date nearest to now.
func ParseDate(s string, now time.Time) (Date, bool) {
	now = now.Local()
	if ahead, ok := dayOffsetsByWord[text.LowerWithoutAccents(strings.Join(strings.Fields(s), " "))]; ok {
		y, m, d := now.AddDate(0, 0, ahead).Date()
		return Date{year: y, month: m, day: d}, true
	}

	m := datePattern().FindStringSubmatch(s)
	if m == nil {
		return Date{}, false
	}

	d, _ := strconv.Atoi(m[1])
	mon, _ := strconv.Atoi(m[2])
	if m[3] == "" {
		return nearestDate(time.Month(mon), d, now)
	}

	y, _ := strconv.Atoi(m[3])
	if y < 100 {
		y += 2000
	}

	return NewValidDate(y, time.Month(mon), d)
}

// NewValidDate returns the date and whether it exists and lies in the years 2000 to 2199.
func NewValidDate(y int, m time.Month, d int) (Date, bool) {
	t := time.Date(y, m, d, 12, 0, 0, 0, time.UTC)
	if t.Day() != d || t.Month() != m || y < 2000 || y > 2199 {
		return Date{}, false
	}
	return Date{year: y, month: m, day: d}, true
}

// nearestDate returns the date with the given month and day that is closest to now.
func nearestDate(m time.Month, d int, now time.Time) (best Date, ok bool) {
	least := time.Duration(math.MaxInt64)
	for y := now.Year() - 1; y <= now.Year()+1; y++ {
		if x, exists := NewValidDate(y, m, d); exists {
			if far := x.AtMinuteOfDay(12 * 60).Sub(now).Abs(); far < least {
				best = x
				ok = true
				least = far
			}
		}
	}

	return best, ok
}

// ParseTimeOfDay parses a time of day in the usual Vietnamese forms (08:00, 8:00, 8h30, 8h, 8) and returns the minutes
// since midnight.
func ParseTimeOfDay(s string) (int, bool) {
	m := timeOfDayPattern().FindStringSubmatch(s)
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

// AtMinuteOfDay returns the local time that is the given number of minutes after midnight.
func (d Date) AtMinuteOfDay(minutes int) time.Time {
	return time.Date(d.year, d.month, d.day, minutes/60, minutes%60, 0, 0, time.Local)
}

// ConfigureAsDateInput makes a field accept a date, typed or picked from a calendar. When it loses the focus, the field
// shows the parsed date in full.
func (f *Form) ConfigureAsDateInput(in *Input) {
	in.Field.SetPicker(icons.Calendar, func() {
		var selected time.Time
		if d, ok := ParseDate(in.Value(), f.Now()); ok {
			selected = d.AtMinuteOfDay(12 * 60)
		}
		input.Calendar{Today: f.Now().Local(), Selected: selected, OnPicked: func(day time.Time) {
			in.Field.SetTextAndMoveToEnd(FormatDate(day))
		}}.ShowBelow(in.Field)
	})

	in.Validate = func(text string) string {
		if _, ok := ParseDate(text, f.Now()); !ok {
			return i18n.T("desk.date_bad")
		}
		return ""
	}

	in.Normalize = func(text string) string {
		d, _ := ParseDate(text, f.Now())
		return FormatDate(d.AtMinuteOfDay(12 * 60))
	}
}

// ConfigureAsTimeInput makes a field accept a time of day, typed or picked from the half hours of a working day.
func (f *Form) ConfigureAsTimeInput(in *Input) {
	const first, last, step = 7 * 60, 20 * 60, 30 // minutes
	format := func(minutes int) string { return fmt.Sprintf("%02d:%02d", minutes/60, minutes%60) }
	in.Validate = ValidateTimeOfDay

	in.Field.SetPicker(icons.Clock, func() {
		menu := input.Menu{NoSearch: true, OnPicked: func(i int) { in.Field.SetTextAndMoveToEnd(format(first + i*step)) }}
		current, _ := ParseTimeOfDay(in.Value())
		for minutes := first; minutes <= last; minutes += step {
			if minutes == current {
				menu.Selected = []int{len(menu.Options)}
			}
			menu.Options = append(menu.Options, input.MenuOption{Label: format(minutes)})
		}
		menu.ShowBelow(in.Field)
	})
}

// ValidateTimeOfDay is an Input.Validate function for a time of day.
func ValidateTimeOfDay(s string) string {
	if _, ok := ParseTimeOfDay(s); !ok {
		return i18n.T("desk.time_bad")
	}
	return ""
}

// FormatDate formats a local date for a field. It returns "" for the zero time.
func FormatDate(t time.Time) string { return datefmt.Date(t.Local()) }

// FormatTimeOfDay formats a local time of day for a field. It returns "" for the zero time.
func FormatTimeOfDay(t time.Time) string { return datefmt.Time(t.Local()) }
