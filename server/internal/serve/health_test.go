package serve

import (
	"net"
	"net/http"
	"net/netip"
	"testing"
	"time"

	"phonghop/server/internal/pki"
)

// between is a connection between two addresses.
type between struct {
	net.Conn
	local, remote string
}

func (c between) LocalAddr() net.Addr  { return at(c.local) }
func (c between) RemoteAddr() net.Addr { return at(c.remote) }

func at(s string) net.Addr { return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(s)) }

// That another machine came says that the firewall lets devices in; programs on this
// one, in containers too, say nothing.
func TestWhoReachedTheServer(t *testing.T) {
	for _, test := range []struct {
		local, remote string
		reached       bool
	}{
		{"127.0.0.1:8443", "127.0.0.1:50000", false},
		{"[::1]:8443", "[::1]:50000", false},
		{"192.168.1.10:8443", "192.168.1.10:50000", false},
		{"[::ffff:172.17.0.1]:8443", "[::ffff:172.17.0.5]:50000", false},
		{"192.168.1.10:8443", "192.168.1.23:50000", true},
		{"[::ffff:192.168.1.10]:8443", "[::ffff:192.168.1.23]:50000", true},
		{"[fe80::1%eth0]:8443", "[fe80::2%eth0]:50000", true},
	} {
		s := &Server{own: own{at: time.Now().Add(time.Hour), all: []pki.LocalAddr{
			{Addr: netip.MustParseAddr("192.168.1.10")}, {Addr: netip.MustParseAddr("172.17.0.1"), Virtual: true},
		}}}
		s.visited(between{local: test.local, remote: test.remote}, http.StateNew)
		if s.reached.Load() != test.reached {
			t.Errorf("%s to %s: %t", test.remote, test.local, s.reached.Load())
		}
	}
}
