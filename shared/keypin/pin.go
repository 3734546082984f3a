package keypin

import (
	"errors"
	"fmt"
	"sync"
)

// ErrNoCertificate means that the server presented no certificate.
var ErrNoCertificate = errors.New("the server presented no certificate")

// KeyChangedError means that the server's key does not match the pinned key. The server is another room, a reinstalled
// room, or a man in the middle. No data was sent to that server.
type KeyChangedError struct {
	Want Fingerprint // the pinned fingerprint
	Got  Fingerprint // the server's fingerprint, as returned by FingerprintOfChain
}

func (e *KeyChangedError) Error() string {
	return fmt.Sprintf("the server's key has changed: expected %s, got %s", e.Want.ShortCode(), e.Got.ShortCode())
}

// ChainError means that the server presented the pinned CA certificate, but no valid server certificate issued by that
// CA.
type ChainError struct{ Err error }

func (e *ChainError) Error() string {
	return "the server's certificate is not in order: " + e.Err.Error()
}

// Unwrap returns the certificate verification error.
func (e *ChainError) Unwrap() error { return e.Err }

// Pin holds the pinned key of one room. An empty Pin trusts the first server it sees, and then only that one (trust on
// first use). It is safe for concurrent use.
type Pin struct {
	mu            sync.Mutex
	fingerprint   Fingerprint
	acceptedChain [][]byte // DER of the last accepted chain, cached to skip signature checks
}

// New returns a Pin that expects the given fingerprint or, if it is zero, learns one on first use.
func New(known Fingerprint) *Pin { return &Pin{fingerprint: known} }

// Fingerprint returns the expected fingerprint, or zero if none has been learnt yet.
func (p *Pin) Fingerprint() Fingerprint {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.fingerprint
}
