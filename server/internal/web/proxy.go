package web

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"
)

// proxyWarnings limits each warning about a misconfigured proxy to one a minute.
type proxyWarnings struct{ host, upgrade, address rate.Sometimes }

func newProxyWarnings() *proxyWarnings {
	w := &proxyWarnings{}
	w.host.Interval, w.upgrade.Interval, w.address.Interval = time.Minute, time.Minute, time.Minute
	return w
}

type viaProxyKey struct{}

// viaTrustedProxy reports whether a request came through one of Config.TrustedProxies.
func viaTrustedProxy(r *http.Request) bool { return r.Context().Value(viaProxyKey{}) != nil }

// withClientAddress sets RemoteAddr to the client's address if the request comes from a
// trusted proxy. It is the only code that reads the value of a forwarding header.
func (s *Server) withClientAddress(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.trusts(parseAddress(r.RemoteAddr)) {
			client := s.forwardedClient(r.Header)
			if !client.IsValid() {
				client = netip.IPv4Unspecified() // the proxy's own address might look local
				s.warnNoClientAddress(r)
			}
			r = r.WithContext(context.WithValue(r.Context(), viaProxyKey{}, true))
			r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
		}
		next.ServeHTTP(w, r)
	})
}

func (s *Server) trusts(a netip.Addr) bool {
	return slices.ContainsFunc(s.TrustedProxies, func(p netip.Prefix) bool { return p.Contains(a) })
}

// forwardedClient returns the rightmost address of X-Forwarded-For that is not a trusted
// proxy; the client can forge everything to its left. It is invalid if there is none.
func (s *Server) forwardedClient(h http.Header) (client netip.Addr) {
	for _, hop := range slices.Backward(strings.Split(strings.Join(h.Values("X-Forwarded-For"), ","), ",")) {
		if client = parseAddress(strings.TrimSpace(hop)); !s.trusts(client) {
			break
		}
	}
	return client
}

// parseAddress parses an IP address with an optional port. It is invalid on failure.
func parseAddress(s string) netip.Addr {
	a, _ := netip.ParseAddr(hostOf(s))
	return a.Unmap().WithZone("")
}

// warnNoClientAddress warns only for sign-ins: ballots have no address on purpose.
func (s *Server) warnNoClientAddress(r *http.Request) {
	if r.URL.Path != "/v1/sessions" && r.URL.Path != "/read/sign-in" {
		return
	}
	s.proxyWarnings.address.Do(func() {
		s.Log.Warn("the trusted proxy sends no client address, so all its clients share one sign-in limit; in nginx add: proxy_set_header X-Forwarded-For $remote_addr;")
	})
}

// warnSocketRefused logs why a WebSocket upgrade failed, if a proxy is the likely cause.
func (s *Server) warnSocketRefused(r *http.Request) {
	origin := r.Header.Get("Origin")
	switch u, err := url.Parse(origin); {
	case !websocket.IsWebSocketUpgrade(r) && r.Header.Get("Sec-WebSocket-Key") != "":
		s.proxyWarnings.upgrade.Do(func() {
			s.Log.Warn("WebSocket refused: the Upgrade header is missing. A reverse proxy must pass it on; in nginx add: " +
				"proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;")
		})
	case origin != "" && err == nil && !strings.EqualFold(u.Host, r.Host):
		s.proxyWarnings.host.Do(func() {
			s.Log.Warn("WebSocket refused: the Host header differs from the page's Origin. A reverse proxy must pass on Host, with its port; in nginx add: "+
				"proxy_set_header Host $http_host;", "host", fmt.Sprintf("%.100s", r.Host), "origin", fmt.Sprintf("%.100s", origin))
		})
	}
}

// proxyAddress returns the host:port at which the client reached the trusted proxy.
func proxyAddress(r *http.Request) string {
	if _, _, err := net.SplitHostPort(r.Host); err != nil {
		return r.Host + ":443" // apps would assume discovery.DefaultPort
	}
	return r.Host
}

// onThisMachine reports whether a request comes from a program on the server's own host.
// A proxy there connects from a loopback address too. If it is not configured as trusted,
// only the traces that it leaves in the request can tell.
func onThisMachine(r *http.Request) bool {
	host := strings.Trim(hostOf(r.Host), "[]")
	return parseAddress(r.RemoteAddr).IsLoopback() && (host == "localhost" || parseAddress(host).IsLoopback()) &&
		!viaTrustedProxy(r) && !looksProxied(r)
}

func looksProxied(r *http.Request) bool {
	for name := range r.Header {
		if name == "Forwarded" || name == "Via" || name == "X-Real-Ip" || strings.HasPrefix(name, "X-Forwarded-") {
			return true
		}
	}
	// By default nginx adds no header, but it closes or upgrades every connection. Local
	// tools that close connections normally offer ALPN, which nginx does not.
	alpn := r.TLS != nil && r.TLS.NegotiatedProtocol != ""
	return r.Close && !alpn || strings.EqualFold(r.Header.Get("Connection"), "upgrade")
}
