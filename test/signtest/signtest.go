// Package signtest provides what tests of digital signatures need: an [Identity] with a key and a certificate, a
// SoftHSM2 [Token], Poppler's pdfsig as an independent signer and verifier, timestamp servers, and a fake of VGCA SignService.
package signtest

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"software.sslmate.com/src/go-pkcs12"

	"phonghop/test/prereq"
)

// Password protects the files of Identity.WritePKCS12.
const Password = "mật khẩu" //nolint:gosec // test keys only

// PIN unlocks a Token.
const PIN = "246810"

// Identity is a private key with a certificate from a throwaway authority.
type Identity struct {
	Key                 crypto.Signer
	Certificate, Issuer *x509.Certificate
	issuerKey           crypto.Signer
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err) // only broken test data gets here
	}
	return value
}

// RSA returns a new RSA key.
func RSA(bits int) crypto.Signer { return must(rsa.GenerateKey(rand.Reader, bits)) }

// ECDSA returns a new P-256 key.
func ECDSA() crypto.Signer { return must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)) }

// New returns an identity that is valid from 2020 to 2060.
func New(name string, key crypto.Signer) Identity { return NewUntil(name, key, 2060) }

// NewExpired returns an identity that expired in 2021.
func NewExpired(name string, key crypto.Signer) Identity { return NewUntil(name, key, 2021) }

// NewUntil returns an identity that is valid from 2020 to the start of endYear.
func NewUntil(name string, key crypto.Signer, endYear int) Identity {
	return newIdentity(name, "CA thử nghiệm", key, endYear)
}

func newIdentity(name, issuerName string, key crypto.Signer, endYear int, extensions ...pkix.Extension) Identity {
	start := time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	authorityKey := ECDSA()
	issue := func(c, parent *x509.Certificate, public crypto.PublicKey) *x509.Certificate {
		return must(x509.ParseCertificate(must(x509.CreateCertificate(rand.Reader, c, parent, public, authorityKey))))
	}

	ca := &x509.Certificate{
		Subject:               pkix.Name{CommonName: issuerName},
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
		NotBefore:             start,
		NotAfter:              start.AddDate(50, 0, 0),
	}

	ca = issue(ca, ca, authorityKey.Public())
	own := &x509.Certificate{
		Subject:         pkix.Name{CommonName: name},
		KeyUsage:        x509.KeyUsageDigitalSignature | x509.KeyUsageContentCommitment,
		NotBefore:       start,
		NotAfter:        start.AddDate(endYear-start.Year(), 0, 0),
		ExtraExtensions: extensions,
	}

	return Identity{Key: key, Certificate: issue(own, ca, key.Public()), Issuer: ca, issuerKey: authorityKey}
}

// WithDistributionPoint returns the identity with a certificate that names its revocation list, as real ones do. Only then does
// pyHanko require a list. The address does not answer.
func (id Identity) WithDistributionPoint() Identity {
	c := *id.Certificate
	c.CRLDistributionPoints = []string{"http://127.0.0.1:1/ca.crl"}
	id.Certificate = must(x509.ParseCertificate(must(x509.CreateCertificate(rand.Reader, &c, id.Issuer, id.Key.Public(), id.issuerKey))))
	return id
}

// Chain returns the certificate and its issuer in DER.
func (id Identity) Chain() [][]byte { return [][]byte{id.Certificate.Raw, id.Issuer.Raw} }

// RevocationList returns a list of the issuer, in DER, that revokes the certificate in 2021.
func (id Identity) RevocationList() []byte {
	at := id.Certificate.NotBefore.AddDate(1, 0, 0)
	return id.RevocationListAt(at, x509.RevocationListEntry{SerialNumber: id.Certificate.SerialNumber, RevocationTime: at})
}

// RevocationListAt returns a list of the issuer, in DER, that is valid for a week from at.
func (id Identity) RevocationListAt(at time.Time, revoked ...x509.RevocationListEntry) []byte {
	list := &x509.RevocationList{
		Number:                    big.NewInt(1),
		ThisUpdate:                at,
		NextUpdate:                at.AddDate(0, 0, 7),
		RevokedCertificateEntries: revoked,
	}
	return must(x509.CreateRevocationList(rand.Reader, list, id.Issuer, id.issuerKey))
}

// Sign signs a SHA-256 digest.
func (id Identity) Sign(digest []byte) []byte {
	return must(id.Key.Sign(rand.Reader, digest, crypto.SHA256))
}

// WritePKCS12 writes the identity to a temporary file, and returns its path.
func (id Identity) WritePKCS12(t testing.TB) string {
	t.Helper()
	return WriteFile(t, "key.p12", must(pkcs12.Modern.Encode(id.Key, id.Certificate, []*x509.Certificate{id.Issuer}, Password)))
}

// WriteFile writes a file into a new temporary directory, and returns its path.
func WriteFile(t testing.TB, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func run(t testing.TB, program string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput() //nolint:gosec // test programs
	if err != nil {
		t.Fatalf("%s: %v\n%s", program, err, out)
	}
	return string(out)
}

// SignWithPdfsig returns the file with a signature that Poppler added. The key must be RSA: pdfsig 22.12 fails at
// random with ECDSA.
func (id Identity) SignWithPdfsig(t testing.TB, file []byte) []byte {
	t.Helper()
	prereq.RequirePrograms(t, "pdfsig", "certutil", "pk12util")
	dir := t.TempDir()
	run(t, "certutil", "-N", "-d", dir, "--empty-password")
	run(t, "pk12util", "-d", dir, "-W", "x", "-i", WriteFile(t, "key.p12", must(pkcs12.Modern.Encode(id.Key, id.Certificate, nil, "x"))))
	_, nicknames, _ := strings.Cut(run(t, "pdfsig", "-nssdir", dir, "-list-nicks"), "\n")
	signed := filepath.Join(dir, "signed.pdf")
	run(t, "pdfsig", "-nssdir", dir, "-add-signature", "-nick", strings.TrimSpace(nicknames), WriteFile(t, "in.pdf", file), signed)

	return must(os.ReadFile(signed)) //nolint:gosec // in the test's directory
}

// CheckWithPdfsig fails the test unless Poppler finds exactly the given number of signatures, all valid, and the last
// one covers the whole file.
func CheckWithPdfsig(t testing.TB, file []byte, signatures int) {
	t.Helper()
	prereq.RequirePrograms(t, "pdfsig")
	out := run(t, "pdfsig", "-nocert", WriteFile(t, "signed.pdf", file))
	if strings.Count(out, "Signature #") != signatures ||
		strings.Count(out, "Signature is Valid") != signatures ||
		!strings.Contains(out, "- Total document signed") {
		t.Errorf("want %d valid signatures:\n%s", signatures, out)
	}
}
