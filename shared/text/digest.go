package text

import (
	"crypto/sha256"
	"fmt"
)

// Digest names the fields of a form that a command replaces, where merging has no meaning (SPEC [C52a]). It is empty in a command
// that replaces nothing, and in one of release 0.1.0.
type Digest string

// DigestOf returns the digest of the fields, which is never empty.
func DigestOf(fields ...string) Digest {
	sum := sha256.Sum256(fmt.Appendf(nil, "%+q", fields))
	return Digest(fmt.Sprintf("%x", sum[:8]))
}
