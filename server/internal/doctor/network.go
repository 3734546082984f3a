package doctor

import (
	"context"
	"net/netip"

	"phonghop/server/internal/pki"
	"phonghop/shared/discovery"
)

// network says whether devices have an address to come to. lent says of an address
// whether it is lent for a time only, by a router; nil: nobody knows.
func network(places []pki.LocalAddr, lent func(netip.Addr) bool) Finding {
	const id = "network"
	var out []string
	given := false
	for _, p := range places {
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
	case lent != nil && lent(places[0].Addr):
		return good(id, "lent", out[0])
	}
	return good(id, "fixed", out[0])
}

// wifi says that nobody knows: an access point that keeps its devices apart does
// not show to a machine on a cable.
func wifi() Finding { return unknown("wifi", "unknown") }

// hears says whether this machine hears how a room is announced.
func hears(ctx context.Context, room string) bool {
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

func multicast(announce bool, a answer, hears func(room string) bool) Finding {
	const id = "multicast"
	switch {
	case !announce:
		return good(id, "off")
	case !a.ours():
		return unknown(id, "stopped")
	case hears(a.server.Room):
		return good(id, "heard")
	}
	return warning(id, "silent")
}
