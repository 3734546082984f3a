package doctor

import (
	"context"
	"net/netip"

	"phonghop/server/internal/auth/pki"
	"phonghop/shared/discovery"
)

// checkNetwork checks that the host has an address that devices can reach. isDHCP, which may be nil, reports whether an
// address is a DHCP lease.
func checkNetwork(addrs []pki.LocalAddr, isDHCP func(netip.Addr) bool) Finding {
	const id = "network"
	var out []string
	routable := false
	for _, p := range addrs {
		if p.IsVirtual {
			continue
		}
		out = append(out, p.String())
		routable = routable || !p.IsLinkLocalUnicast()
	}

	switch {
	case len(out) == 0:
		return failedFinding(id, "none")
	case !routable:
		return failedFinding(id, "own", out[0])
	case isDHCP != nil && isDHCP(addrs[0].Addr):
		return okFinding(id, "lent", out[0])
	}

	return okFinding(id, "fixed", out[0])
}

// checkWiFi always reports "unknown". A server on a wired connection cannot detect whether the Wi-Fi access point
// blocks traffic between its clients (client isolation).
func checkWiFi() Finding { return unknownFinding("wifi", "unknown") }

// canDiscoverRoom reports whether this host receives the room's mDNS announcement before ctx is done.
func canDiscoverRoom(ctx context.Context, room string) bool {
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

func checkMulticast(announce bool, probe portProbeResult, isDiscovered func(room string) bool) Finding {
	const id = "multicast"
	switch {
	case !announce:
		return okFinding(id, "off")
	case !probe.isRoomServer():
		return unknownFinding(id, "stopped")
	case isDiscovered(probe.server.Room):
		return okFinding(id, "heard")
	}

	return warningFinding(id, "silent")
}
