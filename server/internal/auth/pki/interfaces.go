package pki

import (
	"io/fs"
	"net"
	"net/netip"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// virtualInterfaceNamePattern matches the interfaces of VMs, containers and VPNs, on systems that do not expose the
// interface type.
var virtualInterfaceNamePattern = regexp.MustCompile(`(?i)^(vethernet|docker|br-|veth|virbr|vmnet|vboxnet|tun|tap|utun|wg|zt|bridge1)|vmware|virtualbox|hyper-v|wsl|tailscale|wireguard|openvpn|zerotier|loopback`)

// isVirtualInterface reports whether an interface leads to local VMs, containers or a VPN instead of to devices in the
// room.
func isVirtualInterface(ifi net.Interface) bool {
	if ifi.Flags&net.FlagPointToPoint != 0 {
		return true
	}

	if runtime.GOOS == "linux" {
		sys := os.DirFS("/sys/class/net")
		if _, err := fs.Stat(sys, ifi.Name); err == nil {
			return !isBackedByNetworkCard(sys, ifi.Name, 4)
		}
	}

	return virtualInterfaceNamePattern.MatchString(ifi.Name)
}

// isBackedByNetworkCard reports whether a Linux interface is backed by a network card, directly or through a bridge,
// bond or VLAN.
func isBackedByNetworkCard(sys fs.FS, name string, maxDepth int) bool {
	if _, err := fs.Stat(sys, name+"/device"); err == nil {
		return true
	}
	parts, err := fs.ReadDir(sys, name)
	return err == nil && maxDepth > 0 && slices.ContainsFunc(parts, func(p fs.DirEntry) bool {
		lower, ok := strings.CutPrefix(p.Name(), "lower_")
		return ok && isBackedByNetworkCard(sys, lower, maxDepth-1)
	})
}

// defaultRouteAddr returns the source address of the default route, or the zero Addr. It sends no packets.
func defaultRouteAddr() netip.Addr {
	c, err := net.Dial("udp4", "192.0.2.1:9") //nolint:noctx // only consults the routing table
	if err != nil {
		return netip.Addr{}
	}
	defer func() { _ = c.Close() }()

	if a, ok := c.LocalAddr().(*net.UDPAddr); ok {
		return a.AddrPort().Addr().Unmap()
	}

	return netip.Addr{}
}
