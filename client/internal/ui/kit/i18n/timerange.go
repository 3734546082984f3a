package i18n

import (
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
)

// FormatTimeRange formats the time of a meeting, such as "08:00 - 11:30 · Thứ Hai, 23/11/2026". If from and to are on
// different days, it shows both dates. A whole day has only its date.
func FormatTimeRange(from, to time.Time) string {
	if from.IsZero() {
		return ""
	}

	from = from.Local()
	if to.IsZero() {
		return datefmt.Time(from) + " · " + FormatDate(from)
	}

	to = to.Local()
	if IsWholeDay(from, to) {
		return FormatDate(from)
	}
	if datefmt.Date(from) == datefmt.Date(to) {
		return datefmt.Time(from) + " - " + datefmt.Time(to) + " · " + FormatDate(from)
	}

	return datefmt.Time(from) + " · " + FormatDate(from) + " -\n" + datefmt.Time(to) + " · " + FormatDate(to)
}

// IsWholeDay reports whether a range runs from one local midnight to the next, as for a meeting of which only the day is known.
func IsWholeDay(from, to time.Time) bool {
	year, month, day := from.Local().Date()
	midnight := time.Date(year, month, day, 0, 0, 0, 0, time.Local)
	return from.Equal(midnight) && to.Equal(midnight.AddDate(0, 0, 1))
}

// FormatLogTime formats the time of a log entry in the room's zone, such as "08:05:30, Thứ Hai, 23/11/2026". The zero time gives "".
func FormatLogTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	t = t.In(workday.VietnamTimeZone)
	return datefmt.TimeWithSeconds(t) + ", " + FormatDate(t)
}
