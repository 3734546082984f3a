package signature

import (
	"crypto/x509"
	"encoding/asn1"
	"encoding/pem"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/pkcs7"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// signerCert contains a signer's certificate, the other certificates embedded in the signature, and the signing time
// that the signature covers.
type signerCert struct {
	*x509.Certificate
	otherCerts []*x509.Certificate
	signedAt   time.Time
}

var oidSigningTime = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 5}

// parseSignerCert returns the signer's certificate from a signature dictionary, or nil.
func parseSignerCert(value types.Dict) *signerCert {
	message, err := pkcs7.Parse(stringBytes(value["Contents"]))
	if err != nil || len(message.Signers) != 1 {
		return nil
	}
	signer := message.Signers[0]
	own, err := pkcs7.GetCertFromCertsByIssuerAndSerial(message.Certificates, signer.IssuerAndSerialNumber)
	if err != nil || own == nil {
		return nil
	}
	c := &signerCert{Certificate: own, otherCerts: message.Certificates}
	for _, a := range signer.AuthenticatedAttributes {
		if a.Type.Equal(oidSigningTime) {
			if _, err := asn1.Unmarshal(a.Value.Bytes, &c.signedAt); err != nil {
				c.signedAt = time.Time{}
			}
		}
	}
	return c
}

// setSigner fills in the signer's identity and whether the certificate is trusted.
func (s *foundSignature) setSigner(c *signerCert, at time.Time, authorities *x509.CertPool) {
	s.SignedAt = at
	s.SignerName = firstNonEmptyName(c.Subject.CommonName, c.Subject.Organization, c.Subject.OrganizationalUnit)
	s.SignerUnit = strings.Join(slices.Concat(c.Subject.OrganizationalUnit, c.Subject.Organization), ", ")
	if s.SignerUnit == s.SignerName {
		s.SignerUnit = ""
	}
	s.Issuer = firstNonEmptyName(c.Issuer.CommonName, c.Issuer.Organization, c.Issuer.OrganizationalUnit)
	s.Expired = !at.IsZero() && (at.Before(c.NotBefore) || at.After(c.NotAfter))
	if at.IsZero() || s.Expired {
		at = c.NotAfter // expiry does not change the signer's identity
	}
	_, err := pkcs7.VerifyCertChain(c.Certificate, c.otherCerts, authorities, at)
	s.Trusted = err == nil
}

func firstNonEmptyName(name string, more ...[]string) string {
	for _, list := range more {
		if name == "" && len(list) > 0 {
			name = list[0]
		}
	}
	return name
}

// Limits on the directory of trusted CA certificates.
const (
	maxTrustedCAs  = 500
	maxCAFileBytes = 256 << 10
)

// LoadTrustedCAs reads the trusted CA certificates from a directory. Each file holds one (DER) or several (PEM).
// Invalid files are ignored.
func LoadTrustedCAs(folder fs.FS) *x509.CertPool {
	pool := x509.NewCertPool()
	files, err := fs.ReadDir(folder, ".")
	if err != nil {
		return pool // the directory is optional
	}
	for _, f := range files[:min(len(files), maxTrustedCAs)] {
		data, err := readCertFile(folder, f.Name())
		if err != nil {
			continue
		}
		// Some programs append a newline to a DER certificate. Find the certificate's end from its ASN.1 length.
		// Trimming white space is unsafe, because the last byte of DER data can have any value.
		var der asn1.RawValue
		if _, err := asn1.Unmarshal(data, &der); err == nil {
			if one, err := x509.ParseCertificate(der.FullBytes); err == nil {
				pool.AddCert(one)
				continue
			}
		}
		for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
			if one, err := x509.ParseCertificate(block.Bytes); err == nil {
				pool.AddCert(one)
			}
		}
	}
	return pool
}

func readCertFile(folder fs.FS, name string) ([]byte, error) {
	f, err := folder.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // read-only
	return io.ReadAll(io.LimitReader(f, maxCAFileBytes))
}
