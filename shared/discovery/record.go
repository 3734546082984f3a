package discovery

import (
	"errors"
	"fmt"
	"net/netip"
	"strconv"
	"strings"
	"unicode/utf8"

	"phonghop/shared/keypin"
	"phonghop/shared/text"
)

// ServiceType is the DNS-SD service type that rooms advertise in the "local" domain.
const ServiceType = "_phonghop._tcp"

// mdnsDomain is the mDNS domain. It has no trailing dot, which zeroconf would not recognize.
const mdnsDomain = "local"

// Limits on sent and received announcements.
const (
	// MaxNameRunes is the maximum length of a room's name in runes.
	MaxNameRunes = 100
	// MaxPathBytes is the maximum length of a path in bytes.
	MaxPathBytes = 64

	maxInstanceNameBytes = 63  // bytes of a DNS label (RFC 1035, 2.3.4)
	maxTXTStringBytes    = 255 // bytes of a string in a TXT record (RFC 1035, 3.3)
	maxProtocolVersion   = 9999
)

// Service is what a room announces about itself.
type Service struct {
	// ID is the room's ID: 1 to 64 characters from [A-Za-z0-9_-]. Clients use it to tell apart rooms that share a name,
	// and to recognize that several addresses belong to one room.
	ID string
	// Name is the room's display name, 1 to MaxNameRunes runes long. It is converted to Unicode normalization form NFC
	// before it is announced.
	Name string
	// Version is the room's protocol version, 1 to 9999.
	Version int
	// Fingerprint is the hash of the server's public key, which clients pin.
	Fingerprint keypin.Fingerprint
	// Port is the room's TLS port.
	Port uint16
	// Path is the base path of the room's API. Empty means "/".
	Path string
}

// announcement is one received announcement with its addresses.
type announcement struct {
	Service
	addrs []netip.Addr
}

// normalize validates the service and returns it with an NFC name and the default path.
func (s Service) normalize() (Service, error) {
	var ok bool
	if s.Path == "" {
		s.Path = "/"
	}

	switch {
	case !text.ValidID(s.ID):
		return s, fmt.Errorf("invalid room ID %q: want 1 to %d letters, digits, - or _", s.ID, text.MaxID)
	case s.Version < 1 || s.Version > maxProtocolVersion:
		return s, fmt.Errorf("protocol version %d is not between 1 and %d", s.Version, maxProtocolVersion)
	case s.Fingerprint.IsZero():
		return s, errors.New("missing key fingerprint")
	case s.Port == 0:
		return s, errors.New("missing port")
	case !isValidAPIPath(s.Path):
		return s, fmt.Errorf("invalid path %q: want a plain path of at most %d characters", s.Path, MaxPathBytes)
	}

	if s.Name, ok = text.CleanLine(s.Name, 1, MaxNameRunes); !ok {
		return s, fmt.Errorf("room name must have 1 to %d characters", MaxNameRunes)
	}

	return s, nil
}

// isValidAPIPath reports whether p is an absolute path that needs no URL escaping and has no "//" or "..".
func isValidAPIPath(p string) bool {
	if len(p) > MaxPathBytes || !strings.HasPrefix(p, "/") || strings.Contains(p, "//") || strings.Contains(p, "..") {
		return false
	}

	for i := range len(p) {
		if !isAlphanumeric(p[i]) && strings.IndexByte("/-_.~", p[i]) < 0 {
			return false
		}
	}

	return true
}

// instanceName returns the DNS-SD instance name: the room's name, truncated to a DNS label. If addIDSuffix is set, a
// prefix of the ID is appended to resolve a name conflict.
func (s Service) instanceName(addIDSuffix bool) string {
	suffix := ""
	if addIDSuffix {
		suffix = " (" + s.ID[:min(6, len(s.ID))] + ")"
	}

	// zeroconf trims dots from both ends of a name, even escaped ones.
	name := strings.Trim(truncate(s.Name, maxInstanceNameBytes-len(suffix)), ". ")
	if name+suffix == "" {
		return s.ID[:min(maxInstanceNameBytes, len(s.ID))]
	}

	return name + suffix
}

// txtRecords returns the strings of the room's DNS TXT record. They include the room's display name only if that name
// differs from the DNS-SD instance name.
func (s Service) txtRecords(instance string) []string {
	txt := []string{
		"v=" + strconv.Itoa(s.Version),
		"id=" + s.ID,
		"fp=" + s.Fingerprint.String(),
		"path=" + s.Path,
	}
	if instance != s.Name {
		txt = append(txt, "name="+truncate(s.Name, maxTXTStringBytes-len("name=")))
	}

	for i := range txt {
		txt[i] = escapeDNSName(txt[i])
	}

	return txt
}

// parseService parses a response from zeroconf, whose instance and TXT strings are still DNS-escaped. ok is false
// unless it is a valid room announcement.
func parseService(instance string, txt []string, port int) (s Service, ok bool) {
	fields := parseTXT(txt)
	var err error
	if s.Version, err = strconv.Atoi(fields["v"]); err != nil || len(fields["v"]) > 4 {
		return s, false
	}
	if s.Fingerprint, err = keypin.Parse(fields["fp"]); err != nil || port < 1 || port > 65535 {
		return s, false
	}

	s.ID = fields["id"]
	s.Path = fields["path"]
	s.Port = uint16(port)

	s.Name = fields["name"]
	if s.Name == "" {
		s.Name = unescapeDNSName(instance)
	}

	s, err = s.normalize()
	return s, err == nil
}

// parseTXT parses key=value strings (RFC 6763, 6.4). Keys are case-insensitive, and the first occurrence wins.
func parseTXT(txt []string) map[string]string {
	fields := make(map[string]string, 8)
	for _, t := range txt[:min(len(txt), 32)] {
		key, value, ok := strings.Cut(unescapeDNSName(t), "=")
		key = strings.ToLower(key)
		if _, twice := fields[key]; ok && !twice && len(value) <= maxTXTStringBytes {
			fields[key] = value
		}
	}

	return fields
}

// truncate returns the longest prefix of s that fits in maxBytes bytes and ends at a rune boundary.
func truncate(s string, maxBytes int) string {
	if len(s) <= maxBytes {
		return s
	}
	for maxBytes > 0 && !utf8.RuneStart(s[maxBytes]) {
		maxBytes--
	}
	return strings.TrimRight(s[:maxBytes], " ")
}

// escapeDNSName escapes s exactly as the DNS library escapes names in received packets. The library compares the
// escaped strings, so a name that is escaped differently would not match.
func escapeDNSName(s string) string {
	var b strings.Builder
	for i := range len(s) {
		switch c := s[i]; {
		case strings.IndexByte(`.(); @'"\`, c) >= 0:
			b.WriteByte('\\')
			b.WriteByte(c)
		case c < ' ' || c > '~':
			fmt.Fprintf(&b, `\%03d`, c)
		default:
			b.WriteByte(c)
		}
	}

	return b.String()
}

// unescapeDNSName reverses the DNS library's escaping: \DDD is a byte and \X is X. A trailing backslash is what
// remains of an escaped dot that zeroconf trimmed.
func unescapeDNSName(s string) string {
	if strings.IndexByte(s, '\\') < 0 {
		return s
	}

	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' {
			b.WriteByte(s[i])
			continue
		}

		i++
		if i == len(s) {
			b.WriteByte('.')
			break
		}

		if i+2 < len(s) {
			if n, err := strconv.ParseUint(s[i:i+3], 10, 8); err == nil {
				b.WriteByte(byte(n))
				i += 2
				continue
			}
		}

		b.WriteByte(s[i])
	}

	return b.String()
}
