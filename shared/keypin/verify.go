//go:build !js

package keypin

import (
	"bytes"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"slices"
	"time"
)

// RoomCAOrganizationalUnit is the organizational unit in the subject of a room's own CA. Only such a CA may be pinned
// instead of the server certificate: pinning a public CA would let any of its customers impersonate the room.
const RoomCAOrganizationalUnit = "phonghop room authority"

// ALPNProtocol is the ALPN name that a device offers to signal that it pins the room's key. The server never selects
// this protocol and uses it only to choose a certificate. Devices that offer it get the room's own certificate;
// browsers get the institution's certificate.
const ALPNProtocol = "phonghop"

// FingerprintOf returns the fingerprint of the certificate's public key.
func FingerprintOf(cert *x509.Certificate) Fingerprint {
	return sha256.Sum256(cert.RawSubjectPublicKeyInfo)
}

// IsRoomCA reports whether the certificate is a room's own CA: self-signed, marked with RoomCAOrganizationalUnit, and
// unable to sign further CAs.
func IsRoomCA(cert *x509.Certificate) bool {
	if !cert.IsCA || !cert.BasicConstraintsValid || !cert.MaxPathLenZero {
		return false
	}

	for _, unit := range cert.Subject.OrganizationalUnit {
		if unit == RoomCAOrganizationalUnit {
			return cert.CheckSignatureFrom(cert) == nil
		}
	}

	return false
}

// FingerprintOfChain returns the fingerprint to pin for a certificate chain. If the chain contains a room CA that
// issued the leaf certificate, the result is the CA's fingerprint. Otherwise it is the leaf's fingerprint. The error
// for an empty chain is ErrNoCertificate.
func FingerprintOfChain(chain []*x509.Certificate) (Fingerprint, error) {
	if len(chain) == 0 {
		return Fingerprint{}, ErrNoCertificate
	}

	for _, ca := range chain[1:] {
		if IsRoomCA(ca) && verifyIssuedBy(ca, chain[0]) == nil {
			return FingerprintOf(ca), nil
		}
	}

	return FingerprintOf(chain[0]), nil
}

// VerifyChain accepts only the certificate chain, as sent in a TLS handshake, of the server with fingerprint
// want: either its certificate has that key, or a room CA in the chain has it and issued the server certificate. Host
// names are ignored.
//
// Expiry is ignored too. Tablets lose their clocks, a room has no time server, and the server keeps its key on
// renewal, so rejecting an expired certificate would gain nothing.
//
// The errors are ErrNoCertificate, *KeyChangedError and *ChainError. The zero fingerprint matches no server.
func VerifyChain(want Fingerprint, chain []*x509.Certificate) error {
	if len(chain) == 0 {
		return ErrNoCertificate
	}
	if !want.IsZero() && FingerprintOf(chain[0]).Equal(want) {
		return nil
	}

	var broken error
	for _, ca := range chain[1:] {
		if want.IsZero() || !FingerprintOf(ca).Equal(want) || !IsRoomCA(ca) {
			continue
		}
		broken = verifyIssuedBy(ca, chain[0])
		if broken == nil {
			return nil
		}
	}

	got, err := FingerprintOfChain(chain)
	if err != nil {
		return err
	}
	if broken != nil {
		return &ChainError{Err: broken}
	}

	return &KeyChangedError{Want: want, Got: got}
}

// verifyIssuedBy checks that ca issued leaf as a server certificate and that leaf satisfies the name constraints of ca.
// It ignores the local clock and uses a time at which both certificates are valid.
func verifyIssuedBy(ca, leaf *x509.Certificate) error {
	at := laterTime(ca.NotBefore, leaf.NotBefore)
	if at.After(ca.NotAfter) || at.After(leaf.NotAfter) {
		return errors.New("the validity periods of the certificate and its CA do not overlap")
	}

	roots := x509.NewCertPool()
	roots.AddCert(ca)
	_, err := leaf.Verify(x509.VerifyOptions{
		Roots:         roots,
		Intermediates: x509.NewCertPool(),
		CurrentTime:   at,
		KeyUsages:     []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	})

	return err
}

func laterTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// VerifyConnection is a callback for tls.Config.VerifyConnection. It returns the same errors as the package-level
// VerifyConnection.
func (p *Pin) VerifyConnection(cs tls.ConnectionState) error {
	p.mu.Lock()
	defer p.mu.Unlock()

	var err error
	switch chain := cs.PeerCertificates; {
	case p.acceptedChain != nil && slices.EqualFunc(p.acceptedChain, chain, isEncodingOf):
		return nil
	case p.fingerprint.IsZero():
		p.fingerprint, err = FingerprintOfChain(chain)
	default:
		err = VerifyChain(p.fingerprint, chain)
	}

	if err == nil {
		p.acceptedChain = nil
		for _, cert := range cs.PeerCertificates {
			p.acceptedChain = append(p.acceptedChain, cert.Raw)
		}
	}

	return err
}

func isEncodingOf(der []byte, cert *x509.Certificate) bool { return bytes.Equal(der, cert.Raw) }

// ClientConfig returns a TLS client configuration that trusts only what the pin accepts. Each call returns a new one,
// which the caller may modify.
func ClientConfig(p *Pin) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS12,
		NextProtos:         []string{"http/1.1", ALPNProtocol},
		InsecureSkipVerify: true, //nolint:gosec // the pin replaces the name and date checks
		VerifyConnection:   p.VerifyConnection,
	}
}
