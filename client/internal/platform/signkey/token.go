//go:build (linux || darwin || windows) && !android && !ios

package signkey

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/asn1"
	"errors"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"slices"
)

// driverVariable names the environment variable that lists the paths of token drivers, separated as in PATH. If it is
// set, the usual places are not searched.
const driverVariable = "PHONGHOP_PKCS11_LIBRARY"

func findDrivers() []string {
	paths := filepath.SplitList(os.Getenv(driverVariable))
	if len(paths) > 0 {
		return paths
	}

	for _, pattern := range driverPatterns() {
		found, _ := filepath.Glob(pattern) // the patterns are valid
		paths = append(paths, found...)
	}

	return paths
}

// ListTokenCertificates returns the signing certificates of all inserted tokens, the one that expires last first. It
// needs no PIN and may take several seconds. Drivers and tokens that fail are skipped.
func ListTokenCertificates() (out []TokenCertificate) {
	for _, library := range findDrivers() {
		d, err := openDriver(library)
		if err != nil {
			continue
		}

		for _, slot := range d.slots() {
			_, stored := d.readToken(slot)
			for _, c := range stored {
				// through another driver
				seen := slices.ContainsFunc(out, func(o TokenCertificate) bool { return o.Fingerprint == c.fingerprint() })
				if !seen && c.isForSigning() {
					out = append(out, TokenCertificate{
						Library:     library,
						Fingerprint: c.fingerprint(),
						Subject:     c.Subject.CommonName,
						Issuer:      c.Issuer.CommonName,
						NotAfter:    c.NotAfter,
					})
				}
			}
		}

		d.close()
	}

	slices.SortStableFunc(out, func(a, b TokenCertificate) int { return b.NotAfter.Compare(a.NotAfter) })
	return out
}

// storedCertificate is a certificate on a token. Its private key has the same id.
type storedCertificate struct {
	*x509.Certificate
	id []byte
}

func (c storedCertificate) fingerprint() string { return fmt.Sprintf("%x", sha256.Sum256(c.Raw)) }

func (c storedCertificate) isForSigning() bool {
	return !c.IsCA && (c.KeyUsage == 0 || c.KeyUsage&(x509.KeyUsageDigitalSignature|x509.KeyUsageContentCommitment) != 0)
}

// readToken opens a session and returns the token's certificates, or none if the token cannot be read.
func (d *driver) readToken(slot ulong) (s tokenSession, out []storedCertificate) {
	s, err := d.openSession(slot)
	if err != nil {
		return s, nil
	}

	objects, err := s.find(d.attribute(ckaClass, bytesOf(ckoCertificate)))
	if err != nil {
		return s, nil
	}

	for _, object := range objects {
		if c, err := x509.ParseCertificate(s.read(object, ckaValue)); err == nil {
			out = append(out, storedCertificate{c, s.read(object, ckaID)})
		}
	}

	return s, out
}

// OpenToken unlocks the key of a certificate. It sends the PIN only to the token that holds this certificate. It
// returns ErrNoToken, ErrTokenRemoved, ErrWrongPIN, ErrLastPINTry, ErrPINLocked or the driver's error. Until the key is
// closed, other calls that use a token wait.
func OpenToken(want TokenCertificate, pin string) (Key, error) {
	d, err := openDriver(want.Library)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoToken, err)
	}

	err = ErrNoToken
	for _, slot := range d.slots() {
		s, stored := d.readToken(slot)
		if i := slices.IndexFunc(stored, func(c storedCertificate) bool { return c.fingerprint() == want.Fingerprint }); i >= 0 {
			k := &tokenKey{tokenSession: s, certificate: stored[i], stored: stored, pin: []byte(pin)}
			if err = k.unlock(); err == nil {
				return k, nil
			}
			break
		}
	}

	d.close()
	return nil, err
}

type tokenKey struct {
	tokenSession
	certificate storedCertificate
	stored      []storedCertificate
	pin         []byte
	object      ulong
}

func (k *tokenKey) unlock() error {
	if err := k.login(ckuUser); err != nil {
		return err
	}

	keys, err := k.find(k.attribute(ckaClass, bytesOf(ckoPrivateKey)), k.attribute(ckaID, k.certificate.id))
	if err != nil {
		return err
	}
	if len(keys) == 0 {
		return errors.New("signkey: the token has no private key for the certificate")
	}

	k.object = keys[0]
	return nil
}

func (k *tokenKey) login(user ulong) error {
	if len(k.pin) == 0 {
		return ErrWrongPIN // without using up one of the token's attempts
	}

	err := k.call(cLogin, k.handle, uintptr(user), pin(k.driver, &k.pin[0]), uintptr(len(k.pin))) //nolint:unconvert // ulong is uint32 on Windows
	if !errors.Is(err, ErrWrongPIN) {
		return err
	}

	switch flags, _ := k.tokenFlags(); {
	case flags&ckfUserPINLocked != 0:
		return ErrPINLocked
	case flags&ckfUserPINFinalTry != 0:
		return ErrLastPINTry
	}

	return err
}

func (k *tokenKey) Chain() [][]byte {
	var all []*x509.Certificate
	for _, c := range k.stored {
		all = append(all, c.Certificate)
	}
	return buildChain(k.certificate.Certificate, all)
}

// sha256DigestInfo is the prefix that names the hash function (RFC 8017, 9.2). CKM_RSA_PKCS does not add it.
const sha256DigestInfo = "\x30\x31\x30\x0d\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x05\x00\x04\x20"

func (k *tokenKey) Sign(digest []byte) ([]byte, error) {
	if k.certificate.PublicKeyAlgorithm != x509.ECDSA {
		return k.signWith(ckmRSAPKCS, append([]byte(sha256DigestInfo), digest...))
	}

	raw, err := k.signWith(ckmECDSA, digest)
	if err != nil {
		return nil, err
	}

	half := len(raw) / 2 // the token returns r and s side by side
	return asn1.Marshal([]*big.Int{new(big.Int).SetBytes(raw[:half]), new(big.Int).SetBytes(raw[half:])})
}

func (k *tokenKey) signWith(mechanism ulong, data []byte) ([]byte, error) {
	if len(data) < sha256.Size {
		return nil, errors.New("signkey: the digest is too short")
	}

	needsPINEachTime := slices.Equal(k.read(k.object, ckaAlwaysAuthenticate), []byte{1})
	if err := k.call(
		cSignInit,
		k.handle,
		pin(k.driver, &k.attribute(mechanism, nil)[0]),
		uintptr(k.object), //nolint:unconvert // ulong is uint32 on Windows
	); err != nil {
		return nil, err
	}

	if needsPINEachTime {
		if err := k.login(ckuContextSpecific); err != nil {
			return nil, err
		}
	}

	signature := make([]byte, maxSignatureBytes)
	size := new(ulong(maxSignatureBytes))

	err := k.call(cSign, k.handle, pin(k.driver, &data[0]), uintptr(len(data)), pin(k.driver, &signature[0]), pin(k.driver, size))
	if err != nil {
		return nil, err
	}

	return signature[:min(*size, maxSignatureBytes)], nil
}

func (k *tokenKey) Close() {
	clear(k.pin)
	k.close()
}
