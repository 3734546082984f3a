package web

import (
	"net"
	"net/http"
	"net/netip"
	"regexp"
)

// hostPortPattern matches a host with an optional port that is safe to put in a URL unescaped.
var hostPortPattern = regexp.MustCompile(`^[A-Za-z0-9.\-]{1,253}(:[0-9]{1,5})?$|^\[[0-9A-Fa-f:]{2,45}\](:[0-9]{1,5})?$`)

// advertisedAddress returns the host:port at which other devices reach the room, or "" if the client's own address for
// it will do.
func (s *Server) advertisedAddress(r *http.Request) string {
	if viaTrustedProxy(r) && hostPortPattern.MatchString(r.Host) {
		return proxyAddress(r)
	}
	if s.AdvertisedAddress == nil {
		return ""
	}
	local, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	return s.AdvertisedAddress(ipOf(local), parseAddress(r.RemoteAddr))
}

func ipOf(a net.Addr) netip.Addr {
	if a, ok := a.(*net.TCPAddr); ok {
		return a.AddrPort().Addr()
	}
	return netip.Addr{}
}

// hostOf strips the port, if any, from address.
func hostOf(address string) string {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	return host
}
