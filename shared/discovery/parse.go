package discovery

import (
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/keypin"
	"phonghop/shared/text"
)

// ParseAddress parses a room address from a link, a QR code or user input: "192.168.1.10", "192.168.1.10:8443",
// "phong-a.local", "[fe80::1%eth0]:8443", "fe80::1", or a full URL. It tolerates typos from Vietnamese and full-width
// keyboards: spaces, full-width characters, commas for dots, a semicolon before the port, and a scheme without
// slashes. http is treated as https. The port defaults to DefaultPort even in a URL, so a room behind port 443 must be
// given with its port.
//
// The error is an *AddressError.
func ParseAddress(s string) (Address, error) {
	if len(s) > MaxAddressBytes || !utf8.ValidString(s) {
		return Address{}, addressError(AddressTooLong, "")
	}

	s, err := stripScheme(normalizeInput(s))
	if err != nil {
		return Address{}, err
	}

	rest := ""
	if i := strings.IndexAny(s, "/?#"); i >= 0 {
		s, rest = s[:i], s[i:]
	}
	if s == "" {
		return Address{}, addressError(AddressEmpty, "")
	}

	a, err := parseHostPort(s)
	if err != nil {
		return Address{}, err
	}
	if err := a.parsePathAndQuery(rest); err != nil {
		return Address{}, err
	}

	return a, nil
}

// normalizeInput converts full-width characters to plain ones, and removes spaces and invisible characters.
func normalizeInput(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '。' || r == '｡':
			return '.'
		case r == '、':
			return ','
		case unicode.IsSpace(r) || !unicode.IsPrint(r):
			return -1
		}
		return r
	}, norm.NFKC.String(s))
}

// stripScheme removes "https://" or "http://", tolerating typos in the punctuation.
func stripScheme(s string) (string, error) {
	scheme, rest, ok := strings.Cut(s, "://")
	if ok && !strings.ContainsAny(scheme, "/?#") {
		scheme = strings.ToLower(scheme)
		if scheme != "https" && scheme != "http" {
			return "", addressError(BadScheme, scheme)
		}
		return strings.TrimLeft(rest, "/"), nil
	}

	for _, scheme := range []string{"https", "http"} {
		if len(s) > len(scheme) && strings.EqualFold(s[:len(scheme)], scheme) && strings.IndexByte(":;/", s[len(scheme)]) >= 0 {
			return strings.TrimLeft(s[len(scheme):], ":;/"), nil
		}
	}

	return strings.TrimLeft(s, "/"), nil
}

// parseHostPort parses the part before the path.
func parseHostPort(s string) (Address, error) {
	s = strings.NewReplacer(",", ".", ";", ":").Replace(s)
	s = strings.TrimRight(s, ".")

	host := s
	port := ""
	hasPort := false
	switch colons := strings.Count(s, ":"); {
	case strings.HasPrefix(s, "["):
		end := strings.IndexByte(s, ']')
		if end < 0 || (end+1 < len(s) && s[end+1] != ':') {
			return Address{}, addressError(BadHost, s)
		}

		host = s[1:end]
		hasPort = end+1 < len(s)
		if hasPort {
			port = s[end+2:]
		}
		if !strings.Contains(host, ":") {
			return Address{}, addressError(BadHost, host)
		}
	case colons == 1:
		host, port, hasPort = strings.Cut(s, ":")
	}

	a := Address{Port: DefaultPort}
	var err error
	if a.Host, err = parseHost(host); err != nil {
		return Address{}, err
	}
	if hasPort {
		a.Port, err = parsePort(port)
	}

	return a, err
}

func parsePort(s string) (uint16, error) {
	n, err := strconv.ParseUint(s, 10, 16)
	if err != nil || n == 0 || len(s) > 5 || s[0] == '+' {
		return 0, addressError(BadPort, s)
	}
	return uint16(n), nil
}

func parseHost(s string) (string, error) {
	if strings.Contains(s, ":") {
		return parseIPv6(s)
	}

	s = strings.TrimRight(s, ".")
	if ip, err := netip.ParseAddr(s); err == nil {
		if ip.IsUnspecified() || ip.IsMulticast() {
			return "", addressError(BadHost, s)
		}
		return ip.String(), nil
	}

	s = strings.ToLower(s)
	if !isValidHostName(s) {
		return "", addressError(BadHost, s)
	}

	return s, nil
}

// parseIPv6 parses an address with an optional zone, whose % may be URL-escaped (RFC 6874).
func parseIPv6(s string) (string, error) {
	address, zone, zoned := strings.Cut(s, "%")
	if len(zone) > 2 && strings.HasPrefix(zone, "25") {
		zone = zone[2:]
	}

	ip, err := netip.ParseAddr(address)
	if err != nil || ip.IsUnspecified() || ip.IsMulticast() {
		return "", addressError(BadHost, s)
	}

	ip = ip.Unmap()
	if !zoned {
		return ip.String(), nil
	}
	if !isValidIPv6Zone(zone) || !ip.IsLinkLocalUnicast() || !ip.Is6() {
		return "", addressError(BadHost, s)
	}

	return ip.WithZone(zone).String(), nil
}

func isValidIPv6Zone(s string) bool {
	if len(s) == 0 || len(s) > 32 {
		return false
	}

	for i := range len(s) {
		if c := s[i]; !isAlphanumeric(c) && c != '-' && c != '_' && c != '.' {
			return false
		}
	}

	return true
}

// isValidHostName reports whether s is a lower-case host name (RFC 1123, 2.1). A numeric last label is rejected as a
// mistyped IPv4 address.
func isValidHostName(s string) bool {
	if len(s) == 0 || len(s) > 253 {
		return false
	}

	labels := strings.Split(s, ".")
	for _, l := range labels {
		if len(l) == 0 || len(l) > 63 || l[0] == '-' || l[len(l)-1] == '-' {
			return false
		}
		for i := range len(l) {
			if !isAlphanumeric(l[i]) && l[i] != '-' {
				return false
			}
		}
	}

	return strings.Trim(labels[len(labels)-1], "0123456789") != ""
}

func isAlphanumeric(c byte) bool {
	isLower := c >= 'a' && c <= 'z'
	isUpper := c >= 'A' && c <= 'Z'
	isDigit := c >= '0' && c <= '9'
	return isLower || isUpper || isDigit
}

// parsePathAndQuery parses the optional path and query of a join link. Query keys other than fp and id are ignored for
// forward compatibility. A malformed fingerprint is an error and is not ignored, because a device without a fingerprint
// trusts the first server that answers.
func (a *Address) parsePathAndQuery(s string) error {
	s, _, _ = strings.Cut(s, "#")
	path, query, _ := strings.Cut(s, "?")
	if p := strings.TrimRight(path, "/"); p != "" && p != joinLinkPath {
		return addressError(BadPath, path)
	}

	q, err := url.ParseQuery(query)
	if err != nil {
		return addressError(BadPath, query)
	}

	if fp := q["fp"]; len(fp) > 0 {
		if a.Fingerprint, err = keypin.Parse(fp[0]); err != nil || len(fp) > 1 {
			return addressError(BadFingerprint, fp[0])
		}
	}

	if id := q["id"]; len(id) > 0 {
		a.Room = id[0]
		if len(id) > 1 || !text.ValidID(a.Room) {
			return addressError(BadRoomID, id[0])
		}
	}

	return nil
}
