package i18n

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/datefmt"
)

var weekdayTranslationKeys = [...]string{
	"date.sunday", "date.monday", "date.tuesday", "date.wednesday", "date.thursday", "date.friday", "date.saturday",
}

// FormatDate formats a date with its weekday, as in official documents: "Thứ Hai, 23/11/2026" or "Monday, 23/11/2026".
// It uses t's own time zone, so convert t to the room's zone first.
func FormatDate(t time.Time) string {
	return FormatWeekday(t) + ", " + datefmt.Date(t)
}

// FormatWeekday returns the name of the day of the week.
func FormatWeekday(t time.Time) string { return T(weekdayTranslationKeys[t.Weekday()]) }

// FormatDuration formats d as "2:40" or "1:02:40". A negative duration gives "0:00".
func FormatDuration(d time.Duration) string {
	s := int(max(d, 0) / time.Second)
	if s >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
	}
	return fmt.Sprintf("%d:%02d", s/60, s%60)
}

// FormatHoursAndMinutes formats d in words and rounded down, such as "5 phút" or "1 giờ 12 phút". Unlike "1:12", it cannot
// be mistaken for minutes and seconds.
func FormatHoursAndMinutes(d time.Duration) string {
	minutes := int(max(d, 0) / time.Minute)
	switch {
	case minutes < 60:
		return T("duration.minutes", minutes)
	case minutes%60 == 0:
		return T("duration.hours", minutes/60)
	}
	return T("duration.hours", minutes/60) + " " + T("duration.minutes", minutes%60)
}

// FormatNumber formats an integer with thousands separators: "1.234" in Vietnamese, "1,234" in English.
func FormatNumber(n int) string {
	digits := strconv.Itoa(n)
	sign := ""
	if n < 0 {
		sign = "-"
		digits = digits[1:]
	}

	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + thousandsSeparator() + digits[i:]
	}

	return sign + digits
}

// FormatDecimal formats v with one decimal place, omitted if it is zero: "1,2" or "41" ("1.2" in English).
func FormatDecimal(v float64) string {
	s := strconv.FormatFloat(math.Round(v*10)/10, 'f', -1, 64)
	return strings.Replace(s, ".", decimalSeparator(), 1)
}

// FormatFileSize formats a file size, such as "112 KB" or "1,2 MB". Units are powers of 1,000, as in file managers.
func FormatFileSize(n int64) string {
	switch {
	case n < 1_000:
		return fmt.Sprintf("%d byte", max(n, 0))
	case n < 999_500:
		return fmt.Sprintf("%.0f KB", float64(n)/1e3)
	case n < 999_950_000:
		return FormatDecimal(float64(n)/1e6) + " MB"
	default:
		return FormatDecimal(float64(n)/1e9) + " GB"
	}
}

func thousandsSeparator() string {
	if CurrentLanguage() == English {
		return ","
	}
	return "."
}

func decimalSeparator() string {
	if CurrentLanguage() == English {
		return "."
	}
	return ","
}

// FormatQuorum describes how many members are present and whether the quorum is met. needed is 0 if no quorum is
// required. It returns "" if there are no members.
func FormatQuorum(present, members, needed int) string {
	there := T("attendance.members", present, members)
	switch {
	case members == 0:
		return ""
	case needed == 0:
		return there
	case present >= needed:
		return there + " · " + T("attendance.met")
	}

	return there + " · " + T("attendance.needed", needed)
}
