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
	issuer := testCA{root: newPublicCA(t), key: newKey(t)}
	intermediate := newKey(t)

	var err error
	if issuer.intermediate, err = signCertificate(&x509.Certificate{
		Subject:               pkix.Name{CommonName: "CA cấp tỉnh"},
		NotBefore:             today.AddDate(-1, 0, 0),
		NotAfter:              today.AddDate(5, 0, 0),
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageCertSign,
	}, issuer.root.cert, intermediate, issuer.root.key); err != nil {
		t.Fatal(err)
	}

	leaf := &x509.Certificate{
		Subject:     pkix.Name{CommonName: "phonghop"},
		NotBefore:   today.AddDate(0, 0, -1),
		NotAfter:    today.AddDate(1, 0, 0),
		DNSNames:    []string{"phonghop.hailam.gov.vn"},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if change != nil {
		change(leaf)
	}

	p, err := signCertificate(leaf, issuer.intermediate.cert, issuer.key, intermediate)
	if err != nil {
		t.Fatal(err)
	}

	issuer.leaf = p.cert
	return issuer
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
	}{
		1,
		empty,
		struct{ Type asn1.ObjectIdentifier }{data(1)},
		asn1.RawValue{Class: asn1.ClassContextSpecific, IsCompound: true, Bytes: all},
		empty,
	}))

	return must[[]byte](t)(asn1.Marshal(struct {
		Type    asn1.ObjectIdentifier
		Content asn1.RawValue
	}{data(2), asn1.RawValue{Class: asn1.ClassContextSpecific, IsCompound: true, Bytes: signed}}))
}

// The imported files may also contain the CA certificates and their keys. ParseBundle must still choose the server
// certificate, although the CA certificates expire later.
func TestParseBundleIgnoresCAKeys(t *testing.T) {
	issuer := newTestCA(t, nil)
	files := [][]byte{issuer.root.cert.Raw, issuer.intermediate.cert.Raw, issuer.leaf.Raw}
	for _, key := range []*ecdsa.PrivateKey{issuer.root.key, issuer.key, issuer.intermediate.key} {
		files = append(files, must[[]byte](t)(x509.MarshalPKCS8PrivateKey(key)))
	}

	for range 2 {
		bundle, err := ParseBundle(files, "", today)
		if err != nil || !bundle.Chain[0].Equal(issuer.leaf) || !bundle.Key.(*ecdsa.PrivateKey).Equal(issuer.key) {
			t.Errorf("%+v, %v", bundle, err)
		}
		slices.Reverse(files)
	}
}

// ParseBundle returns the same certificate and the same ordered chain for every supported file format.
func TestParseBundleFormats(t *testing.T) {
	issuer := newTestCA(t, nil)
	key := must[[]byte](t)(x509.MarshalPKCS8PrivateKey(issuer.key))
	old := must[[]byte](t)(x509.MarshalECPrivateKey(issuer.key))
	leaf := issuer.leaf.Raw
	intermediate := issuer.intermediate.cert.Raw
	root := issuer.root.cert.Raw

	pfx := func(e *pkcs12.Encoder) []byte {
		return must[[]byte](t)(e.Encode(
			issuer.key,
			issuer.leaf,
			[]*x509.Certificate{issuer.root.cert, issuer.intermediate.cert},
			"mật khẩu",
		))
	}

	for name, c := range map[string]struct {
		files         [][]byte
		unknownIssuer string
	}{
		"PEM, two files": {[][]byte{pemOf(pemTypeCert, leaf, intermediate, root), pemOf(pemTypeKey, key)}, ""},
		"one file, the root first": {
			[][]byte{slices.Concat(pemOf(pemTypeCert, root, intermediate, leaf), pemOf("EC PRIVATE KEY", old))},
			"",
		},
		"PEM with a byte order mark": {
			[][]byte{slices.Concat([]byte("\xef\xbb\xbf"), pemOf(pemTypeKey, key), pemOf(pemTypeCert, leaf, intermediate, root))},
			"",
		},
		"DER, four files": {[][]byte{root, key, leaf, intermediate}, ""},
		"PKCS #7":         {[][]byte{pkcs7Chain(t, issuer.root.cert, issuer.leaf, issuer.intermediate.cert), key}, ""},
		"PKCS #7 in PEM": {
			[][]byte{pemOf("PKCS7", pkcs7Chain(t, issuer.root.cert, issuer.leaf, issuer.intermediate.cert)), old},
			"",
		},
		"PFX of an old Windows":      {[][]byte{pfx(pkcs12.LegacyDES)}, ""},
		"PFX of a new Windows":       {[][]byte{pfx(pkcs12.Modern)}, ""},
		"PFX, and its parts besides": {[][]byte{pfx(pkcs12.Modern), leaf, intermediate}, ""},
		"without the root":           {[][]byte{leaf, intermediate, key}, "a public authority"},
		"without the intermediate":   {[][]byte{pemOf(pemTypeCert, leaf), key}, "CA cấp tỉnh"},
	} {
		bundle, err := ParseBundle(c.files, "mật khẩu", today)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}

		want := []*x509.Certificate{issuer.leaf, issuer.intermediate.cert}
		if c.unknownIssuer == "CA cấp tỉnh" {
			want = want[:1]
		}

		if !slices.EqualFunc(bundle.Chain, want, (*x509.Certificate).Equal) ||
			!issuer.key.Equal(bundle.Key) ||
			bundle.UnknownIssuer != c.unknownIssuer {
			t.Errorf("%s: a chain of %d, lacks %q", name, len(bundle.Chain), bundle.UnknownIssuer)
		}
	}
}

func TestParseBundleProblems(t *testing.T) {
	issuer := newTestCA(t, nil)
	der := func(key any) []byte { return must[[]byte](t)(x509.MarshalPKCS8PrivateKey(key)) }
	with := func(change func(*x509.Certificate)) [][]byte {
		issuer := newTestCA(t, change)
		return [][]byte{issuer.leaf.Raw, issuer.intermediate.cert.Raw, der(issuer.key)}
	}
	other := must[*rsa.PrivateKey](t)(rsa.GenerateKey(rand.Reader, 2048))
	for want, files := range map[CertificateProblem][][]byte{
		NoCertificate: {der(issuer.key), []byte("a letter")},
		NoKey:         {issuer.leaf.Raw, issuer.intermediate.cert.Raw},
		EncryptedKey:  {issuer.leaf.Raw, pemOf("ENCRYPTED PRIVATE KEY", []byte("secret"))},
		WrongPassword: {must[[]byte](t)(pkcs12.Modern.Encode(issuer.key, issuer.leaf, nil, "another"))},
		KeyMismatch:   {issuer.leaf.Raw, der(other)},
		SelfSigned:    {issuer.root.cert.Raw, der(issuer.root.key)},
		NoHostNames:   with(func(c *x509.Certificate) { c.DNSNames = nil }),
		WrongKeyUsage: with(func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageEmailProtection} }),
		Expired:       with(func(c *x509.Certificate) { c.NotAfter = today.Add(-time.Hour) }),
		NotYetValid:   with(func(c *x509.Certificate) { c.NotBefore = today.Add(time.Hour) }),
	} {
		_, err := ParseBundle(files, "mật khẩu", today)
		var bundleErr *BundleError
		if !errors.As(err, &bundleErr) || bundleErr.Problem != want {
			t.Errorf("%s: %v", want, err)
		}
	}
}

// Signing requests and truncated data are ignored.
func FuzzReadGiven(f *testing.F) {
	f.Add([]byte("-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n"), "")
	f.Add([]byte{0x30, 0x80, 0x06, 0x09, 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x07, 0x02}, "x")
	f.Fuzz(func(t *testing.T, data []byte, password string) {
		bundle, err := ParseBundle([][]byte{data, bytes.Clone(data)}, password, today)
		if err == nil && (len(bundle.Chain) == 0 || bundle.Key == nil) {
			t.Error("neither a certificate nor an error")
		}
	})
}
