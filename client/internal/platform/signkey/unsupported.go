//go:build !((linux || darwin || windows) && !android && !ios)

package signkey

// Supported reports whether this platform can use tokens and key files.
const Supported = false

// ListTokenCertificates finds no tokens on this platform.
func ListTokenCertificates() []TokenCertificate { return nil }

// OpenToken returns ErrNoToken on this platform.
func OpenToken(TokenCertificate, string) (Key, error) { return nil, ErrNoToken }

// OpenFile returns ErrBadFile on this platform.
func OpenFile(_, _ string) (Key, error) { return nil, ErrBadFile }
