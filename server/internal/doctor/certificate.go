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

	"phonghop/server/internal/pki"
)

// certificate says by what browsers know the server, and until when. The room's own is
// renewed by itself.
func certificate(chain []*x509.Certificate, own bool, err error, names []string, now time.Time) Finding {
	const id = "certificate"
	switch {
	case errors.Is(err, fs.ErrPermission):
		return unknown(id, "denied")
	case errors.Is(err, fs.ErrNotExist):
		return unknown(id, "none")
	case err != nil:
		return bad(id, "fails", err)
	case len(chain) == 0:
		return unknown(id, "none")
	}
	leaf := chain[0]
	left := int(leaf.NotAfter.Sub(now) / (24 * time.Hour))
	switch {
	case own:
		return good(id, "own", day(leaf.NotAfter))
	case now.After(leaf.NotAfter):
		return bad(id, "ended", issuer(leaf), day(leaf.NotAfter))
	case now.Before(leaf.NotBefore):
		return bad(id, "early", issuer(leaf), day(leaf.NotBefore))
	case pki.ExpiresSoon(leaf, now):
		return warning(id, "ends", issuer(leaf), left, day(leaf.NotAfter))
	}
	for _, name := range names {
		if leaf.VerifyHostname(name) != nil {
			return warning(id, "other_name", named(leaf), name)
		}
	}
	return good(id, "institution", issuer(leaf), named(leaf), day(leaf.NotAfter))
}

// issuer is who gave out a certificate, as people call him.
func issuer(c *x509.Certificate) string {
	for _, name := range append([]string{c.Issuer.CommonName}, c.Issuer.Organization...) {
		if name != "" {
			return name
		}
	}
	return "?"
}

// named are the names that a certificate is for.
func named(c *x509.Certificate) string {
	out := append([]string{}, c.DNSNames...)
	for _, ip := range c.IPAddresses {
		if a, ok := netip.AddrFromSlice(ip); ok {
			out = append(out, a.Unmap().String())
		}
	}
	const some = 4
	if len(out) > some {
		out = append(out[:some], "…")
	}
	return strings.Join(out, ", ")
}

// chainOf reads what the server would show, where it does not run.
func (c Config) chainOf() ([]*x509.Certificate, error) {
	if c.Cert != "" {
		return chainIn(c.Cert)
	}
	return chainIn(filepath.Join(c.Data, "tls", pki.ServerFile))
}

func chainIn(file string) ([]*x509.Certificate, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var chain []*x509.Certificate
	for {
		var b *pem.Block
		if b, data = pem.Decode(data); b == nil {
			return chain, nil
		}
		if b.Type != "CERTIFICATE" {
			continue
		}
		one, err := x509.ParseCertificate(b.Bytes)
		if err != nil {
			return nil, err
		}
		chain = append(chain, one)
	}
}
