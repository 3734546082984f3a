package serve

import (
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/pki"
	"phonghop/shared/discovery"
)

// Port is where the server listens.
func (s *Server) Port() int {
	if a, ok := s.listener.Addr().(*net.TCPAddr); ok {
		return a.Port
	}
	return 0
}

// Addresses lists how the server is reached, the best first: what the operator
// named, then the machine's own.
func (s *Server) Addresses() []discovery.Address {
	var named []discovery.Address
	if c := s.opt.Cluster; c.Host != "" {
		named = append(named, discovery.Address{Host: c.Host, Port: c.SharedPort, Fingerprint: s.Fingerprint(), Room: s.folder.RoomID})
	}
	if s.opt.Cluster.HostOnly {
		return named
	}
	var only net.IP
	if a, ok := s.listener.Addr().(*net.TCPAddr); ok && !a.IP.IsUnspecified() {
		only = a.IP
	}
	return append(named, s.addressesAt(only, s.Port())...)
}

// addressesAt are those of a server that listens at one address only, or at all.
func (s *Server) addressesAt(only net.IP, port int) []discovery.Address {
	hosts := slices.Clone(s.opt.Names)
	if only != nil {
		hosts = append(hosts, only.String())
	} else {
		for _, a := range s.places() {
			if !slices.Contains(hosts, a.String()) {
				hosts = append(hosts, a.String())
			}
		}
	}
	out := make([]discovery.Address, 0, len(hosts))
	for _, h := range hosts {
		out = append(out, discovery.Address{Host: h, Port: uint16(port), //nolint:gosec // a port has 16 bits
			Fingerprint: s.Fingerprint(), Room: s.folder.RoomID})
	}
	return out
}

// elsewhere is where other devices reach the server, if not where this
// connection came: the operator said so, or it is from the server's own machine,
// by a container's network or a VPN, or by IPv6, which nobody types.
func (s *Server) elsewhere(local, remote netip.Addr) string {
	local, remote = local.Unmap().WithZone(""), remote.Unmap().WithZone("")
	if len(s.opt.Names) == 0 && s.opt.Cluster.Host == "" && local != remote && local.Is4() && !slices.ContainsFunc(s.places(), func(p pki.LocalAddr) bool { return p.Virtual && p.Addr == local }) {
		return ""
	}
	for _, a := range s.Addresses() {
		if ip, err := netip.ParseAddr(a.Host); err != nil || !ip.IsLoopback() {
			return a.HostPort()
		}
	}
	return ""
}

// placesFor is how long the machine's addresses are taken to be the same: a whole
// room connects at once.
const placesFor = 3 * time.Second

// places are the machine's own addresses.
func (s *Server) places() []pki.LocalAddr {
	s.own.Lock()
	defer s.own.Unlock()
	if now := time.Now(); s.own.at.IsZero() || now.Sub(s.own.at) > placesFor {
		if all, err := pki.Addresses(); err == nil {
			s.own.all, s.own.at = all, now
		}
	}
	return s.own.all
}

// own are the machine's addresses as they were a moment ago.
type own struct {
	sync.Mutex
	all []pki.LocalAddr
	at  time.Time
}
