package pki

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"phonghop/shared/atomicfile"
	"phonghop/shared/keypin"
)

// InstitutionCertFile holds the institution's certificate with its key and chain, if one was installed.
const InstitutionCertFile = "institution.pem"

// The server has two certificates: the institution's and the room's own. A browser that asks for a name in the
// institution's certificate gets that certificate. Native clients pin the room's key and always get the room's
// certificate, so changes to the institution's certificate do not affect them.

// loadInstitutionCert loads the installed certificate. A corrupt file is ignored, so that it cannot lock users out.
func (a *Authority) loadInstitutionCert(now time.Time) error {
	path := filepath.Join(a.dir, InstitutionCertFile)
	data, err := readFile(path)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, errInvalidKeyPair) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the institution's certificate: %w", err)
	}

	if err := restrictPermissions(path, 0o600); err != nil {
		return fmt.Errorf("read the institution's certificate: %w", err)
	}

	var p parsedFiles
	if p.add(data, "") == nil {
		if bundle, err := p.buildBundle(now); err == nil {
			a.institutionCert.Store(bundle.tlsCertificate())
		}
	}

	return nil
}

// InstallInstitutionCert saves the institution's certificate and serves it on new connections. Open connections are
// not affected.
func (a *Authority) InstallInstitutionCert(bundle *CertificateBundle) error {
	data, err := bundle.encodePEM()
	if err != nil {
		return err
	}
	if err := writeFile(filepath.Join(a.dir, InstitutionCertFile), data); err != nil {
		return fmt.Errorf("save the institution's certificate: %w", err)
	}

	a.institutionCert.Store(bundle.tlsCertificate())
	return nil
}

// RemoveInstitutionCert removes the institution's certificate.
func (a *Authority) RemoveInstitutionCert() error {
	if err := os.Remove(filepath.Join(a.dir, InstitutionCertFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("remove the institution's certificate: %w", err)
	}
	a.institutionCert.Store(nil)
	return atomicfile.SyncDir(a.dir)
}

// Renews reports whether the institution's certificate comes from ACME, in which case it cannot be installed manually.
func (a *Authority) Renews() bool { return a.acmeRenewer != nil }

// InstitutionCert returns the institution's certificate, or nil.
func (a *Authority) InstitutionCert() *x509.Certificate {
	if c := a.institutionCert.Load(); c != nil {
		return c.Leaf
	}
	return nil
}

// ExpiresSoon reports whether cert expires within 60 days or a quarter of its lifetime, whichever is shorter.
func ExpiresSoon(cert *x509.Certificate, now time.Time) bool {
	return cert.NotAfter.Sub(now) < min(renewalMarginBeforeExpiry, cert.NotAfter.Sub(cert.NotBefore)/4)
}

// HostName returns a host name for which cert is valid, or an IP address if cert has no host names. For a wildcard
// certificate, it guesses a host name that matches the wildcard.
func HostName(cert *x509.Certificate) string {
	for _, name := range cert.DNSNames {
		if !strings.HasPrefix(name, "*.") {
			return name
		}
	}

	if len(cert.DNSNames) > 0 {
		return "phonghop" + cert.DNSNames[0][1:]
	}

	return cert.IPAddresses[0].String()
}

// institutionCertFor returns the institution's certificate if this client should get it, or nil. It never returns an
// expired certificate.
func (a *Authority) institutionCertFor(hello *tls.ClientHelloInfo, now time.Time) *tls.Certificate {
	c := a.institutionCert.Load()
	if c == nil || now.After(c.Leaf.NotAfter) || hello == nil || slices.Contains(hello.SupportedProtos, keypin.ALPNProtocol) {
		return nil
	}

	name := hello.ServerName
	if name == "" { // a client that connects by IP address sends no server name (SNI)
		name = localAddrOf(hello).String()
	}
	if c.Leaf.VerifyHostname(name) != nil || hello.SupportsCertificate(c) != nil {
		return nil
	}

	return c
}
