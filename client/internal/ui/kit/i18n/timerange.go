package i18n

import "time"

// TimeRange formats the time of a meeting, such as "08:00 - 11:30 · Thứ Hai, 23/11/2026". It shows both dates if
// they differ.
func TimeRange(from, to time.Time) string {
	if from.IsZero() {
		return ""
	}
	from = from.Local()
	if to.IsZero() {
		return Clock(from) + " · " + Date(from)
	}
	to = to.Local()
	if ShortDate(from) == ShortDate(to) {
		return Clock(from) + " - " + Clock(to) + " · " + Date(from)
	}
	return Clock(from) + " · " + Date(from) + " -\n" + Clock(to) + " · " + Date(to)
}
