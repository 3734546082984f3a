//go:build linux && !android

package signkey

import (
	"crypto"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"os"
	"reflect"
	"testing"

	"phonghop/test/signtest"
)

func checkKey(t *testing.T, key Key, id signtest.Identity) {
	t.Helper()
	defer key.Close()

	if !reflect.DeepEqual(key.Chain(), id.Chain()) {
		t.Errorf("the chain has %d certificates, want the signer's and the issuer's", len(key.Chain()))
	}

	algorithm := map[x509.PublicKeyAlgorithm]x509.SignatureAlgorithm{
		x509.RSA:   x509.SHA256WithRSA,
		x509.ECDSA: x509.ECDSAWithSHA256,
	}[id.Certificate.PublicKeyAlgorithm]
	for _, message := range []string{"number and date", "seal"} { // one PIN for several signatures
		digest := sha256.Sum256([]byte(message))
		signature, err := key.Sign(digest[:])
		if err = errors.Join(err, id.Certificate.CheckSignature(algorithm, []byte(message), signature)); err != nil {
			t.Error(err)
		}
	}
}

func onlyCertificate(t *testing.T) TokenCertificate {
	t.Helper()
	found := ListTokenCertificates()
	if len(found) != 1 || found[0].Subject != "Nguyễn Văn Hùng" {
		t.Fatalf("found %+v, want only the signer's certificate", found)
	}
	return found[0]
}

func TestTokenAndFileSign(t *testing.T) {
	for name, private := range map[string]crypto.Signer{"RSA": signtest.RSA(2048), "ECDSA": signtest.ECDSA()} {
		id := signtest.New("Nguyễn Văn Hùng", private)
		t.Run(name+" file", func(t *testing.T) {
			key, err := OpenFile(id.WritePKCS12(t), signtest.Password)
			if err != nil {
				t.Fatal(err)
			}
			checkKey(t, key, id)
		})

		t.Run(name+" token", func(t *testing.T) {
			signtest.NewToken(t, id)
			key, err := OpenToken(onlyCertificate(t), signtest.PIN)
			if err != nil {
				t.Fatal(err)
			}
			checkKey(t, key, id)
		})
	}
}

func TestTokenFailures(t *testing.T) {
	id := signtest.New("Nguyễn Văn Hùng", signtest.ECDSA())
	token := signtest.NewToken(t, id)

	certificate := onlyCertificate(t)
	for _, pin := range []string{"000000", ""} {
		if _, err := OpenToken(certificate, pin); !errors.Is(err, ErrWrongPIN) {
			t.Errorf("PIN %q: %v", pin, err)
		}
	}

	_, err := OpenToken(TokenCertificate{Library: certificate.Library, Fingerprint: "another person's"}, "000000")
	if !errors.Is(err, ErrNoToken) {
		t.Errorf("the PIN must not reach another person's token: %v", err)
	}

	key, err := OpenToken(certificate, signtest.PIN)
	if err = errors.Join(err, token.Unplug()); err != nil {
		t.Fatal(err)
	}
	if _, err := key.Sign(make([]byte, sha256.Size)); !errors.Is(err, ErrTokenRemoved) {
		t.Errorf("removed after the PIN: %v", err)
	}

	key.Close()
	if _, err := OpenToken(certificate, signtest.PIN); !errors.Is(err, ErrNoToken) {
		t.Errorf("removed before the PIN: %v", err)
	}
	if err := token.PlugIn(); err != nil {
		t.Fatal(err)
	}
	if key, err = OpenToken(certificate, signtest.PIN); err != nil {
		t.Fatalf("plugged in again: %v", err)
	}

	checkKey(t, key, id)
}

func TestBrokenDriversAreSkipped(t *testing.T) {
	signtest.NewToken(t, signtest.New("Nguyễn Văn Hùng", signtest.ECDSA()))
	working := os.Getenv(driverVariable)
	t.Setenv(driverVariable, "/missing.so:libm.so.6:"+working+":"+working)
	onlyCertificate(t)
}

func TestFileFailures(t *testing.T) {
	path := signtest.New("An", signtest.ECDSA()).WritePKCS12(t)
	if _, err := OpenFile(path, "wrong"); !errors.Is(err, ErrWrongPassword) {
		t.Errorf("wrong password: %v", err)
	}

	for _, bad := range []string{path + ".missing", signtest.WriteFile(t, "a.p12", []byte("%PDF-1.7"))} {
		if _, err := OpenFile(bad, signtest.Password); !errors.Is(err, ErrBadFile) {
			t.Errorf("%s: %v", bad, err)
		}
	}
}
