package httpx

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"
)

func TestClientAddress(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("127.0.0.2/32"), netip.MustParsePrefix("10.0.0.0/29")}
	for _, c := range []struct {
		peer      string
		forwarded []string
		want      string
	}{
		{"192.0.2.1:5", []string{"198.51.100.1"}, "192.0.2.1:5"},
		{"127.0.0.1:5", []string{"198.51.100.1"}, "127.0.0.1:5"},
		{"127.0.0.2:5", []string{"198.51.100.1"}, "198.51.100.1:0"},
		{"[::ffff:127.0.0.2]:5", []string{"[2001:db8::1]:443"}, "[2001:db8::1]:0"},
		{"127.0.0.2:5", []string{"203.0.113.9, 198.51.100.1, 10.0.0.3"}, "198.51.100.1:0"},
		{"127.0.0.2:5", []string{"203.0.113.9", "198.51.100.1"}, "198.51.100.1:0"},
		{"127.0.0.2:5", []string{"203.0.113.9, unknown"}, "0.0.0.0:0"},
		{"127.0.0.2:5", []string{"127.0.0.1"}, "127.0.0.1:0"},
		{"127.0.0.2:5", nil, "0.0.0.0:0"},
	} {
		r := httptest.NewRequestWithContext(t.Context(), "GET", "https://localhost/metrics", nil)
		r.RemoteAddr = c.peer
		for _, record := range c.forwarded {
			r.Header.Add("X-Forwarded-For", record)
		}
		WithClientAddress(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.RemoteAddr != c.want || IsLocal(r) {
				t.Errorf("%s with %q: %s, want %s; local: %t", c.peer, c.forwarded, r.RemoteAddr, c.want, IsLocal(r))
			}
		}), proxies, nil).ServeHTTP(httptest.NewRecorder(), r)
	}
}
