package web

import (
	"net"
	"net/http"
	"net/netip"
	"regexp"
)

// typedHost is a host, with or without a port, as people type it to come to
// the room; it can stand in an address as it is.
var typedHost = regexp.MustCompile(`^[A-Za-z0-9.\-]{1,253}(:[0-9]{1,5})?$|^\[[0-9A-Fa-f:]{2,45}\](:[0-9]{1,5})?$`)

// elsewhere returns the host:port at which other devices reach the room, or "" if the
// client's own address for it will do.
func (s *Server) elsewhere(r *http.Request) string {
	if viaTrustedProxy(r) && typedHost.MatchString(r.Host) {
		return proxyAddress(r)
	}
	if s.Elsewhere == nil {
		return ""
	}
	local, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	return s.Elsewhere(ipOf(local), parseAddress(r.RemoteAddr))
}

func ipOf(a net.Addr) netip.Addr {
	if a, ok := a.(*net.TCPAddr); ok {
		return a.AddrPort().Addr()
	}
	return netip.Addr{}
}

// hostOf is a host:port without its port.
func hostOf(address string) string {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	return host
}
