package signature_test

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"math/big"
	"testing"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/pkcs7"

	"phonghop/server/internal/files/signature/signaturetest"
)

// The DigestInfo of SHA-256, up to the digest.
const (
	digestInfoWithNull    = "\x30\x31\x30\x0d\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x05\x00\x04\x20"
	digestInfoWithoutNull = "\x30\x2f\x30\x0b\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x04\x20"
)

// cmsMessage gives access to the signers of a signed message (RFC 5652, 5.1).
type cmsMessage struct {
	Type asn1.ObjectIdentifier
	Data struct {
		Version, Algorithms, Content, Certificates asn1.RawValue
		Signers                                    []pkcs7.SignerInfo `asn1:"set"`
	} `asn1:"explicit,tag:0"`
}

func TestVariantsOfRSASignatures(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	key, err := rsa.GenerateKey(rand.Reader, 2048)
	check(err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1),
		Subject:      pkix.Name{CommonName: "An"},
		NotBefore:    signedAt,
		NotAfter:     signedAt.AddDate(1, 0, 0),
	}

	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	check(err)
	certificate, err := x509.ParseCertificate(der)
	check(err)

	for name, c := range map[string]struct {
		digestInfo    string
		hasAttributes bool
		valid         bool
	}{
		"usual":                {digestInfoWithNull, true, true},
		"no NULL":              {digestInfoWithoutNull, true, true},
		"no attributes":        {digestInfoWithNull, false, true},
		"neither":              {digestInfoWithoutNull, false, true},
		"bytes before the sum": {digestInfoWithoutNull + "x", true, false},
	} {
		p := signaturetest.New(t, "To trinh")
		p.SignWith(func(data []byte) []byte {
			message, err := pkcs7.NewSignedData()
			check(err)
			sum := sha256.Sum256(data)
			check(message.AddSigner(certificate, key, sum[:], pkcs7.OIDDigestAlgorithmSHA256, pkcs7.SignerInfoConfig{}))
			usual, err := message.Finish()
			check(err)
			var parsed cmsMessage
			_, err = asn1.Unmarshal(usual, &parsed)
			check(err)

			signer := &parsed.Data.Signers[0]
			if c.hasAttributes {
				attributes, err := asn1.MarshalWithParams(signer.AuthenticatedAttributes, "set")
				check(err)
				sum = sha256.Sum256(attributes)
			} else {
				signer.AuthenticatedAttributes = nil
			}

			signer.EncryptedDigest, err = rsa.SignPKCS1v15(nil, key, 0, append([]byte(c.digestInfo), sum[:]...))
			check(err)
			out, err := asn1.Marshal(parsed)
			check(err)

			return out
		})

		if got := formatStates(verifyFile(t, p.Bytes())); (got == "intact") != c.valid {
			t.Errorf("%s: %s", name, got)
		}
		if got := formatStates(verifyFile(t, bytes.Replace(p.Bytes(), []byte("To trinh"), []byte("Ta trinh"), 1))); got == "intact" {
			t.Errorf("%s, with other signed bytes: %s", name, got)
		}

		p.SetText("Ta trinh")
		if c.valid && formatStates(verifyFile(t, p.Bytes())) != "changed" {
			t.Errorf("%s: an appended change was not found", name)
		}
	}
}
