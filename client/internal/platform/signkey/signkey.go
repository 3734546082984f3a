// Package signkey uses a person's signing key on their own computer: in a PKCS #11 token (ListTokenCertificates,
// OpenToken) or in a PKCS #12 file (OpenFile). Only digests go in and signatures come out.
//
// It works on Windows, macOS and Linux. Elsewhere [Supported] is false, and none of its libraries is linked.
package signkey

import (
	"errors"
	"time"
)

// Errors that the user can act on.
var (
	ErrNoToken       = errors.New("signkey: the token is not plugged in, or its driver is not installed")
	ErrTokenRemoved  = errors.New("signkey: the token was removed")
	ErrWrongPIN      = errors.New("signkey: wrong PIN")
	ErrLastPINTry    = errors.New("signkey: wrong PIN; one more wrong PIN locks the token")
	ErrPINLocked     = errors.New("signkey: the PIN is locked")
	ErrWrongPassword = errors.New("signkey: wrong password for the key file")
	ErrBadFile       = errors.New("signkey: the key file is missing or has no usable key")
)

// Key is an unlocked private key. It is not safe for concurrent use.
type Key interface {
	// Chain returns the key's certificate, followed by those of its issuers that are stored with it, in DER.
	Chain() [][]byte
	// Sign signs a SHA-256 digest. The result is PKCS #1 v1.5 for RSA, and ASN.1 for ECDSA.
	Sign(digest []byte) ([]byte, error)
	// Close locks the key again. It must be called once.
	Close()
}

// TokenCertificate is a signing certificate on a token.
type TokenCertificate struct {
	// Library is the path of the token's PKCS #11 driver. Fingerprint is the SHA-256 hash of the certificate in
	// hexadecimal. Together they identify the key.
	Library, Fingerprint string
	Subject, Issuer      string // common names
	NotAfter             time.Time
}
