package doctor

import "time"

// earliestValidTime is a date before this program was released. A clock that shows an earlier time is wrong.
var earliestValidTime = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// maxClockSkew is how far in the future the database's modification time may be.
const maxClockSkew = 5 * time.Minute

// checkClock checks the system time, which is printed in meeting minutes and vote results. lastWrite is the time of the
// last database write, or zero if unknown. synced is true if the clock is synchronised. known is false if the OS does
// not provide that information.
func checkClock(now, lastWrite time.Time, synced, known bool) Finding {
	const id = "clock"
	switch {
	case now.Before(earliestValidTime):
		return failedFinding(id, "wrong", now)
	case lastWrite.After(now.Add(maxClockSkew)):
		return failedFinding(id, "back", now, lastWrite)
	case !known:
		return unknownFinding(id, "unknown", now)
	case !synced:
		return warningFinding(id, "alone", now)
	}

	return okFinding(id, "set", now)
}
