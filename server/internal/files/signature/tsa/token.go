// Package tsa verifies and requests the tokens of timestamp authorities (RFC 3161). [Verify] works offline, and [Request]
// asks a server. Neither decides whether an authority is trusted; package trust does.
package tsa

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/digitorus/pkcs7"
	"github.com/digitorus/timestamp"
)

// MaxTokenBytes limits a token. Those of Vietnam's government take 2 to 4 kB.
const MaxTokenBytes = 12 << 10

// ErrInvalid means that a token is damaged, is for other data, or was not made with a certificate for timestamps.
var ErrInvalid = errors.New("the timestamp token is not valid")

// Token is a verified statement that some data existed at a time.
type Token struct {
	Time time.Time `json:"time"` // in UTC
	// Authority is the name in the authority's certificate.
	Authority string `json:"authority,omitempty"`
	// Certificates holds the authority's certificate and then the other CA certificates in the token, in DER.
	Certificates [][]byte `json:"certificates"`
}

// Verify checks the signature of a token, and that it is for the data. Bytes after the token are ignored. The token
// must contain its signer's certificate. Errors wrap ErrInvalid, unless data cannot be read.
func Verify(der []byte, data io.Reader) (Token, error) {
	parsed, signer, err := parse(der[:min(len(der), MaxTokenBytes)])
	if err != nil {
		return Token{}, fmt.Errorf("%w: %w", ErrInvalid, err)
	}

	imprint := parsed.HashAlgorithm.New()
	if _, err := io.Copy(imprint, data); err != nil {
		return Token{}, err
	}
	if !bytes.Equal(imprint.Sum(nil), parsed.HashedMessage) {
		return Token{}, fmt.Errorf("%w: it is for other data", ErrInvalid)
	}

	token := Token{
		Time:         parsed.Time.UTC(),
		Authority:    cmp.Or(signer.Subject.CommonName, strings.Join(signer.Subject.Organization, ", ")),
		Certificates: [][]byte{signer.Raw},
	}

	for _, c := range parsed.Certificates {
		if c.IsCA && !c.Equal(signer) && !bytes.Equal(c.RawSubject, c.RawIssuer) { // only the room's own copy of a root counts
			token.Certificates = append(token.Certificates, c.Raw)
		}
	}

	return token, nil
}

// parse returns a token whose signature is valid, and its signer.
func parse(der []byte) (token *timestamp.Timestamp, signer *x509.Certificate, err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%v", v)
		}
	}()

	message, err := pkcs7.Parse(der)
	if err != nil {
		return nil, nil, err
	}

	// timestamp.Parse accepts a token without certificates, and does not check its signature.
	signer = message.GetOnlySigner()
	if signer == nil {
		return nil, nil, errors.New("it lacks the certificate of its signer")
	}
	if token, err = timestamp.Parse(der); err != nil {
		return nil, nil, err
	}

	switch {
	case !slices.Contains(signer.ExtKeyUsage, x509.ExtKeyUsageTimeStamping): // RFC 3161, 2.3; otherwise any signer could certify a time
		return nil, nil, errors.New("its certificate is not for timestamps")
	case token.Time.Before(signer.NotBefore), token.Time.After(signer.NotAfter):
		return nil, nil, errors.New("its certificate was not valid at that time")
	}

	return token, signer, nil
}
