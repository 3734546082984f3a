package app

import (
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/auth/pki"
	"phonghop/shared/discovery"
)

// Port returns the TLS port.
func (s *Server) Port() int {
	if a, ok := s.listener.Addr().(*net.TCPAddr); ok {
		return a.Port
	}
	return 0
}

// Addresses lists the addresses at which devices reach the server, best first: configured names, then the machine's
// own addresses.
func (s *Server) Addresses() []discovery.Address {
	var named []discovery.Address
	if c := s.options.Cluster; c.Host != "" {
		named = append(named, discovery.Address{
			Host:        c.Host,
			Port:        c.SharedPort,
			Fingerprint: s.Fingerprint(),
			Room:        s.dataDir.RoomID,
		})
	}

	if s.options.Cluster.HostOnly {
		return named
	}

	var bindIP net.IP
	if a, ok := s.listener.Addr().(*net.TCPAddr); ok && !a.IP.IsUnspecified() {
		bindIP = a.IP
	}

	return append(named, s.addressesForBindIP(bindIP, s.Port())...)
}

// addressesForBindIP lists the addresses of a server that listens on bindIP, or on all interfaces if bindIP is nil.
func (s *Server) addressesForBindIP(bindIP net.IP, port int) []discovery.Address {
	hosts := slices.Clone(s.options.HostNames)
	if bindIP != nil {
		hosts = append(hosts, bindIP.String())
	} else {
		for _, a := range s.localAddresses() {
			if !slices.Contains(hosts, a.String()) {
				hosts = append(hosts, a.String())
			}
		}
	}

	out := make([]discovery.Address, 0, len(hosts))
	for _, h := range hosts {
		out = append(out, discovery.Address{
			Host:        h,
			Port:        uint16(port), //nolint:gosec // a port has 16 bits
			Fingerprint: s.Fingerprint(),
			Room:        s.dataDir.RoomID,
		})
	}

	return out
}

// advertisedAddress returns the host:port at which other devices should reach the server. It returns "" if they can use
// the connection's local address. The local address is not suitable if the operator configured a host name. It is also
// not suitable if the connection comes from this machine, goes through a container network or VPN, or uses IPv6.
func (s *Server) advertisedAddress(local, remote netip.Addr) string {
	local = local.Unmap().WithZone("")
	remote = remote.Unmap().WithZone("")
	if len(s.options.HostNames) == 0 &&
		s.options.Cluster.Host == "" &&
		local != remote &&
		local.Is4() &&
		!slices.ContainsFunc(s.localAddresses(), func(p pki.LocalAddr) bool { return p.IsVirtual && p.Addr == local }) {
		return ""
	}

	return s.bestAddress()
}

// bestAddress returns the first host:port of Addresses that is not a loopback address, or "".
func (s *Server) bestAddress() string {
	for _, a := range s.Addresses() {
		if ip, err := netip.ParseAddr(a.Host); err != nil || !ip.IsLoopback() {
			return a.HostPort()
		}
	}
	return ""
}

// urlForEmails returns the room's URL, or "" if the server does not know it. It learns a reverse proxy's address only during a request,
// except in a cluster, where the proxy has the room's host name and port.
func (s *Server) urlForEmails() string {
	isBehindUnknownProxy := len(s.options.TrustedProxies) > 0 && s.options.Cluster.Host == ""
	if s.options.PublicURL != "" || isBehindUnknownProxy {
		return s.options.PublicURL
	}
	if address := s.bestAddress(); address != "" {
		return "https://" + address
	}
	return ""
}

// addressCacheTTL is how long the machine's IP addresses are cached. The cache avoids repeating the lookup when many
// devices connect at once.
const addressCacheTTL = 3 * time.Second

// localAddresses returns the machine's IP addresses.
func (s *Server) localAddresses() []pki.LocalAddr {
	s.localAddressCache.Lock()
	defer s.localAddressCache.Unlock()

	if now := time.Now(); s.localAddressCache.fetchedAt.IsZero() || now.Sub(s.localAddressCache.fetchedAt) > addressCacheTTL {
		if all, err := pki.Addresses(); err == nil {
			s.localAddressCache.addrs = all
			s.localAddressCache.fetchedAt = now
		}
	}

	return s.localAddressCache.addrs
}

// addressCache caches the machine's IP addresses.
type addressCache struct {
	sync.Mutex
	addrs     []pki.LocalAddr
	fetchedAt time.Time
}
