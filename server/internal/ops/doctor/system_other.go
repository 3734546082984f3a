//go:build !linux

package doctor

import "net/netip"

// isDHCPAddress is not supported on this platform.
func isDHCPAddress(netip.Addr) bool { return false }
