//go:build !linux

package roomclock

// IsSystemClockSynced reports whether a time server sets the system clock. Only Linux says so.
func IsSystemClockSynced() (synced, known bool) { return false, false }
