package sendqueue

import (
	"context"
	"net"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"
)

// nameLookupTimeout limits the search for the machine's name, because a room may have no name server.
const nameLookupTimeout = 2 * time.Second

type resolver interface {
	LookupAddr(ctx context.Context, addr string) ([]string, error)
	LookupHost(ctx context.Context, host string) ([]string, error)
}

var hostNamePattern = regexp.MustCompile(`^(?i)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$`)

func isHostName(s string) bool { return len(s) <= 253 && hostNamePattern.MatchString(s) }

// IsGreeting reports whether name is a fully qualified host name, as EHLO requires.
func IsGreeting(name string) bool {
	return isHostName(name) && strings.Contains(name, ".") && net.ParseIP(name) == nil
}

// ownName returns the argument of EHLO for a connection from a local address: a fully qualified name that resolves to
// that address, or else the address in brackets (RFC 5321, 4.1.4). Strict servers reject other names.
func ownName(ctx context.Context, dns resolver, local net.Addr) string {
	endpoint, err := netip.ParseAddrPort(local.String())
	if err != nil { // not a TCP connection
		return "[127.0.0.1]"
	}

	ip := endpoint.Addr().Unmap().WithZone("")
	if !ip.IsLoopback() {
		ctx, cancel := context.WithTimeout(ctx, nameLookupTimeout)
		defer cancel()

		hostName, _ := os.Hostname()
		names, _ := dns.LookupAddr(ctx, ip.String())
		for _, name := range append(names, hostName) {
			// Names under .local resolve only through mDNS, which mail servers do not use.
			name = strings.TrimSuffix(name, ".")
			if !IsGreeting(name) || strings.HasSuffix(name, ".local") {
				continue
			}
			if addresses, _ := dns.LookupHost(ctx, name); slices.Contains(addresses, ip.String()) {
				return name
			}
		}
	}

	if ip.Is6() {
		return "[IPv6:" + ip.String() + "]"
	}

	return "[" + ip.String() + "]"
}
