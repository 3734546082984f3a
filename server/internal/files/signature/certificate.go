package signature

import (
	"bytes"
	"crypto/x509"
	"encoding/asn1"
	"slices"
	"strings"
	"time"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/pkcs7"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/server/internal/files/document"
)

// signerCert contains a signer's certificate, the other certificates embedded in the signature, and the signing time
// that the signature covers.
type signerCert struct {
	*x509.Certificate
	otherCerts []*x509.Certificate
	signedAt   time.Time
	info       pkcs7.SignerInfo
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

	c := &signerCert{Certificate: own, otherCerts: message.Certificates, info: signer}
	for _, a := range signer.AuthenticatedAttributes {
		if a.Type.Equal(oidSigningTime) {
			if _, err := asn1.Unmarshal(a.Value.Bytes, &c.signedAt); err != nil {
				c.signedAt = time.Time{}
			}
		}
	}

	return c
}

// setSigner fills in the signer's identity.
func (s *foundSignature) setSigner(c *signerCert, at time.Time) {
	s.SignedAt = at
	s.SignerName = firstNonEmptyName(c.Subject.CommonName, c.Subject.Organization, c.Subject.OrganizationalUnit)

	s.SignerUnit = strings.Join(slices.Concat(c.Subject.OrganizationalUnit, c.Subject.Organization), ", ")
	if s.SignerUnit == s.SignerName {
		s.SignerUnit = ""
	}

	s.Issuer = firstNonEmptyName(c.Issuer.CommonName, c.Issuer.Organization, c.Issuer.OrganizationalUnit)
	s.ValidFrom = c.NotBefore
	s.ValidUntil = c.NotAfter
}

// chain returns the signer's certificate and the embedded certificates of intermediate CAs, as far as they fit in
// document.MaxChainBytes. Self-signed roots are omitted, because only the room's own copy of a root counts.
func (c *signerCert) chain() (out [][]byte) {
	size := 0
	for i, one := range append([]*x509.Certificate{c.Certificate}, c.otherCerts...) {
		if i > 0 && (!one.IsCA || bytes.Equal(one.RawSubject, one.RawIssuer)) {
			continue
		}
		size += len(one.Raw)
		if size > document.MaxChainBytes {
			break
		}
		out = append(out, one.Raw)
	}

	return out
}

func firstNonEmptyName(name string, more ...[]string) string {
	for _, list := range more {
		if name == "" && len(list) > 0 {
			name = list[0]
		}
	}
	return name
}
