package doctor

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"time"

	"phonghop/server/internal/auth/pki"
)

// checkCertificate checks the validity period and names of the server's TLS certificate. The parameter own is true for
// the certificate that the server generates and renews automatically.
func checkCertificate(chain []*x509.Certificate, own bool, err error, names []string, now time.Time) Finding {
	const id = "certificate"
	switch {
	case errors.Is(err, fs.ErrPermission):
		return unknownFinding(id, "denied")
	case errors.Is(err, fs.ErrNotExist):
		return unknownFinding(id, "none")
	case err != nil:
		return failedFinding(id, "fails", err)
	case len(chain) == 0:
		return unknownFinding(id, "none")
	}

	leaf := chain[0]
	daysLeft := int(leaf.NotAfter.Sub(now) / (24 * time.Hour))
	switch {
	case own:
		return okFinding(id, "own", dateOnly(leaf.NotAfter))
	case now.After(leaf.NotAfter):
		return failedFinding(id, "ended", issuerName(leaf), dateOnly(leaf.NotAfter))
	case now.Before(leaf.NotBefore):
		return failedFinding(id, "early", issuerName(leaf), dateOnly(leaf.NotBefore))
	case pki.ExpiresSoon(leaf, now):
		return warningFinding(id, "ends", issuerName(leaf), daysLeft, dateOnly(leaf.NotAfter))
	}

	for _, name := range names {
		if leaf.VerifyHostname(name) != nil {
			return warningFinding(id, "other_name", subjectNames(leaf), name)
		}
	}

	return okFinding(id, "institution", issuerName(leaf), subjectNames(leaf), dateOnly(leaf.NotAfter))
}

// issuerName returns a display name for a certificate's issuer.
func issuerName(c *x509.Certificate) string {
	for _, name := range append([]string{c.Issuer.CommonName}, c.Issuer.Organization...) {
		if name != "" {
			return name
		}
	}
	return "?"
}

// subjectNames lists the first few host names and addresses of a certificate.
func subjectNames(c *x509.Certificate) string {
	out := append([]string{}, c.DNSNames...)
	for _, ip := range c.IPAddresses {
		if a, ok := netip.AddrFromSlice(ip); ok {
			out = append(out, a.Unmap().String())
		}
	}

	const maxNames = 4
	if len(out) > maxNames {
		out = append(out[:maxNames], "…")
	}

	return strings.Join(out, ", ")
}

// configuredCertChain reads from disk the certificate chain that the server would present.
func (c Config) configuredCertChain() ([]*x509.Certificate, error) {
	if c.CertFile != "" {
		return readChain(c.CertFile)
	}
	return readChain(filepath.Join(c.DataDir, "tls", pki.ServerCertFile))
}

func readChain(file string) ([]*x509.Certificate, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}

	var chain []*x509.Certificate
	for {
		var b *pem.Block
		b, data = pem.Decode(data)
		if b == nil {
			return chain, nil
		}
		if b.Type != "CERTIFICATE" {
			continue
		}

		cert, err := x509.ParseCertificate(b.Bytes)
		if err != nil {
			return nil, err
		}

		chain = append(chain, cert)
	}
}
