//go:build !js

package discovery

import (
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"sync"

	"github.com/grandcat/zeroconf"
	"github.com/miekg/dns"
)

// maxGuessedInterfaceIndex is the highest interface index that is tried when the system refuses to list its interfaces.
// Android devices have a few dozen interfaces.
const maxGuessedInterfaceIndex = 255

// queryUnicast sends an mDNS query that asks for unicast responses (RFC 6762, 5.4), and reports the responses until ctx
// ends. It finds rooms on devices and networks that drop inbound multicast. It fails if no query could be sent.
//
// If ifaces is empty it tries every interface index, because Android 11 and later do not let apps list interfaces. The
// default route would not be enough: a room's Wi-Fi may have no gateway.
func queryUnicast(ctx context.Context, running *sync.WaitGroup, ifaces []net.Interface, found func(announcement)) error {
	packet, err := encodeDNSQuery()
	if err != nil {
		return err
	}

	if len(ifaces) == 0 {
		for index := range maxGuessedInterfaceIndex {
			ifaces = append(ifaces, net.Interface{Index: index + 1})
		}
	}

	sent := false
	for _, group := range mdnsGroups {
		conn, listenErr := listenUDP(group, &net.UDPAddr{})
		if listenErr != nil {
			err = errors.Join(err, listenErr)
			continue
		}

		for _, ifi := range ifaces {
			sent = conn.multicast(packet, ifi) == nil || sent
		}

		context.AfterFunc(ctx, func() { _ = conn.Close() })
		running.Go(func() {
			conn.readMessages(func(m *dns.Msg, _ *net.UDPAddr) {
				if a, ok := parseResponse(m); ok {
					found(a)
				}
			})
		})
	}

	if !sent {
		return errors.Join(errNoInterface, err)
	}

	return nil
}

// encodeDNSQuery returns the DNS PTR query for ServiceType, with the unicast-response bit.
func encodeDNSQuery() ([]byte, error) {
	m := dns.Msg{Question: []dns.Question{{Name: serviceDomainName, Qtype: dns.TypePTR, Qclass: dns.ClassINET | unicastResponseBit}}}
	return m.Pack()
}

// parseResponse returns the room that an mDNS response describes. A server sends one response for each room.
func parseResponse(m *dns.Msg) (announcement, bool) {
	var (
		entry zeroconf.ServiceEntry
		name  string
	)
	records := slices.Concat(m.Answer, m.Extra)
	for _, record := range records {
		if srv, ok := record.(*dns.SRV); ok && strings.HasSuffix(srv.Hdr.Name, "."+serviceDomainName) && srv.Hdr.Ttl > 0 {
			name = srv.Hdr.Name
			entry.HostName = srv.Target
			entry.Port = int(srv.Port)
		}
	}

	if !m.Response || name == "" {
		return announcement{}, false
	}

	entry.Instance = strings.TrimSuffix(name, "."+serviceDomainName)
	for _, record := range records {
		if owner := record.Header().Name; owner != name && owner != entry.HostName {
			continue
		}

		switch r := record.(type) {
		case *dns.TXT:
			entry.Text = r.Txt
		case *dns.A:
			entry.AddrIPv4 = append(entry.AddrIPv4, r.A)
		case *dns.AAAA:
			entry.AddrIPv6 = append(entry.AddrIPv6, r.AAAA)
		}
	}

	return parseMDNSServiceEntry(&entry)
}
