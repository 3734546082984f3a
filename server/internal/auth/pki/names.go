package pki

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
)

// ErrInvalidName is returned for an invalid host name or IP address, or for too many names.
var ErrInvalidName = errors.New("not a host name or an IP address")

const (
	maxCertificateNames = 200
	maxHostNameLength   = 253
)

// subjectNames holds the subject alternative names of a certificate, sorted and without duplicates.
type subjectNames struct {
	hosts []string
	addrs []netip.Addr
}

// parseNames splits a list into host names and IP addresses, and adds the loopback names. It drops IPv6 zones.
func parseNames(list []string) (subjectNames, error) {
	if len(list) > maxCertificateNames {
		return subjectNames{}, fmt.Errorf("%w: %d names exceed the limit of %d", ErrInvalidName, len(list), maxCertificateNames)
	}

	n := subjectNames{
		hosts: []string{"localhost"},
		addrs: []netip.Addr{netip.AddrFrom4([4]byte{127, 0, 0, 1}), netip.IPv6Loopback()},
	}
	for _, s := range list {
		if ip, err := netip.ParseAddr(s); err == nil {
			n.addrs = append(n.addrs, ip.Unmap().WithZone(""))
			continue
		}
		host := strings.ToLower(strings.TrimSuffix(s, "."))
		if !isValidHostName(host) {
			return subjectNames{}, fmt.Errorf("%w: %.100q", ErrInvalidName, s)
		}
		n.hosts = append(n.hosts, host)
	}

	return n.normalize(), nil
}

func (n subjectNames) normalize() subjectNames {
	slices.Sort(n.hosts)
	slices.SortFunc(n.addrs, netip.Addr.Compare)
	return subjectNames{slices.Compact(n.hosts), slices.Compact(n.addrs)}
}

func (n subjectNames) hasAddr(ip netip.Addr) bool { return slices.Contains(n.addrs, ip) }

// withAddrs returns a copy with more addresses.
func (n subjectNames) withAddrs(extra []netip.Addr) subjectNames {
	return subjectNames{slices.Clone(n.hosts), slices.Concat(n.addrs, extra)}.normalize()
}

// matches reports whether the subject alternative names of cert are exactly the names in n.
func (n subjectNames) matches(cert *x509.Certificate) bool {
	return slices.Equal(n.hosts, cert.DNSNames) &&
		slices.EqualFunc(n.addrs, cert.IPAddresses, func(a netip.Addr, b net.IP) bool {
			ip, ok := netip.AddrFromSlice(b)
			return ok && ip.Unmap() == a
		})
}

// isValidHostName reports whether s is valid in a certificate: labels of 1 to 63 lower-case letters, digits, hyphens
// and underscores.
func isValidHostName(s string) bool {
	if len(s) > maxHostNameLength {
		return false
	}

	for label := range strings.SplitSeq(s, ".") {
		if len(label) == 0 || len(label) > 63 || label[0] == '-' || label[len(label)-1] == '-' {
			return false
		}
		if strings.Trim(label, "abcdefghijklmnopqrstuvwxyz0123456789-_") != "" {
			return false
		}
	}

	return true
}

// LocalNames returns the names to pass to Open. They are the extra names, this machine's host name (also with the
// suffix .local, for mDNS) and this machine's IP addresses. An invalid host name is omitted.
func LocalNames(extra ...string) ([]string, error) {
	out := slices.Clone(extra)
	if host, err := os.Hostname(); err == nil {
		host = strings.ToLower(strings.TrimSuffix(host, "."))
		first, _, _ := strings.Cut(host, ".")
		for _, h := range []string{host, first, first + ".local"} {
			if isValidHostName(h) && !slices.Contains(out, h) {
				out = append(out, h)
			}
		}
	}

	addrs, err := Addresses()
	if err != nil {
		return nil, err
	}

	for _, a := range addrs {
		ip := a.Addr
		if !slices.Contains(out, ip.String()) && len(out) < maxCertificateNames {
			out = append(out, ip.String())
		}
	}

	return out, nil
}

// LocalAddr is an IP address of this machine.
type LocalAddr struct {
	netip.Addr
	// IsVirtual means that the address leads to local VMs, containers or a VPN instead of to devices in the room.
	IsVirtual      bool
	isDefaultRoute bool
}

// Addresses returns the addresses of the interfaces that are up, in display order: physical before virtual, IPv4
// before IPv6, private first and link-local last. It omits loopback and IPv6 link-local addresses.
func Addresses() ([]LocalAddr, error) {
	ifaces, err := net.Interfaces()
	if err != nil {
		return nil, fmt.Errorf("list the network interfaces: %w", err)
	}

	var out []LocalAddr
	gateway := defaultRouteAddr()
	for _, ifi := range ifaces {
		if ifi.Flags&net.FlagUp == 0 || ifi.Flags&net.FlagLoopback != 0 {
			continue
		}

		list, err := ifi.Addrs()
		if err != nil {
			continue // the interface was just removed
		}

		virtual := isVirtualInterface(ifi)
		for _, a := range list {
			if p, err := netip.ParsePrefix(a.String()); err == nil && isReachableByOtherDevices(p.Addr().Unmap()) {
				ip := p.Addr().Unmap()
				out = append(out, LocalAddr{Addr: ip, IsVirtual: virtual, isDefaultRoute: ip == gateway})
			}
		}
	}

	return sortAddrs(out), nil
}

// sortAddrs sorts addresses in display order. If all are virtual, as in a container, it clears their IsVirtual flags.
func sortAddrs(addrs []LocalAddr) []LocalAddr {
	if !slices.ContainsFunc(addrs, func(p LocalAddr) bool { return !p.IsVirtual }) {
		for i := range addrs {
			addrs[i].IsVirtual = false
		}
	}

	slices.SortFunc(addrs, func(a, b LocalAddr) int {
		return cmp.Or(
			compareFalseBeforeTrue(a.IsVirtual, b.IsVirtual),
			cmp.Compare(addressDisplayOrder(a.Addr), addressDisplayOrder(b.Addr)),
			compareFalseBeforeTrue(!a.isDefaultRoute, !b.isDefaultRoute),
			a.Compare(b.Addr),
		)
	})

	return slices.CompactFunc(addrs, func(a, b LocalAddr) bool { return a.Addr == b.Addr })
}

// compareFalseBeforeTrue orders false before true.
func compareFalseBeforeTrue(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// isReachableByOtherDevices reports whether other devices can reach a machine at ip.
func isReachableByOtherDevices(ip netip.Addr) bool {
	return ip.IsGlobalUnicast() || (ip.Is4() && ip.IsLinkLocalUnicast())
}

func addressDisplayOrder(ip netip.Addr) int {
	r := 1
	switch {
	case ip.IsPrivate():
		r = 0
	case ip.IsLinkLocalUnicast():
		r = 2
	}

	if ip.Is6() {
		r += 3
	}

	return r
}

// localAddrOf returns the local address of a connection, or the zero Addr.
func localAddrOf(hello *tls.ClientHelloInfo) netip.Addr {
	if hello == nil || hello.Conn == nil {
		return netip.Addr{}
	}
	a, ok := hello.Conn.LocalAddr().(*net.TCPAddr)
	if !ok {
		return netip.Addr{}
	}
	return a.AddrPort().Addr().Unmap().WithZone("")
}
