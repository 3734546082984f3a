package pki

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/shared/keypin"
)

func bundleOf(t *testing.T, issuer testCA) *CertificateBundle {
	t.Helper()
	key, err := x509.MarshalPKCS8PrivateKey(issuer.key)
	if err != nil {
		t.Fatal(err)
	}

	bundle, err := ParseBundle([][]byte{issuer.leaf.Raw, issuer.intermediate.cert.Raw, key}, "", today)
	if err != nil {
		t.Fatal(err)
	}

	return bundle
}

// Browsers get the institution's certificate once it is installed. Apps that pin the room's key are not affected when
// it is added, rekeyed or removed.
func TestInstitutionCertIsServedOnlyToBrowsers(t *testing.T) {
	dir := t.TempDir()
	a := openTestAuthority(t, dir, today, "192.168.1.10")
	server := a.TLSConfig(fixedClock(today))
	app := keypin.ClientConfig(newKeyPinFor(t, a))
	app.ServerName = "phonghop.hailam.gov.vn"

	browserTrusts := func(issuer testCA, name string) bool {
		c := browserConfig(t, pemOf(pemTypeCert, issuer.root.cert.Raw), name, today)
		c.NextProtos = []string{"h2", "http/1.1"}
		_, err := handshake(t, server, c)
		return err == nil
	}

	first := newTestCA(t, nil)
	second := newTestCA(t, nil)
	if browserTrusts(first, "phonghop.hailam.gov.vn") {
		t.Fatal("certificate is trusted before it is installed")
	}

	for _, issuer := range []testCA{first, second} {
		if err := a.InstallInstitutionCert(bundleOf(t, issuer)); err != nil {
			t.Fatal(err)
		}
		if !browserTrusts(issuer, "phonghop.hailam.gov.vn") {
			t.Error("a browser does not trust the room")
		}
		if browserTrusts(issuer, "192.168.1.10") || !a.InstitutionCert().Equal(issuer.leaf) {
			t.Error("wrong certificate is served for the name")
		}

		cs, err := handshake(t, server, app)
		if err != nil || cs.NegotiatedProtocol != "http/1.1" {
			t.Errorf("an app: %v, speaks %q", err, cs.NegotiatedProtocol)
		}
	}

	path := filepath.Join(dir, InstitutionCertFile)
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the key's file: %v %v", info, err)
	}

	a = openTestAuthority(t, dir, today, "192.168.1.10")
	server = a.TLSConfig(fixedClock(today))
	if !browserTrusts(second, "phonghop.hailam.gov.vn") {
		t.Error("certificate is not served after a restart")
	}
	if err := a.RemoveInstitutionCert(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(path); err == nil || browserTrusts(second, "phonghop.hailam.gov.vn") || a.InstitutionCert() != nil {
		t.Error("certificate remains after RemoveInstitutionCert")
	}
	if err := os.WriteFile(path, []byte("cut o"), 0o600); err != nil {
		t.Fatal(err)
	}

	a = openTestAuthority(t, dir, today)
	if a.InstitutionCert() != nil {
		t.Error("corrupt certificate file was loaded")
	}
}

func TestInstitutionCertForIPAddress(t *testing.T) {
	issuer := newTestCA(t, func(c *x509.Certificate) {
		c.DNSNames = nil
		c.IPAddresses = []net.IP{net.IPv4(127, 0, 0, 1)}
	})

	a := openTestAuthority(t, t.TempDir(), today)
	if err := a.InstallInstitutionCert(bundleOf(t, issuer)); err != nil {
		t.Fatal(err)
	}

	c := browserConfig(t, pemOf(pemTypeCert, issuer.root.cert.Raw), "127.0.0.1", today)
	c.NextProtos = []string{"http/1.1"}
	if _, err := handshake(t, a.TLSConfig(fixedClock(today)), c); err != nil {
		t.Errorf("a browser: %v", err)
	}
	if _, err := handshake(t, a.TLSConfig(fixedClock(today)), keypin.ClientConfig(newKeyPinFor(t, a))); err != nil {
		t.Errorf("an app: %v", err)
	}
	if name := HostName(a.InstitutionCert()); name != "127.0.0.1" {
		t.Errorf("its name is %q", name)
	}
}

func TestExpiresSoon(t *testing.T) {
	for _, c := range []struct {
		lifetime, left time.Duration
		want           bool
	}{
		{397 * day, 61 * day, false},
		{397 * day, 59 * day, true},
		{90 * day, 30 * day, false},
		{90 * day, 20 * day, true},
		{day, 12 * time.Hour, false},
		{day, -day, true},
	} {
		cert := &x509.Certificate{NotBefore: today.Add(c.left - c.lifetime), NotAfter: today.Add(c.left)}
		if got := ExpiresSoon(cert, today); got != c.want {
			t.Errorf("%v left of %v: %v", c.left, c.lifetime, got)
		}
	}
}

// Browsers that do not support the institution's key type get the room's own certificate.
func TestRoomCertIsServedIfKeyTypeIsUnsupported(t *testing.T) {
	a := openTestAuthority(t, t.TempDir(), today, "192.168.1.10")
	issuer := newTestCA(t, nil)

	public, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	der := must[[]byte](t)(x509.CreateCertificate(rand.Reader, issuer.leaf, issuer.intermediate.cert, public, issuer.intermediate.key))
	bundle, err := ParseBundle([][]byte{der, issuer.intermediate.cert.Raw, must[[]byte](t)(x509.MarshalPKCS8PrivateKey(key))}, "", today)
	if err != nil {
		t.Fatal(err)
	}
	if err := a.InstallInstitutionCert(bundle); err != nil {
		t.Fatal(err)
	}

	hello := &tls.ClientHelloInfo{
		ServerName:        issuer.leaf.DNSNames[0],
		SupportedProtos:   []string{"h2", "http/1.1"},
		SupportedVersions: []uint16{tls.VersionTLS13},
		SupportedCurves:   []tls.CurveID{tls.X25519},
		SignatureSchemes:  []tls.SignatureScheme{tls.ECDSAWithP256AndSHA256, tls.PSSWithSHA256},
	}
	if a.institutionCertFor(hello, today) != nil {
		t.Error("Ed25519 certificate is served to a client that does not support it")
	}

	hello.SignatureSchemes = append(hello.SignatureSchemes, tls.Ed25519)
	if a.institutionCertFor(hello, today) == nil {
		t.Error("Ed25519 certificate is not served to a client that supports it")
	}
}

// Devices that trust the room's CA can still connect after the institution's certificate expires.
func TestRoomCertIsServedAfterInstitutionCertExpires(t *testing.T) {
	a := openTestAuthority(t, t.TempDir(), today, "phonghop.hailam.gov.vn")
	issuer := newTestCA(t, nil)
	if err := a.InstallInstitutionCert(bundleOf(t, issuer)); err != nil {
		t.Fatal(err)
	}

	for days, root := range map[int][]byte{-1: pemOf(pemTypeCert, issuer.root.cert.Raw), 1: a.CertificatePEM()} {
		at := issuer.leaf.NotAfter.AddDate(0, 0, days)
		c := browserConfig(t, root, issuer.leaf.DNSNames[0], at)
		c.NextProtos = []string{"h2", "http/1.1"}
		if _, err := handshake(t, a.TLSConfig(fixedClock(at)), c); err != nil {
			t.Errorf("%d days after its end: %v", days, err)
		}
	}
}
