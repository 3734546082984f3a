package roomclock

import "golang.org/x/sys/unix"

// IsSystemClockSynced reports whether a time server sets the system clock. Only Linux says so.
func IsSystemClockSynced() (synced, known bool) {
	var t unix.Timex
	if _, err := unix.Adjtimex(&t); err != nil {
		return false, false
	}
	return t.Status&unix.STA_UNSYNC == 0, true
}
