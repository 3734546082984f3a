package signaturetest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"math/big"
	"testing"
	"time"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/pkcs7"
)

// Signer is a person or CA with a certificate and key.
type Signer struct {
	Certificate *x509.Certificate
	key         *ecdsa.PrivateKey
	issuer      *Signer // nil for a root
}

// NewCA creates a self-signed CA, valid from 2020 to 2040.
func NewCA(t testing.TB, name string) *Signer {
	t.Helper()
	return issueCertificate(t, nil, caTemplate(name))
}

// IssueCA creates an intermediate CA signed by s. The people whom it certifies embed it in their signatures.
func (s *Signer) IssueCA(t testing.TB, name string) *Signer {
	t.Helper()
	return issueCertificate(t, s, caTemplate(name))
}

func caTemplate(name string) *x509.Certificate {
	return &x509.Certificate{
		Subject:               pkix.Name{CommonName: name},
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
		NotBefore:             startOfYear(2020),
		NotAfter:              startOfYear(2040),
	}
}

// Revocation returns the entry that revokes s's certificate. reason is a code of RFC 5280, 5.3.1.
func (s *Signer) Revocation(at time.Time, reason int) x509.RevocationListEntry {
	return x509.RevocationListEntry{SerialNumber: s.Certificate.SerialNumber, RevocationTime: at, ReasonCode: reason}
}

// RevocationList returns a revocation list of the CA s, in DER.
func (s *Signer) RevocationList(t testing.TB, issuedAt time.Time, revoked ...x509.RevocationListEntry) []byte {
	t.Helper()
	return s.SignRevocationList(t, &x509.RevocationList{ThisUpdate: issuedAt, RevokedCertificateEntries: revoked})
}

// SignRevocationList gives a list a number and a validity of one week, and returns it signed, in DER.
func (s *Signer) SignRevocationList(t testing.TB, list *x509.RevocationList) []byte {
	t.Helper()
	list.Number = big.NewInt(list.ThisUpdate.Unix())
	list.NextUpdate = list.ThisUpdate.AddDate(0, 0, 7)
	der, err := x509.CreateRevocationList(rand.Reader, list, s.Certificate, s.key)
	if err != nil {
		t.Fatal(err)
	}
	return der
}

// Issue creates a personal certificate signed by s. The from and to arguments are years. The certificate is valid from
// the start of the first year to the start of the second.
func (s *Signer) Issue(t testing.TB, name, unit string, from, to int) *Signer {
	t.Helper()
	return issueCertificate(t, s, &x509.Certificate{
		Subject:   pkix.Name{CommonName: name, Organization: []string{unit}},
		KeyUsage:  x509.KeyUsageDigitalSignature,
		NotBefore: startOfYear(from),
		NotAfter:  startOfYear(to),
	})
}

func startOfYear(year int) time.Time { return time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC) }

func issueCertificate(t testing.TB, by *Signer, c *x509.Certificate) *Signer {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if c.SerialNumber, err = rand.Int(rand.Reader, big.NewInt(1<<62)); err != nil {
		t.Fatal(err)
	}

	c.SerialNumber.Add(c.SerialNumber, big.NewInt(1))
	parent := c

	parentKey := key
	if by != nil {
		parent = by.Certificate
		parentKey = by.key
	}

	der, err := x509.CreateCertificate(rand.Reader, c, parent, key.Public(), parentKey)
	if err != nil {
		t.Fatal(err)
	}

	cert, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}

	return &Signer{Certificate: cert, key: key, issuer: by}
}

// sign returns a detached PKCS #7 signature, as PDF signing tools produce.
func (s *Signer) sign(t testing.TB, data []byte, at time.Time) []byte {
	t.Helper()
	message, err := pkcs7.NewSignedData()
	if err != nil {
		t.Fatal(err)
	}

	sum := sha256.Sum256(data)
	said := pkcs7.SignerInfoConfig{
		ExtraSignedAttributes: []pkcs7.Attribute{{Type: asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 5}, Value: at.UTC()}},
	}
	if err := message.AddSigner(s.Certificate, s.key, sum[:], pkcs7.OIDDigestAlgorithmSHA256, said); err != nil {
		t.Fatal(err)
	}

	for ca := s.issuer; ca != nil; ca = ca.issuer {
		if err := message.AddCertificate(ca.Certificate); err != nil {
			t.Fatal(err)
		}
	}

	out, err := message.Finish()
	if err != nil {
		t.Fatal(err)
	}

	return out
}
