package app

import (
	"net"
	"net/http"
	"net/netip"
	"testing"
	"time"

	"phonghop/server/internal/auth/pki"
)

// fakeConn is a connection between two addresses.
type fakeConn struct {
	net.Conn
	local, remote string
}

func (c fakeConn) LocalAddr() net.Addr  { return tcpAddr(c.local) }
func (c fakeConn) RemoteAddr() net.Addr { return tcpAddr(c.remote) }

func tcpAddr(s string) net.Addr { return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(s)) }

// Only a connection from another machine shows that the firewall is open. Local programs and containers do not count.
func TestOnlyOtherMachinesCountAsRemoteClients(t *testing.T) {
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
		s := &Server{localAddressCache: addressCache{fetchedAt: time.Now().Add(time.Hour), addrs: []pki.LocalAddr{
			{Addr: netip.MustParseAddr("192.168.1.10")}, {Addr: netip.MustParseAddr("172.17.0.1"), IsVirtual: true},
		}}}
		s.recordIfClientIsRemote(fakeConn{local: test.local, remote: test.remote}, http.StateNew)
		if s.hasRemoteClientConnected.Load() != test.reached {
			t.Errorf("%s to %s: %t", test.remote, test.local, s.hasRemoteClientConnected.Load())
		}
	}
}
