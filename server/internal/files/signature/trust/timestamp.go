package trust

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"slices"
	"time"

	"phonghop/server/internal/files/signature/tsa"
	"phonghop/server/internal/store/kvstore"
)

// timestampServerKey names the URL of the room's timestamp server.
const timestampServerKey kvstore.Key[string] = "timestamp-server"

// ErrNoTimestampServer means that the room has no timestamp server.
var ErrNoTimestampServer = errors.New("no timestamp server is set")

// TimestampServer returns the URL of the room's timestamp server, or "" if it has none.
func (s *Store) TimestampServer(ctx context.Context) (string, error) {
	url, _, err := timestampServerKey.Get(ctx, s.kv)
	return url, err
}

// SetTimestampServer saves the URL, which is "" for none. by is the ID of the person who sets it.
func (s *Store) SetTimestampServer(ctx context.Context, url, by string, at time.Time) error {
	if url == "" {
		return timestampServerKey.Delete(ctx, s.kv)
	}
	return timestampServerKey.Put(ctx, s.kv, url, kvstore.Metadata{By: by, At: at})
}

// ErrUntrustedAuthority means that the timestamp server's certificate does not chain to a trusted one, or is revoked.
var ErrUntrustedAuthority = errors.New("the room does not trust the timestamp server's certificate")

// Timestamp asks the room's timestamp server for a token for data, and returns it verified and in DER. It fails with
// ErrNoTimestampServer, with an error of tsa.Request, or with ErrUntrustedAuthority and the token. Such a token must not be
// used: timestamp servers answer over plain HTTP, so any host on the path could have made it.
func (s *Store) Timestamp(ctx context.Context, data []byte) (token tsa.Token, der []byte, err error) {
	url, err := s.TimestampServer(ctx)
	if err != nil {
		return token, nil, err
	} else if url == "" {
		return token, nil, ErrNoTimestampServer
	}

	if token, der, err = tsa.Request(ctx, url, data); err != nil {
		return token, nil, err
	}

	set, err := s.Current(ctx)
	if err == nil && !set.TrustsToken(token) {
		return token, nil, ErrUntrustedAuthority
	}

	return token, der, err
}

// TrustsToken reports whether the authority of a token chains to a trusted certificate, and no revocation affects it.
func (s *Set) TrustsToken(t tsa.Token) bool { return s.Check(t.Certificates, t.Time).Trusted }

// ValidationData holds what a verifier needs after the certificates have expired, in DER (ETSI EN 319 142-1, 5.4).
type ValidationData struct {
	Certificates    [][]byte `json:"certificates"`
	RevocationLists [][]byte `json:"revocation_lists"`
	// Incomplete means that a certificate does not chain to a trusted one, or has no revocation list from after its use.
	Incomplete bool `json:"-"`
}

// AddValidationData adds a chain to data, with its issuers and their revocation lists as far as the set has them. chain
// and at are as in Check.
func (s *Set) AddValidationData(data *ValidationData, chain [][]byte, at time.Time) {
	add := func(list *[][]byte, der []byte) {
		if !slices.ContainsFunc(*list, func(old []byte) bool { return bytes.Equal(old, der) }) {
			*list = append(*list, der)
		}
	}

	for _, der := range chain {
		add(&data.Certificates, der)
	}

	paths := s.pathsToRoots(chain, at)
	if len(paths) == 0 {
		data.Incomplete = true
		return
	}

	path := s.withIssuers(paths[0])
	for i, issuer := range path[1:] {
		add(&data.Certificates, issuer.Raw)
		isCurrent := false
		for _, e := range s.entries {
			if e.list != nil && e.list.isSignedBy(issuer) && e.ValidFrom.Before(path[i].NotAfter) { // later lists may omit it
				add(&data.RevocationLists, e.der)
				isCurrent = isCurrent || e.ValidUntil.IsZero() || e.ValidUntil.After(at)
			}
		}
		data.Incomplete = data.Incomplete || !isCurrent
	}
}

// withIssuers continues a path that ends at an intermediate CA, because other verifiers trust only its root.
func (s *Set) withIssuers(path []*x509.Certificate) []*x509.Certificate {
	last := path[len(path)-1]
	for _, e := range s.entries {
		if c := e.certificate; c != nil && !slices.ContainsFunc(path, c.Equal) && bytes.Equal(c.RawSubject, last.RawIssuer) &&
			c.CheckSignature(last.SignatureAlgorithm, last.RawTBSCertificate, last.Signature) == nil {
			return s.withIssuers(append(path, c))
		}
	}
	return path
}
