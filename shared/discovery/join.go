package discovery

import (
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"

	"phonghop/shared/keypin"
)

// DefaultPort is the port that a room listens on by default.
const DefaultPort = 8443

// MaxAddressBytes is the maximum length of an address in bytes.
const MaxAddressBytes = 512

// joinLinkPath is the URL path of a join link.
const joinLinkPath = "/join"

// Address is a room's network address. If the address came from a link or QR code, it also holds the room's expected ID
// and key fingerprint.
type Address struct {
	// Host is a lower-case DNS name, an IPv4 address, or an IPv6 address without brackets and with an optional zone.
	Host string
	Port uint16
	// Fingerprint is the hash of the public key that the server must present. It is zero if the key is unknown.
	Fingerprint keypin.Fingerprint
	// Room is the room's ID, or empty.
	Room string
}

// URL returns "https://host:port".
func (a Address) URL() string { return "https://" + strings.Replace(a.HostPort(), "%", "%25", 1) }

// HostPort returns "host:port".
func (a Address) HostPort() string { return net.JoinHostPort(a.Host, strconv.Itoa(int(a.Port))) }

// JoinURL returns the join link "https://host:port/join?fp=...&id=...", which is also the content of the QR code. A
// device opens the link in the client app if it is installed, and otherwise in a browser. The fp and id parameters are
// omitted if their values are empty.
func (a Address) JoinURL() string {
	q := url.Values{}
	if !a.Fingerprint.IsZero() {
		q.Set("fp", a.Fingerprint.String())
	}
	if a.Room != "" {
		q.Set("id", a.Room)
	}

	link := a.URL() + joinLinkPath
	if len(q) > 0 {
		link += "?" + q.Encode()
	}

	return link
}

// ErrorKind classifies an AddressError.
type ErrorKind int

// Kinds of AddressError.
const (
	AddressEmpty   ErrorKind = iota + 1 // nothing was typed
	AddressTooLong                      // more than MaxAddressBytes bytes, or not UTF-8
	BadScheme                           // a scheme other than http or https
	BadHost                             // not a host name or IP address
	BadPort                             // not a number from 1 to 65535
	BadPath                             // a URL that is not a join link
	BadFingerprint                      // malformed key fingerprint; the link must not be used
	BadRoomID                           // malformed room ID
)

// AddressError explains why a string is not a valid room address.
type AddressError struct {
	Kind        ErrorKind
	InvalidPart string // the invalid part, if known
}

func (e *AddressError) Error() string {
	what := map[ErrorKind]string{
		AddressEmpty:   "no address was given",
		AddressTooLong: "the address is too long, or not text",
		BadScheme:      "only https addresses lead to a room",
		BadHost:        "this is not a host name or IP address",
		BadPort:        "a port is a number from 1 to 65535",
		BadPath:        "this link does not lead to a room",
		BadFingerprint: "the key fingerprint in the link is damaged",
		BadRoomID:      "the room's id in the link is damaged",
	}[e.Kind]
	if e.InvalidPart == "" {
		return what
	}

	return fmt.Sprintf("%s: %q", what, e.InvalidPart)
}

func addressError(kind ErrorKind, part string) error {
	return &AddressError{Kind: kind, InvalidPart: part}
}
