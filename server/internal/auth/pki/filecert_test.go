package pki

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/shared/keypin"
)

func newKey(t *testing.T) *ecdsa.PrivateKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

// writeInstitutionFiles writes a chain and key as if issued at the given time.
func writeInstitutionFiles(t *testing.T, certFile, keyFile string, ca keyPair, key *ecdsa.PrivateKey, at time.Time) {
	t.Helper()
	leaf, err := signCertificate(&x509.Certificate{
		NotBefore:   at,
		NotAfter:    at.AddDate(1, 0, 0),
		DNSNames:    []string{"hop.ubnd.gov.vn"},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}, ca.cert, key, ca.key)
	if err != nil {
		t.Fatal(err)
	}

	var chain []byte
	for _, c := range []*x509.Certificate{leaf.cert, ca.cert} {
		chain = append(chain, pem.EncodeToMemory(&pem.Block{Type: pemTypeCert, Bytes: c.Raw})...)
	}

	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}

	for path, b := range map[string][]byte{certFile: chain, keyFile: pem.EncodeToMemory(&pem.Block{Type: pemTypeKey, Bytes: der})} {
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(path, at, at); err != nil {
			t.Fatal(err)
		}
	}
}

func newPublicCA(t *testing.T) keyPair {
	t.Helper()
	key := newKey(t)
	tpl := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "a public authority"},
		NotBefore:             today.AddDate(-1, 0, 0),
		NotAfter:              today.AddDate(10, 0, 0),
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageCertSign,
	}

	ca, err := signCertificate(tpl, tpl, key, key)
	if err != nil {
		t.Fatal(err)
	}

	return ca
}

func TestFileCertificate(t *testing.T) {
	certFile := filepath.Join(t.TempDir(), "c.pem")
	keyFile := filepath.Join(t.TempDir(), "k.pem")
	ca := newPublicCA(t)
	key := newKey(t)
	writeInstitutionFiles(t, certFile, keyFile, ca, key, today)

	c, err := LoadFileCertificate(certFile, keyFile)
	if err != nil {
		t.Fatal(err)
	}

	now := today
	config := c.TLSConfig(func() time.Time { return now })
	seen := func() *x509.Certificate {
		t.Helper()
		cs, err := handshake(t, config, keypin.ClientConfig(newKeyPinFor(t, c)))
		if err != nil {
			t.Fatal(err)
		}
		return cs.PeerCertificates[0]
	}

	first := seen()
	f := keypin.FingerprintOf(first)
	if f.String() != c.Fingerprint() || f.ShortCode() != c.ShortFingerprint() || c.CertificatePEM() != nil {
		t.Errorf("fingerprint %s, code %s; the key's is %s", c.Fingerprint(), c.ShortFingerprint(), f)
	}

	// A renewed certificate with the same key is picked up automatically.
	writeInstitutionFiles(t, certFile, keyFile, ca, key, today.Add(day))
	now = now.Add(reloadInterval / 2)
	if !seen().Equal(first) {
		t.Error("files were reloaded before reloadInterval")
	}

	now = now.Add(reloadInterval)
	renewed := seen()
	if renewed.Equal(first) {
		t.Error("the renewed certificate is not used")
	}

	// A certificate with another key, or an invalid one, is ignored.
	writeInstitutionFiles(t, certFile, keyFile, ca, newKey(t), today.Add(2*day))
	now = now.Add(2 * reloadInterval)
	if !seen().Equal(renewed) {
		t.Error("another key is used without a restart")
	}
	if err := c.reload(); !errors.Is(err, errKeyChanged) {
		t.Errorf("reload: %v, want the error for a changed key", err)
	}
	if err := os.WriteFile(certFile, []byte("half"), 0o600); err != nil {
		t.Fatal(err)
	}

	now = now.Add(2 * reloadInterval)
	if !seen().Equal(renewed) {
		t.Error("a broken file took the certificate away")
	}
	if err := os.Remove(keyFile); err != nil {
		t.Fatal(err)
	}

	now = now.Add(2 * reloadInterval)
	if !seen().Equal(renewed) {
		t.Error("a missing file took the certificate away")
	}
}

func TestFileCertificateRejectsInvalidFiles(t *testing.T) {
	dir := t.TempDir()
	certFile := filepath.Join(dir, "c.pem")
	keyFile := filepath.Join(dir, "k.pem")
	ca := newPublicCA(t)
	writeInstitutionFiles(t, certFile, keyFile, ca, newKey(t), today)
	writeInstitutionFiles(t, filepath.Join(dir, "c2.pem"), filepath.Join(dir, "k2.pem"), ca, newKey(t), today)
	if err := os.WriteFile(filepath.Join(dir, "noise.pem"), []byte("noise"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, f := range [][2]string{
		{"missing.pem", "k.pem"}, {"c.pem", "missing.pem"}, {"c.pem", "k2.pem"}, {"noise.pem", "k.pem"},
		{"c.pem", "noise.pem"}, {"k.pem", "c.pem"}, {".", "k.pem"},
	} {
		if _, err := LoadFileCertificate(filepath.Join(dir, f[0]), filepath.Join(dir, f[1])); err == nil {
			t.Errorf("%v was accepted", f)
		}
	}
}

func TestFileCertificateIssuedByRoomCA(t *testing.T) {
	dir := t.TempDir()
	room := openTestAuthority(t, dir, today, "10.0.0.1")
	certFile := filepath.Join(dir, "c.pem")
	keyFile := filepath.Join(dir, "k.pem")
	writeInstitutionFiles(t, certFile, keyFile, room.ca, newKey(t), today)

	c, err := LoadFileCertificate(certFile, keyFile)
	if err != nil {
		t.Fatal(err)
	}
	if c.Fingerprint() != room.Fingerprint() {
		t.Error("not recognised by the authority that issued it")
	}
	if _, err := handshake(t, c.TLSConfig(fixedClock(today)), keypin.ClientConfig(newKeyPinFor(t, room))); err != nil {
		t.Error(err)
	}
}

var _ = []interface {
	TLSConfig(func() time.Time) *tls.Config
	Fingerprint() string
	ShortFingerprint() string
	CertificatePEM() []byte
}{(*Authority)(nil), (*FileCertificate)(nil)}
