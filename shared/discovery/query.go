//go:build !js

package discovery

import (
	"net"

	"golang.org/x/net/dns/dnsmessage"
	"golang.org/x/net/ipv4"
)

// queryEachInterface sends the mDNS query over IPv4 on every interface, using one socket per interface. It ignores send
// errors. It does not read responses; they arrive at the sockets that have joined the multicast group.
func queryEachInterface(ifaces []net.Interface) {
	packet, err := encodeDNSQuery()
	if err != nil {
		return
	}
	for _, ifi := range ifaces {
		_ = sendQuery(ifi, packet)
	}
}

// encodeDNSQuery returns the DNS PTR query for ServiceType.
func encodeDNSQuery() ([]byte, error) {
	name, err := dnsmessage.NewName(ServiceType + "." + mdnsDomain + ".")
	if err != nil {
		return nil, err
	}
	m := dnsmessage.Message{Questions: []dnsmessage.Question{{
		Name: name, Type: dnsmessage.TypePTR, Class: dnsmessage.ClassINET,
	}}}
	return m.Pack()
}

func sendQuery(ifi net.Interface, packet []byte) error {
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{})
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	p := ipv4.NewPacketConn(conn)
	if err := p.SetMulticastInterface(&ifi); err != nil {
		return err
	}
	_, err = conn.WriteToUDP(packet, &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: 5353})
	return err
}
