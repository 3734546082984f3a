package app

import (
	"net"
	"net/netip"
	"testing"
	"time"

	"phonghop/server/internal/auth/pki"
)

func TestAdvertisedAddress(t *testing.T) {
	l, err := net.Listen("tcp", ":0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()

	l = fixedPortListener{l}
	docker := netip.MustParseAddr("172.17.0.1")
	lan := netip.MustParseAddr("192.168.1.10")
	s := &Server{listener: l, dataDir: &DataDir{}}
	s.localAddressCache = addressCache{
		fetchedAt: time.Now().Add(time.Hour),
		addrs:     []pki.LocalAddr{{Addr: lan}, {Addr: docker, IsVirtual: true}},
	}

	for name, test := range map[string]struct{ local, remote, want string }{
		"a tablet":                              {"192.168.1.10", "192.168.1.23", ""},
		"the server's own machine":              {"127.0.0.1", "127.0.0.1", "192.168.1.10:8443"},
		"the same machine, by its LAN address":  {"192.168.1.10", "192.168.1.10", "192.168.1.10:8443"},
		"the same machine, by Docker's address": {"::ffff:172.17.0.1", "::ffff:172.17.0.1", "192.168.1.10:8443"},
		"a container":                           {"172.17.0.1", "172.17.0.5", "192.168.1.10:8443"},
		"IPv6":                                  {"fd00::1", "fd00::7", "192.168.1.10:8443"},
		"a forwarded address":                   {"10.1.2.3", "10.1.2.1", ""},
		"the unspecified address":               {"0.0.0.0", "0.0.0.0", "192.168.1.10:8443"},
	} {
		if got := s.advertisedAddress(netip.MustParseAddr(test.local), netip.MustParseAddr(test.remote)); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}

	if got := s.urlForEmails(); got != "https://192.168.1.10:8443" {
		t.Errorf("in e-mails: %q", got)
	}

	s.options.TrustedProxies = []netip.Prefix{netip.PrefixFrom(docker, 32)}
	if s.urlForEmails() != "" {
		t.Errorf("in e-mails behind a proxy: %q", s.urlForEmails())
	}

	s.options.HostNames = []string{"hop.ubnd.gov.vn"}
	if got := s.advertisedAddress(lan, netip.MustParseAddr("192.168.1.23")); got != "hop.ubnd.gov.vn:8443" {
		t.Errorf("the operator's name: %q", got)
	}
	if a := s.Addresses(); len(a) != 3 || a[0].Host != "hop.ubnd.gov.vn" || a[1].Host != "192.168.1.10" {
		t.Errorf("addresses %v", a)
	}
}

type fixedPortListener struct{ net.Listener }

func (fixedPortListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv6unspecified, Port: 8443} }
