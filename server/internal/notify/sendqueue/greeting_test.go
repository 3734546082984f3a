package sendqueue

import (
	"context"
	"net"
	"testing"
)

// fakeDNS maps addresses to names and names to addresses.
type fakeDNS map[string][]string

func (d fakeDNS) LookupAddr(_ context.Context, addr string) ([]string, error) { return d[addr], nil }
func (d fakeDNS) LookupHost(_ context.Context, host string) ([]string, error) { return d[host], nil }

func TestOwnName(t *testing.T) {
	dns := fakeDNS{
		"10.0.0.1": {"hop", "hop.hailam.gov.vn."}, "hop": {"10.0.0.1"}, "hop.hailam.gov.vn": {"10.0.0.1"},
		"10.0.0.2": {"old.hailam.gov.vn."}, "old.hailam.gov.vn": {"10.0.0.9"},
		"10.0.0.3": {"hop.local."}, "hop.local": {"10.0.0.3"},
		"127.0.0.1": {"localhost.localdomain"}, "localhost.localdomain": {"127.0.0.1"},
	}

	for ip, want := range map[string]string{
		"10.0.0.1":  "hop.hailam.gov.vn",
		"10.0.0.2":  "[10.0.0.2]",
		"10.0.0.3":  "[10.0.0.3]",
		"127.0.0.1": "[127.0.0.1]",
		"fd00::1":   "[IPv6:fd00::1]",
	} {
		if got := ownName(t.Context(), dns, &net.TCPAddr{IP: net.ParseIP(ip), Port: 4000}); got != want {
			t.Errorf("%s: %s, want %s", ip, got, want)
		}
	}
}
