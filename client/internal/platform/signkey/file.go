//go:build (linux || darwin || windows) && !android && !ios

package signkey

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"software.sslmate.com/src/go-pkcs12"
)

// Supported reports whether this platform can use tokens and key files.
const Supported = true

const (
	maxFileBytes   = 1 << 20
	maxChainLength = 4
)

// OpenFile unlocks the key in a PKCS #12 file (.p12 or .pfx). It returns ErrWrongPassword or wraps ErrBadFile.
func OpenFile(path, password string) (Key, error) {
	f, err := os.Open(path) //nolint:gosec // the user chose the file
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBadFile, err)
	}
	defer func() { _ = f.Close() }() // read-only

	data, err := io.ReadAll(io.LimitReader(f, maxFileBytes))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBadFile, err)
	}

	key, first, others, err := pkcs12.DecodeChain(data, password)
	if errors.Is(err, pkcs12.ErrIncorrectPassword) {
		return nil, ErrWrongPassword
	} else if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBadFile, err)
	}

	signer, ok := key.(crypto.Signer)
	all := append(others, first) // the format does not prescribe an order

	own := slices.IndexFunc(all, func(c *x509.Certificate) bool {
		public, hasEqual := c.PublicKey.(interface{ Equal(crypto.PublicKey) bool })
		return ok && hasEqual && public.Equal(signer.Public())
	})
	if own < 0 {
		return nil, ErrBadFile
	}

	return fileKey{signer, buildChain(all[own], all)}, nil
}

type fileKey struct {
	signer crypto.Signer
	chain  [][]byte
}

func (k fileKey) Chain() [][]byte { return k.chain }
func (k fileKey) Close()          {}

func (k fileKey) Sign(digest []byte) ([]byte, error) {
	return k.signer.Sign(rand.Reader, digest, crypto.SHA256)
}

// buildChain returns c followed by its issuers among the candidates.
func buildChain(c *x509.Certificate, candidates []*x509.Certificate) [][]byte {
	chain := [][]byte{c.Raw}
	for len(chain) < maxChainLength && !bytes.Equal(c.RawIssuer, c.RawSubject) {
		i := slices.IndexFunc(candidates, func(issuer *x509.Certificate) bool { return bytes.Equal(issuer.RawSubject, c.RawIssuer) })
		if i < 0 {
			break
		}
		c = candidates[i]
		chain = append(chain, c.Raw)
	}

	return chain
}
