//go:build !js

package cache

import (
	"slices"
	"time"
)

// encryptLegacyFiles encrypts the files that earlier client versions stored unencrypted. It encrypts pages first and
// records last. An unencrypted record at the next start therefore shows that the migration was interrupted.
func (s *Store) encryptLegacyFiles() {
	var pages, records []string
	s.mu.Lock()
	for name, f := range s.indexByFileName {
		if f.evictable {
			pages = append(pages, name)
		} else {
			records = append(records, name)
		}
	}
	s.mu.Unlock()
	if !slices.ContainsFunc(records, s.isUnencrypted) {
		return
	}
	for _, name := range slices.Concat(pages, records) {
		began := time.Now()
		if s.encryptFile(name) != nil {
			return // usually a full disk
		}
		time.Sleep(time.Since(began)) // throttle, so that reads have priority
	}
}

func (s *Store) isUnencrypted(name string) bool {
	raw, err := s.backend.read(name)
	_, ok := verifyChecksum(raw)
	return err == nil && ok
}

func (s *Store) encryptFile(name string) error {
	l := s.mutexForName(name)
	l.Lock()
	defer l.Unlock()
	s.mu.Lock()
	f := s.indexByFileName[name]
	s.mu.Unlock()
	raw, err := s.backend.read(name)
	data, ok := verifyChecksum(raw)
	if f == nil || err != nil || !ok {
		return nil //nolint:nilerr // deleted, already encrypted, or left for get to handle
	}
	if raw, err = s.seal(name, data); err != nil {
		return err
	}
	if err := s.backend.write(name, raw, !f.evictable); err != nil {
		return err
	}
	s.backend.touch(name, f.lastUsed)
	return nil
}
