// Package keypin lets a device recognize a room by pinning its public key.
//
// Rooms have no certificate from a public CA: they work offline, at changing addresses. A room that issues its own
// certificates is pinned by its CA's key, so the server certificate can be renewed freely. A room that uses an
// institution's certificate is pinned by that certificate's key. Keys are compared by the SHA-256 of their
// SubjectPublicKeyInfo.
package keypin

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"strings"
)

// FingerprintSize is the length of a fingerprint in bytes.
const FingerprintSize = sha256.Size

// Fingerprint is the SHA-256 hash of a DER-encoded SubjectPublicKeyInfo. The zero value means unknown.
type Fingerprint [FingerprintSize]byte

// ErrInvalidFingerprint means that a string is not in the format of Fingerprint.String.
var ErrInvalidFingerprint = errors.New("invalid key fingerprint: want 43 characters of base64url")

// Parse parses the output of String: 43 characters of canonical, unpadded base64url. It rejects the all-zero
// fingerprint. The error is ErrInvalidFingerprint.
func Parse(s string) (Fingerprint, error) {
	var f Fingerprint
	if len(s) != base64.RawURLEncoding.EncodedLen(FingerprintSize) || strings.ContainsAny(s, "\r\n") {
		return f, ErrInvalidFingerprint
	}

	b, err := base64.RawURLEncoding.Strict().DecodeString(s)
	if err != nil || len(b) != FingerprintSize {
		return f, ErrInvalidFingerprint
	}

	copy(f[:], b)
	if f.IsZero() {
		return f, ErrInvalidFingerprint
	}

	return f, nil
}

// String returns the full fingerprint as 43 characters of unpadded base64url, the form used in DNS-SD records, join
// addresses and settings.
func (f Fingerprint) String() string {
	return base64.RawURLEncoding.EncodeToString(f[:])
}

// IsZero reports whether f is the zero (unknown) fingerprint.
func (f Fingerprint) IsZero() bool { return f == Fingerprint{} }

// Equal reports whether two fingerprints are equal, in constant time.
func (f Fingerprint) Equal(g Fingerprint) bool {
	return subtle.ConstantTimeCompare(f[:], g[:]) == 1
}

// MarshalText encodes the fingerprint like String, and the zero fingerprint as empty text.
func (f Fingerprint) MarshalText() ([]byte, error) {
	if f.IsZero() {
		return nil, nil
	}
	return []byte(f.String()), nil
}

// UnmarshalText decodes the output of MarshalText. The error is ErrInvalidFingerprint.
func (f *Fingerprint) UnmarshalText(b []byte) error {
	if len(b) == 0 {
		*f = Fingerprint{}
		return nil
	}

	g, err := Parse(string(b))
	if err != nil {
		return err
	}

	*f = g
	return nil
}

// ShortCodeBits is the number of fingerprint bits in the short code. An attacker must generate about 2^60 keys to
// match one code.
const ShortCodeBits = 60

// shortCodeAlphabet is Crockford's base 32, which omits I, L, O and U to avoid misreading.
const shortCodeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

// ShortCode returns a short form of the fingerprint that people can compare by eye, such as "KH7Q-2M4T-XW9P". It
// encodes the first ShortCodeBits bits as three groups of four characters. Devices always compare the whole
// fingerprint.
func (f Fingerprint) ShortCode() string {
	var b strings.Builder
	var acc, have uint
	next := 0
	for n := 0; n < ShortCodeBits/5; n++ {
		if n > 0 && n%4 == 0 {
			b.WriteByte('-')
		}
		if have < 5 {
			acc = acc<<8 | uint(f[next])
			next++
			have += 8
		}
		have -= 5
		b.WriteByte(shortCodeAlphabet[acc>>have&31])
	}

	return b.String()
}
