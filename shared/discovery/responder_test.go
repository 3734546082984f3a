//go:build !js

package discovery

import (
	"net"
	"net/netip"
	"testing"

	"github.com/miekg/dns"
)

func testResponder() *responder {
	s := testService("room-1", testRoomName)
	return &responder{service: s, instance: s.instanceName(false), links: []link{
		{net.Interface{Name: "wifi"}, []netip.Prefix{netip.MustParsePrefix("10.77.0.1/24")}},
		{net.Interface{Name: "cable"}, []netip.Prefix{netip.MustParsePrefix("192.168.1.5/24"), netip.MustParsePrefix("fe80::5/64")}},
	}}
}

// askResponder returns the response to one question, after encoding and decoding it.
func askResponder(t *testing.T, q dns.Question, oneShot bool) (response *dns.Msg, unicast bool) {
	t.Helper()
	r := testResponder()

	response, unicast = r.respond(&dns.Msg{MsgHdr: dns.MsgHdr{Id: 4711}, Question: []dns.Question{q}}, oneShot, r.links[0])
	if response == nil {
		return nil, false
	}

	packet, err := response.Pack()
	if err != nil {
		t.Fatal(err)
	}
	if err := response.Unpack(packet); err != nil {
		t.Fatal(err)
	}

	return response, unicast
}

func TestOneShotResponseFollowsRFC6762(t *testing.T) {
	q := dns.Question{Name: "_PhongHop._tcp.local.", Qtype: dns.TypePTR, Qclass: dns.ClassINET}
	m, unicast := askResponder(t, q, true)
	if !unicast || m.Id != 4711 || len(m.Question) != 1 || m.Question[0] != q || len(m.Answer) != 1 {
		t.Fatalf("unicast %v: %v", unicast, m)
	}

	for _, rr := range append(m.Answer, m.Extra...) {
		if h := rr.Header(); h.Ttl > 10 || h.Class != dns.ClassINET {
			t.Errorf("want a TTL of at most 10 s and no cache-flush bit: %v", rr)
		}
	}

	a, ok := parseResponse(m)
	if !ok || a.Service != testService("room-1", testRoomName) || len(a.addrs) != 1 || a.addrs[0].String() != "10.77.0.1" {
		t.Errorf("the client reads %+v, %v", a, ok)
	}
}

func TestResponderAnswersForHostName(t *testing.T) {
	host := HostName("room-1") + "."
	m, unicast := askResponder(t, dns.Question{Name: host, Qtype: dns.TypeA, Qclass: dns.ClassINET}, false)
	if unicast || m.Id != 0 || len(m.Question) != 0 || len(m.Answer) != 1 || m.Answer[0].(*dns.A).A.String() != "10.77.0.1" {
		t.Errorf("unicast %v: %v", unicast, m)
	}

	m, unicast = askResponder(t, dns.Question{Name: host, Qtype: dns.TypeAAAA, Qclass: dns.ClassINET | unicastResponseBit}, false)
	if !unicast || len(m.Answer) != 0 || len(m.Extra) != 2 || m.Extra[1].Header().Rrtype != dns.TypeNSEC {
		t.Errorf("want a unicast response that denies an IPv6 address, got %v: %v", unicast, m)
	}

	for _, name := range []string{HostName("room-2") + ".", serviceDomainName} { // zeroconf answers the second
		if m, _ := askResponder(t, dns.Question{Name: name, Qtype: dns.TypeANY, Qclass: dns.ClassINET}, false); m != nil {
			t.Errorf("%s: %v", name, m)
		}
	}
}

func TestResponderIgnoresOtherNetworks(t *testing.T) {
	for from, want := range map[string]string{
		"10.77.0.9":          "wifi",
		"::ffff:192.168.1.9": "cable",
		"fe80::9%cable":      "cable",
		"fe80::9%vpn":        "",
		"203.0.113.9":        "",
	} {
		if l, ok := testResponder().linkTo(netip.MustParseAddr(from)); l.Name != want || ok != (want != "") {
			t.Errorf("%s: got link %q, want %q", from, l.Name, want)
		}
	}
}
