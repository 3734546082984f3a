package discovery

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/miekg/dns"
	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"phonghop/shared/keypin"
)

func testService(id, name string) Service {
	return Service{ID: id, Name: name, Version: 1, Fingerprint: keypin.Fingerprint{1, 2, 3}, Port: 8443, Path: "/"}
}

// wireRoundTrip packs and unpacks an announcement as zeroconf does.
func wireRoundTrip(t interface{ Fatalf(string, ...any) }, s Service, addIDSuffix bool) (instance string, txt []string) {
	instance = s.instanceName(addIDSuffix)
	name := escapeDNSName(instance) + "." + ServiceType + "." + mdnsDomain + "."
	m := new(dns.Msg)
	m.Compress = true
	m.Answer = []dns.RR{
		&dns.PTR{Hdr: dns.RR_Header{Name: ServiceType + ".local.", Rrtype: dns.TypePTR, Class: 1, Ttl: 9}, Ptr: name},
		&dns.TXT{Hdr: dns.RR_Header{Name: name, Rrtype: dns.TypeTXT, Class: 1, Ttl: 9}, Txt: s.txtRecords(instance)},
	}

	b, err := m.Pack()
	if err != nil {
		t.Fatalf("pack %q: %v", name, err)
	}

	var got dns.Msg
	if err := got.Unpack(b); err != nil {
		t.Fatalf("unpack: %v", err)
	}

	ptr := got.Answer[0].(*dns.PTR).Ptr
	if ptr != name {
		t.Fatalf("the library reads %q where %q was sent: it would not recognise its own name", ptr, name)
	}

	return strings.Trim(strings.ReplaceAll(ptr, ServiceType+".local.", ""), "."), got.Answer[1].(*dns.TXT).Txt
}

func TestNamesRoundTrip(t *testing.T) {
	for _, name := range []string{
		"Phòng họp A",
		"Phòng họp Ủy ban nhân dân thành phố Hải Phòng, tầng 3, nhà B (đường Hoàng Diệu)",
		`a.b\c "d" (e); f@g 'h'`,
		"Phòng 3.", "...", `\`, "会议室", "A",
		norm.NFD.String("Phòng họp trực tuyến"),
		"A\x00\u0301", "A\u200b\u0302\x00\u0301",
		strings.Repeat("ệ", MaxNameRunes),
	} {
		s, err := testService("room-1", name).normalize()
		if err != nil {
			t.Fatalf("%q: %v", name, err)
		}

		for _, distinct := range []bool{false, true} {
			instance, txt := wireRoundTrip(t, s, distinct)
			got, ok := parseService(instance, txt, 8443)
			want := s
			if len(want.Name) > maxTXTStringBytes-len("name=") {
				want.Name = truncate(want.Name, maxTXTStringBytes-len("name="))
			}
			if !ok || got != want {
				t.Errorf("%q (distinct %v): got %+v, %v", name, distinct, got, ok)
			}
		}
	}
}

func TestNameRoundTripProperty(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, err := testService("Ab_9-", rapid.StringN(1, 40, -1).Draw(t, "name")).normalize()
		if err != nil {
			return // the name has no visible characters
		}

		distinct := rapid.Bool().Draw(t, "distinct")
		if in := s.instanceName(distinct); len(in) > maxInstanceNameBytes || !utf8.ValidString(in) {
			t.Fatalf("instance %q", in)
		}

		instance, txt := wireRoundTrip(t, s, distinct)
		got, ok := parseService(instance, txt, 8443)
		if !ok || got != s {
			t.Fatalf("%+v came back as %+v, %v", s, got, ok)
		}
	})
}

func TestEscapeRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := string(rapid.SliceOf(rapid.Byte()).Draw(t, "s"))
		if got := unescapeDNSName(escapeDNSName(s)); got != s {
			t.Fatalf("%q -> %q -> %q", s, escapeDNSName(s), got)
		}
	})
}

func TestParseServiceRejectsInvalidRecords(t *testing.T) {
	good := testService("room-1", "Phòng").txtRecords("x")
	with := func(kv string) []string {
		out := append([]string{kv}, good...) // the first occurrence of a key wins
		return out
	}
	if _, ok := parseService("x", good, 8443); !ok {
		t.Fatal("the good one is refused")
	}
	if s, ok := parseService("x", with("V=2"), 8443); !ok || s.Version != 2 {
		t.Error("keys are to be read regardless of case, the first counts")
	}

	for name, txt := range map[string][]string{
		"nothing":      nil,
		"no version":   good[1:],
		"version":      with("v=0"),
		"huge version": with("v=10000"),
		"id":           with("id=a/b"),
		"no id":        with("id="),
		"fingerprint":  with("fp=AAAA"),
		"path":         with("path=/../x"),
		"host in path": with("path=//elsewhere/"),
		"not UTF-8":    with(`name=\255\254`),
	} {
		if s, ok := parseService("x", txt, 8443); ok {
			t.Errorf("%s: accepted as %+v", name, s)
		}
	}

	for _, port := range []int{-1, 0, 65536} {
		if _, ok := parseService("x", good, port); ok {
			t.Errorf("port %d accepted", port)
		}
	}
}

func FuzzParseService(f *testing.F) {
	f.Add(`Ph\195\178ng`, "v=1", "id=a", "fp="+keypin.Fingerprint{1}.String(), "path=/", 8443)
	f.Fuzz(func(t *testing.T, instance, a, b, c, d string, port int) {
		s, ok := parseService(instance, []string{a, b, c, d}, port)
		if !ok {
			return
		}
		if again, err := s.normalize(); err != nil || again != s {
			t.Errorf("%+v is accepted but not in order: %v", s, err)
		}
	})
}
