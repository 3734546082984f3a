package account

import (
	"context"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"runtime"
	"strings"

	"golang.org/x/crypto/argon2"
)

// HashParams sets the cost of argon2id hashing. Zero fields get the defaults.
type HashParams struct {
	MemoryKiB     uint32 // KiB per hash; default 19 MiB
	Iterations    uint32 // iterations; default 2
	Threads       uint8  // per hash; default 1
	MaxConcurrent int    // maximum concurrent hashes; 0 uses the process-wide limit
}

// globalPINHashSemaphore is a semaphore that limits how many PIN hashes all rooms of a server compute at once. Each
// hash needs a lot of memory, and many people sign in at the same time.
var globalPINHashSemaphore = make(chan struct{}, max(2, runtime.GOMAXPROCS(0)/2))

// These are the default argon2id parameters, as recommended by OWASP. With them, two concurrent hash computations use
// 38 MiB of memory.
const (
	defaultMemoryKiB  = 19 << 10
	defaultIterations = 2
	defaultThreads    = 1

	saltBytes      = 16
	argon2KeyBytes = 32
)

// Limits on the parameters of a stored hash, so that a corrupt one cannot crash the server or exhaust its memory.
const (
	maxMemoryKiB      = 1 << 20 // KiB
	maxIterations     = 64
	maxThreads        = 16
	maxSaltOrKeyBytes = 64 // bytes of salt or key
)

func (p HashParams) withDefaults() HashParams {
	if p.MemoryKiB == 0 {
		p.MemoryKiB = defaultMemoryKiB
	}
	if p.Iterations == 0 {
		p.Iterations = defaultIterations
	}
	if p.Threads == 0 {
		p.Threads = defaultThreads
	}

	return p
}

func (p HashParams) validate() error {
	isTooLow := p.Iterations < 1 || p.Threads < 1 || p.MemoryKiB < 8*uint32(p.Threads)
	isTooHigh := p.Iterations > maxIterations || p.Threads > maxThreads || p.MemoryKiB > maxMemoryKiB
	if isTooLow || isTooHigh {
		return fmt.Errorf("invalid argon2id parameters m=%d,t=%d,p=%d", p.MemoryKiB, p.Iterations, p.Threads)
	}
	return nil
}

// argon2Hash is an argon2id hash with its parameters and salt.
type argon2Hash struct {
	memoryKiB, iterations uint32
	threads               uint8
	salt, key             []byte
}

var errInvalidHash = errors.New("a stored secret is damaged: set the person's PIN again")

// String returns the PHC form: $argon2id$v=19$m=…,t=…,p=…$salt$key.
func (h argon2Hash) String() string {
	b64 := base64.RawStdEncoding.EncodeToString
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s",
		argon2.Version, h.memoryKiB, h.iterations, h.threads, b64(h.salt), b64(h.key))
}

// parseHash parses the output of hash.String, or returns errInvalidHash.
func parseHash(s string) (h argon2Hash, err error) {
	parts := strings.Split(s, "$")
	if len(parts) != 6 || parts[0] != "" || parts[1] != "argon2id" || parts[2] != fmt.Sprintf("v=%d", argon2.Version) {
		return argon2Hash{}, errInvalidHash
	}
	if n, err := fmt.Sscanf(parts[3], "m=%d,t=%d,p=%d", &h.memoryKiB, &h.iterations, &h.threads); err != nil || n != 3 {
		return argon2Hash{}, errInvalidHash
	}
	if (HashParams{MemoryKiB: h.memoryKiB, Iterations: h.iterations, Threads: h.threads}).validate() != nil {
		return argon2Hash{}, errInvalidHash
	}

	h.salt, err = base64.RawStdEncoding.Strict().DecodeString(parts[4])
	if err != nil || len(h.salt) < 8 || len(h.salt) > maxSaltOrKeyBytes {
		return argon2Hash{}, errInvalidHash
	}
	if h.key, err = base64.RawStdEncoding.Strict().DecodeString(parts[5]); err != nil || len(h.key) < 16 || len(h.key) > maxSaltOrKeyBytes {
		return argon2Hash{}, errInvalidHash
	}
	if h.String() != s {
		return argon2Hash{}, errInvalidHash
	}

	return h, nil
}

// hasher hashes secrets with bounded concurrency.
type hasher struct {
	params    HashParams
	rand      io.Reader
	slots     chan struct{}
	dummyHash argon2Hash // compared when a person has no secret; matches no PIN
}

func newHasher(p HashParams, rand io.Reader) (*hasher, error) {
	p = p.withDefaults()
	if err := p.validate(); err != nil {
		return nil, err
	}

	h := &hasher{params: p, rand: rand, slots: globalPINHashSemaphore}
	if p.MaxConcurrent > 0 {
		h.slots = make(chan struct{}, p.MaxConcurrent)
	}

	h.dummyHash = argon2Hash{
		memoryKiB:  p.MemoryKiB,
		iterations: p.Iterations,
		threads:    p.Threads,
		salt:       make([]byte, saltBytes),
		key:        make([]byte, argon2KeyBytes),
	}

	for _, b := range [][]byte{h.dummyHash.salt, h.dummyHash.key} {
		if _, err := io.ReadFull(rand, b); err != nil {
			return nil, fmt.Errorf("get random bytes: %w", err)
		}
	}

	return h, nil
}

// acquireSlot waits for a hashing slot or for ctx to be done.
func (h *hasher) acquireSlot(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return context.Cause(ctx)
	}

	select {
	case h.slots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (h *hasher) releaseSlot() { <-h.slots }

// hashSecret hashes a normalised secret.
func (h *hasher) hashSecret(ctx context.Context, secret string) (string, error) {
	p := h.params
	out := argon2Hash{
		memoryKiB:  p.MemoryKiB,
		iterations: p.Iterations,
		threads:    p.Threads,
		salt:       make([]byte, saltBytes),
	}
	if _, err := io.ReadFull(h.rand, out.salt); err != nil {
		return "", fmt.Errorf("get random bytes: %w", err)
	}
	if err := h.acquireSlot(ctx); err != nil {
		return "", err
	}
	defer h.releaseSlot()

	out.key = argon2.IDKey([]byte(secret), out.salt, out.iterations, out.memoryKiB, out.threads, argon2KeyBytes)
	return out.String(), nil
}

// matches reports whether a normalised secret matches h. The caller must hold a hashing slot.
func (h argon2Hash) matches(secret string) bool {
	got := argon2.IDKey([]byte(secret), h.salt, h.iterations, h.memoryKiB, h.threads, uint32(len(h.key)))
	return subtle.ConstantTimeCompare(got, h.key) == 1
}

// needsRehash reports whether the parameters of the given hash differ from the parameters that the hasher uses now.
func (h *hasher) needsRehash(current argon2Hash) bool {
	return current.memoryKiB != h.params.MemoryKiB || current.iterations != h.params.Iterations || current.threads != h.params.Threads ||
		len(current.key) != argon2KeyBytes
}
