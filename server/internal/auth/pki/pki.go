// Package pki provides the server's TLS identity. [Authority] is a private CA, created at first start, whose key
// devices pin (see package keypin); it issues and renews the server certificate. [FileCertificate] serves a certificate
// provided by the institution instead.
package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net/netip"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/acme"

	"phonghop/shared/keypin"
)

// Files in the key directory. Each holds a key and its certificate in PEM.
const (
	CAFile         = "authority.pem" // if lost, every device must join again
	ServerCertFile = "server.pem"    // recreated if missing
)

// These constants set the certificate lifetimes. Browsers reject a server certificate that is valid for more than 398
// days. A certificate's validity starts in the past, so that devices whose clock is behind also accept it.
const (
	caCertBackdating          = 365 * 24 * time.Hour
	caCertLifetime            = 10 * 365 * 24 * time.Hour // from creation
	serverCertBackdating      = 60 * 24 * time.Hour
	serverCertLifetime        = 330 * 24 * time.Hour // from creation
	renewalMarginBeforeExpiry = 60 * 24 * time.Hour  // before expiry
)

// minPlausibleTime is a date before this program was released. A clock that shows an earlier time is wrong.
var minPlausibleTime = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// ErrDamagedCAFile means that the CA file is invalid. The server never replaces the file automatically: a new CA has a
// new key, so every device would have to join the room again.
var ErrDamagedCAFile = errors.New("the room's CA file is damaged: restore it from a backup, " +
	"or delete it to create a new CA, after which every device must join again")

// Authority is the room's private CA with its server certificate. It is safe for concurrent use.
type Authority struct {
	dir             string
	fingerprint     keypin.Fingerprint
	institutionCert atomic.Pointer[tls.Certificate] // nil if none
	acmeRenewer     *ACMERenewer                    // nil without ACME

	mu                        sync.Mutex
	ca                        keyPair
	serverKeyPair             keyPair
	names                     subjectNames
	localAddrsFromConnections []netip.Addr // local addresses of connections that are not in names; newest last
	chain                     *tls.Certificate
}

// keyPair is a private key and its certificate.
type keyPair struct {
	key  *ecdsa.PrivateKey
	cert *x509.Certificate
}

// Open loads the CA from dir, creating both if needed. names lists the server's host names and IP addresses besides
// localhost; see LocalNames. The error wraps ErrDamagedCAFile, ErrInvalidName or a file system error.
func Open(dir string, now time.Time, names []string) (*Authority, error) {
	wanted, err := parseNames(names)
	if err != nil {
		return nil, err
	}
	if err := makePrivateDir(dir); err != nil {
		return nil, fmt.Errorf("create key directory: %w", err)
	}
	if err := removeTempFiles(dir); err != nil {
		return nil, fmt.Errorf("clean key directory: %w", err)
	}

	a := &Authority{dir: dir, names: wanted}
	if err := a.openAuthority(now); err != nil {
		return nil, err
	}

	a.fingerprint = keypin.FingerprintOf(a.ca.cert)
	// If the server certificate cannot be read, create a new one. This is safe, because devices pin the CA's key and
	// not the server certificate's key.
	if a.serverKeyPair, err = readKeyPair(filepath.Join(dir, ServerCertFile)); err != nil || !a.isValidServerCert(a.serverKeyPair.cert) {
		a.serverKeyPair = keyPair{}
	}
	if err := a.ensureServerCert(now); err != nil {
		return nil, err
	}

	return a, a.loadInstitutionCert(now)
}

// openAuthority loads the CA, or creates it if it does not exist.
func (a *Authority) openAuthority(now time.Time) error {
	path := filepath.Join(a.dir, CAFile)
	ca, err := readKeyPair(path)
	if err == nil {
		err = restrictPermissions(path, 0o600)
	}

	switch {
	case errors.Is(err, fs.ErrNotExist):
		if ca.key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
			return fmt.Errorf("generate CA key: %w", err)
		}
	case errors.Is(err, errInvalidKeyPair):
		return fmt.Errorf("%s: %w (%w)", path, ErrDamagedCAFile, err)
	case err != nil:
		return fmt.Errorf("read the room's authority: %w", err)
	case !keypin.IsRoomCA(ca.cert):
		return fmt.Errorf("%s: %w (not a room CA certificate)", path, ErrDamagedCAFile)
	}

	a.ca = ca
	return a.ensureCACert(now)
}

// ensureCACert issues a new CA certificate if there is none, or if the current one would expire before a newly issued
// server certificate does. The CA's key does not change.
func (a *Authority) ensureCACert(now time.Time) error {
	if a.ca.cert != nil && !needsRenewal(a.ca.cert, now, serverCertLifetime) {
		return nil
	}

	ca, err := issueCACert(a.ca.key, now)
	if err != nil {
		return fmt.Errorf("create the room's authority: %w", err)
	}
	if err := writeKeyPair(filepath.Join(a.dir, CAFile), ca); err != nil {
		return fmt.Errorf("save the room's authority: %w", err)
	}

	a.ca = ca
	return nil
}

// ensureServerCert issues a new server certificate if the current one is missing, is about to expire, or does not list
// exactly the server's current names and addresses. It reuses the existing key.
func (a *Authority) ensureServerCert(now time.Time) error {
	names := a.names.withAddrs(a.localAddrsFromConnections)
	if a.serverKeyPair.cert != nil &&
		!needsRenewal(a.serverKeyPair.cert, now, renewalMarginBeforeExpiry) &&
		names.matches(a.serverKeyPair.cert) {
		a.setChain(a.serverKeyPair)
		return nil
	}

	if err := a.ensureCACert(now); err != nil {
		return err
	}

	key := a.serverKeyPair.key
	if key == nil {
		var err error
		if key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
			return fmt.Errorf("generate server key: %w", err)
		}
	}

	server, err := issueServerCert(a.ca, key, names, now)
	if err != nil {
		return fmt.Errorf("create server certificate: %w", err)
	}

	a.serverKeyPair = server
	a.setChain(server)
	if err := writeKeyPair(filepath.Join(a.dir, ServerCertFile), server); err != nil {
		return fmt.Errorf("save server certificate: %w", err)
	}

	return nil
}

// isValidServerCert reports whether devices that pin the CA accept cert.
func (a *Authority) isValidServerCert(cert *x509.Certificate) bool {
	return keypin.VerifyChain(keypin.FingerprintOf(a.ca.cert), []*x509.Certificate{cert, a.ca.cert}) == nil
}

func (a *Authority) setChain(server keyPair) {
	if a.chain != nil && a.chain.Leaf == server.cert {
		return
	}
	a.chain = &tls.Certificate{
		Certificate: [][]byte{server.cert.Raw, a.ca.cert.Raw},
		PrivateKey:  server.key,
		Leaf:        server.cert,
	}
}

// needsRenewal reports whether cert expires within margin or is not valid yet. A certificate is not valid yet if the
// clock was ahead when it was issued. The function returns false if now is obviously wrong (see minPlausibleTime).
func needsRenewal(cert *x509.Certificate, now time.Time, margin time.Duration) bool {
	if now.Before(minPlausibleTime) {
		return false
	}
	return now.Before(cert.NotBefore) || now.Add(margin).After(cert.NotAfter)
}

func issueCACert(key *ecdsa.PrivateKey, now time.Time) (keyPair, error) {
	now = clampToMinPlausibleTime(now)
	spki, err := x509.MarshalPKIXPublicKey(key.Public())
	if err != nil {
		return keyPair{}, err
	}

	t := &x509.Certificate{
		// The subject is derived only from the CA's key, so it stays the same when the CA certificate is reissued. A
		// browser that trusts an older CA certificate therefore still accepts the server.
		Subject: pkix.Name{
			CommonName:         "phonghop " + keypin.Fingerprint(sha256.Sum256(spki)).ShortCode(),
			OrganizationalUnit: []string{keypin.RoomCAOrganizationalUnit},
		},
		NotBefore:             now.Add(-caCertBackdating),
		NotAfter:              now.Add(caCertLifetime),
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
		IsCA:                  true,
		MaxPathLenZero:        true,
	}

	return signCertificate(t, t, key, key)
}

func issueServerCert(ca keyPair, key *ecdsa.PrivateKey, n subjectNames, now time.Time) (keyPair, error) {
	now = clampToMinPlausibleTime(now)
	t := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "phonghop server"},
		NotBefore:             laterTime(now.Add(-serverCertBackdating), ca.cert.NotBefore),
		NotAfter:              earlierTime(now.Add(serverCertLifetime), ca.cert.NotAfter),
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		BasicConstraintsValid: true,
		DNSNames:              n.hosts,
	}

	for _, ip := range n.addrs {
		t.IPAddresses = append(t.IPAddresses, ip.AsSlice())
	}

	return signCertificate(t, ca.cert, key, ca.key)
}

func signCertificate(template, parent *x509.Certificate, key, issuerKey *ecdsa.PrivateKey) (keyPair, error) {
	serial, err := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127))
	if err != nil {
		return keyPair{}, err
	}

	template.SerialNumber = serial.Add(serial, big.NewInt(1))
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), issuerKey)
	if err != nil {
		return keyPair{}, err
	}

	cert, err := x509.ParseCertificate(der)
	return keyPair{key, cert}, err
}

func clampToMinPlausibleTime(now time.Time) time.Time { return laterTime(now, minPlausibleTime).UTC() }

func laterTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func earlierTime(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// Fingerprint returns the key fingerprint that devices pin, formatted by keypin.Fingerprint.String. It is stable as long
// as the CA file exists.
func (a *Authority) Fingerprint() string { return a.fingerprint.String() }

// ShortFingerprint returns a short form of the key fingerprint, which people can compare by eye.
func (a *Authority) ShortFingerprint() string { return a.fingerprint.ShortCode() }

// CertificatePEM returns the CA certificate for a browser or system trust store.
func (a *Authority) CertificatePEM() []byte {
	a.mu.Lock()
	defer a.mu.Unlock()
	return pem.EncodeToMemory(&pem.Block{Type: pemTypeCert, Bytes: a.ca.cert.Raw})
}

// TLSConfig returns a server configuration with TLS 1.2 or newer and only HTTP/1.1 in NextProtos, as WebSockets
// require. The caller may modify it. The server certificate is reissued during a handshake if it is about to expire or
// lacks the connection's local address. Browsers that ask for a name in the institution's certificate get that one.
func (a *Authority) TLSConfig(now func() time.Time) *tls.Config {
	c := newTLSConfig(func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		if a.acmeRenewer.isChallenge(hello) {
			return a.acmeRenewer.manager.GetCertificate(hello)
		}
		if c := a.institutionCertFor(hello, now()); c != nil {
			return c, nil
		}
		return a.certificateForConnection(now(), localAddrOf(hello))
	})
	if a.acmeRenewer != nil {
		c.NextProtos = append(c.NextProtos, acme.ALPNProto)
	}

	return c
}

func newTLSConfig(getCertificate func(*tls.ClientHelloInfo) (*tls.Certificate, error)) *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"http/1.1"}, GetCertificate: getCertificate}
}

// maxLocalAddrsFromConnections limits how many local IP addresses are added to the certificate at run time. An address
// is added when a connection arrives on it.
const maxLocalAddrsFromConnections = 16

// certificateForConnection returns the certificate chain to serve on a connection. localIP is the server address on
// which the connection arrived; it may be the zero value.
func (a *Authority) certificateForConnection(now time.Time, localIP netip.Addr) (*tls.Certificate, error) {
	a.mu.Lock()
	defer a.mu.Unlock()

	if isReachableByOtherDevices(localIP) && !a.names.hasAddr(localIP) && !slices.Contains(a.localAddrsFromConnections, localIP) {
		if len(a.localAddrsFromConnections) == maxLocalAddrsFromConnections {
			a.localAddrsFromConnections = a.localAddrsFromConnections[1:]
		}
		a.localAddrsFromConnections = append(slices.Clone(a.localAddrsFromConnections), localIP)
	}

	// Serve a certificate even if saving or renewing it failed. Devices accept expired certificates, so an old one is
	// better than none.
	if err := a.ensureServerCert(now); err != nil && a.chain == nil {
		return nil, err
	}

	return a.chain, nil
}
