//go:build !linux

package doctor

import "net/netip"

// isClockSynced is not supported on this platform.
func isClockSynced() (synced, known bool) { return false, false }

// isDHCPAddress is not supported on this platform.
func isDHCPAddress(netip.Addr) bool { return false }
