//go:build !js

package keypin

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"math/big"
	"net"
	"sync"
	"testing"
	"time"
)

type testCA struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

func newKey(t *testing.T) *ecdsa.PrivateKey {
	t.Helper()
	k, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func signCertificate(t *testing.T, tpl, parent *x509.Certificate, pub, signer *ecdsa.PrivateKey) *x509.Certificate {
	t.Helper()
	tpl.SerialNumber = big.NewInt(time.Now().UnixNano())

	der, err := x509.CreateCertificate(rand.Reader, tpl, parent, pub.Public(), signer)
	if err != nil {
		t.Fatal(err)
	}

	c, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}

	return c
}

func newAuthority(t *testing.T, unit string) testCA {
	t.Helper()
	k := newKey(t)
	tpl := &x509.Certificate{
		Subject:               pkix.Name{CommonName: "room", OrganizationalUnit: []string{unit}},
		NotBefore:             time.Now().Add(-time.Hour),
		NotAfter:              time.Now().AddDate(10, 0, 0),
		IsCA:                  true,
		BasicConstraintsValid: true,
		MaxPathLenZero:        true,
		KeyUsage:              x509.KeyUsageCertSign,
		PermittedDNSDomains:   []string{"local"},
	}

	return testCA{signCertificate(t, tpl, tpl, k, k), k}
}

func (a testCA) issueLeaf(t *testing.T, k *ecdsa.PrivateKey, change func(*x509.Certificate)) *x509.Certificate {
	t.Helper()
	tpl := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "server"},
		NotBefore:   time.Now().Add(-time.Hour),
		NotAfter:    time.Now().AddDate(1, 0, 0),
		DNSNames:    []string{"elsewhere.local"},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if change != nil {
		change(tpl)
	}

	return signCertificate(t, tpl, a.cert, k, a.key)
}

// handshake connects a client that uses verify to a server with this chain, and returns the client's error.
func handshake(t *testing.T, verify func(tls.ConnectionState) error, key *ecdsa.PrivateKey, chain ...*x509.Certificate) error {
	t.Helper()
	cert := tls.Certificate{PrivateKey: key}
	for _, c := range chain {
		cert.Certificate = append(cert.Certificate, c.Raw)
	}

	ln, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{cert}})
	if err != nil {
		t.Fatal(err)
	}

	var wg sync.WaitGroup
	wg.Go(func() {
		conn, err := ln.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		_ = conn.(*tls.Conn).Handshake() // only the client's result is tested
	})
	defer wg.Wait()
	defer ln.Close()

	cfg := ClientConfig(New(Fingerprint{}))
	cfg.VerifyConnection = verify

	conn, err := tls.DialWithDialer(&net.Dialer{Timeout: 10 * time.Second}, "tcp", ln.Addr().String(), cfg)
	if err == nil {
		err = conn.Close()
	}

	return err
}

func TestHandshake(t *testing.T) {
	room := newAuthority(t, RoomCAOrganizationalUnit)
	other := newAuthority(t, RoomCAOrganizationalUnit)
	public := newAuthority(t, "some public authority")
	key, otherKey := newKey(t), newKey(t)
	leaf := room.issueLeaf(t, key, nil)

	years := func(n int) func(*x509.Certificate) {
		return func(c *x509.Certificate) {
			c.NotBefore = time.Now().AddDate(n, 0, 0)
			c.NotAfter = time.Now().AddDate(n+1, 0, 0)
		}
	}

	tests := []struct {
		name  string
		want  Fingerprint
		key   *ecdsa.PrivateKey
		chain []*x509.Certificate
		err   any // nil, or a pointer for errors.As
	}{
		{"the room's authority", FingerprintOf(room.cert), key, []*x509.Certificate{leaf, room.cert}, nil},
		{"renewed certificate", FingerprintOf(room.cert), key, []*x509.Certificate{room.issueLeaf(t, key, years(1)), room.cert}, nil},
		{
			"renewed with another key",
			FingerprintOf(room.cert),
			otherKey,
			[]*x509.Certificate{room.issueLeaf(t, otherKey, nil), room.cert},
			nil,
		},
		{
			"not valid yet by this clock",
			FingerprintOf(room.cert),
			key,
			[]*x509.Certificate{room.issueLeaf(t, key, years(5)), room.cert},
			nil,
		},
		{"authority not sent", FingerprintOf(room.cert), key, []*x509.Certificate{leaf}, new(*KeyChangedError)},
		{
			"another room",
			FingerprintOf(room.cert),
			otherKey,
			[]*x509.Certificate{other.issueLeaf(t, otherKey, nil), other.cert},
			new(*KeyChangedError),
		},
		{
			"another room that shows our authority",
			FingerprintOf(room.cert),
			otherKey,
			[]*x509.Certificate{other.issueLeaf(t, otherKey, nil), room.cert},
			new(*ChainError),
		},
		{
			"our authority behind theirs",
			FingerprintOf(room.cert),
			otherKey,
			[]*x509.Certificate{other.issueLeaf(t, otherKey, nil), other.cert, room.cert},
			new(*ChainError),
		},
		{"certificate for a client", FingerprintOf(room.cert), key, []*x509.Certificate{room.issueLeaf(t, key, func(c *x509.Certificate) {
			c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
		}), room.cert}, new(*ChainError)},
		{
			"name that the authority may not sign",
			FingerprintOf(room.cert),
			key,
			[]*x509.Certificate{room.issueLeaf(t, key, func(c *x509.Certificate) {
				c.DNSNames = []string{"bank.example"}
			}), room.cert},
			new(*ChainError),
		},
		{
			"never valid with its authority",
			FingerprintOf(room.cert),
			key,
			[]*x509.Certificate{room.issueLeaf(t, key, years(-9)), room.cert},
			new(*ChainError),
		},
		{"institution's certificate", FingerprintOf(leaf), key, []*x509.Certificate{leaf}, nil},
		{
			"institution's certificate, other key",
			FingerprintOf(leaf),
			otherKey,
			[]*x509.Certificate{public.issueLeaf(t, otherKey, nil), public.cert},
			new(*KeyChangedError),
		},
		{
			"a public authority's key is no pin",
			FingerprintOf(public.cert),
			otherKey,
			[]*x509.Certificate{public.issueLeaf(t, otherKey, nil), public.cert},
			new(*KeyChangedError),
		},
		{"nothing expected", Fingerprint{}, key, []*x509.Certificate{leaf, room.cert}, new(*KeyChangedError)},
	}

	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			err := handshake(t, verifierOf(tc.want), tc.key, tc.chain...)
			switch {
			case tc.err == nil && err != nil:
				t.Fatalf("refused: %v", err)
			case tc.err != nil && err == nil:
				t.Fatal("accepted")
			case tc.err != nil && !errors.As(err, tc.err):
				t.Fatalf("error is %T %v, want %T", err, err, tc.err)
			}
		})
	}
}

func TestKeyChangedErrorHasBothFingerprints(t *testing.T) {
	room := newAuthority(t, RoomCAOrganizationalUnit)
	other := newAuthority(t, RoomCAOrganizationalUnit)
	key := newKey(t)
	err := handshake(t, verifierOf(FingerprintOf(room.cert)), key, other.issueLeaf(t, key, nil), other.cert)
	var changed *KeyChangedError
	if !errors.As(err, &changed) || changed.Want != FingerprintOf(room.cert) || changed.Got != FingerprintOf(other.cert) {
		t.Fatalf("error %v", err)
	}
}

func TestPinTrustsOnFirstUse(t *testing.T) {
	room := newAuthority(t, RoomCAOrganizationalUnit)
	other := newAuthority(t, RoomCAOrganizationalUnit)
	key := newKey(t)

	p := New(Fingerprint{})
	if err := handshake(t, p.VerifyConnection, key, room.issueLeaf(t, key, nil), room.cert); err != nil {
		t.Fatal(err)
	}
	if p.Fingerprint() != FingerprintOf(room.cert) {
		t.Fatal("learnt something else than the room's authority")
	}

	err := handshake(t, p.VerifyConnection, key, other.issueLeaf(t, key, nil), other.cert)
	if changed := (*KeyChangedError)(nil); !errors.As(err, &changed) {
		t.Fatalf("another room: %v", err)
	}
	if p.Fingerprint() != FingerprintOf(room.cert) {
		t.Fatal("a refused server changed the pin")
	}
}

// A Pin caches only the certificate chain that it accepted. The cache never causes a different or rejected chain to be
// accepted.
func TestPinCachesOnlyAcceptedChain(t *testing.T) {
	room := newAuthority(t, RoomCAOrganizationalUnit)
	other := newAuthority(t, RoomCAOrganizationalUnit)
	key := newKey(t)

	p := New(FingerprintOf(room.cert))
	ours := room.issueLeaf(t, key, nil)
	theirs := other.issueLeaf(t, key, nil)
	for i, c := range []struct {
		chain  []*x509.Certificate
		passes bool
	}{
		{nil, false},
		{[]*x509.Certificate{ours, room.cert}, true},
		{[]*x509.Certificate{theirs, room.cert}, false},
		{[]*x509.Certificate{ours}, false},
		{[]*x509.Certificate{room.issueLeaf(t, newKey(t), nil), room.cert}, true},
	} {
		for range 2 {
			if err := p.VerifyConnection(tls.ConnectionState{PeerCertificates: c.chain}); (err == nil) != c.passes {
				t.Errorf("chain %d: %v", i, err)
			}
		}
	}
}

func TestPinUsesLeafKeyForExternalCA(t *testing.T) {
	public := newAuthority(t, "some public authority")
	key := newKey(t)
	leaf := public.issueLeaf(t, key, nil)

	p := New(Fingerprint{})
	if err := handshake(t, p.VerifyConnection, key, leaf, public.cert); err != nil {
		t.Fatal(err)
	}
	if p.Fingerprint() != FingerprintOf(leaf) {
		t.Fatal("a foreign authority was learnt instead of the server's own key")
	}
}

func TestConcurrentFirstUsePinsOneKey(t *testing.T) {
	p := New(Fingerprint{})
	key := newKey(t)
	var wg sync.WaitGroup
	ok := make(chan Fingerprint, 8)
	for range 8 {
		room := newAuthority(t, RoomCAOrganizationalUnit)
		chain := []*x509.Certificate{room.issueLeaf(t, key, nil), room.cert}
		wg.Go(func() {
			if p.VerifyConnection(tls.ConnectionState{PeerCertificates: chain}) == nil {
				ok <- FingerprintOf(room.cert)
			}
		})
	}

	wg.Wait()
	close(ok)
	if len(ok) != 1 || <-ok != p.Fingerprint() {
		t.Fatal("more than one of eight different rooms was accepted")
	}
}

func TestNoCertificate(t *testing.T) {
	if err := verifierOf(Fingerprint{1})(tls.ConnectionState{}); !errors.Is(err, ErrNoCertificate) {
		t.Fatal(err)
	}
	if err := New(Fingerprint{}).VerifyConnection(tls.ConnectionState{}); !errors.Is(err, ErrNoCertificate) {
		t.Fatal(err)
	}
}

func verifierOf(want Fingerprint) func(tls.ConnectionState) error {
	return func(cs tls.ConnectionState) error { return VerifyChain(want, cs.PeerCertificates) }
}
