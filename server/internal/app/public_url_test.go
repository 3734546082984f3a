package app

import (
	"net/netip"
	"testing"
)

func TestURLForEmails(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("127.0.0.2/32")}
	for _, c := range []struct {
		options Options
		want    string
	}{
		{Options{TrustedProxies: proxies, HostNames: []string{"internal.example.vn"}}, ""},
		{Options{TrustedProxies: proxies, PublicURL: "https://hop.example.vn"}, "https://hop.example.vn"},
		{Options{PublicURL: "https://hop.example.vn", HostNames: []string{"internal.example.vn"}}, "https://hop.example.vn"},
	} {
		if got := (&Server{options: c.options}).urlForEmails(); got != c.want {
			t.Errorf("%+v: %q, want %q", c.options, got, c.want)
		}
	}
}
