package pki

import (
	"bytes"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"software.sslmate.com/src/go-pkcs12"
)

// CertificateBundle is an imported certificate with its private key and ordered chain.
type CertificateBundle struct {
	Key crypto.Signer
	// Chain starts with the server certificate. It omits the root, because clients must already have it.
	Chain []*x509.Certificate
	// UnknownIssuer is the name of the last certificate's issuer, if that issuer is neither in the files nor trusted by
	// this machine. Such an issuer is a private root or a missing intermediate CA. Otherwise the field is empty.
	UnknownIssuer string
}

// CertificateProblem is the reason why files cannot be used as a server certificate.
type CertificateProblem string

// Problems reported by BundleError.
const (
	NoCertificate CertificateProblem = "no_certificate"  // the files contain no certificate
	NoKey         CertificateProblem = "no_key"          // the files contain no private key
	EncryptedKey  CertificateProblem = "encrypted_key"   // a PEM file's key is encrypted
	WrongPassword CertificateProblem = "wrong_password"  // wrong or missing PFX password
	KeyMismatch   CertificateProblem = "key_mismatch"    // the key matches no certificate
	SelfSigned    CertificateProblem = "self_signed"     // not issued by a CA
	NoHostNames   CertificateProblem = "no_host_names"   // no DNS names or IP addresses
	WrongKeyUsage CertificateProblem = "wrong_key_usage" // not valid for server authentication
	Expired       CertificateProblem = "expired"         // At is the expiry time
	NotYetValid   CertificateProblem = "not_yet_valid"   // At is the start of validity
)

// BundleError tells the user why the chosen files cannot be used.
type BundleError struct {
	Problem CertificateProblem
	At      time.Time
}

func (e *BundleError) Error() string { return "the institution's certificate: " + string(e.Problem) }

const maxBundleCerts = 50

// ParseBundle reads one certificate and its key from files as CAs deliver them: PEM, DER (.cer), PKCS #7 (.p7b) or
// PKCS #12 (.pfx, .p12), in any order, combined or separate. The error is a *BundleError.
func ParseBundle(files [][]byte, password string, now time.Time) (*CertificateBundle, error) {
	var p parsedFiles
	for _, f := range files {
		if err := p.add(f, password); err != nil {
			return nil, err
		}
	}

	bundle, err := p.buildBundle(now)
	if err != nil {
		return nil, err
	}

	return bundle, bundle.validate(now)
}

// parsedFiles collects the certificates and keys found in the files.
type parsedFiles struct {
	certs []*x509.Certificate
	keys  []crypto.Signer
}

func (p *parsedFiles) add(data []byte, password string) error {
	data = bytes.TrimPrefix(data, []byte("\xef\xbb\xbf"))
	if block, _ := pem.Decode(data); block == nil {
		return p.addDER(data, password)
	}

	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == "ENCRYPTED PRIVATE KEY" || strings.Contains(block.Headers["Proc-Type"], "ENCRYPTED") {
			return &BundleError{Problem: EncryptedKey}
		}
		if err := p.addDER(block.Bytes, password); err != nil {
			return err
		}
	}

	return nil
}

// addDER ignores anything that is not a certificate or key, such as a signing request.
func (p *parsedFiles) addDER(der []byte, password string) error {
	if certs, err := x509.ParseCertificates(der); err == nil {
		p.certs = append(p.certs, certs...)
		return nil
	}

	if key := parsePrivateKey(der); key != nil {
		p.keys = append(p.keys, key)
		return nil
	}

	if certs := parsePKCS7Certs(der); certs != nil {
		p.certs = append(p.certs, certs...)
		return nil
	}

	key, cert, others, err := pkcs12.DecodeChain(der, password)
	if errors.Is(err, pkcs12.ErrIncorrectPassword) {
		return &BundleError{Problem: WrongPassword}
	}

	if signer, ok := key.(crypto.Signer); err == nil && ok {
		p.keys = append(p.keys, signer)
		p.certs = append(append(p.certs, cert), others...)
	}

	return nil
}

func parsePrivateKey(der []byte) crypto.Signer {
	if key, err := x509.ParsePKCS8PrivateKey(der); err == nil {
		signer, _ := key.(crypto.Signer)
		return signer
	}

	if key, err := x509.ParseECPrivateKey(der); err == nil {
		return key
	}
	if key, err := x509.ParsePKCS1PrivateKey(der); err == nil {
		return key
	}

	return nil
}

// parsePKCS7Certs parses a certificates-only PKCS #7 file, the chain format of Windows CAs (RFC 5652, 5.1).
func parsePKCS7Certs(der []byte) []*x509.Certificate {
	var outer struct {
		Type    asn1.ObjectIdentifier
		Content struct {
			Version int
			Digests asn1.RawValue `asn1:"set"`
			Inner   asn1.RawValue
			Certs   asn1.RawValue `asn1:"optional,tag:0"`
			Rest    asn1.RawValue `asn1:"optional,tag:1"`
			Signers asn1.RawValue `asn1:"set"`
		} `asn1:"explicit,tag:0"`
	}
	if _, err := asn1.Unmarshal(der, &outer); err != nil || !outer.Type.Equal(asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 2}) {
		return nil
	}

	certs, err := x509.ParseCertificates(outer.Content.Certs.Bytes)
	if err != nil {
		return nil
	}

	return certs
}

// buildBundle finds the certificate that matches a key and builds its chain.
func (p *parsedFiles) buildBundle(now time.Time) (*CertificateBundle, error) {
	switch {
	case len(p.certs) == 0 || len(p.certs) > maxBundleCerts:
		return nil, &BundleError{Problem: NoCertificate}
	case len(p.keys) == 0:
		return nil, &BundleError{Problem: NoKey}
	}

	var bundle *CertificateBundle
	for _, key := range p.keys {
		for _, c := range p.certs {
			public, ok := key.Public().(interface{ Equal(crypto.PublicKey) bool })
			matchesKey := ok && public.Equal(c.PublicKey)
			if matchesKey && (bundle == nil || isBetterServerCertificate(c, bundle.Chain[0])) {
				bundle = &CertificateBundle{Key: key, Chain: []*x509.Certificate{c}}
			}
		}
	}

	if bundle == nil {
		return nil, &BundleError{Problem: KeyMismatch}
	}
	if isRoot(bundle.Chain[0]) {
		return nil, &BundleError{Problem: SelfSigned}
	}

	for len(bundle.Chain) <= len(p.certs) {
		last := bundle.Chain[len(bundle.Chain)-1]
		i := slices.IndexFunc(p.certs, func(c *x509.Certificate) bool {
			return bytes.Equal(c.RawSubject, last.RawIssuer) && last.CheckSignatureFrom(c) == nil
		})
		if i < 0 {
			if !bundle.isTrusted(now) {
				bundle.UnknownIssuer = IssuerName(last)
			}
			return bundle, nil
		}

		if isRoot(p.certs[i]) {
			return bundle, nil
		}

		bundle.Chain = append(bundle.Chain, p.certs[i])
	}

	return bundle, nil
}

// isBetterServerCertificate reports whether c is a better choice for the server certificate than other. A non-CA
// certificate is better than a CA certificate, because the imported files may also contain the CA's certificate and
// key. If that does not decide, the certificate that expires later is better.
func isBetterServerCertificate(c, other *x509.Certificate) bool {
	if c.IsCA != other.IsCA {
		return other.IsCA
	}
	return c.NotAfter.After(other.NotAfter)
}

func isRoot(c *x509.Certificate) bool { return bytes.Equal(c.RawSubject, c.RawIssuer) }

// IssuerName returns the name of a certificate's issuer.
func IssuerName(c *x509.Certificate) string {
	if c.Issuer.CommonName != "" {
		return c.Issuer.CommonName
	}
	return c.Issuer.String()
}

// isTrusted reports whether the system roots trust the chain.
func (bundle *CertificateBundle) isTrusted(now time.Time) bool {
	intermediates := x509.NewCertPool()
	for _, c := range bundle.Chain[1:] {
		intermediates.AddCert(c)
	}
	_, err := bundle.Chain[0].Verify(x509.VerifyOptions{Intermediates: intermediates, CurrentTime: now})
	return err == nil
}

// validate returns an error if browsers would reject the certificate.
func (bundle *CertificateBundle) validate(now time.Time) error {
	leaf := bundle.Chain[0]
	forServers := len(leaf.ExtKeyUsage)+len(leaf.UnknownExtKeyUsage) == 0 ||
		slices.Contains(leaf.ExtKeyUsage, x509.ExtKeyUsageServerAuth) || slices.Contains(leaf.ExtKeyUsage, x509.ExtKeyUsageAny)
	switch {
	case now.After(leaf.NotAfter):
		return &BundleError{Problem: Expired, At: leaf.NotAfter}
	case now.Before(leaf.NotBefore):
		return &BundleError{Problem: NotYetValid, At: leaf.NotBefore}
	case !forServers:
		return &BundleError{Problem: WrongKeyUsage}
	case len(leaf.DNSNames)+len(leaf.IPAddresses) == 0:
		return &BundleError{Problem: NoHostNames}
	}

	return nil
}

func (bundle *CertificateBundle) tlsCertificate() *tls.Certificate {
	out := &tls.Certificate{PrivateKey: bundle.Key, Leaf: bundle.Chain[0]}
	for _, c := range bundle.Chain {
		out.Certificate = append(out.Certificate, c.Raw)
	}
	return out
}

// encodePEM encodes the bundle in a form that ParseBundle accepts.
func (bundle *CertificateBundle) encodePEM() ([]byte, error) {
	key, err := x509.MarshalPKCS8PrivateKey(bundle.Key)
	if err != nil {
		return nil, fmt.Errorf("write the institution's key: %w", err)
	}

	out := pem.EncodeToMemory(&pem.Block{Type: pemTypeKey, Bytes: key})
	for _, c := range bundle.Chain {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: pemTypeCert, Bytes: c.Raw})...)
	}

	return out, nil
}
