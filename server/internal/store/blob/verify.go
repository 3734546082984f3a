package blob

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// ErrDamaged means that a file no longer matches its hash. Storing the same content again repairs it.
var ErrDamaged = errors.New("the file is damaged")

// verifyInterval is how long a verified file is trusted without hashing it again.
const verifyInterval = 24 * time.Hour

// verifiedFileCache records which files were verified recently.
type verifiedFileCache struct {
	mu     sync.Mutex
	byHash map[string]*fileVerificationRecord
}

// fileVerificationRecord records when a file was verified, with its size and modification time.
type fileVerificationRecord struct {
	sync.Mutex // held while hashing, so that concurrent readers hash only once

	verifiedAt, modTime time.Time
	sizeBytes           int64
}

func (s *verifiedFileCache) entry(hash string) *fileVerificationRecord {
	s.mu.Lock()
	defer s.mu.Unlock()

	v, ok := s.byHash[hash]
	if !ok {
		if s.byHash == nil {
			s.byHash = map[string]*fileVerificationRecord{}
		}
		v = &fileVerificationRecord{}
		s.byHash[hash] = v
	}

	return v
}

func (s *verifiedFileCache) evict(hash string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.byHash, hash)
}

// MarkUnverified forces a file to be hashed again before its next use.
func (s *Store) MarkUnverified(hash string) { s.verifiedFiles.evict(hash) }

// Verify hashes a file of the store at root without opening the store, so it is safe
// while a server uses that folder. Errors are as with Store.Path.
func Verify(root, hash string) error {
	_, err := (&Store{root: root}).Path(hash)
	return err
}

// verify compares a file's content with its hash, unless it was verified recently and is unmodified. The error wraps
// ErrDamaged or fs.ErrNotExist.
func (s *Store) verify(hash string) error {
	f, err := os.Open(s.filePath(hash))
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // nothing was written

	last := s.verifiedFiles.entry(hash)
	last.Lock()
	defer last.Unlock()

	info, err := f.Stat()
	if err != nil {
		return err
	}
	if last.sizeBytes == info.Size() && last.modTime.Equal(info.ModTime()) && time.Since(last.verifiedAt) < verifyInterval {
		return nil
	}

	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err) // disk read error
	}
	if hex.EncodeToString(sum.Sum(nil)) != hash {
		return ErrDamaged
	}

	last.verifiedAt = time.Now()
	last.modTime = info.ModTime()
	last.sizeBytes = info.Size()
	return nil
}
