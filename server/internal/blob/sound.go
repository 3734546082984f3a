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

// ErrDamaged says that a file is not what was stored. The same content may be
// stored again, in its place.
var ErrDamaged = errors.New("the file is damaged")

// soundFor is how long a file that was read through is believed to be whole.
const soundFor = 24 * time.Hour

// sound remembers the files that were read through.
type sound struct {
	mu sync.Mutex
	by map[string]*reading // by hash
}

// reading is when a file was found whole, and what it looked like.
type reading struct {
	sync.Mutex // held while it is read, so that many who ask have it read once

	at, changed time.Time
	bytes       int64
}

func (s *sound) of(hash string) *reading {
	s.mu.Lock()
	defer s.mu.Unlock()
	r, ok := s.by[hash]
	if !ok {
		if s.by == nil {
			s.by = map[string]*reading{}
		}
		r = &reading{}
		s.by[hash] = r
	}
	return r
}

func (s *sound) forget(hash string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.by, hash)
}

// Doubt has a file read through before it is read the next time.
func (s *Store) Doubt(hash string) { s.sound.forget(hash) }

// Verify hashes a file of the store at root without opening the store, so it is safe
// while a server uses that folder. Errors are as with Store.Path.
func Verify(root, hash string) error {
	_, err := (&Store{root: root}).Path(hash)
	return err
}

// check reads a file through and compares it with its name, unless that was
// done lately and nobody has written to it since. Errors are ErrDamaged, or
// as with Path.
func (s *Store) check(hash string) error {
	f, err := os.Open(s.place(hash))
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	last := s.sound.of(hash)
	last.Lock()
	defer last.Unlock()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	if last.bytes == info.Size() && last.changed.Equal(info.ModTime()) && time.Since(last.at) < soundFor {
		return nil
	}
	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err) // a disk that cannot read it
	}
	if hex.EncodeToString(sum.Sum(nil)) != hash {
		return ErrDamaged
	}
	last.at, last.changed, last.bytes = time.Now(), info.ModTime(), info.Size()
	return nil
}
