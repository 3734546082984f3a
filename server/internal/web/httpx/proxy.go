package httpx

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"
)

type viaProxyContextKey struct{}

// CameThroughTrustedProxy reports whether a request came through a proxy that WithClientAddress trusts.
func CameThroughTrustedProxy(r *http.Request) bool {
	return r.Context().Value(viaProxyContextKey{}) != nil
}

// WithClientAddress sets RemoteAddr to the client's address if the request comes from a
// trusted proxy. It is the only code that reads the value of a forwarding header.
func WithClientAddress(next http.Handler, proxies []netip.Prefix, log *slog.Logger) http.Handler {
	warning := rate.Sometimes{Interval: time.Minute}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isTrustedProxy(proxies, parseAddress(r.RemoteAddr)) {
			client := forwardedClientAddr(proxies, r.Header)
			if !client.IsValid() {
				client = netip.IPv4Unspecified()                                   // the proxy's own address might look local
				if r.URL.Path == "/v1/sessions" || r.URL.Path == "/read/sign-in" { // only sign-ins: ballots have no address on purpose
					warning.Do(func() {
						log.Warn("the trusted proxy sends no client address, so all its clients share one sign-in limit; in nginx add: proxy_set_header X-Forwarded-For $remote_addr;")
					})
				}
			}

			r = r.WithContext(context.WithValue(r.Context(), viaProxyContextKey{}, true))
			r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
		}

		next.ServeHTTP(w, r)
	})
}

func isTrustedProxy(proxies []netip.Prefix, addr netip.Addr) bool {
	return slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(addr) })
}

// forwardedClientAddr returns the rightmost address in X-Forwarded-For that is not a trusted proxy, or the zero Addr.
// The client can forge all addresses to the left of that one.
func forwardedClientAddr(proxies []netip.Prefix, h http.Header) (client netip.Addr) {
	forwardedFor := strings.Join(h.Values("X-Forwarded-For"), ",")
	for _, hop := range slices.Backward(strings.Split(forwardedFor, ",")) {
		client = parseAddress(strings.TrimSpace(hop))
		if !isTrustedProxy(proxies, client) {
			break
		}
	}
	return client
}

// parseAddress parses an IP address with an optional port. It returns the zero Addr on failure.
func parseAddress(s string) netip.Addr {
	a, _ := netip.ParseAddr(HostWithoutPort(s))
	return a.Unmap().WithZone("")
}

// proxyAddress returns the host:port at which the client reached the trusted proxy.
func proxyAddress(r *http.Request) string {
	if _, _, err := net.SplitHostPort(r.Host); err != nil {
		return r.Host + ":443" // apps would assume discovery.DefaultPort
	}
	return r.Host
}

// IsLocal reports whether a request comes from a program on the server's own host. A reverse proxy on that host also
// connects from a loopback address. If the proxy is not configured as trusted, IsLocal detects it from the request
// headers and returns false.
func IsLocal(r *http.Request) bool {
	host := strings.Trim(HostWithoutPort(r.Host), "[]")
	isToLoopback := host == "localhost" || parseAddress(host).IsLoopback()
	isFromLoopback := parseAddress(r.RemoteAddr).IsLoopback()
	return isFromLoopback && isToLoopback && !CameThroughTrustedProxy(r) && !seemsToComeThroughProxy(r)
}

// IsFromServerHost reports whether the client probably runs on the server's own host, under any of its addresses. Unlike
// IsLocal, it must not be used to grant access.
func IsFromServerHost(r *http.Request) bool {
	client := parseAddress(r.RemoteAddr)
	local, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	isOwnAddress := client.IsLoopback() || (local != nil && client == parseAddress(local.String()))
	return isOwnAddress && (CameThroughTrustedProxy(r) || !hasForwardingHeader(r))
}

// RestrictToLocalRequests returns a handler that passes requests from the server's own host (see IsLocal) to the
// handler next. It passes all other requests to the handler deny.
func RestrictToLocalRequests(next, deny http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !IsLocal(r) {
			deny.ServeHTTP(w, r)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func hasForwardingHeader(r *http.Request) bool {
	for name := range r.Header {
		if name == "Forwarded" || name == "Via" || name == "X-Real-Ip" || strings.HasPrefix(name, "X-Forwarded-") {
			return true
		}
	}
	return false
}

func seemsToComeThroughProxy(r *http.Request) bool {
	// By default nginx adds no forwarding header, but its Connection header always asks to close or upgrade the
	// connection. Local tools may also ask to close. To tell them apart, check ALPN (TLS protocol negotiation): local
	// tools normally use it, and nginx does not.
	alpn := r.TLS != nil && r.TLS.NegotiatedProtocol != ""
	looksLikeNginx := (r.Close && !alpn) || strings.EqualFold(r.Header.Get("Connection"), "upgrade")
	return hasForwardingHeader(r) || looksLikeNginx
}
