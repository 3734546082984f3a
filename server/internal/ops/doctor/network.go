package doctor

import (
	"context"
	"net/netip"

	"phonghop/server/internal/auth/pki"
	"phonghop/shared/discovery"
)

// checkNetwork checks that the host has an address that devices can reach. lent, which may be nil, reports whether an
// address is a DHCP lease.
func checkNetwork(addrs []pki.LocalAddr, lent func(netip.Addr) bool) Finding {
	const id = "network"
	var out []string
	given := false
	for _, p := range addrs {
		if p.Virtual {
			continue
		}
		out = append(out, p.String())
		given = given || !p.IsLinkLocalUnicast()
	}
	switch {
	case len(out) == 0:
		return bad(id, "none")
	case !given:
		return bad(id, "own", out[0])
	case lent != nil && lent(addrs[0].Addr):
		return good(id, "lent", out[0])
	}
	return good(id, "fixed", out[0])
}

// checkWiFi always reports "unknown", because Wi-Fi client isolation cannot be detected from a wired host.
func checkWiFi() Finding { return unknown("wifi", "unknown") }

// discoversRoom reports whether this host receives the room's mDNS announcement before ctx is done.
func discoversRoom(ctx context.Context, room string) bool {
	b := discovery.Browse(ctx, discovery.Options{Probe: func(context.Context, discovery.Room, netip.AddrPort) error { return nil }})
	defer b.Stop()
	for {
		for _, r := range b.Rooms() {
			if r.ID == room {
				return true
			}
		}
		select {
		case <-b.Updates():
		case <-ctx.Done():
			return false
		}
	}
}

func checkMulticast(announce bool, a portProbe, hears func(room string) bool) Finding {
	const id = "multicast"
	switch {
	case !announce:
		return good(id, "off")
	case !a.isRoomServer():
		return unknown(id, "stopped")
	case hears(a.server.Room):
		return good(id, "heard")
	}
	return warning(id, "silent")
}
