package document

import (
	"errors"
	"io/fs"
	"maps"
	"slices"

	"phonghop/server/internal/store/blob"
)

// blobPath returns the path of a document's file.
func (s *Service) blobPath(hash string) (string, error) {
	path, err := s.config.Blobs.Path(hash)
	return path, s.trackDamage(hash, err)
}

// trackDamage converts a missing or corrupt file error to a CodeDamaged refusal and records the document as damaged. A
// nil err clears that state. Uploading the same file again repairs it.
func (s *Service) trackDamage(hash string, err error) error {
	if err == nil {
		s.clearDamaged(hash)
	}
	if !errors.Is(err, blob.ErrDamaged) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, known := s.damaged[hash]; !known {
		s.config.Log.Error("document file is corrupt or missing; upload the same file again", "document", hash, "error", err)
		s.damaged[hash] = struct{}{}
	}
	return Refuse(CodeDamaged, "%s", hash)
}

// clearDamaged marks a document's file as intact and reports whether it was marked as damaged.
func (s *Service) clearDamaged(hash string) (wasDamaged bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, wasDamaged = s.damaged[hash]
	delete(s.damaged, hash)
	return wasDamaged
}

// Reverify checks a document's file against its hash, ignoring any cached result.
func (s *Service) Reverify(hash string) {
	s.config.Blobs.MarkUnverified(hash)
	_, _ = s.blobPath(hash) // records any damage
}

// Damaged returns the hashes of documents found corrupt or missing since startup and not uploaded again.
func (s *Service) Damaged() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(maps.Keys(s.damaged))
}
