// Package pades signs PDF files (PAdES, ETSI EN 319 142-1) with a key that stays on the signer's computer.
//
// Signing has two steps. [Prepare] appends a signature [Field] with an empty value as an incremental update, so earlier
// signatures stay valid and a PDF/A-2b file stays PDF/A-2b. [NewPending] then gives the digest that the key must sign,
// and [Pending.Attach] verifies the signature and writes it into the file.
//
// [AddValidationData], [PrepareTimestamp] and [AttachTimestamp] keep the signatures verifiable after their certificates expire.
//
// The functions that append an update parse untrusted files and images: call them only in a worker process with time and
// memory limits. Pending and AttachTimestamp parse no PDF.
package pades

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/asn1"
	"errors"
	"slices"
	"time"

	"golang.org/x/crypto/cryptobyte"
	tag "golang.org/x/crypto/cryptobyte/asn1"

	"phonghop/server/internal/files/signature/tsa"
)

// Errors about the signer's certificate and signature.
var (
	ErrCertificateExpired = errors.New("pades: the certificate has expired or is not valid yet")
	ErrUnsuitableKey      = errors.New("pades: the key is too weak or not meant for signing")
	ErrWrongSignature     = errors.New("pades: the signature does not match the certificate")
)

// MaxChainBytes limits the total size of the certificates in one signature.
const MaxChainBytes = 12 << 10

// reservedBytes is the space for the signature value: the certificates, a timestamp, the signature and the CMS structure.
const reservedBytes = MaxChainBytes + tsa.MaxTokenBytes + 2<<10

// emptyValue is the signature value as Prepare writes it.
var emptyValue = slices.Concat([]byte("<"), bytes.Repeat([]byte("0"), 2*reservedBytes), []byte(">"))

// CheckCertificate reports whether a certificate may sign at the given time. It returns ErrCertificateExpired, or
// ErrUnsuitableKey unless the key is a signing key of at least 2,048 bits for RSA or 256 bits for ECDSA (Circular
// 15/2025/TT-BKHCN). It checks neither the issuer nor revocation.
func CheckCertificate(c *x509.Certificate, at time.Time) error {
	strong := false
	switch key := c.PublicKey.(type) {
	case *rsa.PublicKey:
		strong = key.N.BitLen() >= 2048
	case *ecdsa.PublicKey:
		strong = key.Params().BitSize >= 256
	}

	const signingUsages = x509.KeyUsageDigitalSignature | x509.KeyUsageContentCommitment
	switch {
	case at.Before(c.NotBefore), at.After(c.NotAfter):
		return ErrCertificateExpired
	case !strong, c.KeyUsage != 0 && c.KeyUsage&signingUsages == 0:
		return ErrUnsuitableKey
	}

	return nil
}

// Pending is a prepared file that waits for its signature. It is immutable.
type Pending struct {
	file        []byte
	valueOffset int
	chain       []*x509.Certificate
	attributes  []byte // the signed attributes, as a DER set
}

// NewPending takes the result of Prepare and the signer's certificate, followed by any of its issuers.
func NewPending(prepared []byte, chain []*x509.Certificate) (*Pending, error) {
	at := bytes.LastIndex(prepared, emptyValue)
	if at < 0 || len(chain) == 0 {
		return nil, errors.New("pades: no empty signature or no certificate")
	}

	content := sha256.New()
	content.Write(prepared[:at])
	content.Write(prepared[at+len(emptyValue):])

	return &Pending{
		file:        prepared,
		valueOffset: at,
		chain:       chain,
		attributes:  signedAttributes(content.Sum(nil), chain[0]),
	}, nil
}

// Digest returns the SHA-256 hash that the key must sign.
func (p *Pending) Digest() []byte {
	sum := sha256.Sum256(p.attributes)
	return sum[:]
}

// Attach returns the signed file. signature is as crypto.Signer returns it: PKCS #1 v1.5 for RSA, and ASN.1 for ECDSA.
// Attach returns ErrWrongSignature if it does not verify. Otherwise it calls timestamp, which returns an RFC 3161 token for
// the signature, or nil to sign without one.
func (p *Pending) Attach(signature []byte, timestamp func(signature []byte) []byte) ([]byte, error) {
	signer := p.chain[0]
	algorithm := x509.SHA256WithRSA
	if signer.PublicKeyAlgorithm == x509.ECDSA {
		algorithm = x509.ECDSAWithSHA256
	}
	if signer.CheckSignature(algorithm, p.attributes, signature) != nil {
		return nil, ErrWrongSignature
	}

	return withValue(p.file, p.valueOffset, p.signedData(signature, timestamp(signature)))
}

var (
	oidData               = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 1}
	oidSignedData         = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 2}
	oidContentType        = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 3}
	oidMessageDigest      = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 4}
	oidSigningCertificate = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 16, 2, 47} // version 2, RFC 5035
	oidSignatureTimestamp = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 16, 2, 14}
	oidSHA256             = asn1.ObjectIdentifier{2, 16, 840, 1, 101, 3, 4, 2, 1}
	oidRSA                = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 1, 1}
	oidECDSAWithSHA256    = asn1.ObjectIdentifier{1, 2, 840, 10045, 4, 3, 2}
)

// signedAttributes encodes what the key signs, in the order that DER requires. PAdES forbids a signing time here; it is
// in the signature dictionary.
func signedAttributes(contentHash []byte, signer *x509.Certificate) []byte {
	certificateHash := sha256.Sum256(signer.Raw)
	certificateID := sequence(encode(certificateHash[:]))   // ESSCertIDv2 of RFC 5035
	signingCertificate := sequence(sequence(certificateID)) // SigningCertificateV2, with a list of one ID

	return set(
		sequence(encode(oidContentType), set(encode(oidData))),
		sequence(encode(oidMessageDigest), set(encode(contentHash))),
		sequence(encode(oidSigningCertificate), set(signingCertificate)),
	)
}

// signedData encodes a detached CMS signature (RFC 5652, section 5). CMS libraries sign in one call, so they cannot wait
// for a key on another computer.
func (p *Pending) signedData(signature, token []byte) []byte {
	signer := p.chain[0]
	explicit := tag.Tag(0).ContextSpecific().Constructed()
	digestAlgorithm := sequence(encode(oidSHA256))

	signatureAlgorithm := sequence(encode(oidRSA), asn1.NullBytes)
	if signer.PublicKeyAlgorithm == x509.ECDSA {
		signatureAlgorithm = sequence(encode(oidECDSAWithSHA256))
	}

	var certificates [][]byte
	for _, c := range p.chain {
		certificates = append(certificates, c.Raw)
	}

	attributes := slices.Concat([]byte{byte(explicit)}, p.attributes[1:]) // the set, retagged as [0]
	var unsigned []byte
	if token != nil {
		unsigned = constructed(explicit+1, sequence(encode(oidSignatureTimestamp), set(token)))
	}

	signerInfo := sequence(
		encode(1),
		sequence(signer.RawIssuer, encode(signer.SerialNumber)),
		digestAlgorithm,
		attributes,
		signatureAlgorithm,
		encode(signature),
		unsigned,
	)

	return sequence(encode(oidSignedData), constructed(explicit,
		sequence(encode(1), set(digestAlgorithm), sequence(encode(oidData)), constructed(explicit, certificates...), set(signerInfo))))
}

// encode returns the DER encoding of an integer, an object identifier or a byte string.
func encode(value any) []byte {
	out, _ := asn1.Marshal(value) // cannot fail for these types
	return out
}

func sequence(parts ...[]byte) []byte { return constructed(tag.SEQUENCE, parts...) }
func set(parts ...[]byte) []byte      { return constructed(tag.SET, parts...) }

func constructed(t tag.Tag, parts ...[]byte) []byte {
	var b cryptobyte.Builder
	b.AddASN1(t, func(b *cryptobyte.Builder) { b.AddBytes(slices.Concat(parts...)) })
	return b.BytesOrPanic() // fails only for tags above 30
}
