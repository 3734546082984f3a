//go:build !js

package discovery

import (
	"errors"
	"net"

	"github.com/miekg/dns"
	"golang.org/x/net/ipv4"
	"golang.org/x/net/ipv6"
)

// Constants of RFC 6762.
const (
	mdnsPort           = 5353
	unicastResponseBit = 1 << 15 // in the class of a question (5.4)
	cacheFlushBit      = 1 << 15 // in the class of a record (10.2)
	maxPacketBytes     = 9000    // section 17
	ipTTL              = 255     // section 11
)

// serviceDomainName is the fully qualified name that clients query to find rooms.
const serviceDomainName = ServiceType + "." + mdnsDomain + "."

// mdnsGroups are the multicast groups of mDNS for IPv4 and IPv6.
var mdnsGroups = []*net.UDPAddr{{IP: net.IPv4(224, 0, 0, 251), Port: mdnsPort}, {IP: net.ParseIP("ff02::fb"), Port: mdnsPort}}

// multicastOptions are the methods that ipv4.PacketConn and ipv6.PacketConn share.
type multicastOptions interface {
	JoinGroup(*net.Interface, net.Addr) error
	SetMulticastInterface(*net.Interface) error
}

// mdnsSocket is a UDP socket for one IP version. Only Close may be called concurrently with other methods.
type mdnsSocket struct {
	*net.UDPConn
	options multicastOptions
	group   *net.UDPAddr
}

// listenUDP opens a socket with the IP version of group. If local is a multicast address, the socket shares its port
// with other programs and also receives unicast.
func listenUDP(group, local *net.UDPAddr) (mdnsSocket, error) {
	network := "udp6"
	if group.IP.To4() != nil {
		network = "udp4"
	}

	conn, err := net.ListenUDP(network, local)
	if err != nil {
		return mdnsSocket{}, err
	}

	// Errors are ignored, because receivers also accept the default TTL.
	if network == "udp4" {
		options := ipv4.NewPacketConn(conn)
		_ = options.SetMulticastTTL(ipTTL)
		return mdnsSocket{UDPConn: conn, options: options, group: group}, nil
	}

	options := ipv6.NewPacketConn(conn)
	_ = options.SetMulticastHopLimit(ipTTL)
	return mdnsSocket{UDPConn: conn, options: options, group: group}, nil
}

// multicast sends a packet to the mDNS group on one interface.
func (s mdnsSocket) multicast(packet []byte, ifi net.Interface) error {
	if err := s.options.SetMulticastInterface(&ifi); err != nil {
		return err
	}
	_, err := s.WriteToUDP(packet, s.group)
	return err
}

// readMessages calls handle for each valid DNS message until the socket is closed.
func (s mdnsSocket) readMessages(handle func(m *dns.Msg, from *net.UDPAddr)) {
	buf := make([]byte, maxPacketBytes)
	for {
		n, from, err := s.ReadFromUDP(buf)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		// Other errors concern one packet: Windows reports oversized packets and unreachable ports here.
		if m := new(dns.Msg); err == nil && m.Unpack(buf[:n]) == nil {
			handle(m, from)
		}
	}
}
