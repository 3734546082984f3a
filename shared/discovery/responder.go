//go:build !js

package discovery

import (
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/miekg/dns"
)

const (
	// oneShotTTLSeconds is the TTL in responses to one-shot queries (RFC 6762, 6.7).
	oneShotTTLSeconds = 10
	// minMulticastInterval is the shortest time between two multicast responses on an interface (RFC 6762, 6).
	minMulticastInterval = time.Second
)

// responder answers the queries that zeroconf ignores: queries for the room's host name, and one-shot queries, which
// ordinary DNS resolvers send from a port other than 5353 (RFC 6762, 6.7).
type responder struct {
	service  Service
	instance string // the DNS-SD instance name, not escaped
	links    []link
	sockets  []mdnsSocket
	running  sync.WaitGroup
}

// link is a network interface with its addresses.
type link struct {
	net.Interface
	prefixes []netip.Prefix
}

// startResponder starts answering on the interfaces. Call it after zeroconf has opened its sockets: Linux delivers a
// unicast query only to the socket that was bound last. An IP version that is not available is skipped.
func startResponder(s Service, instance string, ifaces []net.Interface) *responder {
	r := &responder{service: s, instance: instance}
	for _, ifi := range ifaces {
		r.links = append(r.links, link{ifi, interfacePrefixes(ifi)})
	}

	for _, group := range mdnsGroups {
		conn, err := listenUDP(group, group)
		if err != nil {
			continue
		}
		for _, ifi := range ifaces {
			_ = conn.options.JoinGroup(&ifi, group) // fails if the interface lacks this IP version
		}
		r.sockets = append(r.sockets, conn)
		r.running.Go(func() { r.serve(conn) })
	}

	return r
}

func (r *responder) stop() {
	for _, conn := range r.sockets {
		_ = conn.Close()
	}
	r.running.Wait()
}

// serve answers queries until conn is closed. Send errors are ignored, because clients repeat their queries.
func (r *responder) serve(conn mdnsSocket) {
	lastMulticast := map[int]time.Time{} // by interface index
	conn.readMessages(func(query *dns.Msg, from *net.UDPAddr) {
		l, ok := r.linkTo(from.AddrPort().Addr())
		if !ok {
			return
		}

		response, unicast := r.respond(query, from.Port != mdnsPort, l)
		if response == nil {
			return
		}

		packet, err := response.Pack()
		if err != nil {
			return
		}

		switch {
		case unicast:
			_, _ = conn.WriteToUDP(packet, from)
		case time.Since(lastMulticast[l.Index]) >= minMulticastInterval:
			lastMulticast[l.Index] = time.Now()
			_ = conn.multicast(packet, l.Interface)
		}
	})
}

// linkTo returns the link to which addr is directly connected. Queries from other networks must not be answered
// (RFC 6762, 5.5), so that the server cannot be used to amplify an attack.
func (r *responder) linkTo(addr netip.Addr) (link, bool) {
	for _, l := range r.links {
		if addr.Zone() == l.Name || slices.ContainsFunc(l.prefixes, func(p netip.Prefix) bool { return p.Contains(addr.Unmap()) }) {
			return l, true
		}
	}
	return link{}, false
}

// respond returns the response to a query that arrived on l, or nil if there is none.
func (r *responder) respond(query *dns.Msg, oneShot bool, l link) (response *dns.Msg, unicast bool) {
	if query.Response || query.Opcode != dns.OpcodeQuery {
		return nil, false
	}

	ttl := uint32(recordTTLSeconds)
	class := uint16(dns.ClassINET | cacheFlushBit)

	response = &dns.Msg{MsgHdr: dns.MsgHdr{Response: true, Authoritative: true}, Compress: true}
	if oneShot {
		ttl = oneShotTTLSeconds
		class = dns.ClassINET
		response.Id = query.Id
		response.Question = query.Question
		response.RecursionDesired = query.RecursionDesired
	}

	header := func(name string, recordType uint16) dns.RR_Header {
		return dns.RR_Header{Name: name, Rrtype: recordType, Class: class, Ttl: ttl}
	}

	records := r.hostRecords(l, header)
	if oneShot {
		records = append(r.serviceRecords(header), records...)
	}

	// The last question about one of our names decides. The other records are sent as additional records.
	var question dns.Question
	for _, q := range query.Question {
		if slices.ContainsFunc(records, func(rr dns.RR) bool { return strings.EqualFold(rr.Header().Name, q.Name) }) {
			question = q
		}
	}

	if question.Name == "" {
		return nil, false
	}

	for _, rr := range records {
		if h := rr.Header(); strings.EqualFold(h.Name, question.Name) && (h.Rrtype == question.Qtype || question.Qtype == dns.TypeANY) {
			response.Answer = append(response.Answer, rr)
		} else {
			response.Extra = append(response.Extra, rr)
		}
	}

	return response, oneShot || question.Qclass&unicastResponseBit != 0
}

type recordHeaderFunc func(name string, recordType uint16) dns.RR_Header

// hostRecords returns the room's addresses on l. An NSEC record lists their types, so that a resolver does not wait for
// a missing IPv6 address (RFC 6762, 6.1).
func (r *responder) hostRecords(l link, header recordHeaderFunc) []dns.RR {
	host := HostName(r.service.ID) + "."
	var records []dns.RR
	var types []uint16
	for _, p := range l.prefixes {
		if ip := p.Addr(); ip.Is4() {
			records = append(records, &dns.A{Hdr: header(host, dns.TypeA), A: ip.AsSlice()})
			types = append(types, dns.TypeA)
		} else {
			records = append(records, &dns.AAAA{Hdr: header(host, dns.TypeAAAA), AAAA: ip.AsSlice()})
			types = append(types, dns.TypeAAAA)
		}
	}

	slices.Sort(types)
	return append(records, &dns.NSEC{Hdr: header(host, dns.TypeNSEC), NextDomain: host, TypeBitMap: slices.Compact(types)})
}

// serviceRecords returns the room's DNS-SD records.
func (r *responder) serviceRecords(header recordHeaderFunc) []dns.RR {
	name := escapeDNSName(r.instance) + "." + serviceDomainName
	return []dns.RR{
		&dns.PTR{Hdr: header(serviceDomainName, dns.TypePTR), Ptr: name},
		&dns.SRV{Hdr: header(name, dns.TypeSRV), Port: r.service.Port, Target: HostName(r.service.ID) + "."},
		&dns.TXT{Hdr: header(name, dns.TypeTXT), Txt: r.service.txtRecords(r.instance)},
	}
}

// interfacePrefixes returns the addresses of an interface with their prefix lengths.
func interfacePrefixes(ifi net.Interface) []netip.Prefix {
	addrs, _ := ifi.Addrs() // an interface that has disappeared has none
	var out []netip.Prefix
	for _, a := range addrs {
		if p, err := netip.ParsePrefix(a.String()); err == nil {
			out = append(out, p)
		}
	}
	return out
}
