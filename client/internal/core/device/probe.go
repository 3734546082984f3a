package device

import (
	"context"
	"net/netip"

	"phonghop/client/internal/core/session"
	"phonghop/shared/discovery"
)

// probe checks that a discovered room responds with its announced key.
func probe(ctx context.Context, r discovery.Room, at netip.AddrPort) error {
	r.Addr = at
	return session.Probe(ctx, roomURL(r), r.Fingerprint, r.ID)
}
