package signature

import (
	"crypto"
	"crypto/rsa"
	"crypto/x509/pkix"
	"encoding/asn1"
	"io"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/pkcs7"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// isValidRSAVariant reports whether a detached signature is valid in one of two forms that pdfcpu does not accept, and
// that real Vietnamese documents have:
//
//   - It has no signed attributes, so the key signs the file's digest directly (RFC 5652, 5.4).
//   - Its DigestInfo omits the NULL parameters of the hash algorithm (RFC 5754, 2).
func isValidRSAVariant(file io.ReaderAt, value types.Dict, c *signerCert) bool {
	key, isRSA := c.PublicKey.(*rsa.PublicKey)
	algorithm := c.info.DigestAlgorithm.Algorithm
	hash, err := pkcs7.HashForOID(algorithm)

	gapStart, gapEnd, end, ok := parseByteRange(value)
	if !isRSA || err != nil || !ok || !hash.Available() {
		return false
	}

	signed, err := io.ReadAll(signedBytes(file, gapStart, gapEnd, end))
	if err != nil {
		return false
	}

	hasAttributes := len(c.info.AuthenticatedAttributes) > 0
	if hasAttributes {
		if pkcs7.VerifyMessageDigestDetached(c.info, signed) != nil {
			return false
		}
		if signed, err = asn1.MarshalWithParams(c.info.AuthenticatedAttributes, "set"); err != nil {
			return false
		}
	}

	digest := hash.New()
	_, _ = digest.Write(signed) // a hash never fails
	if !hasAttributes && rsa.VerifyPKCS1v15(key, hash, digest.Sum(nil), c.info.EncryptedDigest) == nil {
		return true
	}

	// The expected bytes are built and compared, never parsed, so no part of the signed block is left unchecked.
	digestInfo, err := asn1.Marshal(struct {
		Algorithm pkix.AlgorithmIdentifier
		Digest    []byte
	}{pkix.AlgorithmIdentifier{Algorithm: algorithm}, digest.Sum(nil)})

	return err == nil && rsa.VerifyPKCS1v15(key, crypto.Hash(0), digestInfo, c.info.EncryptedDigest) == nil
}
