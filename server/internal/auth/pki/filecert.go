package pki

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"phonghop/shared/keypin"
)

// errKeyChanged means that the new certificate's key differs from the one that devices have pinned.
var errKeyChanged = errors.New("the new certificate has a different key")

// reloadInterval is how often the certificate files are checked for changes.
const reloadInterval = 10 * time.Second

// FileCertificate serves a certificate and key from files that the institution provides. It is safe for concurrent
// use.
type FileCertificate struct {
	certFile, keyFile string
	fingerprint       keypin.Fingerprint

	mu           sync.Mutex
	chain        *tls.Certificate
	fileVersions fileSizesAndModTimes
	lastCheck    time.Time
}

// fileSizesAndModTimes holds file sizes and modification times, to detect changes.
type fileSizesAndModTimes [2]struct {
	size    int64
	modTime time.Time
}

// LoadFileCertificate reads a PEM certificate chain and its PEM key. Errors name the file.
func LoadFileCertificate(certFile, keyFile string) (*FileCertificate, error) {
	c := &FileCertificate{certFile: certFile, keyFile: keyFile}
	var err error
	if c.fileVersions, err = c.statFiles(); err != nil {
		return nil, fmt.Errorf("read the institution's certificate: %w", err)
	}
	if c.chain, c.fingerprint, err = c.load(); err != nil {
		return nil, err
	}

	return c, nil
}

func (c *FileCertificate) statFiles() (s fileSizesAndModTimes, err error) {
	for i, path := range []string{c.certFile, c.keyFile} {
		info, err := os.Stat(path)
		if err != nil {
			return fileSizesAndModTimes{}, err
		}
		s[i].size = info.Size()
		s[i].modTime = info.ModTime()
	}

	return s, nil
}

func (c *FileCertificate) load() (*tls.Certificate, keypin.Fingerprint, error) {
	fail := func(err error) (*tls.Certificate, keypin.Fingerprint, error) {
		return nil, keypin.Fingerprint{}, fmt.Errorf("the institution's certificate (%s, %s): %w", c.certFile, c.keyFile, err)
	}

	cert, err := readFile(c.certFile)
	if err != nil {
		return fail(err)
	}

	key, err := readFile(c.keyFile)
	if err != nil {
		return fail(err)
	}

	chain, err := tls.X509KeyPair(cert, key)
	if err != nil {
		return fail(err)
	}

	var certs []*x509.Certificate
	for _, der := range chain.Certificate {
		parsed, err := x509.ParseCertificate(der)
		if err != nil {
			return fail(err)
		}
		certs = append(certs, parsed)
	}

	f, err := keypin.FingerprintOfChain(certs)
	if err != nil {
		return fail(err)
	}

	return &chain, f, nil
}

// reload reads the files again and uses the certificate for new connections. It returns errKeyChanged if the key
// differs. After any error, the old certificate stays in use.
func (c *FileCertificate) reload() error {
	chain, f, err := c.load()
	if err != nil {
		return err
	}
	if !f.Equal(c.fingerprint) {
		return errKeyChanged
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	c.chain = chain
	return nil
}

// TLSConfig returns a server configuration like Authority.TLSConfig. The configuration checks the certificate files at
// most every ten seconds, and loads a renewed certificate if its key is unchanged. A certificate with a new key takes
// effect only at the next start, because devices pin the old key. Invalid files are ignored.
func (c *FileCertificate) TLSConfig(now func() time.Time) *tls.Config {
	return newTLSConfig(func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		if c.haveFilesChanged(now()) {
			_ = c.reload() // keep the old certificate on error
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.chain, nil
	})
}

// haveFilesChanged reports whether the files changed since the last check.
func (c *FileCertificate) haveFilesChanged(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	if since := now.Sub(c.lastCheck); since >= 0 && since < reloadInterval {
		return false
	}

	c.lastCheck = now
	s, err := c.statFiles()
	if err != nil || s == c.fileVersions {
		return false
	}

	c.fileVersions = s
	return true
}

// Fingerprint returns the key fingerprint that devices pin, formatted by keypin.Fingerprint.String. If a room CA in the
// chain issued the certificate, the key is that CA's. Otherwise it is the certificate's own key.
func (c *FileCertificate) Fingerprint() string { return c.fingerprint.String() }

// ShortFingerprint returns a short form of the key fingerprint, which people can compare by eye.
func (c *FileCertificate) ShortFingerprint() string { return c.fingerprint.ShortCode() }

// InstitutionCert returns the certificate being served.
func (c *FileCertificate) InstitutionCert() *x509.Certificate {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.chain.Leaf
}

// CertificatePEM returns nil, because browsers already trust the institution's certificate.
func (c *FileCertificate) CertificatePEM() []byte { return nil }
