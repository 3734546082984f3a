package pki

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"slices"
	"testing"
	"time"

	"software.sslmate.com/src/go-pkcs12"
)

// testCA is an institution's root and intermediate CA, with one issued certificate.
type testCA struct {
	root, intermediate keyPair
	key                *ecdsa.PrivateKey
	leaf               *x509.Certificate
}

func newTestCA(t *testing.T, change func(*x509.Certificate)) testCA {
	t.Helper()
	o := testCA{root: publicAuthority(t), key: newKey(t)}
	between := newKey(t)
	var err error
	if o.intermediate, err = sign(&x509.Certificate{
		Subject: pkix.Name{CommonName: "CA cấp tỉnh"}, NotBefore: today.AddDate(-1, 0, 0), NotAfter: today.AddDate(5, 0, 0), IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}, o.root.cert, between, o.root.key); err != nil {
		t.Fatal(err)
	}
	leaf := &x509.Certificate{
		Subject: pkix.Name{CommonName: "phonghop"}, NotBefore: today.AddDate(0, 0, -1), NotAfter: today.AddDate(1, 0, 0), DNSNames: []string{"phonghop.hailam.gov.vn"},
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if change != nil {
		change(leaf)
	}
	p, err := sign(leaf, o.intermediate.cert, o.key, between)
	if err != nil {
		t.Fatal(err)
	}
	o.leaf = p.cert
	return o
}

func pemOf(kind string, der ...[]byte) (out []byte) {
	for _, d := range der {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: d})...)
	}
	return out
}

func must[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// pkcs7Chain returns a certificates-only PKCS #7 file, as Windows produces.
func pkcs7Chain(t *testing.T, certs ...*x509.Certificate) []byte {
	t.Helper()
	var all []byte
	for _, c := range certs {
		all = append(all, c.Raw...)
	}
	data := func(arc int) asn1.ObjectIdentifier { return asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, arc} }
	empty := asn1.RawValue{Class: asn1.ClassUniversal, Tag: asn1.TagSet, IsCompound: true}
	signed := must[[]byte](t)(asn1.Marshal(struct {
		Version int
		Digests asn1.RawValue
		Inner   struct{ Type asn1.ObjectIdentifier }
		Certs   asn1.RawValue
		Signers asn1.RawValue
	}{1, empty, struct{ Type asn1.ObjectIdentifier }{data(1)}, asn1.RawValue{Class: asn1.ClassContextSpecific, IsCompound: true, Bytes: all}, empty}))
	return must[[]byte](t)(asn1.Marshal(struct {
		Type    asn1.ObjectIdentifier
		Content asn1.RawValue
	}{data(2), asn1.RawValue{Class: asn1.ClassContextSpecific, IsCompound: true, Bytes: signed}}))
}

// If the CA's own keys are among the files, the non-CA certificate is chosen, although the others expire later.
func TestParseBundleIgnoresCAKeys(t *testing.T) {
	o := newTestCA(t, nil)
	files := [][]byte{o.root.cert.Raw, o.intermediate.cert.Raw, o.leaf.Raw}
	for _, key := range []*ecdsa.PrivateKey{o.root.key, o.key, o.intermediate.key} {
		files = append(files, must[[]byte](t)(x509.MarshalPKCS8PrivateKey(key)))
	}
	for range 2 {
		if g, err := ParseBundle(files, "", today); err != nil || !g.Chain[0].Equal(o.leaf) || !g.Key.(*ecdsa.PrivateKey).Equal(o.key) {
			t.Errorf("%+v, %v", g, err)
		}
		slices.Reverse(files)
	}
}

// Every format gives the same certificate and ordered chain.
func TestParseBundleFormats(t *testing.T) {
	o := newTestCA(t, nil)
	key := must[[]byte](t)(x509.MarshalPKCS8PrivateKey(o.key))
	old := must[[]byte](t)(x509.MarshalECPrivateKey(o.key))
	leaf, between, root := o.leaf.Raw, o.intermediate.cert.Raw, o.root.cert.Raw
	pfx := func(e *pkcs12.Encoder) []byte {
		return must[[]byte](t)(e.Encode(o.key, o.leaf, []*x509.Certificate{o.root.cert, o.intermediate.cert}, "mật khẩu"))
	}
	for name, c := range map[string]struct {
		files [][]byte
		lacks string
	}{
		"PEM, two files":             {[][]byte{pemOf(blockCert, leaf, between, root), pemOf(blockKey, key)}, ""},
		"one file, the root first":   {[][]byte{slices.Concat(pemOf(blockCert, root, between, leaf), pemOf("EC PRIVATE KEY", old))}, ""},
		"with a mark of Notepad's":   {[][]byte{slices.Concat([]byte("\xef\xbb\xbf"), pemOf(blockKey, key), pemOf(blockCert, leaf, between, root))}, ""},
		"DER, four files":            {[][]byte{root, key, leaf, between}, ""},
		"a chain of Windows":         {[][]byte{pkcs7Chain(t, o.root.cert, o.leaf, o.intermediate.cert), key}, ""},
		"the same as text":           {[][]byte{pemOf("PKCS7", pkcs7Chain(t, o.root.cert, o.leaf, o.intermediate.cert)), old}, ""},
		"PFX of an old Windows":      {[][]byte{pfx(pkcs12.LegacyDES)}, ""},
		"PFX of a new Windows":       {[][]byte{pfx(pkcs12.Modern)}, ""},
		"PFX, and its parts besides": {[][]byte{pfx(pkcs12.Modern), leaf, between}, ""},
		"without the root":           {[][]byte{leaf, between, key}, "a public authority"},
		"without the one between":    {[][]byte{pemOf(blockCert, leaf), key}, "CA cấp tỉnh"},
	} {
		g, err := ParseBundle(c.files, "mật khẩu", today)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		want := []*x509.Certificate{o.leaf, o.intermediate.cert}
		if c.lacks == "CA cấp tỉnh" {
			want = want[:1]
		}
		if !slices.EqualFunc(g.Chain, want, (*x509.Certificate).Equal) || !o.key.Equal(g.Key) || g.UnknownIssuer != c.lacks {
			t.Errorf("%s: a chain of %d, lacks %q", name, len(g.Chain), g.UnknownIssuer)
		}
	}
}

func TestParseBundleProblems(t *testing.T) {
	o := newTestCA(t, nil)
	der := func(key any) []byte { return must[[]byte](t)(x509.MarshalPKCS8PrivateKey(key)) }
	with := func(change func(*x509.Certificate)) [][]byte {
		o := newTestCA(t, change)
		return [][]byte{o.leaf.Raw, o.intermediate.cert.Raw, der(o.key)}
	}
	other := must[*rsa.PrivateKey](t)(rsa.GenerateKey(rand.Reader, 2048))
	for want, files := range map[Problem][][]byte{
		NoCertificate: {der(o.key), []byte("a letter")},
		NoKey:         {o.leaf.Raw, o.intermediate.cert.Raw},
		EncryptedKey:  {o.leaf.Raw, pemOf("ENCRYPTED PRIVATE KEY", []byte("secret"))},
		WrongPassword: {must[[]byte](t)(pkcs12.Modern.Encode(o.key, o.leaf, nil, "another"))},
		KeyMismatch:   {o.leaf.Raw, der(other)},
		SelfSigned:    {o.root.cert.Raw, der(o.root.key)},
		NoNames:       with(func(c *x509.Certificate) { c.DNSNames = nil }),
		WrongKeyUsage: with(func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageEmailProtection} }),
		Expired:       with(func(c *x509.Certificate) { c.NotAfter = today.Add(-time.Hour) }),
		NotYetValid:   with(func(c *x509.Certificate) { c.NotBefore = today.Add(time.Hour) }),
	} {
		_, err := ParseBundle(files, "mật khẩu", today)
		var flaw *BundleError
		if !errors.As(err, &flaw) || flaw.Problem != want {
			t.Errorf("%s: %v", want, err)
		}
	}
}

// Signing requests and truncated data are ignored.
func FuzzReadGiven(f *testing.F) {
	f.Add([]byte("-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n"), "")
	f.Add([]byte{0x30, 0x80, 0x06, 0x09, 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x07, 0x02}, "x")
	f.Fuzz(func(t *testing.T, data []byte, password string) {
		if g, err := ParseBundle([][]byte{data, bytes.Clone(data)}, password, today); err == nil && (len(g.Chain) == 0 || g.Key == nil) {
			t.Error("neither a certificate nor an error")
		}
	})
}
