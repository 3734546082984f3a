package i18n

import "time"

// FormatTimeRange formats the time of a meeting, such as "08:00 - 11:30 · Thứ Hai, 23/11/2026". If from and to are on
// different days, it shows both dates.
func FormatTimeRange(from, to time.Time) string {
	if from.IsZero() {
		return ""
	}
	from = from.Local()
	if to.IsZero() {
		return FormatTimeOfDay(from) + " · " + FormatDate(from)
	}
	to = to.Local()
	if FormatShortDate(from) == FormatShortDate(to) {
		return FormatTimeOfDay(from) + " - " + FormatTimeOfDay(to) + " · " + FormatDate(from)
	}
	return FormatTimeOfDay(from) + " · " + FormatDate(from) + " -\n" + FormatTimeOfDay(to) + " · " + FormatDate(to)
}
