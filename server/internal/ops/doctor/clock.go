package doctor

import "time"

// earliestValidTime predates this program, so a clock that is earlier is wrong.
var earliestValidTime = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// maxClockSkew is how far in the future the database's modification time may be.
const maxClockSkew = 5 * time.Minute

// checkClock checks the system time, which appears in minutes and vote results. written is the last database write, or
// zero if unknown. set reports whether the clock is synchronised, and known whether the OS reports that.
func checkClock(now, written time.Time, set, known bool) Finding {
	const id = "clock"
	switch {
	case now.Before(earliestValidTime):
		return bad(id, "wrong", now)
	case written.After(now.Add(maxClockSkew)):
		return bad(id, "back", now, written)
	case !known:
		return unknown(id, "unknown", now)
	case !set:
		return warning(id, "alone", now)
	}
	return good(id, "set", now)
}
