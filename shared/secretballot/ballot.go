// Package secretballot creates and verifies the credentials of secret ballots, using RFC 9474 blind RSA signatures
// (RSABSSA-SHA384-PSS-Deterministic).
//
// A device generates a random token and has it signed blindly: the server sees who asks, but not the token. The device
// later submits the token, its signature and a choice anonymously. The signature proves that an eligible voter cast
// the ballot. The server cannot link it to the voter, whatever its computing power, because the blinding is perfect
// for any key size.
package secretballot

import (
	"crypto/rsa"
	"crypto/sha3"
	"errors"
	"fmt"
	"io"
	"math/big"

	"github.com/cloudflare/circl/blindsign/blindrsa"
	"golang.org/x/crypto/cryptobyte"
	"golang.org/x/crypto/cryptobyte/asn1"

	"phonghop/shared/domain/poll"
)

// Token is a ballot's random identifier.
type Token = [poll.TokenSize]byte

// SeedSize is the length in bytes of the random seed that a device generates for a ballot.
const SeedSize = 32

// Accepted RSA modulus sizes, in bits.
const (
	minKeyBits = 2048
	maxKeyBits = 4096
)

// ErrForgedSignature means that a signature does not match the vote's key and the token.
var ErrForgedSignature = errors.New("ballot signature is not valid for this vote")

// signedMessage returns the bytes that the server signs for a token. They include the vote's name, so the signature is
// valid only as a ballot in that vote.
func signedMessage(voteName string, token Token) []byte {
	m := make([]byte, 0, 20+len(voteName)+len(token))
	m = append(m, "phonghop ballot 1\n"...)
	m = append(m, voteName...)
	m = append(m, '\n')
	return append(m, token[:]...)
}

// ParsePublicKey parses a vote's public key: a DER SubjectPublicKeyInfo with an RSA key of 2048 to 4096 bits and
// exponent 65537.
func ParsePublicKey(der []byte) (*rsa.PublicKey, error) {
	pub, ok := parseRSAPublicKey(der)
	if !ok || pub.N.BitLen() < minKeyBits || pub.N.BitLen() > maxKeyBits || pub.E != 65537 {
		return nil, errors.New("vote key is not an RSA key of 2048 to 4096 bits")
	}
	return pub, nil
}

// rsaEncryption is the content of an RSA key's AlgorithmIdentifier: 1.2.840.113549.1.1.1 and NULL (RFC 3279, 2.3.1).
const rsaEncryption = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01\x05\x00"

// parseRSAPublicKey is x509.ParsePKIXPublicKey for RSA only. That function would add all elliptic curves to the browser client.
func parseRSAPublicKey(der cryptobyte.String) (pub *rsa.PublicKey, ok bool) {
	var info, algorithm, bits, key cryptobyte.String
	pub = &rsa.PublicKey{N: new(big.Int)}
	ok = der.ReadASN1(&info, asn1.SEQUENCE) && der.Empty() &&
		info.ReadASN1(&algorithm, asn1.SEQUENCE) && string(algorithm) == rsaEncryption &&
		info.ReadASN1BitStringAsBytes((*[]byte)(&bits)) && info.Empty() &&
		bits.ReadASN1(&key, asn1.SEQUENCE) && bits.Empty() &&
		key.ReadASN1Integer(pub.N) && key.ReadASN1Integer(&pub.E) && key.Empty()
	return pub, ok && pub.N.Sign() > 0
}

// BlindSignatureRequest is a blinded token that awaits the server's signature.
type BlindSignatureRequest struct {
	token         Token
	blindedToken  []byte
	client        blindrsa.Client
	blindingState blindrsa.State
}

// NewBlindSignatureRequest creates a signing request from a vote's name, the vote's public key and a random seed. Each
// vote needs a new seed, which must stay secret. Equal inputs produce equal requests, so a device that saves the seed
// can repeat its request after a restart.
func NewBlindSignatureRequest(voteName string, key, seed []byte) (*BlindSignatureRequest, error) {
	if len(seed) != SeedSize {
		return nil, fmt.Errorf("seed must have %d bytes, got %d", SeedSize, len(seed))
	}

	pub, err := ParsePublicKey(key)
	if err != nil {
		return nil, err
	}

	client, err := blindrsa.NewClient(blindrsa.SHA384PSSDeterministic, pub)
	if err != nil {
		return nil, fmt.Errorf("ballot: %w", err)
	}

	random := seededReader(voteName, key, seed)
	r := &BlindSignatureRequest{client: client}
	if _, err := io.ReadFull(random, r.token[:]); err != nil {
		return nil, err
	}

	r.blindedToken, r.blindingState, err = client.Blind(random, signedMessage(voteName, r.token))
	if err != nil {
		return nil, fmt.Errorf("cannot blind ballot: %w", err)
	}

	return r, nil
}

// seededReader returns the source of random bytes for one request. The bytes are derived from the seed and the vote's
// key, so a different key also gives a different token. A server therefore cannot change its key to obtain two blinded
// forms of one token.
func seededReader(voteName string, key, seed []byte) io.Reader {
	h := sha3.NewCSHAKE256(nil, []byte("phonghop ballot 1"))
	for _, part := range [][]byte{seed, []byte(voteName), key} {
		_, _ = fmt.Fprintf(h, "%d:", len(part)) // writing to a hash never fails
		_, _ = h.Write(part)
	}
	return h
}

// Token returns the ballot's token. It must stay on the device until the ballot is cast.
func (r *BlindSignatureRequest) Token() Token { return r.token }

// BlindedToken returns the message for the server to sign.
func (r *BlindSignatureRequest) BlindedToken() []byte { return r.blindedToken }

// UnblindSignature unblinds the server's response and returns the verified signature of the token.
func (r *BlindSignatureRequest) UnblindSignature(blindSig []byte) ([]byte, error) {
	signature, err := r.client.Finalize(r.blindingState, blindSig)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrForgedSignature, err)
	}
	return signature, nil
}

// Verifier verifies the ballots of one vote. It is safe for concurrent use.
type Verifier struct {
	voteName      string
	signatureSize int
	verifier      blindrsa.Verifier
}

// NewVerifier creates a Verifier for the vote with the given name and public key.
func NewVerifier(voteName string, key []byte) (*Verifier, error) {
	pub, err := ParsePublicKey(key)
	if err != nil {
		return nil, err
	}

	v, err := blindrsa.NewVerifier(blindrsa.SHA384PSSDeterministic, pub)
	if err != nil {
		return nil, fmt.Errorf("ballot: %w", err)
	}

	return &Verifier{voteName: voteName, signatureSize: pub.Size(), verifier: v}, nil
}

// Verify returns an error that wraps ErrForgedSignature if the signature does not match the token.
func (c *Verifier) Verify(token Token, signature []byte) error {
	if len(signature) != c.signatureSize {
		return fmt.Errorf("%w: wrong length of %d bytes", ErrForgedSignature, len(signature))
	}
	if err := c.verifier.Verify(signedMessage(c.voteName, token), signature); err != nil {
		return fmt.Errorf("%w: %w", ErrForgedSignature, err)
	}
	return nil
}
