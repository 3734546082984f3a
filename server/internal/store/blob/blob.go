// Package blob is a content-addressed file store keyed by SHA-256. Files are immutable, appear atomically, and are
// durable once Put returns.
package blob

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"phonghop/shared/atomicfile"
)

// Errors returned by Store and Cache.
var (
	// ErrTooLarge means that the content exceeds the size limit.
	ErrTooLarge = errors.New("the content is too large")
	// ErrNoSpace means that the disk is full, or that only the space reserved for the event log is free.
	ErrNoSpace = errors.New("no space is left on the disk")
	// ErrBadHash means that a hash is not 64 lower-case hexadecimal digits.
	ErrBadHash = errors.New("not a SHA-256")
)

// HashAndSize describes a stored file.
type HashAndSize struct {
	Hash      string // SHA-256, 64 lower-case hexadecimal digits
	SizeBytes int64
}

// Store stores files under a directory. It is safe for concurrent use. Only one Store may use a directory at a time.
type Store struct {
	root             string
	tempDir          string
	partialUploadDir string      // holds interrupted uploads
	hasFreeSpace     func() bool // reports whether more than the reserve is free

	partialUploadLocks uploadLocks
	verifiedFiles      verifiedFileCache
}

// Open opens the store at root, creating it if needed. It deletes the temporary files of an earlier run but keeps
// resumable uploads.
func Open(root string) (*Store, error) {
	s := &Store{root: root, tempDir: filepath.Join(root, "incoming"), partialUploadDir: filepath.Join(root, "partial")}
	s.hasFreeSpace = func() bool { return HasFreeSpace(root) }
	if err := os.RemoveAll(s.tempDir); err != nil {
		return nil, fmt.Errorf("clean the blob store: %w", err)
	}
	if err := os.MkdirAll(s.tempDir, 0o700); err != nil {
		return nil, fmt.Errorf("create blob store: %w", err)
	}
	if err := os.MkdirAll(s.partialUploadDir, 0o700); err != nil {
		return nil, fmt.Errorf("create blob store: %w", err)
	}

	s.removeStalePartialUploads("")
	return s, nil
}

// Put stores the content of r, which may be at most limit bytes, and returns its hash and size. Identical content is
// stored once. It returns ErrNoSpace before the disk is full, to leave space for the event log. Errors from r and ctx
// are wrapped. After an error nothing is stored.
func (s *Store) Put(ctx context.Context, r io.Reader, limit int64) (info HashAndSize, err error) {
	f, err := os.CreateTemp(s.tempDir, "*.part")
	if err != nil {
		return HashAndSize{}, wrapIOError("create file", err)
	}
	defer func() {
		if err != nil {
			_ = f.Close()
			_ = os.Remove(f.Name())
		}
	}()

	sum := sha256.New()
	n, err := io.Copy(
		writerOnly{io.MultiWriter(&freeSpaceCheckingWriter{hasFreeSpace: s.hasFreeSpace}, f, sum)},
		&contextReader{ctx: ctx, r: io.LimitReader(r, limit+1)},
	)
	if err != nil {
		return HashAndSize{}, wrapIOError("write file", err)
	}
	if n > limit {
		return HashAndSize{}, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
	}
	if err := f.Sync(); err != nil {
		return HashAndSize{}, wrapIOError("write file", err)
	}

	if err := f.Close(); err != nil {
		return HashAndSize{}, wrapIOError("write file", err)
	}

	info = HashAndSize{Hash: hex.EncodeToString(sum.Sum(nil)), SizeBytes: n}
	return info, s.commitFile(f.Name(), info)
}

// commitFile durably moves a complete temporary file to its final path.
func (s *Store) commitFile(temp string, info HashAndSize) error {
	path := s.filePath(info.Hash)
	if s.verify(info.Hash) == nil {
		return os.Remove(temp)
	}

	dir := filepath.Dir(path)
	if err := os.Mkdir(dir, 0o700); err == nil {
		if err := atomicfile.SyncDir(s.root); err != nil {
			return wrapIOError("create folder", err)
		}
	} else if !errors.Is(err, fs.ErrExist) {
		return wrapIOError("create folder", err)
	}

	if err := os.Rename(temp, path); err != nil {
		return wrapIOError("move file into the store", err)
	}
	if err := atomicfile.SyncDir(dir); err != nil {
		return wrapIOError("move file into the store", err)
	}

	return nil
}

// writerOnly hides all methods of a writer except Write. io.Copy must then call Write and cannot use ReadFrom instead.
type writerOnly struct{ io.Writer }

// contextReader is a reader that fails once its context is done.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

// Read implements io.Reader.
func (s *contextReader) Read(p []byte) (int, error) {
	if err := context.Cause(s.ctx); err != nil {
		return 0, err
	}
	return s.r.Read(p)
}

func wrapIOError(op string, err error) error {
	if IsDiskFull(err) {
		return fmt.Errorf("%w: %w", ErrNoSpace, err)
	}
	return fmt.Errorf("%s: %w", op, err)
}

// Path verifies a file and returns its absolute path, for programs that open it themselves. The error is ErrBadHash,
// or wraps ErrDamaged or fs.ErrNotExist.
func (s *Store) Path(hash string) (string, error) {
	if !ValidHash(hash) {
		return "", ErrBadHash
	}
	if err := s.verify(hash); err != nil {
		return "", err
	}
	return filepath.Abs(s.filePath(hash))
}

// Stat returns a file's size without verifying its content. The error is ErrBadHash or wraps fs.ErrNotExist.
func (s *Store) Stat(hash string) (HashAndSize, error) {
	if !ValidHash(hash) {
		return HashAndSize{}, ErrBadHash
	}
	stat, err := os.Stat(s.filePath(hash))
	if err != nil {
		return HashAndSize{}, err
	}
	return HashAndSize{Hash: hash, SizeBytes: stat.Size()}, nil
}

// Open opens a file for reading. Errors are as with Path.
func (s *Store) Open(hash string) (*os.File, error) {
	if !ValidHash(hash) {
		return nil, ErrBadHash
	}
	if err := s.verify(hash); err != nil {
		return nil, err
	}
	return os.Open(s.filePath(hash))
}

// Delete removes a file; a missing file is not an error. Open handles stay readable, except on Windows, where an open
// file cannot be removed.
func (s *Store) Delete(hash string) error {
	if !ValidHash(hash) {
		return ErrBadHash
	}
	if err := os.Remove(s.filePath(hash)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	s.verifiedFiles.evict(hash)
	return nil
}

// filePath returns the path for a hash. Files are spread over 256 directories.
func (s *Store) filePath(hash string) string {
	return filepath.Join(s.root, hash[:2], hash)
}

// ValidHash reports whether s is a SHA-256 in lower-case hexadecimal.
func ValidHash(s string) bool {
	if len(s) != 2*sha256.Size {
		return false
	}

	for i := range len(s) {
		isDigit := '0' <= s[i] && s[i] <= '9'
		isHexLetter := 'a' <= s[i] && s[i] <= 'f'
		if !isDigit && !isHexLetter {
			return false
		}
	}

	return true
}
