package doctor

import (
	"encoding/binary"
	"net/netip"
	"syscall"

	"golang.org/x/sys/unix"
)

// isDHCPAddress reports whether an address is a temporary lease (DHCP), which may change.
func isDHCPAddress(a netip.Addr) bool {
	table, err := syscall.NetlinkRIB(syscall.RTM_GETADDR, syscall.AF_UNSPEC)
	if err != nil {
		return false
	}

	messages, err := syscall.ParseNetlinkMessage(table)
	if err != nil {
		return false
	}

	for _, m := range messages {
		attributes, err := syscall.ParseNetlinkRouteAttr(&m)
		if m.Header.Type != syscall.RTM_NEWADDR || err != nil {
			continue
		}

		var flags uint32
		found := false
		for _, attr := range attributes {
			switch attr.Attr.Type {
			case unix.IFA_FLAGS:
				if len(attr.Value) >= 4 {
					flags = binary.NativeEndian.Uint32(attr.Value)
				}
			case unix.IFA_LOCAL:
				ip, ok := netip.AddrFromSlice(attr.Value)
				found = found || (ok && ip == a)
			}
		}

		if found {
			return flags&unix.IFA_F_PERMANENT == 0
		}
	}

	return false
}
