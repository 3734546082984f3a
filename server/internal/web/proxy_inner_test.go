package web

import (
	"bytes"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
)

func TestClientAddress(t *testing.T) {
	s := &Server{Config: Config{TrustedProxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.2/32"), netip.MustParsePrefix("10.0.0.0/29")}}}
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
		for _, line := range c.forwarded {
			r.Header.Add("X-Forwarded-For", line)
		}
		s.withClientAddress(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.RemoteAddr != c.want || onThisMachine(r) {
				t.Errorf("%s with %q: %s, want %s; local: %t", c.peer, c.forwarded, r.RemoteAddr, c.want, onThisMachine(r))
			}
		})).ServeHTTP(httptest.NewRecorder(), r)
	}
}

func TestFailedBallotIsNotLogged(t *testing.T) {
	var log bytes.Buffer
	s := &Server{Config: Config{Log: slog.New(slog.NewTextHandler(&log, nil))}}
	for _, pattern := range []string{"POST /v1/ballots", "GET /v1/me"} {
		s.problemOf(&http.Request{Pattern: pattern}, errors.New("disk failure"))
	}
	if strings.Contains(log.String(), "ballots") || !strings.Contains(log.String(), "/v1/me") {
		t.Errorf("the log has:\n%s", &log)
	}
}
