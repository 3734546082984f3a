package httpx

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// HostPortPattern matches a host with an optional port that is safe to put in a URL unescaped.
var HostPortPattern = regexp.MustCompile(`^[A-Za-z0-9.\-]{1,253}(:[0-9]{1,5})?$|^\[[0-9A-Fa-f:]{2,45}\](:[0-9]{1,5})?$`)

// AdvertisedAddressFunc returns the host:port that other devices should use to reach the room. local and remote are the
// server's and the client's IP address on one connection. It returns "" if other devices can use the address that this
// client connected to.
type AdvertisedAddressFunc func(local, remote netip.Addr) string

// ForRequest calls f with the local and remote IP addresses of a request, and returns the address that other devices
// should use. It takes a trusted proxy into account. f may be nil.
func (f AdvertisedAddressFunc) ForRequest(r *http.Request) string {
	if CameThroughTrustedProxy(r) && HostPortPattern.MatchString(r.Host) {
		return proxyAddress(r)
	}
	if f == nil {
		return ""
	}
	return f(LocalIP(r), parseAddress(r.RemoteAddr))
}

// LocalIP returns the server's IP address on the connection of a request. It is invalid if unknown.
func LocalIP(r *http.Request) netip.Addr {
	if a, ok := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr); ok {
		return a.AddrPort().Addr()
	}
	return netip.Addr{}
}

// HostWithoutPort strips the port, if any, from address.
func HostWithoutPort(address string) string {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	return host
}

// ExtractCheckInParams returns the check-in parameters of a join link, or "" if it has none. Only valid IDs are passed
// on.
func ExtractCheckInParams(query url.Values) string {
	params := url.Values{}
	for _, name := range []string{protocol.CheckInParam, protocol.PersonParam} {
		if id := query.Get(name); text.ValidID(id) {
			params.Set(name, id)
		}
	}

	if !params.Has(protocol.CheckInParam) {
		return ""
	}

	return params.Encode()
}
