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

	"phonghop/shared/pin"
)

// InstitutionFile holds the certificate in the institution's name, with its key
// and those who vouch for it, where one was given to the room.
const InstitutionFile = "institution.pem"

// The institution's certificate stands beside the room's own. Browsers that ask
// for its name are shown it; apps, which know the room by its key, never are. So
// it can come, change its key and go, and no app notices.

// openInstitution reads the certificate that the room was given. A damaged one
// must not keep people out: they come in as before it was given.
func (a *Authority) openInstitution(now time.Time) error {
	path := filepath.Join(a.dir, InstitutionFile)
	data, err := readFile(path)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, errPair) {
		return nil
	}
	if err == nil {
		err = closeToOthers(path, 0o600)
	}
	if err != nil {
		return fmt.Errorf("read the institution's certificate: %w", err)
	}
	var p pile
	if p.add(data, "") == nil {
		if g, err := p.order(now); err == nil {
			a.institution.Store(g.chain())
		}
	}
	return nil
}

// Take keeps a certificate in the institution's name, and shows it from the next
// connection on. Connections that are open stay.
func (a *Authority) Take(g *Given) error {
	data, err := g.pem()
	if err != nil {
		return err
	}
	if err := writeFile(filepath.Join(a.dir, InstitutionFile), data); err != nil {
		return fmt.Errorf("keep the institution's certificate: %w", err)
	}
	a.institution.Store(g.chain())
	return nil
}

// Drop removes the institution's certificate.
func (a *Authority) Drop() error {
	if err := os.Remove(filepath.Join(a.dir, InstitutionFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("remove the institution's certificate: %w", err)
	}
	a.institution.Store(nil)
	return syncFolder(a.dir)
}

// Renews says whether the certificate comes from the institution's authority by
// itself, and cannot be given.
func (a *Authority) Renews() bool { return a.renewal != nil }

// Institution returns the certificate in the institution's name, nil where there
// is none.
func (a *Authority) Institution() *x509.Certificate {
	if c := a.institution.Load(); c != nil {
		return c.Leaf
	}
	return nil
}

// EndsSoon says whether it is time for a new certificate: 60 days before the end,
// or a quarter of its life where that is less.
func EndsSoon(cert *x509.Certificate, now time.Time) bool {
	return cert.NotAfter.Sub(now) < min(renewBefore, cert.NotAfter.Sub(cert.NotBefore)/4)
}

// HostName returns a name under which browsers trust this certificate,
// or an address where it is for those only. Of a certificate for all names of a domain it is a
// likely one.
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

// named returns the institution's certificate for who is to be shown it; nobody is
// shown one that has ended.
func (a *Authority) named(hello *tls.ClientHelloInfo, now time.Time) *tls.Certificate {
	c := a.institution.Load()
	if c == nil || now.After(c.Leaf.NotAfter) || hello == nil || slices.Contains(hello.SupportedProtos, pin.ALPNProtocol) {
		return nil
	}
	name := hello.ServerName
	if name == "" {
		// Who asks by an address says no name. Browsers say what they speak, apps of before pin.ALPNProtocol do not.
		if len(hello.SupportedProtos) == 0 {
			return nil
		}
		name = local(hello).String()
	}
	if c.Leaf.VerifyHostname(name) != nil || hello.SupportsCertificate(c) != nil {
		return nil
	}
	return c
}
