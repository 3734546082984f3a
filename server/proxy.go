package main

import (
	"fmt"
	"net/netip"
	"net/url"
	"strings"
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

// parsePublicURL returns the value of --public-url without a final slash. The server cannot be served below a path.
func parsePublicURL(value string) (string, error) {
	if value == "" {
		return "", nil
	}

	origin := strings.TrimSuffix(value, "/")
	if u, err := url.Parse(origin); err != nil || u.Hostname() == "" || origin != "https://"+u.Host {
		return "", fmt.Errorf("--public-url %q: give an address without a path, such as https://hop.example.vn", value)
	}
	return origin, nil
}
