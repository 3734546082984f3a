// Package discovery finds and announces rooms. It advertises a room by DNS-SD over multicast DNS, maintains a live
// list of the rooms on the network (Browser), and parses and formats join addresses as links, QR codes or typed text
// (Address).
//
// Announcements are unauthenticated: anyone on the network can send them. A room's identity is verified by its key
// (package keypin) when a device connects.
package discovery

import (
	"net"
	"net/netip"
	"slices"
	"strings"
)

// Status is the reachability of a room.
type Status int

// A room is Checking until the first probe of one of its addresses ends. It is then Reachable if any address passed
// its last probe, and otherwise Unreachable.
const (
	Checking Status = iota
	Reachable
	Unreachable
)

func (s Status) String() string {
	switch s {
	case Reachable:
		return "answering"
	case Unreachable:
		return "silent"
	default:
		return "checking"
	}
}

// Room is a discovered room.
type Room struct {
	Service
	Status Status
	// Addr is the address that clients should connect to. Once a reachable address is chosen, Addr keeps it for as long
	// as it responds. If no address is reachable, Addr is the address most likely to work.
	Addr netip.AddrPort
	// Addrs lists up to 16 known addresses of the room. The addresses most likely to be reachable come first.
	Addrs []netip.AddrPort
}

// URL returns the base URL of the room's API at Addr, such as "https://192.168.1.10:8443/".
func (r Room) URL() string { return "https://" + hostPort(r.Addr) + r.Path }

// hostPort formats an address for a URL, escaping the % before a zone (RFC 6874).
func hostPort(a netip.AddrPort) string { return strings.Replace(a.String(), "%", "%25", 1) }

// network describes the device's own interfaces.
type network struct {
	ipv6Zones []string       // interfaces with a link-local IPv6 address
	prefixes  []netip.Prefix // directly connected networks
}

// localNetwork reads the interfaces from the system. On an error it returns an empty network, which is safe to use.
func localNetwork() network {
	var n network
	ifaces, err := net.Interfaces()
	if err != nil {
		return n
	}

	for _, ifi := range ifaces {
		if ifi.Flags&net.FlagUp == 0 {
			continue
		}

		addrs, err := ifi.Addrs()
		if err != nil {
			continue
		}

		for _, a := range addrs {
			p, err := netip.ParsePrefix(a.String())
			if err != nil {
				continue
			}

			if p.Addr().Is6() && p.Addr().IsLinkLocalUnicast() {
				if !slices.Contains(n.ipv6Zones, ifi.Name) {
					n.ipv6Zones = append(n.ipv6Zones, ifi.Name)
				}
				continue
			}

			n.prefixes = append(n.prefixes, p.Masked())
		}
	}

	return n
}

// candidateAddrs returns the addresses at which this device may reach a room. A link-local address works only on one
// interface, but zeroconf does not report which interface received the response. Such an address is therefore returned
// once for each interface.
func (n network) candidateAddrs(addrs []netip.Addr, port uint16) []netip.AddrPort {
	var out []netip.AddrPort
	add := func(a netip.Addr) {
		ap := netip.AddrPortFrom(a, port)
		if len(out) < maxAddrsPerRoom && !slices.Contains(out, ap) {
			out = append(out, ap)
		}
	}

	for _, a := range addrs {
		a = a.Unmap()
		if !a.IsValid() || a.IsUnspecified() || a.IsMulticast() {
			continue
		}

		switch {
		case a.Is6() && a.IsLinkLocalUnicast():
			for _, zone := range n.ipv6Zones[:min(len(n.ipv6Zones), 4)] {
				add(a.WithZone(zone))
			}
		default:
			add(a)
		}
	}

	return out
}

// addressRank orders addresses by likelihood of being reachable, lowest first: directly connected IPv4, directly
// connected IPv6, other IPv4, other IPv6, link-local.
func (n network) addressRank(a netip.Addr) int {
	near := slices.ContainsFunc(n.prefixes, func(p netip.Prefix) bool { return p.Contains(a) })
	switch {
	case near && a.Is4():
		return 0
	case near:
		return 1
	case a.Is4():
		return 2
	case !a.IsLinkLocalUnicast():
		return 3
	default:
		return 4
	}
}
