package installers

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// AllowlistFile is the file in the data directory that lists the installers that may be uploaded, in the format of
// sha256sum. No route writes it: only somebody who may write to that directory can allow a program.
const AllowlistFile = "allowed-installers"

const maxChecksumFileBytes = 1 << 20

// ErrNotAllowed means that the AllowlistFile does not have a file's SHA-256.
var ErrNotAllowed = errors.New("the installer was not allowed at the server's console")

// Checksum is a line of the AllowlistFile.
type Checksum struct {
	SHA256 string // in lower-case hexadecimal
	Name   string // without a folder
}

// String returns the line, without a line break.
func (c Checksum) String() string { return c.SHA256 + "  " + c.Name }

var checksumLine = regexp.MustCompile(`^([0-9A-Fa-f]{64}) [ *](?:.*[/\\])?(.+)$`)

// ReadChecksums returns the checksum of an installer. For any other file, it returns the lines that name the client's
// installers, as in a release's SHA256SUMS. The result is empty if there are none.
func ReadChecksums(file string) (out []Checksum, err error) {
	f, err := os.Open(file) //nolint:gosec // the operator names the file
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // read-only

	if in, ok := identifyByName(filepath.Base(file)); ok {
		sum := sha256.New()
		_, err := io.Copy(sum, f)
		return []Checksum{{fmt.Sprintf("%x", sum.Sum(nil)), in.Name}}, err
	}

	list, err := io.ReadAll(io.LimitReader(f, maxChecksumFileBytes))
	for line := range strings.Lines(string(list)) {
		if m := checksumLine.FindStringSubmatch(strings.TrimSpace(line)); m != nil {
			if in, ok := identifyByName(m[2]); ok {
				out = append(out, Checksum{strings.ToLower(m[1]), in.Name})
			}
		}
	}

	return out, err
}

// findAllowed describes the allowed installer with a SHA-256, or returns ErrNotAllowed. The name comes from the list,
// so that the uploader cannot present a file as another version or for another system.
func (s *Store) findAllowed(hash string) (Installer, error) {
	allowed, err := ReadChecksums(s.allowlist)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Installer{}, err
	}

	for _, c := range allowed {
		if in, ok := identifyByName(c.Name); ok && c.SHA256 == hash {
			return in, nil
		}
	}

	return Installer{}, ErrNotAllowed
}
