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
}

// NewCA creates a self-signed CA, valid from 2020 to 2040.
func NewCA(t testing.TB, name string) *Signer {
	t.Helper()
	return issueCertificate(t, nil, &x509.Certificate{Subject: pkix.Name{CommonName: name}, IsCA: true, BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageCertSign, NotBefore: startOfYear(2020), NotAfter: startOfYear(2040)})
}

// Issue creates a personal certificate signed by s. The from and to arguments are years. The certificate is valid from
// the start of the first year to the start of the second.
func (s *Signer) Issue(t testing.TB, name, unit string, from, to int) *Signer {
	t.Helper()
	return issueCertificate(t, s, &x509.Certificate{Subject: pkix.Name{CommonName: name, Organization: []string{unit}},
		KeyUsage: x509.KeyUsageDigitalSignature, NotBefore: startOfYear(from), NotAfter: startOfYear(to)})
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
	parent, parentKey := c, key
	if by != nil {
		parent, parentKey = by.Certificate, by.key
	}
	der, err := x509.CreateCertificate(rand.Reader, c, parent, key.Public(), parentKey)
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	return &Signer{Certificate: cert, key: key}
}

// sign returns a detached PKCS #7 signature, as PDF signing tools produce.
func (s *Signer) sign(t testing.TB, data []byte, at time.Time) []byte {
	t.Helper()
	message, err := pkcs7.NewSignedData()
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(data)
	said := pkcs7.SignerInfoConfig{ExtraSignedAttributes: []pkcs7.Attribute{{Type: asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 5}, Value: at.UTC()}}}
	if err := message.AddSigner(s.Certificate, s.key, sum[:], pkcs7.OIDDigestAlgorithmSHA256, said); err != nil {
		t.Fatal(err)
	}
	out, err := message.Finish()
	if err != nil {
		t.Fatal(err)
	}
	return out
}
