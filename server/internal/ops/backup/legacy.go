package backup

import (
	"archive/zip"
	"bufio"
	"compress/flate"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"phonghop/server/internal/store/sqlite"
)

// legacyChecksumFileName is the checksum file, in sha256sum format, of an old backup. Old backups are unencrypted,
// unsigned ZIP archives of the data folder. They can be read but are no longer written.
const legacyChecksumFileName = "SHA256SUMS"

func isLegacyBackup(z fs.FS) bool {
	_, err := fs.Stat(z, legacyChecksumFileName)
	return err == nil
}

func isLegacyFile(path string) bool {
	z, err := zip.OpenReader(path)
	if err != nil {
		return false
	}
	defer func() { _ = z.Close() }()
	return isLegacyBackup(z)
}

func extractLegacy(ctx context.Context, z *zip.Reader, out extractTarget) error {
	want, err := readLegacySums(z)
	if err != nil {
		return err
	}
	for _, f := range z.File {
		if f.Name == legacyChecksumFileName {
			continue
		}
		sum, listed := want[f.Name]
		isDocument := documentPathPattern.MatchString(f.Name)
		if !listed || !isDocument && !belongsInSnapshot(f.Name) {
			return fmt.Errorf("%w: unexpected file %q", ErrDamaged, f.Name)
		}
		delete(want, f.Name)
		if err := extractLegacyFile(ctx, f, sum, out); err != nil {
			return err
		}
	}
	for name := range want {
		return fmt.Errorf("%w: %s is missing", ErrDamaged, name)
	}
	return nil
}

func readLegacySums(z *zip.Reader) (map[string]string, error) {
	f, err := z.Open(legacyChecksumFileName)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	defer func() { _ = f.Close() }()
	sums := map[string]string{}
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		sum, name, ok := strings.Cut(lines.Text(), "  ")
		if !ok {
			return nil, fmt.Errorf("%w: cannot parse %s", ErrDamaged, legacyChecksumFileName)
		}
		sums[name] = sum
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if sums[sqlite.FileName] == "" {
		return nil, fmt.Errorf("%w: it has no database", ErrDamaged)
	}
	return sums, nil
}

func extractLegacyFile(ctx context.Context, f *zip.File, want string, out extractTarget) error {
	in, err := f.Open()
	if err != nil {
		return fmt.Errorf("%w: %s: %w", ErrDamaged, f.Name, err)
	}
	defer func() { _ = in.Close() }()
	sum := newHashingWriter()
	err = out.copy(f.Name, io.TeeReader(contextReader{ctx, in}, sum))
	if isCorruptZIP(err) || errors.As(err, new(flate.CorruptInputError)) || err == nil && sum.sum() != want {
		return fmt.Errorf("%w: %s has changed", ErrDamaged, f.Name)
	}
	return err
}
