package main

import (
	"fmt"
	"net/netip"
)

// parseTrustedProxies parses the values of --trusted-proxy.
func parseTrustedProxies(values []string) (prefixes []netip.Prefix, err error) {
	for _, v := range values {
		p, err := netip.ParsePrefix(v)
		if a, notAddr := netip.ParseAddr(v); notAddr == nil {
			p, err = a.Unmap().Prefix(a.Unmap().BitLen())
		}

		switch {
		case err != nil || p.Addr().Is4In6():
			return nil, fmt.Errorf("--trusted-proxy %q: give an IP address such as 127.0.0.2, or a range such as 10.0.0.0/29", v)
		case p.Bits() == 0:
			return nil, fmt.Errorf("--trusted-proxy %s would let every client forge its address; give only the proxy's address", v)
		}

		prefixes = append(prefixes, p)
	}

	return prefixes, nil
}
